/** A rule is changed while its page waits for a pager that is down. The pager must end on the true level. */
import { describe, expect, test } from 'vitest';
import { createTask, deleteTask } from '../../member/api/routes/tasks.ts';
import { clearEvent, createHandler } from '../../member/api/routes/topics.ts';
import { openEngine } from './engine.ts';
import { changes, ruleHandlerOf, taskOf } from './rules.ts';

const [first, renamed] = changes.rename;
const [, moved] = changes.topic;
const wiring = { route: 'by task name' };
const rule = { id: 'jobs', topics: ['ops'] };

const move = {
  id: 'jobs',
  kind: 'save',
  content: { ...taskOf(moved, wiring), templateId: '' },
  status: 'enabled',
  replaced: [taskOf(first, wiring)],
  oldHandler: ruleHandlerOf(first),
  newHandler: ruleHandlerOf(moved),
};

const ways = {
  Rename: ({ change }) => change({ ...rule, kind: 'rename', newName: 'builds' }),
  async 'a rename as apply does it'({ send }) {
    await send(createHandler('ops', ruleHandlerOf(renamed)));
    await send(createTask(taskOf(renamed, wiring)));
    await send(deleteTask('jobs'));
  },
  async 'Delete and Undo'({ change }) {
    const { undo } = await change({ ...rule, kind: 'delete' });
    await change(undo);
  },
  'another topic': ({ change }) => change(move),
  async 'another topic, and a later Clear in the old one'({ site, change, send }) {
    await change(move, 'keep');
    await site.pass(3_000);
    await send(clearEvent('ops', 'job:a', { reason: 'moved' }));
  },
};

describe.for([
  ['Rename', 1],
  ['Rename', 3],
  ['a rename as apply does it', 3],
  ['Delete and Undo', 1],
  ['another topic', 3],
  ['another topic, and a later Clear in the old one', 1],
])('%s, on %i members', ([way, count]) => {
  async function openWithWaitingPage() {
    const opened = await openEngine(count, count > 1);
    const { site, send } = opened;
    await send(createHandler('ops', ruleHandlerOf(first)));
    await send(createTask(taskOf(first, wiring)));
    await site.pass(5_000);
    site.pager = 'is down';
    site.fail('a');
    await site.pass(20_000);

    /** The pager returns. Gives the changes of level that it has seen, such as `CO`. */
    const toldOnReturn = async () => {
      await site.pass(2_000);
      site.pager = 'accepts';
      await site.pass(60_000);
      const levels = site.pages.map(({ event }) => event.level[0]);
      return levels.filter((one, at) => one !== levels[at - 1]).join('');
    };
    return { site, makeChange: () => ways[way](opened), toldOnReturn };
  }

  test('ends on OK if the fault ends', async () => {
    const { site, makeChange, toldOnReturn } = await openWithWaitingPage();
    await makeChange();
    await site.pass(5_000);
    site.recover('a');
    expect(await toldOnReturn()).toMatch(/^(CO)+$/);
  });

  test('ends on CRITICAL if the fault lasts', async () => {
    const { makeChange, toldOnReturn } = await openWithWaitingPage();
    await makeChange();
    expect(await toldOnReturn()).toMatch(/^C(OC)*$/);
  });

  test('ends on CRITICAL if an OK waits too, and the fault returns', async () => {
    const { site, makeChange, toldOnReturn } = await openWithWaitingPage();
    site.recover('a');
    await site.pass(5_000);
    await makeChange();
    site.fail('a');
    expect(await toldOnReturn()).toBe('COC');
  });
});
