/** Changes during an incident, judged at the pager: a deadman's silent host, another address, and alerts that are given up. */
import { expect, test } from 'vitest';
import { createSilence, listFiring } from '../../member/api/routes/alerts.ts';
import { listVersions } from '../../member/api/routes/task-past.ts';
import { createTask, deleteTask, replaceTask } from '../../member/api/routes/tasks.ts';
import { createHandler, deleteHandler, listHandlers } from '../../member/api/routes/topics.ts';
import { clients } from './clients.ts';
import { usualDraws } from './draws.ts';
import { openEngine } from './engine.ts';
import { changes, ruleHandlerOf, taskOf } from './rules.ts';
import { plainWiring } from './table.ts';

const [first] = changes.limit;
const post = (name, more = {}) => ({
  topic: 'ops',
  id: 'pager',
  kind: 'post',
  match: '',
  options: { url: `http://pager/${name}` },
  ...more,
});
const toldAt = (site, name) =>
  site.pages.filter(({ url }) => url === `http://pager/${name}`).map(({ event }) => `${event.level} ${event.id}`);
const shapes = [
  [1, false],
  [3, false],
  [3, true],
];

/** A deadman that has paged for the host `a`, and has two versions. */
async function silentHost(shape, prefix, sending) {
  const opened = await openEngine(...shape);
  const { site, send, members } = opened;
  const alert = `.id('${prefix}:{{ index .Tags "host" }}').stateChangesOnly()${sending}`;
  const script = `stream|from().measurement('job').groupBy('host')|deadman(0.0, 3s)${alert}`;
  const task = { ...taskOf(first, { route: 'direct' }), script };

  await send(createHandler('ops', post('first')));
  for (const host of ['a', 'b']) site.fail(host);
  for (const member of members) await send(createTask({ ...task, script: `// First\n${script}` }), member);
  for (const member of members) await send(replaceTask('jobs', task), member);
  await site.pass(10_000);
  site.mute('a');
  await site.pass(15_000);
  expect(toldAt(site, 'first')).toEqual([expect.stringMatching(/^CRITICAL .*:a$/)]);

  /** Returns what the pager has been told while the host stays silent, and what it is told once the host returns. */
  const untilReturn = async (id) => {
    await site.pass(20_000);
    const meanwhile = toldAt(site, 'first').slice(1);
    site.fail('a');
    await site.pass(20_000);

    const numbers = [];
    for (const name of site.names)
      numbers.push((await send(listVersions(id), name)).versions.map(({ number }) => number));
    return {
      meanwhile,
      afterwards: toldAt(site, 'first').slice(1 + meanwhile.length),
      versions: [...new Set(numbers.map(String))],
    };
  };
  return { ...opened, task, untilReturn };
}

const inTopic = ".topic('ops')";
const inScript = ".post('http://pager/first')";
const rule = { id: 'jobs', topics: ['ops'] };

test.for(shapes)('a renamed deadman keeps its incident and its versions (%i, %s)', async (shape) => {
  const { change, untilReturn } = await silentHost(shape, 'silent', inTopic);
  await change({ ...rule, kind: 'rename', newName: 'builds' });

  expect(await untilReturn('builds')).toEqual({ meanwhile: [], afterwards: ['OK silent:a'], versions: ['2,1'] });
});

test.for([inTopic, inScript])('a renamed deadman with its name in the IDs pages anew, with %s', async (sending) => {
  const { change, untilReturn } = await silentHost([3, true], '{{ .TaskName }}', sending);
  await change({ ...rule, kind: 'rename', newName: 'builds' }, 'keep');

  expect(await untilReturn('builds')).toEqual({
    meanwhile: ['CRITICAL builds:a'],
    afterwards: ['OK builds:a'],
    versions: ['2,1'],
  });
});

test('a deadman that is renamed as apply does it keeps its incident', async () => {
  const { send, task, untilReturn } = await silentHost([3, true], 'silent', inTopic);
  await send(createTask({ ...task, id: 'builds' }));
  await send(deleteTask('jobs'));

  expect(await untilReturn('builds')).toMatchObject({ meanwhile: [], afterwards: ['OK silent:a'] });
});

test.for([
  ...shapes.map((shape) => [shape, inTopic, 'keep', []]),
  [[3, true], inTopic, 'end', ['OK silent:a', 'CRITICAL silent:a']],
  [[3, true], inScript, 'end', ['OK silent:a', 'CRITICAL silent:a']],
  [[1, false], inScript, 'end', ['OK silent:a', 'CRITICAL silent:a']],
])(
  'Undo brings back the incident and the versions of a deadman (%j, %s, %s)',
  async ([shape, sending, answer, meanwhile]) => {
    const { site, change, untilReturn } = await silentHost(shape, 'silent', sending);
    const { undo } = await change({ ...rule, kind: 'delete' }, answer);
    await site.pass(5_000);
    await change(undo);

    expect(await untilReturn('jobs')).toEqual({ meanwhile, afterwards: ['OK silent:a'], versions: ['2,1'] });
  },
);

test.for([
  ...shapes.map((shape) => [shape, inTopic, ['builds']]),
  [[3, true], inScript, ['builds']],
  [[1, false], inTopic, ['builds', 'runs']],
])('a disabled deadman keeps its hosts when it is renamed (%j, %s, %j)', async ([shape, sending, names]) => {
  const { site, change } = await silentHost(shape, 'silent', sending);
  site.fail('a');
  await site.pass(15_000);
  await change({ ...rule, kind: 'disable' });
  site.mute('a');

  let id = rule.id;
  for (const newName of names) {
    await change({ ...rule, id, kind: 'rename', newName });
    id = newName;
  }
  for (const name of site.names) site.crash(name, 1_000);
  await site.pass(30_000);

  await change({ ...rule, id, kind: 'enable' });
  await site.pass(60_000);
  expect(toldAt(site, 'first').slice(1)).toEqual(['OK silent:a', 'CRITICAL silent:a']);
});

test('a deadman that is deleted and defined again begins afresh', async () => {
  const { send, change, task, untilReturn } = await silentHost([3, true], 'silent', inTopic);
  await change({ ...rule, kind: 'delete' });
  await send(createTask(task));

  expect(await untilReturn('jobs')).toEqual({ meanwhile: ['OK silent:a'], afterwards: [], versions: ['1'] });
});

async function firing(shape, handler, route = 'direct') {
  const opened = await openEngine(...shape);
  const { site, send, members } = opened;
  if (handler !== null) await send(createHandler('ops', handler));
  for (const member of members) await send(createTask(taskOf(first, { route })), member);
  await site.pass(5_000);

  const handlerIds = async () => (await send(listHandlers('ops'))).handlers.map(({ id }) => id);
  const readdress = (answer) => {
    const newHandler = { ...handler, options: { ...handler.options, url: 'http://pager/second' } };
    return opened.change(
      { kind: 'readdress', id: handler.id, members: site.names.slice(0, 1), oldHandler: handler, newHandler },
      answer,
    );
  };
  return { ...opened, handlerIds, readdress };
}

test.for([
  [[1, false], {}],
  [[3, true], {}],
  [[3, true], { match: `"host" == 'a' OR "host" == 'c'` }],
  [[3, true], { match: 'level() == CRITICAL', options: { url: 'http://pager/first', 'until-ok': true } }],
])(
  'both addresses of a handler get the OK when the alert ends, and the old one then goes (%j, %j)',
  async ([shape, more]) => {
    const { site, handlerIds, readdress } = await firing(shape, post('first', more));
    site.fail('a');
    await site.pass(10_000);
    expect(await readdress('end')).toMatchObject({ failures: [], left: [] });
    await site.pass(90_000);
    expect([toldAt(site, 'first'), toldAt(site, 'second')]).toEqual([['CRITICAL job:a'], ['CRITICAL job:a']]);

    site.fail('c');
    await site.pass(5_000);
    site.pager = 'is down';
    site.recover('a');
    await site.pass(90_000);
    expect(await handlerIds()).toEqual(['pager', 'pager.old']);

    site.pager = 'accepts';
    await site.pass(120_000);
    expect(toldAt(site, 'first')).toEqual(['CRITICAL job:a', 'OK job:a']);
    expect(toldAt(site, 'second')).toEqual(['CRITICAL job:a', 'CRITICAL job:c', 'OK job:a']);
    expect(await handlerIds()).toEqual(['pager']);
  },
);

/** The codes of the members' warnings about deliveries. */
function deliveryWarnings(site) {
  const codes = [...site.world.members.values()].flatMap(({ member }) =>
    [...member.warnings(), ...member.status.findings()].map(({ code }) => code),
  );
  return [...new Set(codes.filter((code) => /^(handler|alerts)-/.test(code)))];
}

test.for([
  [[1, false], 'is down'],
  [[1, false], 'refuses'],
  [[3, true], 'is down'],
])('only the new address counts for the warnings once a dead one is replaced (%j, it %s)', async ([shape, fault]) => {
  const { site, send, handlerIds, readdress } = await firing(shape, post('first'));
  site.pagerAt.set('http://pager/first', fault);
  site.fail('a');
  await site.pass(10_000);
  expect(deliveryWarnings(site)).not.toEqual([]);

  await readdress('end');
  await site.pass(10_000);
  site.recover('a');
  await site.pass(10_000);
  expect(toldAt(site, 'second').at(-1)).toBe('OK job:a');
  expect(deliveryWarnings(site)).toEqual([]);

  site.fail('a');
  await site.pass(10_000);
  expect(await send(listFiring)).toEqual({ alerts: [expect.objectContaining({ delivery: 'delivered' })] });

  site.pagerAt.set('http://pager/second', 'is down');
  site.recover('a');
  await site.pass(10_000);
  expect(deliveryWarnings(site)).toContain('handler-behind');

  site.pagerAt.delete('http://pager/second');
  site.mute('a');
  for (let step = 0; step < 7; step++) await site.pass(270_000);
  expect([await handlerIds(), deliveryWarnings(site)]).toEqual([['pager'], []]);
});

test('an old address without a successor still warns if it lacks an OK', async () => {
  const { site, send, readdress } = await firing([1, false], post('first'));
  site.fail('a');
  await site.pass(5_000);
  await readdress('end');
  await send(deleteHandler('ops', 'pager'));
  site.pager = 'is down';
  site.recover('a');
  await site.pass(10_000);
  expect(deliveryWarnings(site)).toContain('handler-behind');
});

/** Returns a function that runs `apply --prune` with an edit of the first version. */
function applierOf(site) {
  const members = site.names.map((name) => ({ name, api: site.client(name) }));
  return async (edit, rollsBack = false) => {
    const order = { ...usualDraws, site, wiring: plainWiring, to: { ...first, ...edit }, members, rollsBack, said: [] };
    await site.finish(clients.apply.run(order));
  };
}

test("apply leaves a former handler alone, although the project doesn't have it", async () => {
  const { site, handlerIds, readdress } = await firing([1, false], ruleHandlerOf(first));
  site.fail('a');
  await site.pass(10_000);
  await readdress('end');

  await applierOf(site)({ url: 'http://pager/second' });
  expect((await handlerIds()).filter((id) => id.endsWith('.old'))).toHaveLength(1);
});

test('the old address gets the OK of a rule that is renamed afterwards', async () => {
  const { site, change, readdress } = await firing([3, true], post('first'));
  site.fail('a');
  await site.pass(10_000);
  await readdress('end');
  await change({ ...rule, kind: 'rename', newName: 'builds' });
  await site.pass(30_000);

  site.recover('a');
  await site.pass(20_000);
  expect(toldAt(site, 'first')).toEqual(['CRITICAL job:a', 'OK job:a']);
});

test('the new address gets no page for a silenced alert', async () => {
  const { site, send, readdress } = await firing([3, true], post('first'));
  for (const host of ['a', 'b']) site.fail(host);
  await site.pass(10_000);
  await send(createSilence({ match: { id: 'job:a' }, for: '1h', reason: 'a move', author: 'admin' }));
  await site.pass(2_000);

  const { notes } = await readdress('end');
  await site.pass(10_000);
  expect(toldAt(site, 'second')).toEqual(['CRITICAL job:b']);
  expect(notes.map(({ text }) => text).join()).toContain('job:a, which is silenced or acknowledged');
});

test.for(shapes)('versions follow a rename by apply, and come back with its rollback (%i, %s)', async (shape) => {
  const { site, send } = await openEngine(...shape);
  const apply = applierOf(site);
  const expectVersions = async (id, numbers) => {
    for (const name of site.names)
      expect((await send(listVersions(id), name)).versions.map(({ number }) => number)).toEqual(numbers);
  };
  await apply({ limit: 20 });
  await apply({});

  await apply({ id: 'builds' }, true);
  await site.pass(5_000);
  await expectVersions('jobs', [2, 1]);

  await apply({ id: 'builds' });
  await expectVersions('builds', [2, 1]);

  await apply({ id: 'other', ignored: 'test', limit: 30 });
  await expectVersions('other', [1]);
});

test('the new address gets only the alerts that the handler selects, and the old one can be left out', async () => {
  const { site, handlerIds, readdress } = await firing([3, true], post('first', { match: `"host" == 'a'` }));
  for (const host of ['a', 'b']) site.fail(host);
  await site.pass(10_000);
  await readdress('keep');
  expect(await handlerIds()).toEqual(['pager']);

  site.recover('a');
  await site.pass(10_000);
  expect([toldAt(site, 'first'), toldAt(site, 'second')]).toEqual([['CRITICAL job:a'], ['CRITICAL job:a', 'OK job:a']]);
});

test("a renamed rule's old destination goes once it has got its OK", async () => {
  const { site, change, handlerIds, readdress } = await firing([3, true], ruleHandlerOf(first));
  site.fail('a');
  await site.pass(10_000);
  await readdress('end');
  await change({ ...rule, kind: 'rename', newName: 'builds' });
  await site.pass(60_000);
  expect(await handlerIds()).toEqual(['rule-builds', 'rule-builds.old']);

  site.recover('a');
  await site.pass(20_000);
  expect(toldAt(site, 'first')).toEqual(['CRITICAL job:a', 'OK job:a']);
  expect(await handlerIds()).toEqual(['rule-builds']);
});

test.for(shapes)('the waiting alerts that the user has given up are never sent (%i, %s)', async (shape) => {
  const { site, change } = await firing(shape, null, 'script');
  site.pager = 'is down';
  site.fail('a');
  await site.pass(20_000);

  const { force } = await change({ id: 'jobs', kind: 'delete', topics: [] }, 'keep');
  expect(force.givesUpAlerts).toBe(true);
  expect(await change(force)).toMatchObject({ left: [], notes: [] });

  site.pager = 'accepts';
  await site.pass(180_000);
  expect(site.pages).toEqual([]);
});

test.for(shapes.flatMap((shape) => [0, 5_000, 300_000].map((pauseMs) => [shape, pauseMs])))(
  'a deadman whose alert was ended while it was disabled pages again once it is enabled (%j, after %i ms)',
  async ([shape, pauseMs]) => {
    const { site, change, untilReturn } = await silentHost(shape, 'silent', inTopic);
    const { undo } = await change({ ...rule, kind: 'disable' }, 'end');
    await site.pass(pauseMs);
    await change(undo);

    expect(await untilReturn('jobs')).toMatchObject({
      meanwhile: ['OK silent:a', 'CRITICAL silent:a'],
      afterwards: ['OK silent:a'],
    });
  },
);
