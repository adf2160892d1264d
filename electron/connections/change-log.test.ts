import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { replaceHandler } from '../../member/api/routes/topics.ts';
import { aConnection } from '../contract/testing/states.ts';
import { retryingClient } from '../watch/api-transport.ts';
import { fakeKapacitor } from '../deploy/testing/fake-kapacitor.ts';
import { changeLog } from './change-log.ts';

it('records the old and the new definition, without secrets', async () => {
  const path = '/alerts/topics/cpu/handlers/ops';
  const handler = (channel: string) => ({ id: 'ops', kind: 'slack', options: { channel, token: 'xoxb-1' } });
  const [folder, member] = [await mkdtemp(join(tmpdir(), 'kl-log-')), await fakeKapacitor({ [path]: handler('#a') })];
  onTestFinished(async () => void (await Promise.all([member.close(), rm(folder, { recursive: true })])));
  const audit = changeLog(join(folder, 'log'), aConnection({ user: 'ops' }), { member: 'one' });
  await retryingClient(member.url, { audit }).value.send(replaceHandler('cpu', 'ops', handler('#b')));
  expect(JSON.parse(await readFile(join(folder, 'log'), 'utf8'))).toMatchObject({
    login: 'ops',
    kind: 'handler',
    id: 'ops',
    topic: 'cpu',
    before: { options: { channel: '#a', token: 'removed' } },
    after: { options: { channel: '#b', token: 'removed' } },
  });
});
