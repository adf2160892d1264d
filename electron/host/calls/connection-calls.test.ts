import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { aConnection } from '../../contract/testing/states.ts';
import { fakeKapacitor } from '../../deploy/testing/fake-kapacitor.ts';
import { ConnectionRegistry } from '../../connections/connection-registry.ts';
import { memorySecrets } from '../../connections/secrets/memory-secrets.ts';
import { connectionCalls } from './connection-calls.ts';
import { lastRolloutFile } from '../../deploy/lab/last-rollout.ts';
import { writeSaved } from '../../system/saved-file.ts';
import { serveContract } from '../transport/serve-contract.ts';

const saved = aConnection({ login: 'token' });

async function hostWithConnection(isRollingOut = false) {
  const folder = await mkdtemp(join(tmpdir(), 'kl-calls-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const book = await ConnectionRegistry.open(join(folder, 'connections.json'), memorySecrets());
  await book.save(saved, { token: 'hunter22' });
  const calls = connectionCalls({
    book,
    home: folder,
    isLab: () => false,
    isRollingOut: () => isRollingOut,
    onChanged: () => undefined,
    startLab: () => expect.unreachable(),
  });
  return {
    book,
    folder,
    host: serveContract(calls, {}, { checksOutputs: true, onTrouble: (text) => expect.unreachable(text) }),
  };
}

it('refuses a new connection whose name is taken', async () => {
  const { book, host } = await hostWithConnection();
  const settings = { ...saved, urls: ['http://127.0.0.1:1'] };
  expect(await host.answer('connections.save', { settings, secrets: {}, before: null })).toMatchObject({
    error: { code: 'refused' },
  });
  expect(book.all).toEqual([saved]);
});

it.each([
  ['sends no stored secret when it probes a new connection with the same name', saved.name, null, ''],
  ['sends the stored secret when it probes an edited connection', 'renamed', saved.name, 'Bearer hunter22'],
])('%s', async (_title, name, before, sent) => {
  const { host } = await hostWithConnection();
  const other = await fakeKapacitor();
  onTestFinished(() => other.close());
  await host.answer('connections.probe', { settings: { ...saved, name, urls: [other.url] }, secrets: {}, before });
  expect(new Set(other.asked.map(({ credentials }) => credentials))).toEqual(new Set([sent]));
});

it('refuses to change or remove a connection during a rollout', async () => {
  const { book, host } = await hostWithConnection(true);
  const refused = { error: { code: 'wrong-state' } };
  const edit = { settings: { ...saved, name: 'renamed' }, secrets: {}, before: saved.name };
  expect(await host.answer('connections.save', edit)).toMatchObject(refused);
  expect(await host.answer('connections.remove', { name: saved.name })).toMatchObject(refused);
  expect(book.all).toEqual([saved]);
});

it('moves the last rollout with a new name, and deletes it with the connection, but keeps the log of changes', async () => {
  const { host, folder } = await hostWithConnection();
  await writeSaved(lastRolloutFile(folder, saved.name), '{}');
  await writeSaved(join(folder, 'changes.jsonl'), '');

  await host.answer('connections.save', { settings: { ...saved, name: 'new' }, secrets: {}, before: saved.name });
  expect(await readdir(join(folder, '.rollouts'))).toEqual(['new.json']);

  await host.answer('connections.remove', { name: 'new' });
  expect(await readdir(join(folder, '.rollouts'))).toEqual([]);
  expect(await readdir(folder)).toContain('changes.jsonl');
});

it('reads a list of addresses as the commands do', async () => {
  const { host } = await hostWithConnection();
  const { value } = await host.answer('connections.readAddresses', { text: ' https://me:a,b@one, two  [::1]:9093' });
  expect(value.map(({ url, password }) => [url, password])).toEqual([
    ['https://one', 'a,b'],
    ['http://two:9092', null],
    ['http://[::1]:9093', null],
  ]);
});
