/** Serves the page from `lab://app/`, our own privileged scheme. It exposes only the page's build output. */
import { readFile } from 'node:fs/promises';
import { protocol } from 'electron';
import { contentSecurityPolicy, contentType, fileInside } from '../host/transport/page-files.ts';

export const pageUrl = 'lab://app/';

/** Call this before the app is ready. */
export function registerAppScheme(): void {
  protocol.registerSchemesAsPrivileged([
    { scheme: 'lab', privileges: { standard: true, secure: true, supportFetchAPI: true, codeCache: true } },
  ]);
}

/** Call this after the app has become ready. The page waits for `hostListens`, because earlier messages would be lost. */
export function servePage(folder: string, hostListens: Promise<unknown>): void {
  protocol.handle('lab', async (request) => {
    await hostListens;

    const url = new URL(request.url);
    const file = url.host === 'app' && request.method === 'GET' ? fileInside(folder, url.pathname) : null;
    const content = file === null ? null : await readFile(file).catch(() => null);
    if (file === null || content === null) return new Response('There is no such file.', { status: 404 });
    return new Response(new Uint8Array(content), {
      headers: {
        'Content-Type': contentType(file),
        'Content-Security-Policy': contentSecurityPolicy,
        'X-Content-Type-Options': 'nosniff',
      },
    });
  });
}
