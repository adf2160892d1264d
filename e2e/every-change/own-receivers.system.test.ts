/** Two rules share a topic and an alert ID. The first data of the second one shows the level that the first one has. */
import { describe, expect, test } from 'vitest';
import { createTask, deleteTask } from '../../member/api/routes/tasks.ts';
import { createHandler, deleteHandler } from '../../member/api/routes/topics.ts';
import { openEngine } from './engine.ts';
import { changes, taskOf } from './rules.ts';

const rule = (id, limit, { level = 'crit', handler = '' } = {}) => ({
  ...taskOf(changes.limit[0], { route: 'direct' }),
  id,
  script: `stream|from().measurement('job').groupBy('host')
|alert().id('site').${level}(lambda: "v" > ${limit}).stateChangesOnly().topic('ops')${handler}`,
});
const pagerOf = (task, name = task) => ({
  id: task,
  kind: 'post',
  match: `taskName() == '${task}'`,
  options: { url: `http://pager/${name}` },
});
const forAll = { ...pagerOf('all'), match: '' };

describe.for([
  [1, false],
  [3, true],
])('%i members', ([count, isShared]) => {
  async function open(handlers, tasks, topic = 'ops') {
    const { site, send } = await openEngine(count, isShared);
    for (const handler of handlers) await send(createHandler(topic, handler));
    for (const task of tasks) await send(createTask(task));

    /** Returns the levels that each pager has got by the end of the step, such as `CO`. */
    const step = async (act) => {
      await act();
      await site.pass(10_000);

      const told = {};
      for (const { url, event } of site.pages) {
        const name = url.split('/').at(-1);
        told[name] = (told[name] ?? '') + event.level[0];
      }
      return told;
    };
    await site.pass(5_000);
    return { send, step, fail: () => step(() => site.fail('a')), recover: () => step(() => site.recover('a')) };
  }

  test.for([
    ['crit', 'C'],
    ['warn', 'W'],
    ['info', 'I'],
  ])('the pager of each rule gets its %s and its OK', async ([level, page]) => {
    const tasks = [rule('one', 50, { level }), rule('two', 60, { level })];
    const { fail, recover } = await open([pagerOf('one'), pagerOf('two')], tasks);

    expect(await fail()).toEqual({ one: page, two: page });
    expect(await recover()).toEqual({ one: `${page}O`, two: `${page}O` });
  });

  test.for([50, 60])('a rule with the limit %i that is added during the fault pages its own pager', async (limit) => {
    const { send, step, fail } = await open([pagerOf('one'), pagerOf('two')], [rule('one', 50)]);
    await fail();
    expect(await step(() => send(createTask(rule('two', limit))))).toEqual({ one: 'C', two: 'C' });
  });

  test('the handler in each script gets its page', async () => {
    const posting = (id, limit) => rule(id, limit, { handler: `.post('http://pager/${id}')` });
    const { fail } = await open([], [posting('one', 50), posting('two', 60)]);
    expect(await fail()).toEqual({ one: 'C', two: 'C' });
  });

  test('the pager of each rule gets its page behind a publish handler', async () => {
    const { send, fail } = await open([pagerOf('one'), pagerOf('two')], [rule('one', 50), rule('two', 60)], 'paging');
    await send(createHandler('ops', { id: 'onward', kind: 'publish', match: '', options: { topics: ['paging'] } }));
    expect(await fail()).toEqual({ one: 'C', two: 'C' });
  });

  test.for([
    ['one handler', [forAll]],
    ['a handler for each', [pagerOf('one', 'all'), pagerOf('two', 'all')]],
  ])('a pager that both rules reach through %s gets one page', async ([, handlers]) => {
    const { fail } = await open(handlers, [rule('one', 50), rule('two', 60)]);
    expect(await fail()).toEqual({ all: 'C' });
  });

  test("a pager for both rules gets each one's page if the second has its own pager too", async () => {
    const { fail } = await open([forAll, pagerOf('one'), pagerOf('two')], [rule('one', 50), rule('two', 60)]);
    expect(await fail()).toEqual({ all: 'CC', one: 'C', two: 'C' });
  });

  test.for(['stays', 'goes first'])("a renamed rule pages once if the old name's handler %s", async (order) => {
    const { send, step, fail, recover } = await open([forAll, pagerOf('one')], [rule('one', 50)]);
    await fail();
    await send(createHandler('ops', pagerOf('two', 'one')));
    if (order === 'goes first') await send(deleteHandler('ops', 'one'));
    await step(() => send(createTask(rule('two', 50))));
    await step(() => send(deleteTask('one')));

    expect(await recover()).toEqual({ all: 'CO', one: 'CO' });
  });
});
