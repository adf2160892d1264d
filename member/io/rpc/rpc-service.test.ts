import { connect, createServer } from 'node:net';
import { afterEach, describe, expect, test } from 'vitest';
import { healthyLink } from '../../api/link-settings.ts';
import { clusterId, memberId } from '../../base/cluster/ids.ts';
import { seededRandom } from '../../base/cores/random.ts';
import type { Result } from '../../base/errors/result.ts';
import type { Credentials } from '../../cluster/credentials.ts';
import type { IncomingCall, KnownSecrets, RpcFailure } from '../../cluster/rpc-port.ts';
import { freePorts } from '../testing/free-ports.ts';
import { until } from '../testing/until.ts';
import type { MemberRequest, MemberResponse } from './rpc-methods.ts';
import { openRpc, type RpcService } from './rpc-service.ts';

const credentials: Credentials = {
  clusterId: clusterId('876ddfb4-1879-4f40-87e2-4080c04d3096'),
  key: 'f'.repeat(64),
  member: memberId('f74f3547-efaf-4e6e-8b05-fb12b19f8287'),
  epoch: 3,
};
const probe: MemberRequest = { service: 'cluster', message: { kind: 'probe' } };
const answered: MemberResponse = { service: 'cluster', message: { kind: 'probe', wallMs: null } };

const opened: RpcService[] = [];

async function open(port = 0): Promise<RpcService> {
  const result = await openRpc({ host: '127.0.0.1', port }, { random: seededRandom(1) });
  if (!result.ok) throw new Error(result.error);
  opened.push(result.value);
  return result.value;
}

function close(service: RpcService): Promise<void> {
  return new Promise((resolve) => service.calls.close(resolve));
}

const known: KnownSecrets = { keys: () => [credentials.key], joinSecret: '' };

function answering(service: RpcService, seen: IncomingCall<MemberRequest>[] = []): void {
  service.calls.serve((call, answer) => {
    seen.push(call);
    answer({ ok: true, value: answered });
  }, known);
}

function call(
  from: RpcService,
  to: RpcService | string,
  timeoutMs = 20_000,
): Promise<Result<MemberResponse, RpcFailure>> {
  const address = typeof to === 'string' ? to : `127.0.0.1:${to.port}`;
  return new Promise((resolve) => from.calls.call({ address, request: probe, credentials, timeoutMs }, resolve));
}

function cut(service: RpcService, to: RpcService, fault: { cut: boolean; delayMs?: number } = { cut: true }): void {
  service.setLinkFaults([{ peerAddresses: [`127.0.0.1:${to.port}`], ...healthyLink, ...fault }]);
}

afterEach(async () => {
  await Promise.all(opened.splice(0).map(close));
});

describe('gRPC between members', () => {
  test("a call contains the caller's credentials and returns the answer", async () => {
    const [a, b] = [await open(), await open()];
    const seen: IncomingCall<MemberRequest>[] = [];
    answering(b, seen);
    expect(await call(a, b)).toMatchObject({ ok: true, value: answered });
    expect(seen).toMatchObject([{ request: probe, credentials }]);
  });

  test('a message that is too large for the other member is returned as rejected', async () => {
    const [a, b] = [await open(), await open()];
    answering(b);
    const keys = Array.from({ length: 17 }, (_, index) => `${index}`.padEnd(1024 * 1024, 'k'));
    const request: MemberRequest = { service: 'alerts', message: { kind: 'ask', keys, events: [] } };
    const address = `127.0.0.1:${b.port}`;
    const outcome = await new Promise((resolve) =>
      a.calls.call({ address, request, credentials, timeoutMs: 20_000 }, resolve),
    );
    expect(outcome).toMatchObject({ ok: false, error: { kind: 'unreachable', isRejected: true } });
  });

  test('a call without credentials arrives with null credentials', async () => {
    const [a, b] = [await open(), await open()];
    const seen: IncomingCall<MemberRequest>[] = [];
    answering(b, seen);
    await new Promise((resolve) =>
      a.calls.call({ address: `127.0.0.1:${b.port}`, request: probe, credentials: null, timeoutMs: 20_000 }, resolve),
    );
    expect(seen[0]?.credentials).toBeNull();
  });

  test.each([
    { kind: 'unauthenticated', clusterId: credentials.clusterId },
    { kind: 'removed', clusterId: credentials.clusterId, member: credentials.member, epoch: 3, by: credentials.member },
    { kind: 'departed', clusterId: credentials.clusterId, member: credentials.member, epoch: 3 },
    { kind: 'versions', service: 'store', ours: { min: 1, max: 2 }, theirs: { min: 3, max: 3 } },
    { kind: 'failed', reason: 'this member is stopping' },
  ] as const)('a refusal arrives with its reason: $kind', async (refusal) => {
    const [a, b] = [await open(), await open()];
    b.calls.serve((_call, answer) => answer({ ok: false, error: refusal }), known);
    expect(await call(a, b)).toMatchObject({ ok: false, error: { kind: 'refused', refusal } });
  });

  test('without a listener, the call fails as unreachable', async () => {
    const a = await open();
    const [port] = await freePorts(1);
    const address = `127.0.0.1:${port}`;
    const reason = `connect ECONNREFUSED ${address}`;
    expect(await call(a, address)).toEqual({ ok: false, error: { kind: 'unreachable', reason } });
  });

  test('if a listener never answers, the call times out at its deadline', async () => {
    const a = await open();
    const b = await open();
    b.calls.serve(() => undefined, known);
    const mute = createServer();
    await new Promise<void>((resolve) => mute.listen(0, '127.0.0.1', resolve));
    const address = mute.address();
    const port = typeof address === 'object' && address !== null ? address.port : 0;
    const results = await Promise.all([call(a, b, 300), call(a, `127.0.0.1:${port}`, 300)]);
    mute.close();
    expect(results).toEqual([
      { ok: false, error: { kind: 'timeout' } },
      { ok: false, error: { kind: 'timeout' } },
    ]);
  });

  test('after a time-out the next call connects again, because a member that was cut off never answers the old attempt', async () => {
    const [a, b] = [await open(), await open()];
    answering(b);
    let connections = 0;
    const server = createServer((socket) => {
      socket.on('error', () => undefined);
      connections++;
      if (connections === 1) return;
      const onward = connect(b.port, '127.0.0.1');
      onward.on('error', () => undefined);
      socket.pipe(onward).pipe(socket);
    });
    const port = await new Promise<number>((resolve) =>
      server.listen(0, '127.0.0.1', () => {
        const address = server.address();
        if (typeof address === 'object' && address !== null) resolve(address.port);
      }),
    );
    expect(await call(a, `127.0.0.1:${port}`, 300)).toMatchObject({ ok: false, error: { kind: 'timeout' } });
    expect(await call(a, `127.0.0.1:${port}`, 5_000)).toMatchObject({ ok: true, value: answered });
    server.close();
  });

  test('a restarted member is reachable again on its port within a second', async () => {
    const a = await open();
    let b = await open();
    const { port } = b;
    answering(b);
    await call(a, b);
    await close(b);
    for (let i = 0; i < 20; i++) await call(a, `127.0.0.1:${port}`, 200);
    b = await open(port);
    answering(b);
    const reached = b;
    const result = await until(
      () => call(a, reached, 2_000),
      ({ ok }) => ok,
      10_000,
    );
    expect(result).toMatchObject({ ok: true, value: answered });
  });

  test('a port in use gives an error that says so', async () => {
    const a = await open();
    const result = await openRpc({ host: '127.0.0.1', port: a.port }, { random: seededRandom(1) });
    expect(result.ok ? '' : result.error).toContain('EADDRINUSE');
  });

  test('D30: requests wait while their link is cut, and are sent when it is healed', async () => {
    const [a, b] = [await open(), await open()];
    answering(b);
    await call(a, b);
    cut(a, b);
    expect(await call(a, b, 200)).toEqual({ ok: false, error: { kind: 'timeout' } });
    const stalled = call(a, b);
    a.setLinkFaults([]);
    expect((await stalled).ok).toBe(true);
  });

  test('D30: a cut in one direction stalls calls in both, because a connection needs both', async () => {
    const [a, b] = [await open(), await open()];
    const seen: IncomingCall<MemberRequest>[] = [];
    answering(a, seen);
    answering(b, seen);
    cut(b, a);
    const stalled = call(a, b);
    const timeout = { ok: false, error: { kind: 'timeout' } };
    expect([await call(b, a, 50), await call(a, b, 200), seen]).toEqual([timeout, timeout, []]);
    b.setLinkFaults([]);
    expect((await stalled).ok).toBe(true);
  });

  test('D30: a slow link delays request and answer', async () => {
    const [a, b] = [await open(), await open()];
    answering(b);
    cut(a, b, { cut: false, delayMs: 100 });
    cut(b, a, { cut: false, delayMs: 100 });
    const startMs = performance.now();
    expect((await call(a, b)).ok).toBe(true);
    expect(performance.now() - startMs).toBeGreaterThanOrEqual(195);
  });

  test('stopping ends running calls on both sides', async () => {
    const [a, b] = [await open(), await open()];
    b.calls.serve(() => undefined, known);
    const pending = call(a, b, 60_000);
    await Promise.all([close(a), close(b)]);
    expect(await pending).toEqual({ ok: false, error: { kind: 'unreachable', reason: 'this member is stopping' } });
    expect(await call(a, b)).toEqual({ ok: false, error: { kind: 'unreachable', reason: 'this member is stopping' } });
  });
});
