/** The app's engine changes a firing rule on a real member of an earlier release, and on an original. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { RuleChanges } from '../../electron/deploy/rules/rule-changes.ts';
import { retryingClient } from '../../electron/watch/api-transport.ts';
import { firingKey } from '../../member/api/firing-account.ts';
import { getTaskDefinition } from '../../member/api/routes/definitions.ts';
import { listHandlers } from '../../member/api/routes/topics.ts';
import { bundleRelease, isInHistory } from '../../member/daemon/testing/released-member.ts';
import { startMember } from '../fixtures/member-process.ts';
import { changes, ruleHandlerOf, taskOf } from './rules.ts';

const original = process.env['ORIGINAL_KAPACITORD'] ?? '';
const servers = [
  { name: '0.10.0', commit: 'f8fa8d6c' },
  { name: 'an original', commit: null },
];

async function startPager() {
  const pages: string[] = [];
  const server = createServer((request, response) => {
    void json(request).then(({ id, level }) => response.end(String(pages.push(`${request.url} ${id} ${level}`))));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { pages, url: `http://127.0.0.1:${server.address().port}` };
}

test.for(servers)('a rule is saved, edited, renamed, deleted and restored on $name', async ({ commit }, { skip }) => {
  skip(commit === null ? original === '' : !isInHistory(commit));

  const bundle = commit === null ? null : await bundleRelease(commit);
  onTestFinished(() => bundle?.dispose());
  const member = await startMember({ program: bundle?.program ?? original });
  onTestFinished(() => member.stop());

  const { pages, url } = await startPager();
  const api = retryingClient(member.api).value;
  const cluster = {
    answering: () => ['m'],
    api: () => api,
    isOriginal: () => commit === null,
    clock: { now: Date.now, wait },
  };
  const engine = new RuleChanges({ list: () => [], note: async () => undefined, forget: async () => undefined });

  const change = async (intent) => {
    const plan = await engine.plan(cluster, { members: ['m'], isShared: false, topics: ['ops'], ...intent }, () => '');
    const choice = { shown: plan.value.alerts.map(firingKey), alerts: 'end' };
    const outcome = await engine.run(cluster, plan.value.fingerprint, choice);
    expect(outcome).toMatchObject({ failures: [], left: [] });
    return outcome;
  };
  const save = (version, rule = {}) => {
    const { id, script, dbrps } = taskOf(version, { route: 'direct', hasWindow: false });
    return change({
      kind: 'save',
      id,
      status: 'enabled',
      content: { id, script, dbrps, templateId: '', vars: {} },
      ...rule,
    });
  };
  const expectPaged = async (host: string, value: number, ...expected: string[]) => {
    await fetch(`${member.api}/kapacitor/v1/write?db=db&rp=rp`, {
      method: 'POST',
      body: `job,host=${host} v=${value}`,
    });
    await expect.poll(() => pages).toEqual(expected);
    pages.length = 0;
  };

  const [first, edited] = changes.limit;
  await save(first, { newHandler: ruleHandlerOf({ ...first, url: `${url}/a` }) });
  await expectPaged('a', 15, '/a job:a CRITICAL');

  await save(edited);
  await expectPaged('b', 100, '/a job:b CRITICAL');
  await expectPaged('a', 15, '/a job:a OK');

  await change({ kind: 'rename', id: 'jobs', newName: 'builds' });
  await expectPaged('b', 0, '/a job:b OK');
  expect((await api.send(getTaskDefinition('jobs'))).error.code).toBe('not-found');

  const { undo } = await change({ kind: 'delete', id: 'builds' });
  expect((await api.send(listHandlers('ops'))).value?.handlers ?? []).toEqual([]);

  await change(undo);
  await expectPaged('c', 100, '/a job:c CRITICAL');
});
