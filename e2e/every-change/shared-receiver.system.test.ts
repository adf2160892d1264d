/** Two firing rules share an alert ID and a receiver. A change for one of them must not end the other's incident. */
import { expect, test } from 'vitest';
import { createTask } from '../../member/api/routes/tasks.ts';
import { clearEvent, createHandler, listHandlers } from '../../member/api/routes/topics.ts';
import { openEngine } from './engine.ts';
import { changes, ruleHandlerOf, taskOf } from './rules.ts';

const [first] = changes.limit;
const pager = { topic: 'ops', id: 'pager', kind: 'post', match: '', options: { url: 'http://pager/first' } };
const shapes = [
  [1, false],
  [3, true],
];

const watching = (id, host, topic) => ({
  ...taskOf(first, { route: 'direct' }),
  id,
  script: `stream|from().measurement('job').where(lambda: "host" == '${host}')
|alert().id('site').crit(lambda: "v" > 50).stateChangesOnly().topic('${topic}')`,
});

/** `jobs` watches the host a, and sends to ops. `other` watches b. */
async function bothFiring(shape, otherTopic, handlers) {
  const opened = await openEngine(...shape);
  const { site, send, members } = opened;
  for (const { topic, ...handler } of handlers) await send(createHandler(topic, handler));
  for (const task of [watching('jobs', 'a', 'ops'), watching('other', 'b', otherTopic)])
    for (const member of members) await send(createTask(task), member);
  await site.pass(5_000);

  for (const host of ['a', 'b']) {
    site.fail(host);
    await site.pass(4_000);
  }

  /** The changes of level that this address has seen, such as `CO`. */
  const told = (name = 'first') =>
    site.pages
      .filter(({ url }) => url.endsWith(name))
      .map(({ event }) => event.level[0])
      .filter((one, at, all) => one !== all[at - 1])
      .join('');
  return { ...opened, told };
}

test.for(shapes.flatMap((shape) => ['a', 'b'].map((host) => [shape, host])))(
  "a handler's old address gets no OK while the other rule fires (%j, %s recovers first)",
  async ([shape, host]) => {
    const { site, send, change, told } = await bothFiring(shape, 'ops', [pager]);
    const newHandler = { ...pager, options: { url: 'http://pager/second' } };
    await change({ kind: 'readdress', id: 'pager', members: site.names.slice(0, 1), oldHandler: pager, newHandler });
    await site.pass(5_000);

    site.recover(host);
    await site.pass(60_000);
    expect([told('first'), told('second')]).toEqual(['C', 'C']);

    site.recover(host === 'a' ? 'b' : 'a');
    await site.pass(30_000);
    expect([told('first'), told('second')]).toEqual(['CO', 'CO']);
    expect((await send(listHandlers('ops'))).handlers).toHaveLength(1);
  },
);

const apart = [ruleHandlerOf(first), { ...pager, topic: 'others', options: ruleHandlerOf(first).options }];

test.for(shapes)('deleting one rule and ending its alert leaves the incident open (%i, %s)', async (shape) => {
  const { site, change, told } = await bothFiring(shape, 'others', apart);
  expect(await change({ id: 'jobs', topics: ['ops'], kind: 'delete' }, 'end')).toMatchObject({
    failures: [],
    left: [],
  });
  await site.pass(60_000);
  expect(told()).toBe('C');

  site.recover('b');
  await site.pass(15_000);
  expect(told()).toBe('CO');
});

test.for(shapes)('clearing the ID in both topics ends the incident (%i, %s)', async (shape) => {
  const { site, send, told } = await bothFiring(shape, 'others', apart);
  for (const host of ['a', 'b']) site.mute(host);
  await site.pass(2_000);

  await send(clearEvent('ops', 'site'));
  await site.pass(10_000);
  expect(told()).toBe('C');

  await send(clearEvent('others', 'site'));
  await site.pass(2_000);
  expect(told()).toBe('CO');
});
