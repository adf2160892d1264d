/**
 * Writes a reply. A short one leaves at once, with its length. A long one is made and sent slice by slice, as fast as the
 * client reads it, and other work goes on between the slices.
 */
import type { ServerResponse } from 'node:http';
import { pipeline } from 'node:stream/promises';
import { setImmediate } from 'node:timers/promises';
import { constants, createGzip, gzipSync } from 'node:zlib';
import { turnMs } from '../io/clock/in-turns.ts';
import { jsonPieces, listedCount } from '../io/documents/json-pieces.ts';
import type { ClientLimits } from './client-limits.ts';
import type { PlainReply } from './exchange.ts';

export const jsonType = 'application/json; charset=utf-8';

/** In characters. V8 allocates longer strings one by one, which is slower. */
const sliceLength = 100_000;
/** What a long answer is taken to hold until it has been read: its buffers, and something for each item to come. */
const bufferBytes = 512 * 1024;
const itemBytes = 200;
/** Answers repeat themselves so much that this level of gzip does well. */
const quickest = { level: constants.Z_BEST_SPEED };

interface Sending {
  readonly isGzipped?: boolean;
  /** Counts what the answer holds until the client has read it. */
  readonly limits?: ClientLimits;
}

type FullReply = Exclude<PlainReply, { readonly kind: 'empty' }>;

/** Resolves when no more of the reply has to be made. Node itself leaves out the body if the request's method is HEAD. */
export async function send(
  response: ServerResponse,
  headers: readonly string[],
  reply: PlainReply,
  { isGzipped = false, limits }: Sending = {},
): Promise<void> {
  const head = [...headers, 'Content-Type', ('contentType' in reply ? reply.contentType : undefined) ?? jsonType];
  if (reply.kind === 'empty') return void response.writeHead(reply.status, head).end();
  if (reply.kind === 'bytes' && reply.fileName !== undefined)
    head.push('Content-Disposition', `attachment; filename="${reply.fileName}"`);
  if (isGzipped) head.push('Content-Encoding', 'gzip');

  const body = await startOf(reply);
  if (response.destroyed) return;
  if (body.rest === undefined && !(isGzipped && body.first.length > sliceLength)) {
    const whole = isGzipped ? gzipSync(body.first, quickest) : body.first;
    response.writeHead(reply.status, [...head, 'Content-Length', String(Buffer.byteLength(whole))]).end(whole);
    return limits?.holdAnswer(response, response.writableLength);
  }

  limits?.holdAnswer(response, bufferBytes + body.first.length + itemBytes * countOf(reply));
  response.writeHead(reply.status, head);
  await stream(slicesOf(body), response, isGzipped);
}

/** The first slice of a body, and the way to the others if it has any. */
interface Body {
  readonly first: string | Uint8Array;
  readonly rest?: Slicer | undefined;
}

async function startOf(reply: FullReply): Promise<Body> {
  if (reply.kind === 'text') return { first: reply.text };
  if (reply.kind === 'bytes') return { first: reply.bytes };

  const slicer = new Slicer(reply.kind === 'json' ? jsonPieces(reply.value, reply.style) : reply.pieces);
  const first = await slicer.next();
  return { first, rest: slicer.isDone ? undefined : slicer };
}

function countOf(reply: FullReply): number {
  if (reply.kind === 'json') return listedCount(reply.value) ?? 0;
  return reply.kind === 'pieces' ? reply.heldItems : 0;
}

/** Joins pieces into slices, and gives way to the event loop after each turn's worth of work. */
class Slicer {
  isDone = false;
  private readonly pieces: Iterator<string>;
  private workedMs = 0;

  constructor(pieces: Iterable<string>) {
    this.pieces = pieces[Symbol.iterator]();
  }

  async next(): Promise<string> {
    let text = '';
    while (!this.isDone && text.length < sliceLength) {
      if (this.workedMs >= turnMs) {
        await setImmediate();
        this.workedMs = 0;
      }
      text = this.extend(text);
    }
    return text;
  }

  private extend(start: string): string {
    const sinceMs = performance.now() - this.workedMs;
    let text = start;
    while (text.length < sliceLength && this.workedMs < turnMs && !this.isDone) {
      const piece = this.pieces.next();
      if (piece.done === true) this.isDone = true;
      else text += piece.value;
      this.workedMs = performance.now() - sinceMs;
    }
    return text;
  }
}

async function* slicesOf({ first, rest }: Body): AsyncGenerator<string | Uint8Array> {
  yield first;
  if (rest !== undefined) while (!rest.isDone) yield await rest.next();
}

async function stream(
  slices: AsyncIterable<string | Uint8Array>,
  response: ServerResponse,
  isGzipped: boolean,
): Promise<void> {
  try {
    // This gzip runs on another thread.
    if (isGzipped) await pipeline(slices, createGzip(quickest), response);
    else await pipeline(slices, response);
  } catch (error) {
    // A client may leave at any time.
    if ((error as NodeJS.ErrnoException).code !== 'ERR_STREAM_PREMATURE_CLOSE') throw error;
  }
}
