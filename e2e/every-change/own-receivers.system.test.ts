/** Two rules share a topic and an alert ID. Each has its own receiver, and a third receiver hears both. */
import { expect, test, vi } from 'vitest';
import { OpenAlerts } from '../../electron/deploy/checks/open-alerts.ts';
import { readMembers } from '../../electron/deploy/checks/run-checks.ts';
import { projectChanges } from '../../electron/deploy/folder/project-changes.ts';
import { Outlines } from '../../electron/deploy/routes/outlines.ts';
import { listFiring } from '../../member/api/routes/alerts.ts';
import { createTask, deleteTask } from '../../member/api/routes/tasks.ts';
import { clearEvent, createHandler } from '../../member/api/routes/topics.ts';
import { clients } from './clients.ts';
import { openEngine } from './engine.ts';
import { changes, ruleHandlerOf, taskOf } from './rules.ts';

const [first] = changes.limit;
const ids = ['jobs', 'other'];

const watching = (id, host, more = '.stateChangesOnly()') => ({
  ...taskOf(first, { route: 'direct' }),
  id,
  script: `stream|from().measurement('job').where(lambda: "host" == '${host}')
|alert().id('site').crit(lambda: "v" > 50)${more}.topic('ops')`,
});

async function withHandlers(shape, topic = 'ops') {
  const opened = await openEngine(...shape);
  const { site, send } = opened;
  const post = (id, url, match) => send(createHandler(topic, { id, kind: 'post', match, options: { url } }));
  for (const id of ids) await post(`rule-${id}`, `http://pager/${id}`, `taskName() == '${id}'`);
  await post('both', 'http://pager/both', '');
  if (topic !== 'ops')
    await send(createHandler('ops', { id: 'on', kind: 'publish', match: '', options: { topics: [topic] } }));

  /** The levels that the receivers of `jobs`, of `other` and of both have got, such as `CO`. */
  const told = () =>
    [...ids, 'both'].map((name) =>
      site.pages.flatMap(({ url, event }) => (url.endsWith(name) ? event.level[0] : [])).join(''),
    );
  return { ...opened, told };
}

const placements = [
  [['jobs'], ['other'], []],
  [[], ['jobs'], ['other']],
  [['jobs', 'other'], ['other', 'jobs'], ['other']],
];

async function placed(placement, topic, more?: string) {
  const opened = await withHandlers([3, false], topic);
  for (const [at, tasks] of placement.entries())
    for (const id of tasks) await opened.send(createTask(watching(id, 'a', more)), opened.site.names[at]);
  await opened.site.pass(5_000);
  return opened;
}

test.for(placements.flatMap((placement) => ['ops', 'next'].map((topic) => [placement, topic])))(
  'rules on different members that change with the same point each reach their receiver (%j, %s)',
  async ([placement, topic]) => {
    const { site, told } = await placed(placement, topic);
    site.fail('a');
    await site.pass(10_000);
    expect(told()).toEqual(['C', 'C', 'CC']);

    site.recover('a');
    await site.pass(15_000);
    expect(told()).toEqual(['CO', 'CO', 'CCOO']);
  },
);

test.for(placements.map((placement) => [placement]))(
  'without stateChangesOnly, each of them sends each point once (%j)',
  async ([placement]) => {
    const { site, told } = await placed(placement, 'ops', '');
    site.fail('a', 3_500);
    await site.pass(20_000);

    const times = new Set(site.pages.filter(({ event }) => event.level !== 'OK').map(({ event }) => event.timeNs));
    const story = `${'C'.repeat(times.size)}O`;
    expect(times.size).toBeGreaterThan(3);
    expect(told().slice(0, 2)).toEqual([story, story]);
  },
);

const shapes = [
  [1, false],
  [3, true],
];
/** `jobs` pages first, so the topic lists the ID under `other`. */
const cases = shapes.flatMap((shape) => ids.map((id) => ({ shape, id })));
const hostOf = { jobs: 'a', other: 'b' };
const partnerOf = { jobs: 'other', other: 'jobs' };
/** What `told` returns, given the story of this rule's receiver, its partner's and that of both. */
const stories = (id, own, partners, both) => (id === 'jobs' ? [own, partners, both] : [partners, own, both]);

async function bothFiring(shape, topic?: string) {
  const opened = await withHandlers(shape, topic);
  const { site, send, members } = opened;
  for (const id of ids) for (const member of members) await send(createTask(watching(id, hostOf[id])), member);
  await site.pass(5_000);

  for (const id of ids) {
    site.fail(hostOf[id]);
    await site.pass(4_000);
  }
  expect(opened.told()).toEqual(['C', 'C', 'CC']);
  return opened;
}

/** Only the receiver of `id` has its OK, until the other rule recovers. */
async function expectOnlyOwnOk({ site, send, told }, id) {
  await site.pass(30_000);
  expect(told()).toEqual(stories(id, 'CO', 'C', 'CC'));
  const { alerts } = await send(listFiring);
  expect(new Set(alerts.map(({ task }) => task))).toEqual(new Set([partnerOf[id]]));

  site.recover(hostOf[partnerOf[id]]);
  await site.pass(15_000);
  expect(told()).toEqual(['CO', 'CO', 'CCOO']);
  expect((await send(listFiring)).alerts).toEqual([]);
}

test.for(cases.flatMap((one) => ['ops', 'next'].map((topic) => ({ ...one, topic }))))(
  "deleting a rule and ending its alert gives only that rule's receiver an OK (%j)",
  async ({ shape, id, topic }) => {
    const opened = await bothFiring(shape, topic);
    expect(await opened.change({ id, topics: ['ops'], kind: 'delete' })).toMatchObject({ failures: [], left: [] });
    await expectOnlyOwnOk(opened, id);
  },
);

test.for(cases)('so does a project that drops the rule, and clears its alerts (%j)', async ({ shape, id }) => {
  const opened = await bothFiring(shape);
  const { site, send } = opened;
  const members = (await site.finish(readMembers([{ name: site.names[0], api: site.client(site.names[0]) }]))).value;
  const planned = projectChanges([], members, { isVersion1: false, removals: [{ kind: 'task', id }] });
  const open = new OpenAlerts(members, new Outlines());
  const warned = await site.finish(open.addWarnings(planned));
  expect(JSON.stringify(warned.value)).toContain('nothing can end these open alerts: site in ops');

  const steps = planned.flatMap((change) => change.steps);
  const earlier = await site.finish(open.readBefore(steps));
  await send(deleteTask(id));
  await site.pass(2_000);
  const settling = { steps, isBack: false, earlier, clears: true, leaving: [], clock: site };
  expect(await site.finish(open.settle(settling))).toMatchObject({ lacksOk: false, failure: null });
  await expectOnlyOwnOk(opened, id);
});

test.for(cases)('a rule that is disabled with its alert ended pages again when enabled (%j)', async ({ shape, id }) => {
  const { site, change, told } = await bothFiring(shape);
  const partner = partnerOf[id];
  expect(await change({ id, topics: ['ops'], kind: 'disable' })).toMatchObject({ failures: [], left: [] });
  await site.pass(10_000);

  // The other rule's restart must not take that clear for its own. Its next fault then hides the clear.
  for (const kind of ['disable', 'enable']) await change({ id: partner, topics: ['ops'], kind }, 'keep');
  await site.pass(2_000);
  expect(told().slice(0, 2)).toEqual(stories(id, 'CO', 'C').slice(0, 2));
  site.recover(hostOf[partner]);
  await site.pass(10_000);
  site.fail(hostOf[partner]);
  await site.pass(5_000);

  await change({ id, kind: 'enable' });
  await site.pass(15_000);
  expect(told().slice(0, 2)).toEqual(['COC', 'COC']);
  expect(told()[2]).toMatch(/OCC$/);
});

test.for(cases)('a running rule that is cleared alone pages again, and ends no other (%j)', async ({ shape, id }) => {
  const { site, send, told } = await bothFiring(shape);
  await send(clearEvent('ops', 'site', { task: id }));
  await site.pass(15_000);
  expect(told().slice(0, 2)).toEqual(stories(id, 'COC', 'C').slice(0, 2));
  expect(told()[2]).toMatch(/C$/);
});

test.for(shapes)("clearing the whole ID gives each rule's receiver its OK (%i, %s)", async (shape) => {
  const { site, send, told } = await bothFiring(shape);
  for (const id of ids) site.mute(hostOf[id]);
  await site.pass(2_000);

  await send(clearEvent('ops', 'site'));
  await site.pass(2_000);
  expect(told()).toEqual(['CO', 'CO', 'CCOO']);
});

test("a cluster with an earlier member refuses to clear one task's alert", async () => {
  const { site, told } = await bothFiring([3, true]);
  const [name] = site.names;
  vi.spyOn(site.world.members.get(name).member, 'clusterVersion').mockReturnValue(11);

  const answer = await site.finish(site.client(name).send(clearEvent('ops', 'site', { task: 'jobs' })));
  expect(answer.error).toMatchObject({ status: 409, message: expect.stringContaining('earlier version') });
  await site.pass(10_000);
  expect(told()).toEqual(['C', 'C', 'CC']);
});

test.for(cases)("a deleted rule's receiver gets the OK of an alert that was kept open (%j)", async ({ shape, id }) => {
  const { site, send, change, told } = await bothFiring(shape);
  await change({ id, topics: ['ops'], kind: 'delete' }, 'keep');
  for (const one of ids) site.mute(hostOf[one]);
  await site.pass(30_000);

  await send(clearEvent('ops', 'site'));
  await site.pass(5_000);
  // The clear is about the rule that has fired last. If that is the deleted one, the other's incident goes on.
  expect(told().slice(0, 2)).toEqual(id === 'other' ? ['C', 'CO'] : ['CO', 'CO']);
});

test.for(cases)("a rule's former destination gets its OK (%j)", async ({ shape, id }) => {
  const { site, change, told } = await bothFiring(shape);
  const { script, dbrps, vars } = watching(id, hostOf[id]);
  const handlerFor = (url) => ({
    topic: 'ops',
    id: `rule-${id}`,
    kind: 'post',
    match: `taskName() == '${id}'`,
    options: { url },
  });
  const handlers = { oldHandler: handlerFor(`http://pager/${id}`), newHandler: handlerFor('http://pager/new') };
  await change({
    id,
    kind: 'save',
    content: { id, script, templateId: '', dbrps, vars },
    status: 'enabled',
    ...handlers,
  });
  await site.pass(60_000);

  for (const one of ids) site.recover(hostOf[one]);
  await site.pass(15_000);
  expect(told().slice(0, 2)).toEqual(['CO', 'CO']);
});

test.for([2, 3])('a rule that runs under both names for a while is taken over, on %i members', async (count) => {
  const { site, send, members } = await openEngine(count, false);
  const [from, to] = changes.rename;
  const wiring = { route: 'by task name' };
  await send(createHandler('ops', ruleHandlerOf(from)));
  for (const member of members) await send(createTask(taskOf(from, wiring)), member);
  await site.pass(5_000);
  site.fail('a');
  await site.pass(5_000);

  const said = [];
  const reached = site.names.map((name) => ({ name, api: site.client(name) }));
  const order = { site, wiring, from, to, members: reached, said, answers: { alerts: 'end' }, watchMs: 8_000 };
  await site.finish(clients.apply.run(order));
  await site.pass(30_000);
  const told = () => site.pages.map(({ event }) => event.level[0]).join('');
  expect(told()).toMatch(/^C+$/);
  expect(said.join()).not.toMatch(/cleared|stay open/);

  site.recover('a');
  await site.pass(15_000);
  expect(told()).toMatch(/^C+O+$/);
});

test.for([
  { match: '', isLeft: false },
  { match: "taskName() == 'jobs'", isLeft: true },
])("pruning a rule's old name strands its alert only at a handler for that name (%j)", async ({ match, isLeft }) => {
  const { site, send } = await openEngine(3, true);
  await send(createHandler('ops', { id: 'pager', kind: 'post', match, options: { url: 'http://pager/both' } }));
  for (const id of ids) await send(createTask(watching(id, 'a')));
  await site.pass(5_000);
  site.fail('a');
  await site.pass(5_000);

  const members = (await site.finish(readMembers([{ name: site.names[0], api: site.client(site.names[0]) }]))).value;
  const planned = projectChanges([], members, { isVersion1: false, removals: [{ kind: 'task', id: 'jobs' }] });
  const warned = await site.finish(new OpenAlerts(members, new Outlines()).addWarnings(planned));
  expect(JSON.stringify(warned.value).includes('nothing can end these open alerts')).toBe(isLeft);

  await send(deleteTask('jobs'));
  await site.pass(5_000);
  site.recover('a');
  await site.pass(15_000);
  expect(site.pages.at(-1).event.level).toBe(isLeft ? 'CRITICAL' : 'OK');
});
