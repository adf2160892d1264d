import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { ApiClient } from '../../../member/api/client.ts';
import { ok } from '../../../member/base/errors/result.ts';
import { outlineOfTask } from '../../../member/tasks/outline-task.ts';
import type { RolloutState } from '../../contract/connections.ts';
import { retryingClient } from '../../watch/api-transport.ts';
import { mergeLabChanges } from '../lab/merge.ts';
import { readDefinitions, type Definitions, type TaskDefinition } from '../server/definitions.ts';
import { fakeKapacitor, type FakeKapacitor } from '../testing/fake-kapacitor.ts';
import { createHealthProbe } from './health.ts';
import { Rollout, type RolloutMember } from './rollout.ts';

const script = 'stream\n    |from()\n    |alert()\n        .topic("cpu")\n';
const better = script.replace('|from()', "|from()\n        .measurement('cpu')");
const task = (text: string) => ({
  id: 'cpu',
  type: 'stream',
  dbrps: [{ db: 'telegraf', rp: 'autogen' }],
  script: text,
  status: 'enabled',
  vars: {},
});

let now = 0;
let cluster: FakeKapacitor[] = [];
beforeEach(async () => {
  cluster = await Promise.all([1, 2, 3].map(() => fakeKapacitor({ '/tasks/cpu': task(script) })));
});
afterEach(() => Promise.all(cluster.map((member) => member.close())));

async function definitionsOf(member: FakeKapacitor): Promise<{ api: ApiClient; before: Definitions }> {
  const api = retryingClient(member.url);
  if (!api.ok) throw new Error(api.error);
  const before = await readDefinitions(api.value, new AbortController().signal);
  if (!before.ok) throw new Error(before.error);
  return { api: api.value, before: before.value };
}

/**
 * Runs a rollout on a fake clock, and calls `atSecond` once per simulated second. The members' health baseline is read
 * one minute before the rollout starts.
 */
async function rolledOut(
  atSecond: (second: number, rollout: Rollout) => void,
  watchMs = 5_000,
  edit = (one: TaskDefinition): TaskDefinition[] => [{ ...one, script: better }],
  handlers = [],
  more = {},
): Promise<RolloutState> {
  now = -60_000;
  const members = await Promise.all(
    cluster.map(async (member, index): Promise<RolloutMember> => {
      const { api, before } = await definitionsOf(member);
      const name = `kapacitor-${index + 1}`;
      const health = createHealthProbe(name, api, () => now);
      return { name, api, before, health, earlier: await health.counts(), earlierTasks: new Map() };
    }),
  );
  const copied = members[0]?.before;
  if (copied === undefined) throw new Error('there is no member');
  const lab: Definitions = { ...copied, tasks: copied.tasks.flatMap(edit), handlers };
  now = 0;
  const rollout: Rollout = new Rollout({
    lab: 'eu-copy',
    members,
    changes: mergeLabChanges({ copied, lab, members, logins: [] }),
    record: async () => ok(undefined),
    sharesHandlers: true,
    watchMs,
    now: () => now,
    wait: async (ms) => {
      now += ms;
      atSecond(now / 1_000, rollout);
    },
    onState: () => undefined,
    ...more,
  });
  await rollout.run();
  return rollout.state;
}

const scripts = (): unknown[] => cluster.map(({ definitions }) => definitions.get('/tasks/cpu')?.['script']);

describe('a rollout', () => {
  it('updates members one at a time, each after the previous one has stayed healthy', async () => {
    const changed: number[] = [];
    const state = await rolledOut(() => changed.push(scripts().filter((text) => text === better).length));
    expect(state).toMatchObject({ status: 'done', reason: null });
    expect(changed).toEqual([1, 1, 1, 1, 1, 2, 2, 2, 2, 2, 3, 3, 3, 3, 3]);
    expect(scripts()).toEqual([better, better, better]);
  });

  it('tells every member its planned losses after each write', async () => {
    const losses = [{ task: 'cpu', left: { key: 'k', role: 'chat', count: 1 } }];
    for (const { definitions } of cluster) definitions.set('/cluster', { report: { tasks: { states: {} } } });
    const routes = {
      losses: async () =>
        ok(
          new Map([
            ['kapacitor-1', losses],
            ['kapacitor-3', losses],
          ]),
        ),
    };
    const told = () => cluster.map(({ asked }) => asked.filter(({ path }) => path === '/cluster/intended'));
    const counts = [];
    await rolledOut(
      () =>
        counts.push(
          told()
            .map(({ length }) => length)
            .join(),
        ),
      1_000,
      undefined,
      [],
      { routes },
    );
    expect(counts).toEqual(['1,0,1', '2,0,2', '3,0,3']);
    expect(told()[0][0].body).toEqual({ losses });
  });

  it.each([
    ['eval3', 'fine'],
    ['alert2', 'problem'],
  ])('judges a new rule whose node %s always fails as %s', async (node, kind) => {
    const outline = outlineOfTask({ id: 'cpu', script: `stream|from()|alert()|eval(lambda: float("v")).as('v')` });
    const { api } = await definitionsOf(cluster[0]);
    const judge = await createHealthProbe('a', api, () => now, new Map([['cpu', outline]])).watch(
      new Set(['cpu']),
      new Map(),
    );
    const stats = { 'node-stats': { from1: { emitted: 9 }, [node]: { collected: 9, errors: 9 } } };
    cluster[0].definitions.set('/tasks/cpu', { ...task(script), stats });
    expect((await judge.value(true)).kind).toBe(kind);
  });

  it("shows each member's load before and after the changes", async () => {
    const show = (points: number, alerts: number): void => {
      const ingress = { name: 'ingress', tags: { task_master: 'main' }, values: { points_received: points } };
      const topic = { name: 'topics', tags: { id: 'cpu' }, values: { collected: alerts } };
      for (const { definitions } of cluster) definitions.set('/debug/vars', { kapacitor: { ingress, topic } });
    };
    show(1_000, 5);
    const state = await rolledOut((second) => show(1_000 + 10 * second, 5 + second / 30), 30_000);
    const before = { pointsPerSecond: 0, alertsPerMinute: 0, failingTasks: 0 };
    const after = { pointsPerSecond: 10, alertsPerMinute: 2, failingTasks: 0 };
    expect(state.members.map(({ figures }) => figures)).toEqual(cluster.map(() => ({ before, now: after })));
  });

  /** The task has had 10 points a second, and gets none once it is changed. `traffic` counts its database's points. */
  function starve(traffic: (second: number) => number) {
    const stats = (emitted: number) => ({ 'node-stats': { from1: { emitted } } });
    const ingress = (points: number) => ({
      name: 'ingress',
      tags: { task_master: 'main', database: 'telegraf', retention_policy: 'autogen' },
      values: { points_received: points },
    });
    for (const { definitions } of cluster) {
      definitions.set('/tasks/cpu', { ...task(script), stats: stats(10) });
      definitions.set('/debug/vars', { kapacitor: { ingress: ingress(10) } });
    }
    return (second: number) => {
      for (const { definitions } of cluster) {
        const held = definitions.get('/tasks/cpu');
        if (held?.['script'] === better) definitions.set('/tasks/cpu', { ...held, stats: stats(0) });
        definitions.set('/debug/vars', { kapacitor: { ingress: ingress(10 + traffic(second)) } });
      }
    };
  }

  it('makes its last judgement also if the watch ends while it is reading', async () => {
    const atSecond = starve((second) => 10 * second);
    let reads = 0;
    cluster[0].onRequest = (_, path) => {
      if (path === '/tasks/cpu' && scripts()[0] === better && now >= 4_000 && reads++ === 0) now += 2_000;
      return null;
    };
    const state = await rolledOut(atSecond);
    expect(state).toMatchObject({ status: 'rolled-back', reason: expect.stringContaining('passes no points') });
  });

  it.each([
    ['has no traffic', () => 0],
    ['gets hardly any points, because the writers are held up', (second: number) => Math.floor(second / 2)],
  ])('calls the health of a task unknown if its database %s, and goes on', async (_, traffic) => {
    const state = await rolledOut(starve(traffic));
    expect(state.status).toBe('done');
    expect(state.members.map(({ unproven }) => unproven)).toEqual([['cpu'], ['cpu'], ['cpu']]);
  });

  it.each([0, 5_000])('in a watch of %i ms, does not miss the points that came during a slow change', async (ms) => {
    let points = 0;
    const atSecond = starve(() => points);
    for (const member of cluster)
      member.onRequest = (method) => {
        if (method === 'PATCH') [now, points] = [now + 3_000, points + 30];
        atSecond(0);
        return null;
      };
    expect(await rolledOut(atSecond, ms)).toMatchObject({ status: 'done', reason: null });
  });

  it('does not miss the points that come after its last look at a task', async () => {
    let points = 0;
    const atSecond = starve(() => points);
    cluster[0].onRequest = (_, path) => {
      atSecond(0);
      if (path === '/tasks/cpu' && now === 5_000) points = 50;
      return null;
    };
    expect(await rolledOut(atSecond)).toMatchObject({ status: 'done', reason: null });
  });

  it('does not take a change back because a member is briefly too busy to give its statistics', async () => {
    cluster[0].onRequest = (_, path) => (path === '/debug/vars' && now >= 5_000 && now < 12_000 ? 'too busy' : null);
    expect(await rolledOut(starve(() => 0))).toMatchObject({ status: 'done', reason: null });
  });

  it('needs no statistics while no task lacks its usual input', async () => {
    cluster[0].onRequest = (_, path) => (path === '/debug/vars' ? 'too busy' : null);
    expect(await rolledOut(() => undefined)).toMatchObject({ status: 'done', reason: null });
  });

  it.each(['/debug/vars', '/tasks/cpu'])(
    'rolls back, and changes no other member, if %s stays unread',
    async (failing) => {
      cluster[0].onRequest = (method, path) => (method === 'GET' && path === failing && now >= 2_000 ? 'busy' : null);
      const state = await rolledOut(starve(() => 0));

      expect(state).toMatchObject({
        status: 'rolled-back',
        reason: expect.stringContaining('health is unknown: busy'),
      });
      expect(state.members.map((member) => member.state)).toEqual(['restored', 'waiting', 'waiting']);
      expect(scripts()).toEqual([script, script, script]);
    },
  );

  it('fails if a task disappears after it was written', async () => {
    const state = await rolledOut(() => cluster[0].definitions.delete('/tasks/cpu'));
    expect(state).toMatchObject({
      status: 'rolled-back',
      reason: expect.stringContaining('does not show the task cpu'),
    });
  });

  it('creates a handler before the tasks, and deletes it again in a rollback', async () => {
    const handler = { id: 'h', topic: 'cpu', kind: 'log', match: '', options: null };
    const has = () => cluster[0].definitions.has('/alerts/topics/cpu/handlers/h');
    const seen = [];
    await rolledOut((_, rollout) => (seen.push(has()), rollout.rollBack()), 5_000, undefined, [handler]);
    expect([...seen, has()]).toEqual([true, false]);
  });

  it('continues if a member misses a single check', async () => {
    const state = await rolledOut((second) => {
      if (cluster[2] !== undefined) cluster[2].onRequest = () => (second === 11 ? 'too busy' : null);
    });
    expect(state).toMatchObject({ status: 'done', reason: null });
  });

  it('rolls everything back if a member reports a new error', async () => {
    const state = await rolledOut((second) => {
      const second2 = cluster[1]?.definitions;
      const held = second2?.get('/tasks/cpu');
      if (second === 7) second2?.set('/tasks/cpu', { ...held, error: 'unknown field' });
    });
    expect(state.status).toBe('rolled-back');
    expect(state.reason).toContain('kapacitor-2 reports an error in the task cpu');
    expect(scripts()).toEqual([script, script, script]);
  });

  it('names a member that dies in the middle and can’t be restored, and restores the others', async () => {
    const state = await rolledOut((second) => {
      if (second === 21 && cluster[1] !== undefined) cluster[1].onRequest = () => 'store closed';
    }, 20_000);
    expect(state.status).toBe('stuck');
    expect(state.reason).toContain('Still changed: kapacitor-2');
    expect(state.members.map((member) => member.state)).toEqual(['restored', 'failed', 'waiting']);
    expect([scripts()[0], scripts()[2]]).toEqual([script, script]);
    expect(state.oldFiles).toMatchObject([{ kind: 'task', id: 'cpu', topic: null, member: 'kapacitor-2' }]);
  });

  it('offers the old version of a task with its variables and databases', async () => {
    const old = { ...task(script), vars: { crit: { type: 'float', value: 90 } } };
    for (const member of cluster) member.definitions.set('/tasks/cpu', old);
    const state = await rolledOut((_, rollout) => {
      for (const member of cluster) member.onRequest = () => 'store closed';
      rollout.rollBack();
    });
    expect(JSON.parse(state.oldFiles[0]?.text ?? '')).toMatchObject(old);
  });

  it('keeps each member’s own variables, and does not add an edited task where it is missing', async () => {
    const vars = { region: { type: 'string', value: 'us' } };
    cluster[1]?.definitions.set('/tasks/cpu', { ...task(script), vars });
    cluster[2]?.definitions.clear();
    const state = await rolledOut(() => undefined);
    expect(state).toMatchObject({ status: 'done', items: [{ skipped: ['kapacitor-3'] }] });
    expect(scripts()).toEqual([better, better, undefined]);
    expect(cluster[1]?.definitions.get('/tasks/cpu')).toMatchObject({ vars });
  });

  it('disables a task, and enables it again in a rollback', async () => {
    const statuses = () => cluster.map(({ definitions }) => definitions.get('/tasks/cpu')?.['status']);
    await rolledOut(
      (_, rollout) => {
        expect(statuses()).toEqual(['disabled', 'enabled', 'enabled']);
        rollout.rollBack();
      },
      5_000,
      (one) => [{ ...one, status: 'disabled' }],
    );
    expect(statuses()).toEqual(['enabled', 'enabled', 'enabled']);
  });

  const addMem = (one: TaskDefinition) => [one, { ...one, id: 'mem' }];

  it('a rollback deletes a new task only from members that did not have it before', async () => {
    cluster[1]?.definitions.set('/tasks/mem', { ...task(script), id: 'mem' });
    await rolledOut((second, rollout) => second === 7 && rollout.rollBack(), 5_000, addMem);
    expect(cluster.map(({ definitions }) => definitions.has('/tasks/mem'))).toEqual([false, true, false]);
  });

  it('names a member that refuses to delete a new task', async () => {
    for (const member of cluster) member.onRequest = (method) => (method === 'DELETE' ? 'not allowed' : null);
    const state = await rolledOut((_, rollout) => rollout.rollBack(), 5_000, addMem);
    expect(state).toMatchObject({ status: 'stuck', reason: expect.stringContaining('Still changed: kapacitor-1') });
    expect(state.oldFiles).toMatchObject([{ id: 'mem', text: null }]);
  });

  it("does not overwrite someone else's change on a member that is still waiting", async () => {
    const state = await rolledOut(() => cluster[1]?.definitions.set('/tasks/cpu', task('stream')));
    expect(state).toMatchObject({ status: 'rolled-back', reason: expect.stringContaining('stopped at kapacitor-2') });
    expect(scripts()).toEqual([script, 'stream', script]);
  });

  it('updates and reloads a task, because deleting it would page again', async () => {
    await rolledOut(() => undefined);
    const sent = cluster[0]?.asked.filter(({ method }) => method !== 'GET');
    expect(sent?.map(({ method, body }) => [method, body['status'] ?? body['script']])).toEqual([
      ['PATCH', better],
      ['PATCH', 'disabled'],
      ['PATCH', 'enabled'],
    ]);
  });

  it('goes on if a member has got the change from another one', async () => {
    const state = await rolledOut(() => cluster[1]?.definitions.set('/tasks/cpu', task(better)));
    expect(state.status).toBe('done');
    expect(cluster[1]?.asked.filter(({ method }) => method !== 'GET')).toEqual([]);
  });

  it('waits while it is paused, and rolls back when asked', async () => {
    let changedWhilePaused = 0;
    const state = await rolledOut((second, rollout) => {
      if (second === 2) rollout.pause(true);
      if (second !== 30) return;
      changedWhilePaused = scripts().filter((text) => text === better).length;
      rollout.rollBack();
    });
    expect(changedWhilePaused).toBe(1);
    expect(state).toMatchObject({ status: 'rolled-back', reason: 'You cancelled the rollout.' });
    expect(scripts()).toEqual([script, script, script]);
  });
});

describe('a rollback', () => {
  it.each([
    ['another script', task('stream')],
    ['a switch to disabled', { ...task(better), status: 'disabled' }],
    ['a deletion', undefined],
  ])("keeps a colleague's later change, and says so: %s", async (_, theirs) => {
    const state = await rolledOut((second, rollout) => {
      if (second !== 7) return;
      if (theirs === undefined) cluster[0].definitions.delete('/tasks/cpu');
      else cluster[0].definitions.set('/tasks/cpu', theirs);
      rollout.rollBack();
    });
    expect([cluster[0].definitions.get('/tasks/cpu'), scripts()[1]]).toEqual([theirs, script]);
    expect(state).toMatchObject({
      status: 'rolled-back',
      reason: expect.stringContaining('a later change by somebody else: task cpu on kapacitor-1.'),
    });
  });

  it('keeps a change that a colleague had made before the rollout reached the member', async () => {
    await rolledOut((second, rollout) => {
      if (second === 1) cluster[1].definitions.set('/tasks/cpu', task(better));
      if (second === 7) rollout.rollBack();
    });
    expect(scripts()).toEqual([script, better, script]);
  });
});
