import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { aConnection } from '../../contract/testing/states.ts';
import { ConnectionRegistry } from '../connection-registry.ts';
import { encryptedSecrets } from './encrypted-secrets.ts';
import { onDemandSecrets } from './on-demand-secrets.ts';

let folder = '';
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'secrets-'))));
afterEach(() => rmSync(folder, { recursive: true }));

function start(hasKeyStore: boolean) {
  const ask = vi.fn(() => Promise.resolve(hasKeyStore));
  const cipher = { encrypt: (text: string) => Buffer.from(text), decrypt: String };
  return { ask, secrets: onDemandSecrets(encryptedSecrets(join(folder, 'secrets.json'), cipher), ask) };
}

test('the key store is not asked until a connection with a secret is used', async () => {
  await start(true).secrets.set('prod', 'hunter2');
  const { ask, secrets } = start(true);
  await secrets.set('open', null);
  expect(await secrets.get('open')).toBeNull();
  expect(ask).not.toHaveBeenCalled();
  expect([await secrets.get('prod'), await secrets.get('prod'), secrets.kind]).toEqual([
    'hunter2',
    'hunter2',
    'system',
  ]);
  expect(ask).toHaveBeenCalledOnce();
});

test('without a key store, secrets stay in memory and stored ones survive', async () => {
  await start(true).secrets.set('prod', 'hunter2');
  const { secrets } = start(false);
  expect(await secrets.get('prod')).toBeNull();
  await secrets.set('test', 'swordfish');
  expect([await secrets.get('test'), secrets.kind]).toEqual(['swordfish', 'memory']);
  const later = start(true).secrets;
  expect([await later.get('prod'), await later.get('test')]).toEqual(['hunter2', null]);
});

test('calls that overlap ask the key store once, and one that fails counts as none', async () => {
  const { ask, secrets } = start(true);
  ask.mockRejectedValue(new Error('access denied'));
  await Promise.all([secrets.set('prod', 'hunter2'), secrets.set('test', 'swordfish')]);
  expect([await secrets.get('prod'), secrets.kind]).toEqual(['hunter2', 'memory']);
  expect(ask).toHaveBeenCalledOnce();
});

test('while the key store is locked, an edit keeps a connection’s secrets, and Forget deletes them', async () => {
  const open = (hasKeyStore) => ConnectionRegistry.open(join(folder, 'connections.json'), start(hasKeyStore).secrets);
  const settings = aConnection({ login: 'token' });
  await (await open(true)).save(settings, { token: 'hunter2' });

  await (await open(false)).save({ ...settings, isReadOnly: false }, {}, settings.name);
  expect(await (await open(true)).loadSecrets(settings.name)).toEqual({ token: 'hunter2' });

  await (await open(false)).remove(settings.name);
  expect(await (await open(true)).loadSecrets(settings.name)).toEqual({});
});
