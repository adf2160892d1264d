/** Plays each act of `every-way.ts` with each shape, wiring and companion. What the receivers get is the truth. */
import { expect, test } from 'vitest';
import { reachOf, storedReach } from '../../member/health/routes/reach.ts';
import { outlineOfTask } from '../../member/tasks/outline-task.ts';
import { Cell, neighbour, routesIn } from './every-way-cell.ts';
import { acts, cellName, onlyWrites, rule, sampleFor, settingOf, taskOf } from './every-way.ts';

const verdicts = { fine: 'good', doubt: 'at-risk', cut: 'at-risk', failing: 'failing' };
const alertCounts = { fine: 0, doubt: 0, cut: 1, failing: 1 };
const cells = acts.flatMap((act) => sampleFor(act).map((setting) => [act.name, cellName(setting), act, setting]));

const predicted = (setting) =>
  routesIn(setting)
    .filter(({ levels, end }) => levels.includes('CRITICAL') && end.obstacle === null)
    .map(({ via }) => via.at(-1).handler)
    .sort();

function announce({ cluster }, task, setting) {
  const reach = reachOf(outlineOfTask(taskOf(setting)), routesIn(setting));
  cluster.member(0).status.accept({ losses: reach.map((left) => ({ task, left: storedReach(left) })) });
}

test.each(cells)('%s: %s', async (_act, _cell, act, before) => {
  const cell = await Cell.open(before);
  const expectFound = (found) =>
    expect([cell.verdict(), cell.raised.size]).toEqual([verdicts[found], alertCounts[found]]);
  await cell.pass(630);
  expectFound('fine');

  const after = { ...before, ...act.change(before) };
  await cell.change(after);
  if (act.during === 'its own apply') announce(cell, rule, after);
  if (act.during === 'apply of another task') announce(cell, neighbour, after);
  if (act.during === 'restart') await cell.restart();
  if (act.during === 'upgrade') await cell.restart((row) => delete row.routes);
  await cell.pass(120);
  const [found, foundLater = found] = act.found(before.companion);
  expectFound(found);

  cell.isFiring = true;
  await cell.pass(150);
  expect(cell.told().some((id) => id.startsWith('pager'))).toBe(act.pages);
  const isForeseen = (id) => act.isUnforeseen !== true || !id.startsWith('pager');
  expect(cell.told().filter(isForeseen)).toEqual(after.field === 'v' ? predicted(after).filter(isForeseen) : []);
  expectFound(foundLater);
  expect(cell.troubles().includes(act.code)).toBe(foundLater !== 'fine');

  await cell.change(before);
  await cell.sendAgain();
  await cell.pass(30);
  cell.isFiring = false;
  await cell.pass(150);
  expect([cell.verdict(), cell.open, cell.raised.size]).toEqual(['good', [], alertCounts[foundLater]]);
});

test('a task that only writes is at risk while its writes fail', async () => {
  const setting = settingOf('plain', 'topic', 'none');
  const cell = await Cell.open(setting);
  cell.cluster.define(rule, onlyWrites);
  await cell.pass(60);
  expect(cell.verdict()).toBe('good');
  cell.cluster.tasks(0).influx.isRefusing = true;
  await cell.pass(300);
  expect([cell.verdict(), cell.open]).toEqual(['at-risk', []]);
});

// A query has no filter in the script, and a deadman reports missing data itself.
const filtered = ['plain', 'window', 'template', 'chronograf'];

test.each(filtered)('a wrong filter blinds a %s rule, until a point passes it', async (shape) => {
  const setting = settingOf(shape, 'topic', 'none');
  const cell = await Cell.open(setting);
  await cell.pass(60);
  await cell.restart((row) => {
    for (const { rhythm } of row.flows ?? []) rhythm.proofMs = 2 * 86_400_000;
  });
  await cell.pass(60);
  await cell.change({ ...setting, filter: `.where(lambda: "h" == 'x')` });
  await cell.pass(360);
  expect(cell.verdict()).toBe('at-risk');
  await cell.change({ ...setting, filter: `.where(lambda: "h" == 'y')` });
  await cell.pass(30);
  expect(cell.verdict()).toBe('at-risk');
  await cell.change({ ...setting, filter: `.where(lambda: "h" == 'a')` });
  await cell.pass(60);
  expect([cell.verdict(), cell.raised.size]).toEqual(['good', 0]);
});

test('a lost pager is CRITICAL while its rule is', async () => {
  const setting = settingOf('plain', 'topic', 'chat');
  const cell = await Cell.open(setting);
  const alerting = () => cell.member.status.alerting().map(({ severity, summary }) => `${severity}: ${summary}`);
  await cell.pass(630);
  await cell.change({ ...setting, handlers: [] });
  await cell.pass(80);
  expect(alerting()).toEqual(['warning: 1 task has lost its pager']);
  cell.isFiring = true;
  await cell.restart();
  await cell.pass(20);
  expect(alerting()).toEqual(['critical: 1 task has lost its pager']);
  expect(cell.member.status.task(rule).findings[0]).toEqual({
    state: 'cut',
    cause: 'receiver-lost',
    text: 'it has lost a receiver, so its CRITICAL alerts reach only slack in its script',
    topic: 'infra',
  });
  cell.member.status.accept({ tasks: [rule] });
  expect([cell.verdict(), alerting()]).toEqual(['good', []]);
});

test('a chat that fails beside a working pager only puts alerts at risk', async () => {
  const cell = await Cell.open(settingOf('plain', 'topic', 'chat'));
  cell.cluster.world.receiver.faults.add({ mode: 'down', member: null, handler: `main:${rule}:alert2/slack-0` });
  cell.isFiring = true;
  await cell.pass(60);
  expect([cell.verdict(), cell.told(), cell.open]).toEqual(['at-risk', ['pager'], ['the slack handler slack-0']]);
});
