/** The alert nodes of one script share a topic and an ID. An edit changes their order while one of them fires. */
import { describe, expect, test } from 'vitest';
import { listFiring } from '../../member/api/routes/alerts.ts';
import { createTask, replaceTask } from '../../member/api/routes/tasks.ts';
import { createHandler } from '../../member/api/routes/topics.ts';
import { openEngine } from './engine.ts';
import { changes, taskOf } from './rules.ts';

const pager = { id: 'pager', kind: 'post', match: '', options: { url: 'http://pager/first' } };

const node = (host, reset = '') => `stream|from().measurement('job').where(lambda: "host" == '${host}')
|alert().id('site').crit(lambda: "v" > 50)${reset}.stateChangesOnly().topic('ops')`;
const task = (nodes) => ({ ...taskOf(changes.limit[0], { route: 'direct' }), id: 'both', script: nodes.join('\n') });

const firing = node('a');
const healthy = node('b');
/** A healthy host reports 0, which is between this node's limits. */
const banded = node('b', '.critReset(lambda: "v" < 0)');

const edits = {
  'a healthy node is added above': [[firing], [healthy, firing]],
  'a node with a reset is added above': [[firing], [banded, firing]],
  'a node with a reset is added below': [[firing], [firing, banded]],
  'a node with a reset is moved up': [
    [firing, banded],
    [banded, firing],
  ],
  'a healthy node is moved down': [
    [healthy, firing],
    [firing, healthy],
  ],
  'the node above is removed': [
    [node('c'), firing, healthy],
    [firing, healthy],
  ],
};

describe.for([
  [1, false],
  [3, false],
  [3, true],
])('%i members, shared: %s', ([count, isShared]) => {
  describe.for(Object.entries(edits))('%s', ([, [before, after]]) => {
    async function edit() {
      const { site, send, members } = await openEngine(count, isShared);
      const each = async (request) => {
        for (const member of members) await send(request, member);
      };
      const told = () => site.pages.map(({ event }) => event.level[0]).join('');
      const step = async (act) => {
        await act();
        await site.pass(15_000);
      };

      await send(createHandler('ops', pager));
      await step(() => site.fail('b', 0));
      await each(createTask(task(before)));
      await step(() => site.fail('a'));
      // The healthy node's data comes first.
      site.mute('a');
      for (const member of members) await step(() => send(replaceTask('both', task(after)), member));
      return { site, send, told, step };
    }

    test.for(['goes on', 'restarts'])('the OK comes with the recovery, if the site %s', async (how) => {
      const { site, send, told, step } = await edit();
      if (how === 'restarts') for (const name of site.names) await step(() => site.crash(name, 1_000));
      await step(() => site.fail('a'));
      expect(told()).toBe('C');

      await step(() => site.recover('a'));
      // In a cluster, a second OK closes the record under the former number.
      expect(told()).toMatch(count === 1 ? /^CO$/ : /^COO?$/);
      expect(JSON.stringify(await send(listFiring))).not.toContain('CRITICAL');
      await step(() => site.fail('b'));
      expect(told()).toMatch(/^CO+C$/);
    });

    if (!after.includes(healthy)) return;

    test('a short fault of the other node does not end the incident', async () => {
      const { site, told, step } = await edit();
      await step(() => site.fail('a'));
      await step(() => site.fail('b', 3_000));
      await step(() => site.fail('a'));
      expect(told()).toMatch(/^C+$/);

      await step(() => site.recover('a'));
      expect(told()).toMatch(/^C+O+$/);
    });
  });
});
