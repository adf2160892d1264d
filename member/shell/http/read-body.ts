/**
 * Reads a request's body into one buffer for the routes to parse. The body's size is checked before it is stored or
 * decompressed.
 */
import type { IncomingMessage } from 'node:http';
import type { Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { sizeLimits } from '../../base/size-limits.ts';
import type { ClientLimits } from './client-limits.ts';

export const largestBody = sizeLimits.writeBodyBytes;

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
  if (request.headers['content-encoding'] !== 'gzip') return collect(request, request, limits, limitBytes);
  const unpacked = request.pipe(createGunzip());
  return collect(request, unpacked, limits, limitBytes).finally(() => {
    request.unpipe(unpacked);
    unpacked.destroy();
  });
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
      else if (!limits.hold(chunk.length))
        fail(new BodyError('too many requests are sending their bodies at the same time; try again later', 503));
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
