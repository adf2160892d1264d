/** Changes whose OK reaches a receiver that another topic or another name of the rule also pages. */
import { expect, test } from 'vitest';
import { RuleChanges } from '../../electron/deploy/rules/rule-changes.ts';
import { resendMoved } from '../../electron/deploy/write/moved-alerts.ts';
import { createTask, replaceTask } from '../../member/api/routes/tasks.ts';
import { clearEvent, createHandler } from '../../member/api/routes/topics.ts';
import { changes, taskOf } from './rules.ts';
import { Site } from './site.ts';

const [first] = changes.limit;
const id = 'job:steady';
const post = (name, match = '') => ({ id: name, kind: 'post', match, options: { url: `http://pager/${name}` } });
const publish = { id: 'onward', kind: 'publish', match: '', options: { topics: ['paging'] } };
const levelsAt = (site, name) =>
  site.pages.filter(({ url }) => url === `http://pager/${name}`).map(({ event }) => event.level);

async function openSite(count = 3, sharesTasks = true) {
  const site = await Site.open({ count, sharesTasks, hasGlobal: false });
  const api = site.client(site.names[0]);
  const send = async (request) => expect((await site.finish(api.send(request))).error).toBeUndefined();
  return { site, send };
}

/** A firing rule moves from the topic `ops` to `night` or into its script, and its old alert is cleared. */
async function move(
  handlers,
  { route = 'direct', count = 3, alsoCleared = [], isOlder = false, pager = 'accepts' } = {},
) {
  const { site, send } = await openSite(count);
  for (const [topic, handler] of handlers) await send(createHandler(topic, handler));
  await send(createTask(taskOf(first, { route: 'direct' })));
  site.fail('steady');
  await site.pass(10_000);

  await send(replaceTask(first.id, taskOf({ ...first, topic: 'night' }, { route })));
  await site.pass(10_000);
  for (const topic of ['ops', ...alsoCleared]) await send(clearEvent(topic, id));
  await site.pass(2_000);
  site.pager = pager;

  // An older member refuses to send again through `publish`, as it does for a handler that doesn't exist.
  const asOlder = (request) =>
    request.json?.handler ? { ...request, json: { ...request.json, handler: '?' } } : request;
  const apis = site.names.map((name) =>
    site.client(name, (request) => site.exchange(name, isOlder ? asOlder(request) : request)),
  );
  const resent = await site.finish(resendMoved(apis, [{ topic: 'ops', id }], new Set([first.id]), site));
  await site.pass(5_000);
  return { site, ...resent };
}

test('a moved alert goes again to each handler that has had it, and to no other', async () => {
  const night = [post('chat'), post('first'), post('boss', 'alertDuration() > 1h'), post('db', `"host" == 'db'`)];
  const { site, failures } = await move([['ops', post('first')], ...night.map((handler) => ['night', handler])]);

  expect(failures).toEqual([]);
  expect(levelsAt(site, 'first')).toEqual(['CRITICAL', 'CRITICAL', 'OK', 'CRITICAL']);
  expect(levelsAt(site, 'chat')).toEqual(['CRITICAL', 'CRITICAL']);
  expect([...levelsAt(site, 'boss'), ...levelsAt(site, 'db')]).toEqual([]);
});

test('a moved alert goes again to the handler in its script', async () => {
  const { site, failures } = await move([['ops', post('first')]], { route: 'script' });

  expect(failures).toEqual([]);
  expect(levelsAt(site, 'first').slice(-2)).toEqual(['OK', 'CRITICAL']);
});

test.for([
  ['refuses', 1, 'the receiver of first has not accepted job:steady'],
  ['refuses', 3, 'the receiver of first has not accepted job:steady'],
  ['is down', 3, 'the handler first is still trying to send'],
])('a repeat fails if the pager %s (%i members)', async ([pager, count, failure]) => {
  const handlers = ['ops', 'night'].map((topic) => [topic, post('first')]);
  const { site, failures } = await move(handlers, { pager, count });

  expect(levelsAt(site, 'first').at(-1)).toBe('OK');
  expect(failures).toEqual([failure]);
});

const behindPublish = [
  ['ops', publish],
  ['night', publish],
  ['paging', post('first')],
];

test('a moved alert that is still open behind publish goes again from there', async () => {
  const { site, failures } = await move(behindPublish);

  expect(failures).toEqual([]);
  expect(levelsAt(site, 'first').at(-1)).toBe('CRITICAL');
});

test.for([[[]], [['paging']]])(
  'a standalone member passes a moved alert on again (also cleared in %j)',
  async ([alsoCleared]) => {
    const { site, failures } = await move(behindPublish, { count: 1, alsoCleared });

    expect(failures).toEqual([]);
    expect(levelsAt(site, 'first').at(-1)).toBe('CRITICAL');

    site.recover('steady');
    await site.pass(5_000);
    expect(levelsAt(site, 'first').slice(-2)).toEqual(['CRITICAL', 'OK']);
  },
);

test('a cluster passes a moved alert on again if the old topic had its last event', async () => {
  const { site, send } = await openSite(3, false);
  for (const topic of ['ops', 'night']) await send(createHandler(topic, { ...publish, match: 'changed() == TRUE' }));
  await send(createHandler('paging', post('first')));

  // The members get each version one after the other, and publish every evaluation.
  const deploy = async (topic) => {
    const task = taskOf({ ...first, topic }, { route: 'direct' });
    const request = replaceTask(first.id, { ...task, script: task.script.replace('.stateChangesOnly()', '') });
    for (const name of site.names) {
      await site.finish(site.client(name).send(request));
      await site.pass(3_000);
    }
  };
  site.fail('steady');
  await deploy('ops');
  await deploy('night');
  await send(clearEvent('ops', id));
  await site.pass(2_000);
  expect(levelsAt(site, 'first').at(-1)).toBe('OK');

  const apis = site.names.map((name) => site.client(name));
  const { failures } = await site.finish(resendMoved(apis, [{ topic: 'ops', id }], new Set([first.id]), site));
  await site.pass(5_000);
  expect(failures).toEqual([]);
  expect(levelsAt(site, 'first').slice(-2)).toEqual(['OK', 'CRITICAL']);

  site.recover('steady');
  await site.pass(5_000);
  expect(levelsAt(site, 'first').slice(-3)).toEqual(['OK', 'CRITICAL', 'OK']);
});

test('a moved alert that an older member leaves ended behind publish is named, and not called sent', async () => {
  const { sent, failures } = await move(behindPublish, { count: 1, isOlder: true });

  expect(sent).toEqual([]);
  expect(failures).toEqual(['paging shows job:steady as ended; clear it in night, so that it fires again']);
});

const clusterOf = (site) => ({
  answering: () => site.names,
  api: (name) => site.client(name),
  isOriginal: () => false,
  clock: site,
});

function renamerOf(site) {
  const cluster = clusterOf(site);
  const engine = new RuleChanges({ list: () => [], note: async () => undefined, forget: async () => undefined });

  return async (from, newName) => {
    const targets = { id: from, members: site.names.slice(0, 1), isShared: true, topics: [`main:${from}:alert4`] };
    const plan = await engine.plan(cluster, { ...targets, kind: 'rename', newName }, () => '');
    return engine.run(cluster, plan.value.fingerprint, { shown: [], alerts: 'keep' });
  };
}

test("a rename changes nothing while the script's handler has a page waiting", async () => {
  const { site, send } = await openSite();
  await send(createTask(taskOf(first, { route: 'script', hasWindow: true })));
  site.pager = 'is down';
  site.fail('steady');
  await site.pass(10_000);

  const { left, retry } = await site.finish(renamerOf(site)(first.id, 'builds'));
  expect(left).toEqual(['jobs has not been renamed.']);
  expect(retry).not.toBeNull();

  site.pager = 'accepts';
  await site.pass(60_000);
  expect(site.pages.map(({ event }) => event.level)).toEqual(['CRITICAL']);
  for (const { service } of site.served.values()) expect([...service.catalog().tasks.keys()]).toEqual(['jobs']);
});

test('a rule that gets its name back before it has evaluated under the other one sends no OK', async () => {
  const { site, send } = await openSite();
  const task = taskOf(first, { route: 'script', hasWindow: true });
  await send(createTask({ ...task, script: task.script.replaceAll('2s', '20s') }));
  site.fail('steady');
  await site.pass(42_000);

  const rename = renamerOf(site);
  expect((await site.finish(rename(first.id, 'builds'))).retry).toBeNull();
  await site.pass(2_000);
  expect((await site.finish(rename('builds', first.id))).retry).toBeNull();
  await site.pass(5_000);

  expect(new Set(levelsAt(site, 'first'))).toEqual(new Set(['CRITICAL']));
});

test.for([
  [1, false],
  [3, false],
  [3, true],
])("a renamed rule ends the alert of its script's handler that it takes over in a topic (%i, %s)", async (shape) => {
  const { site, send } = await openSite(...shape);
  const task = taskOf(first, { route: 'script' });
  const [, isShared] = shape;
  const members = isShared ? site.names.slice(0, 1) : site.names;
  for (const name of members)
    await site.finish(site.client(name).send(createTask({ ...task, script: `${task.script}.topic('ops')` })));
  await send(createHandler('ops', post('chat')));
  await site.pass(6_000);
  site.fail('steady');
  await site.pass(10_000);

  const engine = new RuleChanges({ list: () => [], note: async () => undefined, forget: async () => undefined });
  const targets = { id: first.id, members, isShared, topics: ['ops'] };
  const intent = { ...targets, kind: 'rename', newName: 'builds' };
  const plan = await site.finish(engine.plan(clusterOf(site), intent, () => ''));
  expect(plan.value.alerts).toEqual([]);

  const outcome = await site.finish(engine.run(clusterOf(site), plan.value.fingerprint, { shown: [], alerts: 'keep' }));
  expect(outcome).toMatchObject({ left: [], opened: [] });
  expect(levelsAt(site, 'first').at(-1)).toBe('CRITICAL');

  site.recover('steady');
  await site.pass(10_000);
  expect(levelsAt(site, 'first').at(-1)).toBe('OK');
});
