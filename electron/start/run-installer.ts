/**
 * Runs Electron's own installer, given as the first argument, and reports download progress to the parent process. On
 * its own, the installer has no timeout and shows no progress for the first 30 s.
 *
 * The installer is in a folder created just for this run. If the parent dies, this process removes that folder.
 */
import { subscribe } from 'node:diagnostics_channel';
import { rmSync } from 'node:fs';
import { createRequire, Module } from 'node:module';
import { dirname } from 'node:path';
import { ReadableStream } from 'node:stream/web';
import { unzip } from './unzip.ts';

/** The progress report sent after each chunk. `total` is null if the server does not report the size. */
export interface Arrived {
  readonly bytes: number;
  readonly total: number | null;
}

/** `waiting` says that the server has got the request, and has sent nothing yet. */
export type InstallerReport = Arrived | 'waiting';

/** Without a connection by then, the computer is probably offline, and the browser opens instead. */
const connectLimitMs = 5_000;
/** A company's proxy may scan the whole download before it answers. */
const firstByteLimitMs = 300_000;
/** How long the download may stall once it has begun. */
const pauseLimitMs = 30_000;

const plainFetch = globalThis.fetch;

/** How many requests have gone out on an open connection. Asking a proxy for a tunnel doesn't count. */
let sentRequests = 0;
subscribe('undici:client:sendHeaders', (message) => {
  const { request } = message as { readonly request: { readonly method: string } };
  if (request.method !== 'CONNECT') sentRequests++;
});

/**
 * Like `fetch`, but times out if the server is unresponsive, reports progress, and includes the cause in its errors.
 */
async function watchedFetch(...[input, init]: Parameters<typeof fetch>): Promise<Response> {
  const silence = new AbortController();
  const limit = (ms: number): NodeJS.Timeout =>
    setTimeout(() => silence.abort(new Error(`nothing arrived for ${ms / 1000} s`)), ms);

  const sentBefore = sentRequests;
  let timer = setTimeout(() => {
    if (sentRequests === sentBefore) return silence.abort(new Error(`no connection within ${connectLimitMs / 1000} s`));
    tell('waiting');
    timer = limit(firstByteLimitMs);
  }, connectLimitMs);

  async function* watched(body: AsyncIterable<Uint8Array>, total: number | null): AsyncGenerator<Uint8Array> {
    let bytes = 0;
    try {
      for await (const piece of body) {
        clearTimeout(timer);
        timer = limit(pauseLimitMs);
        bytes += piece.length;
        tell({ bytes, total });
        yield piece;
      }
    } catch (error) {
      throw withCause(error);
    } finally {
      clearTimeout(timer);
    }
  }

  try {
    const response = await plainFetch(input, { ...init, signal: silence.signal });
    if (!response.ok || response.body === null) {
      clearTimeout(timer);
      return response;
    }

    const length = response.headers.get('content-length');
    return new Response(ReadableStream.from(watched(response.body, length === null ? null : Number(length))), response);
  } catch (error) {
    clearTimeout(timer);
    throw withCause(error);
  }
}

/**
 * Reports download progress to the parent process. Sending fails if the parent has just died. That error is ignored, so
 * that this process lives long enough for its `disconnect` handler to clean up.
 */
function tell(report: InstallerReport): void {
  process.send?.(report, () => undefined);
}

/** Surfaces the underlying cause, because `fetch` itself reports only "fetch failed" or "terminated". */
function withCause(error: unknown): unknown {
  return error instanceof Error && error.cause instanceof Error ? error.cause : error;
}

/** The installer checks the archive's checksum before it calls an unzipper, whichever that is. */
function ensureUnzipper(installerPath: string): void {
  const requireAsInstaller = createRequire(installerPath);
  const path = requireAsInstaller.resolve('@electron-internal/extract-zip');

  try {
    requireAsInstaller(path);
  } catch {
    const replacement = new Module(path);
    replacement.exports = { extract: unzip };
    replacement.loaded = true;
    requireAsInstaller.cache[path] = replacement;
  }
}

const [, here = '', installer = ''] = process.argv;
globalThis.fetch = watchedFetch;
// Ctrl+C reaches this process too. Ignore the signal, and wait until the parent has exited before cleaning up and
// exiting.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => undefined);
process.on('disconnect', () => {
  rmSync(dirname(installer), { recursive: true, force: true, maxRetries: 3 });
  process.exit(1);
});
// The IPC channel to the parent must not keep this process alive after the installer has finished.
process.channel?.unref();
ensureUnzipper(installer);
createRequire(here)(installer);
