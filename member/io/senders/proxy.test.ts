import { generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { connect, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { writeCertificate } from '../rpc/certificate.ts';
import { createHttpSender } from './http-sender.ts';
import { proxyFor } from './proxy.ts';

const cleanups: (() => void)[] = [];
afterEach(() => cleanups.splice(0).forEach((cleanup) => cleanup()));

const environment = {
  https_proxy: 'http://me:p%40ss@proxy:3128',
  HTTP_PROXY: 'proxy',
  no_proxy:
    'a.org, .b.org,c.org:81,*.d.org,e.org:443,10.0.0.0/8,fd00::/8,192.0.2.1:80,[2001:db8::1]:81,2001:db8::2,1.2.3.4/99',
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
  ['http://d.org/', 'proxy:80'],
  ['http://x.d.org/', null],
  ['https://e.org/', null],
  ['http://e.org/', 'proxy:80'],
  ['http://10.1.2.3/', null],
  ['http://11.1.2.3/', 'proxy:80'],
  ['http://[fd12::1]/', null],
  ['http://192.0.2.1/', null],
  ['http://192.0.2.1:81/', 'proxy:80'],
  ['http://[2001:db8::1]:81/', null],
  ['http://[2001:db8:0::2]/', null],
  ['http://127.example.org/', 'proxy:80'],
  ['http://localhost:9/', null],
  ['http://127.0.0.2/', null],
  ['http://[::1]/', null],
])('%s goes through %s', (url, expected) => {
  const proxy = proxyFor(new URL(url), environment);
  expect(proxy && `${proxy.hostname}:${proxy.port}`).toBe(expected);
});

/** A proxy that responds to plain requests itself and connects every tunnel to `target`. */
async function proxyServer(
  target: number,
  tls?: { key: string; cert: string },
): Promise<{ url: string; asked: IncomingMessage[] }> {
  const asked: IncomingMessage[] = [];
  const server = tls === undefined ? createServer() : createTlsServer(tls);
  server.on('request', (request, response) => {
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
  return {
    url: `${tls === undefined ? 'http://me:pw@127.0.0.1' : 'https://localhost'}:${(server.address() as AddressInfo).port}`,
    asked,
  };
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
  const key = privateKey.export({ format: 'pem', type: 'pkcs8' });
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

function identityOf(name: string): { key: string; cert: string } {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const cert = writeCertificate({ name, publicKey, isAuthority: true }, { name, privateKey });
  return { cert, key: privateKey.export({ format: 'pem', type: 'pkcs8' }) };
}

test("an https proxy and the server behind it are checked against the system's authorities", async () => {
  const [ofProxy, ofServer] = [identityOf('localhost'), identityOf('slack.example')];
  const server = createTlsServer(ofServer, (request, response) =>
    request.resume().on('end', () => response.end('told')),
  );
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const folder = mkdtempSync(join(tmpdir(), 'authorities-'));
  const file = join(folder, 'all.pem');
  writeFileSync(file, `${ofProxy.cert}\n${ofServer.cert}`);
  const { url } = await proxyServer((server.address() as AddressInfo).port, ofProxy);
  const trusting = createHttpSender({ HTTP_PROXY: url, HTTPS_PROXY: url, SSL_CERT_FILE: file });
  const other = createHttpSender({ HTTPS_PROXY: url });
  cleanups.push(() => {
    for (const closed of [trusting, other, server]) closed.close();
    rmSync(folder, { recursive: true });
  });
  expect(await trusting.exchange({ ...post, url: 'http://slack.example/' })).toMatchObject({
    body: 'through the proxy',
  });
  expect(await trusting.exchange({ ...post, url: 'https://slack.example/' })).toMatchObject({ body: 'told' });
  expect(await other.exchange({ ...post, url: 'https://slack.example/' })).toMatchObject({
    reason: expect.stringMatching(/proxy localhost.*certificate/),
  });
});
