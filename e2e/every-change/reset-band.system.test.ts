/** Two rules share an alert ID. One has a `critReset`, and its values lie between its two limits. */
import { describe, expect, test } from 'vitest';
import { createTask, deleteTask, replaceTask, updateTask } from '../../member/api/routes/tasks.ts';
import { createHandler } from '../../member/api/routes/topics.ts';
import { openEngine } from './engine.ts';
import { changes, taskOf } from './rules.ts';

const pager = { id: 'pager', kind: 'post', match: '', options: { url: 'http://pager/first' } };

describe.for([
  [1, false, '.stateChangesOnly()'],
  [1, false, ''],
  [3, false, '.stateChangesOnly()'],
  [3, true, '.stateChangesOnly()'],
])('%i members, shared: %s, %j', ([count, isShared, quiet]) => {
  const task = (id, host, nodes, levels) => ({
    ...taskOf(changes.limit[0], { route: 'direct' }),
    id,
    script: `stream|from().measurement('job').where(lambda: "host" == '${host}')${nodes}
|alert().id('site')${levels}${quiet}.topic('ops')`,
  });
  const plain = task('plain', 'a', '', '.crit(lambda: "v" > 50)');
  const reset = '.critReset(lambda: "v" < 0)';
  /** The host reports 100 while it fails, and otherwise 0. That is between the limits. */
  const banded = (id, limit = 50) => task(id, 'b', '', `.crit(lambda: "v" > ${limit})${reset}`);
  const kinds = {
    points: (limit) => banded('band', limit),
    batches: (limit) => task('band', 'b', '|window().period(1s).every(1s)', `.crit(lambda: "v" > ${limit})${reset}`),
    durations: (limit) =>
      task('band', 'b', `|stateDuration(lambda: "v" > ${limit})`, `.crit(lambda: "state_duration" >= 2)${reset}`),
  };

  async function open() {
    const { site, send, members } = await openEngine(count, isShared);
    const each = async (request) => {
      for (const member of members) await send(request, member);
    };
    const told = () =>
      site.pages
        .map(({ event }) => event.level[0])
        .filter((one, at, all) => one !== all[at - 1])
        .join('');
    const step = async (act) => {
      await act();
      await site.pass(15_000);
    };

    await send(createHandler('ops', pager));
    await step(() => site.fail('b', 0));
    await each(createTask(plain));
    return { site, each, told, step };
  }

  describe.for(Object.entries(kinds))('a healthy rule on %s', ([, band]) => {
    test.for(['added', 'edited'])('neither pages nor holds the ID once it is %s', async (how) => {
      const { site, each, told, step } = await open();
      if (how === 'edited') await step(() => each(createTask(band(50))));
      await step(() => site.fail('a'));
      await step(() => each(how === 'edited' ? replaceTask('band', band(60)) : createTask(band(60))));
      expect(told()).toBe('C');

      await step(() => site.recover('a'));
      expect(told()).toBe('CO');
      expect(site.pages.filter(({ event }) => event.level !== 'OK' && event.task === 'band')).toEqual([]);

      await step(() => site.fail('b'));
      expect(told()).toBe('COC');
    });
  });

  test('a rule that is added during its own fault holds the ID between its limits', async () => {
    const { site, each, told, step } = await open();
    await step(() => site.fail('a'));
    site.fail('b', 1_500);
    await step(() => each(createTask(banded('band'))));
    await step(() => site.recover('a'));
    expect(told()).toBe('C');
  });

  test.runIf(count === 1 && quiet !== '')('a firing rule without data holds the ID for 15 minutes', async () => {
    const { site, each, told, step } = await open();
    await each(createTask(banded('band')));
    for (const host of ['b', 'a']) await step(() => site.fail(host));
    const before = told();
    site.mute('b');
    site.recover('a');

    for (let minute = 0; minute < 14; minute++) await site.pass(60_000);
    expect(told()).toBe(before);
    await site.pass(75_000);
    expect(told()).toBe(`${before}O`);
  });

  const renames = {
    'a PATCH of its ID': ({ each }) => each(updateTask('band', { id: 'renamed' })),
    'a copy beside it': async ({ each, step }) => {
      await step(() => each(createTask(banded('renamed'))));
      await each(deleteTask('band'));
    },
  };

  describe.for(Object.entries(renames))('a firing rule that is renamed by %s', ([, rename]) => {
    test.for(['before', 'after'])('holds the ID, if the other rule recovers %s that', async (when) => {
      const opened = await open();
      const { site, each, told, step } = opened;
      await step(() => each(createTask(banded('band'))));
      await step(() => site.fail('b', 3_000));
      await step(() => site.fail('a'));
      const before = told();

      if (when === 'before') await step(() => site.recover('a'));
      await step(() => rename(opened));
      await step(() => site.recover('a'));
      expect([before.at(-1), told()]).toEqual(['C', before]);
    });
  });
});
