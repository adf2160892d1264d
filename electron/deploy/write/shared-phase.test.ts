import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ok } from '../../../member/base/errors/result.ts';
import { retryingClient } from '../../watch/api-transport.ts';
import { readMembers } from '../checks/run-checks.ts';
import { compare } from '../compare.ts';
import { groupDefinitions, nameOfDefinition } from '../definition.ts';
import { planLike } from '../like-member.ts';
import { withSharedWrites } from '../shared-writes.ts';
import { fakeKapacitor, shareTasks } from '../testing/fake-kapacitor.ts';
import { copyDefinitions } from './copy.ts';
import { createHealthProbe } from './health.ts';
import { Rollout } from './rollout.ts';

const task = (script, more = {}) => ({
  id: 'cpu',
  'template-id': '',
  type: 'stream',
  dbrps: [{ db: 'telegraf', rp: 'autogen' }],
  script,
  status: 'enabled',
  vars: {},
  ...more,
});

let cluster = [];
beforeEach(async () => {
  cluster = await Promise.all([0, 1, 2].map(() => fakeKapacitor()));
});
afterEach(() => Promise.all(cluster.map((member) => member.close())));

const give = (...scripts) =>
  scripts.forEach((script, at) => script && cluster[at].definitions.set('/tasks/cpu', task(script)));
const reached = () => cluster.map(({ url }, at) => ({ name: 'abc'[at], api: retryingClient(url).value }));
const scripts = () => cluster.map(({ definitions }) => definitions.get('/tasks/cpu')?.script ?? null);
const writes = () => cluster.map(({ asked }) => asked.filter(({ method }) => method !== 'GET').length);
const texts = (changes) => changes.flatMap(({ checks }) => checks.map(({ result, text }) => `${result}: ${text}`));

/** `wanted` has the definitions that each member should get. */
async function planned(wanted, resolve = ({ authored }) => ok(authored)) {
  const members = (await readMembers(reached(), undefined)).value;
  const all = wanted.map((authored) => ({ name: nameOfDefinition(authored), authored }));
  return { members, changes: withSharedWrites(compare(all, members, { repairs: true, resolve }), members) };
}

async function rolledOut({ members, changes }, atSecond = () => undefined) {
  let now = 0;
  const rollout = new Rollout({
    lab: 'project',
    members: members.map((one) => ({
      ...one,
      health: createHealthProbe(one.name, one.api, () => now),
      earlier: null,
      earlierTasks: new Map(),
    })),
    changes,
    record: async () => ok(undefined),
    sharesHandlers: true,
    watchMs: 3_000,
    now: () => now,
    wait: async (ms) => atSecond((now += ms) / 1_000, rollout),
    onState: () => undefined,
  });
  await rollout.run();
  return { ...rollout.state, seconds: now / 1_000 };
}

const cancel = (_, rollout) => rollout.rollBack();

describe('a rollout of a shared task', () => {
  it('says that it changes everywhere, writes it once, and watches all members together', async () => {
    shareTasks(cluster);
    give('old', 'old', 'old');
    const plan = await planned([task('new')]);
    expect(texts(plan.changes)).toEqual(['note: It is shared, so it changes everywhere at once.']);
    const state = await rolledOut(plan);
    expect([state.status, state.seconds, writes(), scripts()]).toEqual(['done', 3, [3, 0, 0], ['new', 'new', 'new']]);
    expect(state.members.map((member) => member.state)).toEqual(['done', 'done', 'done']);
  });

  it('is undone once if it fails on a member that did not get the write', async () => {
    shareTasks(cluster);
    give('old', 'old', 'old');
    const state = await rolledOut(await planned([task('new')]), () =>
      cluster[2].definitions.set('/tasks/cpu', task('new', { error: 'no such endpoint' })),
    );
    expect(state).toMatchObject({
      status: 'rolled-back',
      reason: 'c reports an error in the task cpu: no such endpoint.',
    });
    expect([writes(), scripts()]).toEqual([
      [6, 0, 0],
      ['old', 'old', 'old'],
    ]);
  });

  it('is undone through another member if the one that got the write has failed', async () => {
    shareTasks(cluster);
    give('old', 'old', 'old');
    const state = await rolledOut(await planned([task('new')]), () => (cluster[0].onRequest = () => 'store closed'));
    expect([state.status, scripts()]).toEqual(['rolled-back', ['old', 'old', 'old']]);
    expect(state.members.map((member) => member.state)).toEqual(['failed', 'restored', 'restored']);
  });

  it('does not call a member healthy that has not got the change', async () => {
    shareTasks(cluster);
    give('old', 'old', 'old');
    const plan = await planned([task('new')]);
    cluster[0].sharers = cluster.slice(0, 2);
    expect(await rolledOut(plan)).toMatchObject({
      status: 'rolled-back',
      reason: 'c has not got the change of the task cpu within 60 s.',
    });
  });

  it('still writes to a member without the option, in its turn', async () => {
    shareTasks(cluster.slice(0, 2));
    give('old', 'old', 'old');
    const plan = await planned([task('new')]);
    expect(texts(plan.changes)).toEqual(['note: It is shared, so it changes on a, b at once.']);
    const state = await rolledOut(plan);
    expect([state.seconds, writes(), scripts()]).toEqual([6, [3, 0, 3], ['new', 'new', 'new']]);
  });

  it.each([
    ['no member', [null, null, null], [null, null, null]],
    ['only the last member', [null, null, 'old'], ['old', 'old', 'old']],
    ['the members in two versions', ['odd', 'old', 'old'], ['old', 'old', 'old']],
    ['one member in the new version', [null, 'new', 'old'], ['new', 'new', 'new']],
  ])('after a rollback, a task that %s had is not lost', async (_, before, after) => {
    shareTasks(cluster);
    give(...before);
    const { status, reason } = await rolledOut(await planned([task('new')]), cancel);
    expect([status, scripts()]).toEqual(['rolled-back', after]);
    expect(reason.includes('no longer different between the members: task cpu')).toBe(after[0] !== null);
  });

  it.each([
    ['another version', ({ authored }, { member }) => ok(member.name === 'c' ? task('other') : authored)],
    ['no version', ({ authored }, { member, had }) => ok(member.name === 'c' ? had : authored)],
  ])('is blocked if one member is to have %s', async (_, resolve) => {
    shareTasks(cluster);
    expect(texts((await planned([task('new')], resolve)).changes)).toEqual([
      expect.stringContaining("error: It is shared, so a and c can't have different versions of it."),
    ]);
  });

  it('goes member by member for a task that has a list of members, or comes from [load]', async () => {
    shareTasks(cluster, { loaded: { tasks: ['cpu'], templates: [] } });
    give('old', 'old', 'old');
    const { changes } = await planned([task('new'), task('new', { id: 'mem', members: ['*'] })]);
    expect(changes.map(({ shared, checks }) => [shared, checks])).toEqual([
      [undefined, []],
      [undefined, []],
    ]);
  });

  it('shares a task that loses its list of members, and a rollback leaves it only where it was', async () => {
    shareTasks(cluster);
    for (const { definitions } of cluster.slice(1)) definitions.set('/tasks/cpu', task('old', { members: ['b', 'c'] }));
    const seen = [];
    await rolledOut(await planned([task('new')]), (_, rollout) => (seen.push(...scripts()), rollout.rollBack()));
    expect([seen, scripts()]).toEqual([
      ['new', 'new', 'new'],
      [null, 'old', 'old'],
    ]);
  });

  it('writes to each server if they are not one cluster', async () => {
    cluster.forEach((member) => shareTasks([member]));
    expect((await rolledOut(await planned([task('new')]))).status).toBe('done');
    expect(scripts()).toEqual(['new', 'new', 'new']);
  });

  it('is not planned if a member can’t say whether it shares tasks', async () => {
    cluster[1].onRequest = (_, path) => (path === '/cluster/shared-tasks' ? 'too busy' : null);
    expect((await readMembers(reached(), undefined)).error).toBe('b does not say whether it shares tasks: too busy');
  });
});

describe('a shared template', () => {
  const template = (script) => ({ id: 'full', type: 'stream', script });
  const user = (more) => task('old', { 'template-id': 'full', ...more });
  beforeEach(() => {
    shareTasks(cluster);
    for (const { definitions } of cluster) definitions.set('/templates/full', template('old'));
  });

  it('is blocked if it would spread a task that differs between the members', async () => {
    cluster[0].definitions.set('/tasks/cpu', user());
    expect(texts((await planned([template('new')])).changes)).toContainEqual(
      expect.stringContaining('error: Saving it would give all members the version of cpu that a has'),
    );
  });

  it('changes while the local tasks that change with it are stopped', async () => {
    cluster[2].definitions.set('/tasks/cpu', user({ members: ['c'] }));
    const seen = [];
    cluster[0].onRequest = (method) => {
      if (method === 'PATCH') seen.push(cluster[2].definitions.get('/tasks/cpu').status);
      return null;
    };
    const next = user({ members: ['c'], vars: { limit: { type: 'int', value: 1 } } });
    const plan = await planned([template('new'), next], ({ authored }, { member, had }) =>
      ok(authored === next && member.name !== 'c' ? had : authored),
    );
    expect([(await rolledOut(plan)).status, seen]).toEqual(['done', ['disabled']]);
    expect(cluster[2].definitions.get('/tasks/cpu')).toMatchObject({ status: 'enabled', vars: next.vars });
  });
});

it.each([
  [[], 1],
  [['cpu'], 0],
])('aligning saves an equal task again, without a restart, unless it is shared: %j', async (tasks, count) => {
  shareTasks(cluster, { shared: { tasks, templates: [] } });
  give('old', 'old', 'old');
  const { members } = await planned([]);
  const { changes } = planLike(members, { like: 'b', only: [], prunes: false }).value;
  expect((await rolledOut({ members, changes: withSharedWrites(changes, members) })).status).toBe('done');
  expect(writes()).toEqual([count, 0, 0]);
});

describe('an import into members that share tasks', () => {
  async function imported(targets = reached()) {
    const items = [];
    const onItem = ({ outcome }) => items.push(outcome);
    await copyDefinitions(groupDefinitions([task('new')]), {
      targets,
      replaces: false,
      isLab: false,
      signal: new AbortController().signal,
      onItem,
    });
    return items;
  }
  beforeEach(() => shareTasks(cluster));

  it('writes a task once', async () => {
    expect([await imported(), writes(), scripts()]).toEqual([['copied'], [1, 0, 0], ['new', 'new', 'new']]);
  });

  it("does not replace one member's other version by writing to the rest", async () => {
    give(null, 'old');
    expect([await imported(), scripts()]).toEqual([['failed'], [null, 'old', null]]);
  });

  it('does not switch off an equal task that runs on one member', async () => {
    give(null, 'new');
    await imported();
    expect(cluster.map(({ definitions }) => definitions.get('/tasks/cpu').status)).toEqual([
      'enabled',
      'enabled',
      'enabled',
    ]);
  });

  it('does not delete a task that has arrived just before its own copy', async () => {
    cluster[0].onRequest = (method) => {
      if (method !== 'POST') return null;
      give('new', 'new', 'new');
      return 'task cpu already exists';
    };
    await imported(reached().slice(0, 1));
    expect(scripts()).toEqual(['new', 'new', 'new']);
  });
});
