import { afterEach, expect, test } from 'vitest';
import { ok } from '../../base/errors/result.ts';
import { createHttpSender } from '../../io/senders/http-sender.ts';
import { freePorts } from '../../io/testing/free-ports.ts';
import { verifyToken } from '../../io/logins/jwt.ts';
import { openMetaService, type MetaSettings } from './meta-service.ts';
import { startMetaStandIn, type StandInOptions } from './meta-stand-in.ts';
import type { UserSource } from './user-source.ts';

const opened: { close(): unknown }[] = [];
afterEach(async () => {
  for (const one of opened.splice(0)) await one.close();
});

function connect(address: string, changes: Partial<MetaSettings> = {}): UserSource {
  const sender = createHttpSender();
  opened.push(sender);
  const tls = { ca: '', cert: '', key: '', isInsecure: false };
  const service = openMetaService({ address, usesTls: false, tls, username: '', password: '', ...changes }, sender);
  if (!service.ok) throw new Error(service.error);
  return service.value;
}

async function start(options: Partial<StandInOptions> = {}): Promise<string> {
  const standIn = await startMetaStandIn({ port: 0, bcryptCost: 4, ...options });
  if (!standIn.ok) throw new Error(standIn.error);
  opened.push(standIn.value);
  return standIn.value.address;
}

async function change(address: string, kind: 'user' | 'role', action: string, record: object): Promise<void> {
  const body = JSON.stringify({ action, [kind]: record });
  const response = await fetch(`http://${address}/${kind}`, { method: 'POST', body });
  if (response.status !== 200) throw new Error(await response.text());
}

test('a user has its own permissions and those of its roles', async () => {
  const address = await start();
  await change(address, 'user', 'create', { name: 'phantom', password: 'changeit' });
  await change(address, 'user', 'add-permissions', { name: 'phantom', permissions: { telegraf: ['WriteData'] } });
  for (const name of ['spectre', 'djinn']) await change(address, 'role', 'create', { name });
  await change(address, 'role', 'add-permissions', { name: 'spectre', permissions: { '': ['KapacitorAPI'] } });
  await change(address, 'role', 'add-permissions', { name: 'djinn', permissions: { '': ['KapacitorConfigAPI'] } });
  await change(address, 'role', 'add-users', { name: 'spectre', users: ['phantom'] });
  expect(await connect(address).find('phantom')).toMatchObject({
    ok: true,
    value: { name: 'phantom', permissions: { telegraf: ['WriteData'], '': ['KapacitorAPI'] } },
  });
  expect(await connect(address).find('nobody')).toEqual(ok(undefined));
});

test('the service checks passwords itself, so no hash is needed', async () => {
  const address = await start();
  await change(address, 'user', 'create', { name: 'phantom', password: 'a&b c' });
  const service = connect(address);
  expect(await service.isPassword('phantom', 'a&b c')).toEqual(ok(true));
  expect(await service.isPassword('phantom', 'a')).toEqual(ok(false));
});

test('a service that requires credentials gets the configured ones', async () => {
  const address = await start({ authorization: `Basic ${Buffer.from('admin:changeit').toString('base64')}` });
  expect(await connect(address, { username: 'admin', password: 'changeit' }).find('x')).toEqual(ok(undefined));
  expect(await connect(address).find('x')).toEqual({
    ok: false,
    error: `the meta service ${address} answers /user with status 401`,
  });
});

test('if a service does not answer, the error does not contain the password', async () => {
  const [port = 0] = await freePorts(1);
  const answer = await connect(`127.0.0.1:${port}`).isPassword('phantom', '//hush:hush@hush');
  expect(answer).toEqual({
    ok: false,
    error: `the meta service 127.0.0.1:${port}: GET /authorized: connect ECONNREFUSED 127.0.0.1:${port}`,
  });
});

test('a shared secret replaces the login with a token that is valid for five minutes', async () => {
  const seen = [];
  const exchange = ({ headers }) =>
    Promise.resolve({ kind: 'answer', status: seen.push(headers.Authorization) && 404 });
  const tls = { ca: '', cert: '', key: '', isInsecure: false };
  await openMetaService(
    { address: 'meta.test:8091', tls, username: 'a', password: 'b', sharedSecret: 's' },
    { exchange },
  ).value.find('x');
  const judged = (secret, laterMs) => verifyToken(seen[0].replace('Bearer ', ''), secret, Date.now() + laterMs).error;
  // The token is genuine, but names no user.
  expect([judged('s', 0), judged('s', 301_000), judged('t', 0)]).toEqual([
    'token must contain a username',
    'invalid token: Token is expired',
    'invalid token: signature is invalid',
  ]);
});
