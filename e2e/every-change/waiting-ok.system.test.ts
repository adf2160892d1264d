/** Two rules share an alert ID. One has recovered, and its OK waits. A change of the other must not let that OK out. */
import { describe, expect, test } from 'vitest';
import { createTask, deleteTask, replaceTask, updateTask } from '../../member/api/routes/tasks.ts';
import { createHandler } from '../../member/api/routes/topics.ts';
import { openEngine } from './engine.ts';
import { changes, ruleHandlerOf, taskOf } from './rules.ts';

const [first] = changes.limit;
const pager = { id: 'pager', kind: 'post', match: '', options: { url: 'http://pager/first' } };
const onward = { id: 'onward', kind: 'publish', match: '', options: { topics: ['paging'] } };
const rule = { id: 'jobs', topics: ['ops'] };

const ways = {
  'a PATCH of its ID': ({ each }) => each(updateTask('jobs', { id: 'builds' })),
  Rename: ({ change }) => change({ ...rule, kind: 'rename', newName: 'builds' }, 'keep'),
  'a rename as apply does it': async ({ site, members, send, watching }) => {
    for (const member of members) {
      await send(createTask(watching('builds', 'a')), member);
      await send(deleteTask('jobs'), member);
      await site.pass(7_000);
    }
  },
  'a copy that runs beside it for a while': async ({ site, each, watching }) => {
    await each(createTask(watching('builds', 'a')));
    await site.pass(7_000);
    await each(deleteTask('jobs'));
  },
  'two renames': async ({ site, each }) => {
    await each(updateTask('jobs', { id: 'builds' }));
    await site.pass(3_000);
    await each(updateTask('builds', { id: 'jobs' }));
  },
  'Delete and Undo': async ({ site, change }) => {
    const { undo } = await change({ ...rule, kind: 'delete' }, 'keep');
    await site.pass(2_000);
    await change(undo);
  },
  'an edit and the restore of its first version': async ({ site, each, watching }) => {
    await each(replaceTask('jobs', watching('jobs', 'a', 60)));
    await site.pass(7_000);
    await each(replaceTask('jobs', watching('jobs', 'a')));
  },
};

describe.for([
  [1, false, 'ops', '.stateChangesOnly()'],
  [1, false, 'the script', '.stateChangesOnly()'],
  [3, true, 'the script', '.stateChangesOnly()'],
  [3, false, 'ops', '.stateChangesOnly()'],
  [3, true, 'ops', '.stateChangesOnly()'],
  [3, true, 'ops', ''],
  [3, true, 'paging', '.stateChangesOnly()'],
])('%i members, shared: %s, the pager in %s, %j', ([count, isShared, pagerTopic, quiet]) => {
  const sending = pagerTopic === 'the script' ? `.post('${pager.options.url}')` : ".topic('ops')";
  const watching = (id, host, limit = 50) => ({
    ...taskOf(first, { route: 'direct' }),
    id,
    script: `stream|from().measurement('job').where(lambda: "host" == '${host}')
|alert().id('site').crit(lambda: "v" > ${limit})${quiet}${sending}`,
  });

  async function open({ isOkWaiting = true, handlers = [pager] } = {}) {
    const opened = await openEngine(count, isShared);
    const { site, send, members } = opened;
    const each = async (request) => {
      for (const member of members) await send(request, member);
    };
    /** The changes of level that the pager has seen, such as `CO`. */
    const told = () =>
      site.pages
        .map(({ event }) => event.level[0])
        .filter((one, at, all) => one !== all[at - 1])
        .join('');

    if (pagerTopic !== 'the script') for (const handler of handlers) await send(createHandler(pagerTopic, handler));
    if (pagerTopic === 'paging') await send(createHandler('ops', onward));
    await each(createTask(watching('jobs', 'a')));
    await each(createTask(watching('other', 'b')));
    await site.pass(5_000);
    for (const host of ['a', 'b']) {
      site.fail(host);
      await site.pass(4_000);
    }
    if (isOkWaiting) site.recover('b');
    await site.pass(10_000);
    expect(told()).toBe('C');
    return { ...opened, each, watching, told };
  }

  describe.for(Object.entries(ways))('%s', ([, make]) => {
    test.for(['at once', 'late'])(
      'keeps the incident open until the fault ends, if its data comes %s',
      async (when) => {
        const opened = await open();
        const { site, told } = opened;
        if (when === 'late') site.mute('a');
        await make(opened);
        await site.pass(40_000);
        site.fail('a');
        await site.pass(40_000);
        expect(told()).toBe('C');

        site.recover('a');
        await site.pass(15_000);
        expect(told()).toBe('CO');

        site.fail('a');
        await site.pass(5_000);
        expect(told()).toBe('COC');
      },
    );
  });

  test('an OK that comes between a rename and the next point waits too', async () => {
    const opened = await open({ isOkWaiting: false });
    const { site, told } = opened;
    site.mute('a');
    await ways.Rename(opened);
    site.recover('b');
    await site.pass(20_000);
    site.fail('a');
    await site.pass(20_000);
    expect(told()).toBe('C');

    site.recover('a');
    await site.pass(15_000);
    expect(told()).toBe('CO');
  });

  test.runIf(pagerTopic === 'ops')('Rename keeps the incident open if each rule has a handler of its own', async () => {
    const opened = await open({ handlers: ['jobs', 'other'].map((id) => ruleHandlerOf({ ...first, id })) });
    const { site, told } = opened;
    site.mute('a');
    await ways.Rename(opened);
    await site.pass(40_000);
    site.fail('a');
    await site.pass(20_000);
    expect(told()).toBe('C');

    site.recover('a');
    await site.pass(15_000);
    expect(told()).toBe('CO');
  });

  test("the other rule's next fault still rings", async () => {
    const opened = await open();
    await ways.Rename(opened);
    await opened.site.pass(10_000);
    opened.site.fail('b');
    await opened.site.pass(5_000);
    expect(opened.told()).toBe('COC');
  });

  test("the renamed rule's next fault rings, while the other one's lasts", async () => {
    const opened = await open({ isOkWaiting: false });
    const { site, told } = opened;
    await ways.Rename(opened);
    await site.pass(10_000);
    site.recover('a');
    await site.pass(10_000);
    site.fail('a');
    await site.pass(5_000);
    expect(told()).toBe('COC');
  });

  test('the OK is sent if the renamed rule finds no fault', async () => {
    const opened = await open();
    opened.site.recover('a');
    await ways.Rename(opened);
    await opened.site.pass(15_000);
    expect(opened.told()).toBe('CO');
  });

  // After a holder's repeat, only that page's own OK ends the incident.
  test.runIf(quiet !== '')('the OK is sent if the renamed rule gets no data for long', async () => {
    const opened = await open();
    opened.site.mute('a');
    await ways.Rename(opened);
    await opened.site.pass(250_000);
    for (let step = 0; step < 3; step++) await opened.site.pass(250_000);
    expect(opened.told()).toBe('CO');
  });

  test.runIf(quiet !== '')('an Undo after the OK has gone out pages again', async () => {
    const { site, change, told } = await open();
    const { undo } = await change({ ...rule, kind: 'delete' }, 'keep');
    await site.pass(15_000);
    expect(told()).toBe('CO');

    await change(undo);
    await site.pass(15_000);
    expect(told()).toBe('COC');
  });
});

test.for([1, 3])('on %i members, a copy that has its own ID and is still warming up holds no OK', async (count) => {
  const { site, send, members } = await openEngine(count, count > 1);
  const script = `stream|from().measurement('job').groupBy('host')|window().period(1m).every(2s).align().fillPeriod()|last('v').as('v')
|alert().id('{{ .TaskName }}/{{ index .Tags "host" }}').crit(lambda: "v" > 50).stateChangesOnly().post('${pager.options.url}')`;
  const start = async (id) => {
    for (const member of members) await send(createTask({ ...taskOf(first, { route: 'direct' }), id, script }), member);
  };

  await start('jobs');
  site.fail('a');
  await site.pass(80_000);
  await start('builds');
  site.recover('a');
  await site.pass(15_000);
  expect(site.pages.map(({ event }) => `${event.id} ${event.level}`)).toEqual(['jobs/a CRITICAL', 'jobs/a OK']);
});
