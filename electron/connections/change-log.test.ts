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
  const audit = changeLog(join(folder, 'log'), aConnection({ user: 'ops' }), {
    member: 'one',
    onUnrecorded: expect.unreachable,
  });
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

const script = "stream|from()|alert().post('http://pager').header('X-Auth', 'k3Jd8s').header('X-Team', 'night')";
const post = { id: 'ops', kind: 'post', options: { headers: { 'X-Auth': 'k3Jd8s', 'X-Team': 'night' } } };

it.each([
  ['/alerts/topics/cpu/handlers/ops', post],
  ['/templates/cpu', { id: 'cpu', type: 'stream', script }],
])('masks the headers of %s whose names are secret', async (path, json) => {
  const [folder, member] = [await mkdtemp(join(tmpdir(), 'kl-log-')), await fakeKapacitor({ [path]: json })];
  onTestFinished(async () => void (await Promise.all([member.close(), rm(folder, { recursive: true })])));
  const audit = changeLog(join(folder, 'log'), aConnection(), { member: 'one', onUnrecorded: expect.unreachable });

  const finish = await audit(retryingClient(member.url).value, { method: 'DELETE', path, json: null });
  await finish(null);

  const line = await readFile(join(folder, 'log'), 'utf8');
  expect(line).toContain('night');
  expect(line).not.toContain('k3Jd8s');
});

it('makes a change that it cannot record, and says why', async () => {
  const path = '/alerts/topics/cpu/handlers/ops';
  const member = await fakeKapacitor({ [path]: post });
  onTestFinished(() => member.close());

  const causes: string[] = [];
  const audit = changeLog(tmpdir(), aConnection(), { member: 'one', onUnrecorded: (cause) => causes.push(cause) });
  const answer = await retryingClient(member.url, { audit }).value.send(replaceHandler('cpu', 'ops', post));
  expect(answer.ok).toBe(true);
  expect(causes).toHaveLength(1);
});
