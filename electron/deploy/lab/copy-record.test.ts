import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { withoutLabsOwn } from '../../lab/prepare-rollout.ts';
import { retryingClient } from '../../watch/api-transport.ts';
import { groupDefinitions, nameOfDefinition, flattenDefinitions, type Definition } from '../definition.ts';
import { fakeKapacitor } from '../testing/fake-kapacitor.ts';
import { deleteDefinition } from '../write/requests.ts';
import { readCopy, recordCopy, type CopyRecord } from './copy-record.ts';

const task = (id: string, script = 'stream') => ({
  id,
  'template-id': '',
  type: 'stream' as const,
  dbrps: [],
  script,
  status: 'enabled' as const,
  vars: {},
});
const post = (url: string) => ({ id: 'inbox', topic: 'cpu', kind: 'post', match: '', options: { url } });
const samples = { tasks: [task('cpu_high')], handlers: [post('http://127.0.0.1:9000')] };

async function recorded(own: readonly Definition[], ...copies: readonly Definition[][]): Promise<CopyRecord> {
  const dir = await mkdtemp(join(tmpdir(), 'copy-record-'));
  const lab = await fakeKapacitor(
    Object.fromEntries(own.map((one) => [deleteDefinition(nameOfDefinition(one)).path, one])),
  );
  onTestFinished(() => lab.close().then(() => rm(dir, { recursive: true })));
  const api = retryingClient(lab.url);
  if (!api.ok) throw new Error(api.error);
  for (const sent of copies) await recordCopy(dir, 'prod', groupDefinitions(sent), api.value);
  const record = await readCopy(dir, 'prod');
  if (!record.ok) throw new Error(record.error);
  return record.value;
}

test('refused definitions, name clashes and samples do not count as changes', async () => {
  const lab = [task('cpu'), task('clash', 'batch'), ...samples.tasks, ...samples.handlers];
  const record = await recorded(lab, [task('cpu'), task('refused'), task('clash')]);
  expect(record.copied).toEqual([task('cpu')]);
  expect(flattenDefinitions(withoutLabsOwn(groupDefinitions(lab), record, samples))).toEqual(record.copied);
});

test('a second copy adds to the first one', async () => {
  const lab = [task('cpu'), task('mem')];
  expect((await recorded(lab, [task('cpu')], [task('mem')])).copied).toEqual(lab);
});

test('a sample handler that the lab has reset does not count as a change', async () => {
  const copied = [post('https://example.com')];
  expect(withoutLabsOwn(groupDefinitions(samples.handlers), await recorded(copied, copied), samples).handlers).toEqual(
    copied,
  );
});

test('remembers which hosts had a login, but not the login', async () => {
  const record = await recorded([post('https://example.com')], [post('https://ops:hunter2@example.com')]);
  expect(record).toEqual({ copied: [post('https://example.com')], unrelated: [], logins: ['example.com'] });
});
