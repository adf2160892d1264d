/**
 * The protocol between a member and one UDF: which requests are sent, which responses are allowed, and how long the UDF
 * may stay silent. The inputs of this state machine are the received bytes and the current time. Its outputs are the
 * bytes to write and the decoded data. It sends a keepalive request twice per timeout period. If no message arrives for
 * a full period, the UDF is considered dead. After the first failure, nothing more is written or processed.
 */
import { BinaryWriter } from '@bufbuild/protobuf/wire';
import { timeText } from '../../../template/go-time.ts';
import { GoTime } from '../../../template/value.ts';
import { earliest, never } from '../../../base/time/deadline.ts';
import type { Millis } from '../../../base/time/deadline.ts';
import { errorText } from '../../../base/errors/error-text.ts';
import { FrameReader } from './frame-reader.ts';
import type { InitRequest, messageField, UdfInfo } from './messages.ts';
import { writeInit, writeRequest } from './requests.ts';
import { readResponse } from './responses.ts';
import type { UdfData, UdfResponse } from './responses.ts';
import { sized, writeField } from './wire.ts';

export interface UdfInstant {
  readonly nowMs: Millis;
  readonly wallNs: bigint;
}

/** Where the conversation sends its results. */
export interface UdfConversationOutput {
  write(bytes: Uint8Array): void;
  /** Called once the UDF has been initialized and any snapshot has been restored. Points may then be sent. */
  ready(): void;
  info(info: UdfInfo): void;
  /** Receives the UDF's state in response to `askSnapshot`. */
  snapshot(bytes: Uint8Array): void;
  /** Receives data from the UDF. If the data is invalid, returns the reason, which ends the conversation. */
  data(data: UdfData): string | undefined;
  /** Reports an unexpected condition that does not end the conversation. */
  odd(message: string, error: string): void;
  failed(reason: string): void;
}

type Phase = 'opening' | 'asked' | 'initializing' | 'restoring' | 'ready' | 'ending' | 'over';
type Expected = 'info' | 'init' | 'restore' | 'snapshot';

const goTypes: Readonly<Record<Expected, string>> = {
  info: '*agent.Response_Info',
  init: '*agent.Response_Init',
  restore: '*agent.Response_Restore',
  snapshot: '*agent.Response_Snapshot',
};

/**
 * After its input has ended, the UDF is allowed to stay silent for this many timeout periods, because it may still have
 * a lot of work to do.
 */
const endingFactor = 10;
const shortestEndingMs: Millis = 60_000;

export class UdfConversation {
  private readonly timeoutMs: Millis;
  private readonly output: UdfConversationOutput;
  private readonly frames = new FrameReader();
  private readonly writer = new BinaryWriter();
  private readonly expected = new Set<Expected>();
  private phase: Phase = 'opening';
  private restoring: Uint8Array | undefined;
  private keepaliveAt: Millis = never;
  private silenceAt: Millis = never;
  private lastHeardNs = 0n;

  constructor(timeoutMs: Millis, output: UdfConversationOutput) {
    this.timeoutMs = timeoutMs;
    this.output = output;
  }

  get isReady(): boolean {
    return this.phase === 'ready';
  }

  get isOver(): boolean {
    return this.phase === 'over';
  }

  // ---- messages to the UDF ----

  /** Asks the UDF to describe itself (the `info` request), without initializing it. */
  askInfo(at: UdfInstant): void {
    this.begin(at);
    this.phase = 'asked';
    this.expected.add('info');
    this.send('info');
  }

  /** Sends the init request. `snapshot` is the state saved by an earlier run. */
  init(request: InitRequest, snapshot: Uint8Array | undefined, at: UdfInstant): void {
    this.begin(at);
    this.phase = 'initializing';
    this.restoring = snapshot;
    this.expected.add('init');
    writeInit(this.writer, request);
    this.output.write(this.writer.finish());
  }

  /** Requests a snapshot. Returns false if the UDF is not ready or has not yet responded to the previous request. */
  askSnapshot(): boolean {
    if (this.phase !== 'ready' || this.expected.has('snapshot')) return false;
    this.expected.add('snapshot');
    this.send('snapshot');
    return true;
  }

  /** Stops sending to the UDF, but still processes the messages that come from it. */
  end({ nowMs }: UdfInstant): void {
    if (this.phase === 'over') return;
    this.phase = 'ending';
    this.keepaliveAt = never;
    this.silenceAt = nowMs + this.endingMs;
  }

  /** Ends the conversation: nothing more is sent to the UDF, and anything it still sends is ignored. */
  stop(): void {
    this.phase = 'over';
    this.keepaliveAt = never;
    this.silenceAt = never;
  }

  // ---- events from the UDF ----

  received(chunk: Uint8Array<ArrayBuffer>, at: UdfInstant): void {
    if (this.phase === 'over') return;
    this.silenceAt = at.nowMs + (this.phase === 'ending' ? this.endingMs : this.timeoutMs);
    this.lastHeardNs = at.wallNs;
    const read = this.frames.feed(chunk, (frame) => {
      this.hear(frame);
      return !this.isOver;
    });
    if (!read.ok) this.fail(`read error: ${read.error}`);
  }

  /** Called when the UDF closes its side of the connection. */
  ended(error: string | null): void {
    if (this.phase === 'over') return;
    const whole = this.frames.end();
    if (!whole.ok) this.fail(`read error: ${whole.error}`);
    else if (error !== null) this.fail(error);
    else if (this.phase !== 'ending') this.fail('UDF exited before the end of its input');
    else this.stop();
  }

  nextDeadline(): Millis {
    return earliest(this.keepaliveAt, this.silenceAt);
  }

  wake({ nowMs, wallNs }: UdfInstant): void {
    const halfMs = this.timeoutMs / 2;
    if (nowMs >= this.silenceAt) {
      // If this member's process was suspended, it could not send a keepalive request, so the silence is not the UDF's
      // fault.
      const hasAsked = nowMs < this.keepaliveAt + halfMs;
      if (this.phase === 'ending') this.fail('UDF did not end after its input was closed');
      else if (hasAsked)
        this.fail(`keepalive timedout, last keepalive received was: ${timeText(new GoTime(this.lastHeardNs))}`);
      else this.silenceAt = nowMs + halfMs;
    }
    if (nowMs < this.keepaliveAt) return;
    this.keepaliveAt = nowMs + halfMs;
    this.send('keepalive', wallNs);
  }

  private get endingMs(): Millis {
    return Math.max(shortestEndingMs, endingFactor * this.timeoutMs);
  }

  private begin({ nowMs, wallNs }: UdfInstant): void {
    this.keepaliveAt = nowMs + this.timeoutMs / 2;
    this.silenceAt = nowMs + this.timeoutMs;
    this.lastHeardNs = wallNs;
  }

  /** Sends a request whose payload is either empty or a single value. */
  private send(kind: keyof typeof messageField, value?: bigint | Uint8Array): void {
    writeRequest(this.writer, kind, () => {
      if (typeof value === 'bigint') writeField(this.writer, 1, value);
      else if (value !== undefined) this.writer.uint32(sized(1)).bytes(value);
    });
    this.output.write(this.writer.finish());
  }

  private fail(reason: string): void {
    if (this.phase === 'over') return;
    this.stop();
    this.output.failed(reason);
  }

  private hear(frame: Uint8Array): void {
    let response: UdfResponse | undefined;
    try {
      response = readResponse(frame);
    } catch (error) {
      this.fail(`read error: proto: ${errorText(error)}`);
      return;
    }
    if (response === undefined) this.fail('read error: unexpected response message <nil>');
    else this.answer(response);
  }

  private answer(response: UdfResponse): void {
    switch (response.kind) {
      case 'keepalive':
        return;
      case 'info':
        if (!this.wasExpected('info')) return;
        if (response.info.ok) this.output.info(response.info.value);
        else this.fail(response.info.error);
        return;
      case 'init':
      case 'restore':
        if (this.wasExpected(response.kind)) this.proceed(response.kind, response.error);
        return;
      case 'snapshot':
        if (this.wasExpected('snapshot')) this.output.snapshot(response.snapshot);
        return;
      case 'error':
        this.fail(response.error);
        return;
      default: {
        const problem = this.output.data(response);
        if (problem !== undefined) this.fail(`read error: ${problem}`);
      }
    }
  }

  /** Called when the UDF has responded to the `init` or `restore` request. */
  private proceed(after: 'init' | 'restore', error: string | null): void {
    if (error !== null) {
      this.fail(after === 'init' ? `failed to initialize processes ${error}` : `error restoring snapshot: ${error}`);
      return;
    }
    const snapshot = this.restoring;
    this.restoring = undefined;
    if (after === 'init' && snapshot !== undefined) {
      this.phase = 'restoring';
      this.expected.add('restore');
      this.send('restore', snapshot);
      return;
    }
    this.phase = 'ready';
    this.output.ready();
  }

  private wasExpected(kind: Expected): boolean {
    if (this.expected.delete(kind)) return true;
    this.output.odd('received message without requesting it', `did not expect ${goTypes[kind]} message`);
    return false;
  }
}
