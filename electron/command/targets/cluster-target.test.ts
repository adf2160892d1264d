import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { aConnection } from '../../contract/testing/states.ts';
import { parseCommand } from '../../testing/parse-command.ts';
import { openConnection, resolveTarget } from './cluster-target.ts';

// Keeps the tests away from this computer's key store.
vi.mock('../../connections/secrets/desktop-secrets.ts', () => ({ desktopSecrets: async () => null }));

async function target(line: string, environment = {}) {
  const command = parseCommand(['apply', '--yes', ...line.split(' ').filter(Boolean)], environment);
  const found = command.ok ? await resolveTarget(command.value, environment, '/nonexistent') : command;
  return found.ok ? { ...found.value.settings, ...found.value.secrets } : found.error;
}

test.each([
  ['--to a:9092,b:9093 --to http://c:9092/', ['http://a:9092', 'http://b:9093', 'http://c:9092']],
  ['--to https://kapacitor.example.com', ['https://kapacitor.example.com']],
  ['--to http://ann:x,y@a:9092,http://b:9092', ['http://a:9092', 'http://b:9092']],
])('reads the addresses in %s', async (line, urls) => {
  expect(await target(line)).toMatchObject({ urls });
});

test('takes the login from the address, or else from the environment', async () => {
  const environment = { KAPACITOR_USERNAME: 'ci', KAPACITOR_PASSWORD: 'word', KAPACITOR_TOKEN: '' };
  expect(await target('--to a:1', environment)).toMatchObject({ login: 'password', user: 'ci', password: 'word' });
  expect(await target('--to http://ann:own@a:1', environment)).toMatchObject({ user: 'ann', password: 'own' });
  expect(await target('--to a:1', { KAPACITOR_TOKEN: 'jwt' })).toMatchObject({ login: 'token', token: 'jwt' });
});

test('sends the login in KAPACITOR_URL only to that address', async () => {
  const environment = { KAPACITOR_URL: 'http://ann:own@a:1' };
  expect(await target('', environment)).toMatchObject({ name: 'http://a:1', user: 'ann', password: 'own' });
  expect(await target('--to b:1', environment)).toMatchObject({ login: 'none', password: null });
});

test.each([
  ['', {}, 'apply needs a cluster'],
  ['--to a:1', { KAPACITOR_USERNAME: 'ci' }, 'needs a password; set KAPACITOR_PASSWORD'],
  ['--to a:1', { KAPACITOR_PASSWORD: 'word' }, 'KAPACITOR_USERNAME is not'],
  ['--to a:1', { KAPACITOR_CLIENT_CERT: '-----BEGIN CERTIFICATE-----' }, 'set KAPACITOR_CLIENT_KEY'],
  ['--to a:1', { KAPACITOR_CLIENT_KEY: 'hunter2' }, 'KAPACITOR_CLIENT_KEY must be PEM text'],
  ['--to http://ann:hunter2@a:1,http://bob:x@b:1', {}, 'different logins'],
  ['--to ftp://ann:hunter2@a:1', {}, 'must begin with http'],
])('refuses "%s" with %j, and repeats no secret', async (line, environment, message) => {
  const refusal = await target(line, environment);
  expect(refusal).toContain(message);
  expect(refusal).not.toContain('hunter2');
});

test.each([
  ['prod', 'prod'],
  ['b:1', 'prod'],
  ['http://a:1,b:1', 'prod'],
  ['a:1', 'several connections have this address; choose from prod, reader'],
  ['c:1', 'this command needs a saved connection, and none has this address; choose from prod, reader'],
  ['ann:hunter2@b:1', 'this command uses the login of a saved connection; write the address without one'],
  ['c', 'there is no connection c; choose from prod, reader. For an address, write http://c:9092'],
])('for a rollout, %s gives: %s', async (text, expected) => {
  const home = mkdtempSync(join(tmpdir(), 'target-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const connections = [
    aConnection({ name: 'prod', urls: ['http://a:1', 'http://b:1'] }),
    aConnection({ name: 'reader', urls: ['http://a:1'] }),
  ];
  writeFileSync(join(home, 'connections.json'), JSON.stringify({ version: 1, connections }));
  const opened = await openConnection(parseCommand(['rollout', '--lab', 'l', '--to', text]).value.cluster, home);
  expect(opened.ok ? opened.value.settings.name : opened.error).toBe(expected);
});
