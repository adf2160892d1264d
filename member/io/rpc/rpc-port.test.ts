import { generateKeyPairSync } from 'node:crypto';
import dns from 'node:dns';
import { connect } from 'node:http2';
import { expect, onTestFinished, test, vi } from 'vitest';
import { seededRandom } from '../../base/cores/random.ts';
import { rpcPortContract, type RpcPair } from '../../runtime/rpc-port.contract.ts';
import { until } from '../testing/until.ts';
import { writeCertificate } from './certificate.ts';
import { openRpc, type RpcService } from './rpc-service.ts';
import type { OwnCertificates } from './tls-identity.ts';

async function open(certificates?: OwnCertificates): Promise<RpcService> {
  const result = await openRpc({ host: '127.0.0.1', port: 0 }, { random: seededRandom(1), certificates });
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

function close(service: RpcService): Promise<void> {
  return new Promise((resolve) => service.calls.close(resolve));
}

async function openPair(certificates: () => OwnCertificates | undefined): Promise<RpcPair> {
  const [caller, callee, dead] = [await open(certificates()), await open(certificates()), await open()];
  await close(dead);
  return {
    caller: caller.calls,
    callee: callee.calls,
    calleeAddress: `127.0.0.1:${callee.port}`,
    deadAddress: `127.0.0.1:${dead.port}`,
    passUntil: async (isSo) => void (await until(isSo, Boolean, 10_000)),
    close: async () => void (await Promise.all([close(caller), close(callee)])),
  };
}

/**
 * Creates a certificate authority like one that a user would supply. Returns a function that issues certificates signed
 * by it.
 */
function createAuthority(): () => OwnCertificates {
  const authority = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const issuer = { name: 'ca.example.org', privateKey: authority.privateKey };
  const ca = writeCertificate({ name: issuer.name, publicKey: authority.publicKey, isAuthority: true }, issuer);
  return () => {
    const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const cert = writeCertificate({ name: 'some.example.org', publicKey, isAuthority: false }, issuer);
    const key = privateKey.export({ format: 'pem', type: 'pkcs8' });
    return { ca: Buffer.from(ca), cert: Buffer.from(cert), key: Buffer.from(key) };
  };
}

const sign = createAuthority();

rpcPortContract('gRPC on loopback', () => openPair(() => undefined));
rpcPortContract("gRPC on loopback with the user's certificates", () => openPair(sign));

test("members with the user's certificates refuse members without them or with certificates from others, and vice versa", async () => {
  const services = [await open(sign()), await open(createAuthority()()), await open()];
  const known = { keys: () => ['f'.repeat(64)], joinSecret: '' };
  for (const { calls } of services) calls.serve(() => expect.unreachable('no call arrives'), known);
  const request = { service: 'cluster', message: { kind: 'probe' } } as const;
  for (const from of services)
    for (const to of services) {
      if (from === to) continue;
      const call = { address: `127.0.0.1:${to.port}`, request, credentials: null, timeoutMs: 5_000 };
      const end = await new Promise((resolve) => from.calls.call(call, resolve));
      expect(end).toMatchObject({ ok: false });
    }
  await Promise.all(services.map(close));
});

test('lets a caller send megabytes without waiting for the member', async () => {
  const service = await open();
  const session = connect(`http://127.0.0.1:${service.port}`);
  onTestFinished(async () => {
    session.destroy();
    await close(service);
  });
  const windows = () => [session.remoteSettings.initialWindowSize, session.state.remoteWindowSize];
  await expect.poll(windows, { timeout: 10_000 }).toEqual([4 * 1024 * 1024, 4 * 1024 * 1024]);
});

test('reaches a member soon after its name gets a new address', { timeout: 30_000 }, async () => {
  const [caller, callee] = [await open(), await open()];
  // The cast is needed because gRPC requests a list of addresses, but the spy is typed as the single-address overload.
  const lookup = vi.spyOn(dns.promises, 'lookup').mockResolvedValue([{ address: '::1', family: 6 }] as never);
  onTestFinished(async () => {
    lookup.mockRestore();
    await Promise.all([close(caller), close(callee)]);
  });
  let hasArrived = false;
  callee.calls.serve(() => void (hasArrived = true), { keys: () => [], joinSecret: '' });
  const request = { service: 'cluster', message: { kind: 'probe' } } as const;
  const probe = { address: `moved.test:${callee.port}`, request, credentials: null, timeoutMs: 2_000 };
  const call = () => new Promise((resolve) => caller.calls.call(probe, resolve));
  expect(await call()).toMatchObject({ ok: false });
  lookup.mockResolvedValue([{ address: '127.0.0.1', family: 4 }] as never);
  await until(call, () => hasArrived, 15_000);
});
