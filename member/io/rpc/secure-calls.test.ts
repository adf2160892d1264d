/**
 * Tests who can call a member (rule D28). The attackers in these tests know the addresses and the protocol, but no key.
 */
import { Client, credentials as channelCredentials } from '@grpc/grpc-js';
import { createPrivateKey, generateKeyPairSync, X509Certificate } from 'node:crypto';
import { createServer, connect, type Server, type Socket } from 'node:net';
import { connect as connectTls, createSecureContext } from 'node:tls';
import { afterEach, describe, expect, test } from 'vitest';
import { clusterId, memberId } from '../../base/cluster/ids.ts';
import { seededRandom } from '../../base/cores/random.ts';
import type { Result } from '../../base/errors/result.ts';
import type { IncomingCall, RpcFailure } from '../../cluster/rpc-port.ts';
import { ownVersionRanges } from '../../cluster/versions.ts';
import { writeCertificate } from './certificate.ts';
import { refusalOf } from './credentials-header.ts';
import { definitionOf, methodOf, type MemberRequest, type MemberResponse } from './rpc-methods.ts';
import { openRpc, type RpcService } from './rpc-service.ts';
import { memberName } from './tls-identity.ts';

const key = 'f'.repeat(64);
const credentials = {
  clusterId: clusterId('876ddfb4-1879-4f40-87e2-4080c04d3096'),
  key,
  member: memberId('f74f3547-efaf-4e6e-8b05-fb12b19f8287'),
  epoch: 3,
};
const probe: MemberRequest = { service: 'cluster', message: { kind: 'probe' } };
const answered: MemberResponse = { service: 'cluster', message: { kind: 'probe', wallMs: null } };
const greeted: MemberResponse = {
  service: 'cluster',
  message: {
    kind: 'hello',
    member: credentials.member,
    rpc: '',
    upMs: 0,
    clusterId: credentials.clusterId,
    state: 'uninitialized',
    epoch: 1,
    lastEpoch: 1,
    departedEpoch: 0,
    departedProof: '',
    removal: null,
    replacedKeys: [],
    versions: ownVersionRanges,
    clusteringRefusal: null,
    isSeeking: false,
  },
};

const ends: (() => unknown)[] = [];
afterEach(async () => {
  await Promise.all(ends.splice(0).map((end) => end()));
});

async function open(): Promise<RpcService> {
  const result = await openRpc({ host: '127.0.0.1', port: 0 }, { random: seededRandom(1) });
  if (!result.ok) throw new Error(result.error);
  const { calls } = result.value;
  ends.push(() => new Promise<void>((resolve) => calls.close(resolve)));
  return result.value;
}

/** A member of the cluster, and the calls that reached it. */
async function member(): Promise<{ readonly port: number; readonly seen: IncomingCall<MemberRequest>[] }> {
  const { calls, port } = await open();
  const seen: IncomingCall<MemberRequest>[] = [];
  const serve = (call: IncomingCall<MemberRequest>, answer: (end: Result<MemberResponse, never>) => void): void => {
    seen.push(call);
    answer({ ok: true, value: call.request.message.kind === 'hello' ? greeted : answered });
  };
  calls.serve(serve, { keys: () => [key], joinSecret: 'sesame' });
  return { port, seen };
}

function call(from: RpcService, port: number, changes: object = {}): Promise<Result<MemberResponse, RpcFailure>> {
  const address = `127.0.0.1:${port}`;
  return new Promise((resolve) =>
    from.calls.call({ address, request: probe, credentials, timeoutMs: 5_000, ...changes }, resolve),
  );
}

async function listen(server: Server): Promise<number> {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  ends.push(() => server.close());
  const address = server.address();
  return typeof address === 'object' && address !== null ? address.port : 0;
}

describe('D28: calls between members', () => {
  test('refuses a member of another cluster, whose call is not even sent', async () => {
    const { port, seen } = await member();
    const stranger = { credentials: { ...credentials, key: 'e'.repeat(64) } };
    expect(await call(await open(), port, stranger)).toEqual({ ok: false, error: { kind: 'untrusted' } });
    expect(seen).toEqual([]);
  });

  test.each(['none', 'of its own authority'])('refuses an unknown certificate: %s', async (kind) => {
    const { port, seen } = await member();
    const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const name = memberName(key);
    const cert = writeCertificate({ name, publicKey, isAuthority: true }, { name: `authority.${name}`, privateKey });
    const identity = kind === 'none' ? {} : { cert, key: privateKey.export({ format: 'pem', type: 'pkcs8' }) };
    const secureContext = createSecureContext(identity);
    const options = { port, host: '127.0.0.1', servername: name, rejectUnauthorized: false, ALPNProtocols: ['h2'] };
    const socket = connectTls({ ...options, secureContext });
    const received: Buffer[] = [];
    socket.on('data', (bytes: Buffer) => received.push(bytes));
    socket.on('error', () => undefined);
    socket.write('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
    await new Promise((resolve) => socket.once('close', resolve));
    expect([received, seen]).toEqual([[], []]);
  });

  test("a recorded call can't be repeated, and reveals neither key nor message", async () => {
    const { port, seen } = await member();
    const captured: Buffer[] = [];
    const relay = createServer((client: Socket) => {
      const upstream = connect(port, '127.0.0.1');
      client.on('data', (bytes: Buffer) => captured.push(bytes));
      client.on('error', () => undefined);
      upstream.on('error', () => undefined);
      client.pipe(upstream).pipe(client);
    });
    const result = await call(await open(), await listen(relay));
    expect(result.ok).toBe(true);
    expect(seen.length).toBe(1);
    const bytes = Buffer.concat(captured);
    for (const secret of [key, credentials.member, 'Probe']) expect(bytes.includes(secret)).toBe(false);
    const replay = connect(port, '127.0.0.1');
    replay.on('error', () => undefined);
    replay.resume();
    replay.write(bytes);
    await new Promise((resolve) => replay.once('close', resolve));
    expect(seen.length).toBe(1);
  });

  test('if the key was replaced during a connection, the core is told', async () => {
    const { calls, port } = await open();
    const seen: IncomingCall<MemberRequest>[] = [];
    let keys = [key];
    const serve = (
      incoming: IncomingCall<MemberRequest>,
      answer: (end: Result<MemberResponse, never>) => void,
    ): void => {
      seen.push(incoming);
      answer({ ok: true, value: answered });
    };
    calls.serve(serve, { keys: () => keys, joinSecret: '' });
    const caller = await open();
    await call(caller, port);
    keys = ['d'.repeat(64)];
    await call(caller, port);
    expect(seen.map((incoming) => incoming.credentials?.key)).toEqual([key, key]);
  });

  test('D7: a member without TLS learns only the versions of both sides', async () => {
    const { port, seen } = await member();
    const client = new Client(`127.0.0.1:${port}`, channelCredentials.createInsecure());
    ends.push(() => client.close());
    const ask = (request: MemberRequest): Promise<unknown> => {
      const method = methodOf(request);
      const { path, requestSerialize, responseDeserialize } = definitionOf(method);
      return new Promise((resolve) =>
        client.makeUnaryRequest(path, requestSerialize, responseDeserialize, method.writeRequest(request), (error) =>
          resolve(error === null ? 'answered' : refusalOf(error.metadata)),
        ),
      );
    };
    const refusal = { kind: 'versions', service: 'rpc', ours: ownVersionRanges.rpc, theirs: { min: 1, max: 1 } };
    expect(await ask(probe)).toMatchObject(refusal);
    expect(seen).toEqual([]);
    const { clusterId: cluster, member: id } = credentials;
    const hello = { kind: 'hello', member: id, rpc: '', clusterId: cluster, versions: ownVersionRanges } as const;
    expect(await ask({ service: 'cluster', message: hello })).toBe('answered');
    expect(seen).toMatchObject([{ credentials: null, isAdder: false }]);
  });

  test.for([
    ['a plain HTTP request', 'GET /kapacitor/v1/ping HTTP/1.1\r\nHost: localhost\r\n\r\n'],
    ['a broken frame of HTTP/2', `PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n${'\u007f'.repeat(200_000)}`],
  ])('closes a connection that sends %s, and goes on serving', async ([, text]) => {
    const { port } = await member();

    const socket = connect(port, '127.0.0.1').resume();
    socket.on('error', () => socket.destroy());
    socket.write(text);
    await new Promise((resolve) => socket.once('close', resolve));

    expect(await call(await open(), port)).toEqual({ ok: true, value: answered });
  });

  test('D7: a call to a member without TLS says that it has an earlier version', async () => {
    const { createServer: createPlainHttp2 } = await import('node:http2');
    const older = createPlainHttp2();
    older.on('sessionError', () => undefined);
    const port = await listen(older);
    expect(await call(await open(), port)).toEqual({
      ok: false,
      error: {
        kind: 'refused',
        refusal: { kind: 'versions', service: 'rpc', ours: ownVersionRanges.rpc, theirs: { min: 1, max: 1 } },
      },
    });
  });
});

test('certificates are valid whatever the clock says, and OpenSSL accepts them', () => {
  const authority = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const { publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const issuer = {
    name: 'authority',
    privateKey: createPrivateKey(authority.privateKey.export({ format: 'pem', type: 'pkcs8' })),
  };
  const ca = new X509Certificate(
    writeCertificate({ name: 'authority', publicKey: authority.publicKey, isAuthority: true }, issuer),
  );
  const leaf = new X509Certificate(writeCertificate({ name: 'member', publicKey, isAuthority: false }, issuer));
  expect([leaf.validFrom, leaf.validTo]).toEqual(['Jan  1 00:00:00 2000 GMT', 'Dec 31 23:59:59 9999 GMT']);
  expect([ca.ca, leaf.ca, leaf.checkIssued(ca), leaf.verify(authority.publicKey)]).toEqual([true, false, true, true]);
  expect([leaf.subject, leaf.checkHost('member'), leaf.checkHost('other')]).toEqual(['CN=member', 'member', undefined]);
});
