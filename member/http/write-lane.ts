/**
 * The fast path for small writes (workload W9a in .tools/bench/README.md). It serves connections that send only plain writes,
 * without allocating the full HTTP server's objects. If a client sends any other request, or a write whose response is
 * not 204, the full server takes over the connection permanently and reads that request from its first byte.
 */
import type { Socket } from 'node:net';
import { endUnread, type ClientLimits } from './client-limits.ts';
import { LaneHeadReader, type LaneHead } from './lane-head.ts';
import type { Query } from '../io/network/query.ts';
import { largestBody, unzipSmall } from './read-body.ts';

/**
 * The fast path's result. Undefined means that the write was accepted. A promise also means accepted, but the response
 * waits until it resolves. `declined` means that nothing was done and the full server must respond.
 */
export type LaneOutcome = undefined | Promise<void> | 'declined';

/** Processes one write on the fast path. */
export type FastWrite = (query: Query, body: Buffer) => LaneOutcome;

export interface WriteLaneOptions {
  /** Processes one write. The `Host` header is not checked, because writes may use any host name (rule D26). */
  readonly take: (queryText: string, body: Buffer) => LaneOutcome;
  /** Hands the connection over to the full server, which reads `bytes` first. */
  readonly handOver: (socket: Socket, bytes: Buffer) => void;
  /** The headers for a 204 response, including the blank line. */
  readonly answer: () => string;
  readonly limits: ClientLimits;
}

/** Maximum body size. The full server rejects anything larger. */
const bodyLimit = largestBody;
const noBytes: Buffer = Buffer.alloc(0);

export class WriteLane {
  private readonly socket: Socket;
  private readonly options: WriteLaneOptions;
  /**
   * Chunks that have been received but not processed yet. They are concatenated when a request is complete, so that a
   * large body is copied only once.
   */
  private chunks: Buffer[] = [];
  private size = 0;
  private readonly heads = new LaneHeadReader();
  private head: LaneHead | undefined;
  private isBusy = false;
  private isClosing = false;
  /** True if the client is not reading its responses, in which case no more of its writes are accepted. */
  private isUnread = false;
  /** How many bytes of memory are reserved (with `limits.hold`) for a partly received request. */
  private held = 0;
  /** Number of accepted writes still awaiting a response. */
  private unanswered = 0;

  constructor(socket: Socket, options: WriteLaneOptions) {
    this.socket = socket;
    this.options = options;
    socket.on('data', this.onData);
    socket.on('end', this.onEnd);
    socket.on('error', this.onError);
    socket.on('close', this.forgetRest);
    socket.on('drain', this.onDrain);
    socket.on('timeout', this.onTimeout);
    options.limits.expect(socket);
  }

  /** Closes the connection as soon as no request is in progress. */
  close(): void {
    this.isClosing = true;
    if (this.isBusy) return;
    this.sendAnswers();
    this.socket.destroy();
  }

  private readonly onData = (chunk: Buffer): void => {
    this.chunks.push(chunk);
    this.size += chunk.length;
    this.advance();
  };

  private readonly onEnd = (): void => {
    this.sendAnswers();
    this.socket.end();
  };

  /** Just closes the socket, because an error can't be reported over a broken connection. */
  private readonly onError = (): void => {
    this.socket.destroy();
  };

  /**
   * Processes all fully received requests. Any alerts they trigger are sent before the responses, so that the client's
   * next request does not delay those alerts. If one chunk contains several writes, their responses are sent together.
   */
  private advance(): void {
    this.takeWhole();
    if (this.unanswered > 0) process.nextTick(this.sendAnswers);
  }

  private takeWhole(): void {
    while (!this.isBusy && !this.isUnread && this.size > 0) {
      if (this.head === undefined) {
        const read = this.heads.read(this.bytes());
        if (read === 'partial') return this.awaitRest();
        if (read === 'foreign' || read.contentLength > bodyLimit) return this.handOver();
        this.head = read;
      }
      const end = this.head.bodyStart + this.head.contentLength;
      if (this.size < end) return this.awaitRest();
      this.forgetRest();
      const bytes = this.bytes();
      const sent = bytes.subarray(this.head.bodyStart, end);
      const body = this.head.isGzipped ? unzipSmall(sent) : sent;
      const outcome = body === undefined ? 'declined' : this.options.take(this.head.queryText, body);
      if (outcome === 'declined') return this.handOver();
      this.head = undefined;
      this.keep(end === bytes.length ? noBytes : bytes.subarray(end));
      if (outcome === undefined) this.unanswered++;
      else this.wait(outcome);
    }
  }

  private awaitRest(): void {
    const { limits } = this.options;
    // If buffering this request would exceed the memory limit, let the full server reject it and explain why.
    if (!limits.hold(this.size - this.held)) return this.handOver();
    this.held = this.size;
    limits.expect(this.socket);
  }

  private readonly forgetRest = (): void => {
    this.options.limits.drop(this.held);
    this.held = 0;
    this.options.limits.release(this.socket);
  };

  private readonly sendAnswers = (): void => {
    let text = '';
    for (; this.unanswered > 0; this.unanswered--) text += this.options.answer();
    const { socket } = this;
    if (text === '' || socket.destroyed) return;
    const hasRoom = socket.write(text, 'latin1');
    // Node restarts a socket's timeout on every read and write, so set one only when a response is stuck.
    if (socket.writableLength > 0) socket.setTimeout(this.options.limits.patienceMs);
    if (hasRoom) return;
    this.isUnread = true;
    socket.pause();
  };

  private readonly onTimeout = (): void => endUnread(this.socket);

  private readonly onDrain = (): void => {
    this.isUnread = false;
    if (this.isBusy) return;
    this.advance();
    if (this.ownsSocket()) this.socket.resume();
  };

  /** Delays the response to slow the writer down. In the meantime, no more data is read from the socket. */
  private wait(pending: Promise<void>): void {
    this.isBusy = true;
    this.socket.pause();
    void pending.then(() => {
      this.isBusy = false;
      this.unanswered++;
      this.sendAnswers();
      if (this.socket.destroyed) return;
      if (this.isClosing) {
        this.socket.end();
        return;
      }
      this.advance();
      if (!this.isUnread && this.ownsSocket()) this.socket.resume();
    });
  }

  private bytes(): Buffer {
    const [first = noBytes] = this.chunks;
    if (this.chunks.length <= 1) return first;
    const joined = Buffer.concat(this.chunks, this.size);
    this.chunks = [joined];
    return joined;
  }

  private keep(rest: Buffer): void {
    this.chunks = rest.length === 0 ? [] : [rest];
    this.size = rest.length;
  }

  /** False once the connection has been handed over. */
  private ownsSocket(): boolean {
    return this.socket.listenerCount('data', this.onData) > 0;
  }

  private handOver(): void {
    this.forgetRest();
    this.sendAnswers();
    this.socket.pause();
    this.socket.off('data', this.onData);
    this.socket.off('end', this.onEnd);
    this.socket.off('error', this.onError);
    this.socket.off('close', this.forgetRest);
    this.socket.off('drain', this.onDrain);
    this.socket.off('timeout', this.onTimeout);
    const bytes = this.bytes();
    this.keep(noBytes);
    this.options.handOver(this.socket, bytes);
  }
}
