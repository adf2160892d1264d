/**
 * Reads a request's body into one buffer for the routes to parse. The body's size is checked before it is stored or
 * decompressed.
 */
import type { IncomingMessage } from 'node:http';
import type { Readable } from 'node:stream';
import { constants, createGunzip, gunzipSync } from 'node:zlib';
import { sizeLimits } from '../base/files/size-limits.ts';
import type { ClientLimits } from './client-limits.ts';

export const largestBody = sizeLimits.writeBodyBytes;
/** Up to this size, a body is unzipped in one step. A stream costs several times as much, but doesn't block. */
const smallBody = 1024 * 1024;
/** The header and the trailer. */
const shortestGzip = 18;

/** Thrown if the body can't be read. The error's message and status are used for the response. */
export class BodyError extends Error {
  readonly status: number;
  constructor(message: string, status = 400) {
    super(message);
    this.status = status;
  }
}

export function readBody(request: IncomingMessage, limits: ClientLimits, limitBytes = largestBody): Promise<Buffer> {
  if (Number(request.headers['content-length'] ?? 0) > limitBytes) return Promise.reject(tooLarge(limitBytes));
  const sent = collect(request, request, limits, limitBytes);
  if (request.headers['content-encoding'] !== 'gzip') return sent;
  return sent.then((zipped) => unzipSmall(zipped, limitBytes) ?? unzip(zipped, request, limits, limitBytes));
}

/** What zlib returns with the option `info`. Node's types lack it. */
interface Unzipped {
  readonly buffer: Buffer;
  readonly engine: object;
}

/** Returns undefined if the body is large or damaged. */
export function unzipSmall(zipped: Buffer, limitBytes = largestBody): Buffer | undefined {
  if (zipped.length < shortestGzip || zipped.length > smallBody) return undefined;
  const maxOutputLength = Math.min(smallBody, limitBytes);
  // The trailer states the size. It may be wrong, so it only sizes the buffer.
  const stated = zipped.readUInt32LE(zipped.length - 4);
  if (stated > maxOutputLength) return undefined;
  try {
    const chunkSize = Math.max(stated, zipped.length) + constants.Z_MIN_CHUNK;
    const { buffer, engine } = gunzipSync(zipped, { maxOutputLength, chunkSize, info: true }) as unknown as Unzipped;
    // Only a full garbage collection frees an engine, and V8 seldom runs one. The body must not wait for that.
    Reflect.set(engine, '_outBuffer', null);
    return buffer;
  } catch {
    // `unzip` tries again, and reports what is wrong.
    return undefined;
  }
}

async function unzip(
  zipped: Buffer,
  request: IncomingMessage,
  limits: ClientLimits,
  limitBytes: number,
): Promise<Buffer> {
  if (!limits.hold(zipped.length)) throw tooMany();
  const unzipped = createGunzip().end(zipped);
  try {
    return await collect(request, unzipped, limits, limitBytes);
  } finally {
    limits.drop(zipped.length);
    unzipped.destroy();
  }
}

function collect(
  request: IncomingMessage,
  source: Readable,
  limits: ClientLimits,
  limitBytes: number,
): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let size = 0;
    const end = (): void => {
      source.removeListener('data', onData);
      limits.release(request.socket);
      limits.drop(size);
      size = 0;
    };
    const fail = (error: Error): void => {
      end();
      reject(error);
    };
    const onData = (chunk: Buffer): void => {
      if (size + chunk.length > limitBytes) fail(tooLarge(limitBytes));
      else if (!limits.hold(chunk.length)) fail(tooMany());
      else {
        size += chunk.length;
        chunks.push(chunk);
      }
    };
    limits.expect(request.socket);
    source.on('data', onData);
    source.on('end', () => {
      // Most bodies arrive in one chunk, which needs no copy.
      const body = (chunks.length === 1 ? chunks[0] : undefined) ?? Buffer.concat(chunks, size);
      end();
      resolve(body);
    });
    request.on('aborted', () => fail(new BodyError('request was aborted')));
    source.on('error', (error) => fail(source === request ? error : new BodyError(`gzip: ${error.message}`)));
  });
}

function tooLarge(limitBytes: number): BodyError {
  return new BodyError(`the request body is larger than ${limitBytes} bytes; send it in several requests`, 413);
}

function tooMany(): BodyError {
  return new BodyError('too many requests are sending their bodies at the same time; try again later', 503);
}
