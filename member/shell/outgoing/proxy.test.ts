import { generateKeyPairSync } from 'node:crypto';
import { createServer, type IncomingMessage } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { connect, type AddressInfo } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import { writeCertificate } from '../rpc/certificate.ts';
import { createHttpSender } from './http-sender.ts';
import { proxyFor } from './proxy.ts';

const cleanups: (() => void)[] = [];
afterEach(() => cleanups.splice(0).forEach((cleanup) => cleanup()));

const environment = {
  https_proxy: 'http://me:p%40ss@proxy:3128',
  HTTP_PROXY: 'proxy',
  no_proxy: 'a.org, .b.org,c.org:81',
};

test.each([
  ['https://example.org/', 'proxy:3128'],
  ['http://example.org/', 'proxy:80'],
  ['http://a.org/', null],
  ['http://x.a.org/', null],
  ['http://b.org/', 'proxy:80'],
  ['http://x.b.org/', null],
  ['http://c.org/', 'proxy:80'],
  ['http://c.org:81/', null],
  ['http://localhost:9/', null],
  ['http://127.0.0.2/', null],
  ['http://[::1]/', null],
])('%s goes through %s', (url, expected) => {
  const proxy = proxyFor(new URL(url), environment);
  expect(proxy && `${proxy.hostname}:${proxy.port}`).toBe(expected);
});

/** A proxy that responds to plain requests itself and connects every tunnel to `target`. */
async function proxyServer(target: number): Promise<{ url: string; asked: IncomingMessage[] }> {
  const asked: IncomingMessage[] = [];
  const server = createServer((request, response) => {
    asked.push(request);
    request.resume().on('end', () => response.end('through the proxy'));
  });
  server.on('connect', (request, client) => {
    asked.push(request);
    if (target === 0) return void client.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n');
    const socket = connect(target, '127.0.0.1', () => {
      client.write('HTTP/1.1 200 OK\r\n\r\n');
      client.pipe(socket).pipe(client);
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  cleanups.push(() => {
    server.closeAllConnections();
    server.close();
  });
  return { url: `http://me:pw@127.0.0.1:${(server.address() as AddressInfo).port}`, asked };
}

const post = { method: 'POST', headers: {}, body: 'x', timeoutMs: 10_000 };

test('a proxy gets the complete URL', async () => {
  const { url, asked } = await proxyServer(0);
  const sender = createHttpSender({ HTTP_PROXY: url });
  cleanups.push(() => sender.close());
  expect(await sender.exchange({ ...post, url: 'http://slack.example/hook?a=b' })).toMatchObject({
    status: 200,
    body: 'through the proxy',
  });
  expect(asked[0]?.url).toBe('http://slack.example/hook?a=b');
  expect(asked[0]?.headers).toMatchObject({ host: 'slack.example', 'proxy-authorization': 'Basic bWU6cHc=' });
});

test('TLS uses a tunnel to the server, whose name is checked', async () => {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const ca = writeCertificate(
    { name: 'slack.example', publicKey, isAuthority: true },
    { name: 'slack.example', privateKey },
  );
  const key = privateKey.export({ format: 'pem', type: 'pkcs8' }).toString();
  const server = createTlsServer({ key, cert: ca }, (request, response) => {
    request.resume().on('end', () => response.end(`told ${request.headers.host}`));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  cleanups.push(() => {
    server.closeAllConnections();
    server.close();
  });
  const { url, asked } = await proxyServer((server.address() as AddressInfo).port);
  const sender = createHttpSender({ HTTPS_PROXY: url });
  cleanups.push(() => sender.close());
  const ask = (host: string) => sender.exchange({ ...post, url: `https://${host}/`, tls: { isInsecure: false, ca } });
  expect(await ask('slack.example')).toMatchObject({ status: 200, body: 'told slack.example' });
  expect(await ask('slack.example')).toMatchObject({ status: 200 });
  expect(asked).toHaveLength(1);
  expect(await ask('other.example')).toMatchObject({ kind: 'failed', reason: expect.stringContaining('altnames') });
});

test('the error names a proxy that refuses a tunnel', async () => {
  const { url, asked } = await proxyServer(0);
  const sender = createHttpSender({ HTTPS_PROXY: url });
  cleanups.push(() => sender.close());
  const outcome = await sender.exchange({ ...post, url: 'https://slack.example/hook' });
  expect(asked[0]).toMatchObject({ method: 'CONNECT', url: 'slack.example:443' });
  expect(outcome).toMatchObject({ kind: 'failed', reason: expect.stringContaining('status 407 to CONNECT') });
});
