import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { HandlerDefinition, TaskDefinition } from '../server/definitions.ts';
import { canRollOut } from '../../contract/connections.ts';
import { redactDefinition, groupDefinitions, type Definition } from '../definition.ts';
import { withDependentsBlocked, type Change } from '../change.ts';
import { mergeLabChanges } from './merge.ts';
import { reviewedChanges, shownChange } from '../review.ts';

const task = (part: Partial<TaskDefinition> = {}): TaskDefinition => ({
  id: 'cpu',
  'template-id': '',
  type: 'stream',
  dbrps: [{ db: 'telegraf', rp: 'autogen' }],
  script: 'stream\n    |from()\n        .measurement(\'cpu\')\n    |alert()\n        .crit(lambda: "idle" < 10)\n',
  status: 'enabled',
  vars: {},
  ...part,
});
const handler = (options: Record<string, unknown>): HandlerDefinition => ({
  id: 'ops',
  topic: 'cpu',
  kind: 'slack',
  match: '',
  options,
});

type List = readonly Definition[];
const versions = (copied: List, lab: List, ...members: readonly List[]) => ({
  copied: groupDefinitions(copied.map(redactDefinition)),
  lab: groupDefinitions(lab),
  members: members.map((list, index) => ({ name: `m${index + 1}`, before: groupDefinitions(list) })),
  logins: [],
});
const compare = (...lists: Parameters<typeof versions>) => withDependentsBlocked(mergeLabChanges(versions(...lists)));
/** Returns, for each change, either the reason it is blocked or the result on each member. */
const outcomes = (changes: readonly Change[]) =>
  changes.map(
    ({ checks, steps }) => checks.find(({ result }) => result === 'error')?.text ?? steps.map(({ wanted }) => wanted),
  );
const result = (...lists: Parameters<typeof versions>) => outcomes(compare(...lists));
const blocked = (text: string): unknown => expect.stringContaining(text);
const edited = <D extends { script: string }>(one: D, from = '< 10', to = '< 5'): D => ({
  ...one,
  script: one.script.replace(from, to),
});
const ending = (...lines: readonly string[]) => task({ script: `${task().script}${lines.join('\n')}\n` });

describe('changes to a copy', () => {
  it('are merged into what the cluster has now, line by line', () => {
    const there = task({ script: `// on call: ops\n${task().script}` });
    expect(result([task()], [edited(task())], [there])).toEqual([[edited(there)]]);
  });

  it.each([
    ['both changed the same place', [edited(task())], [edited(task(), '< 10', '< 8')], 'also changed on m1'],
    ['both added a line at the same place', [ending('.log()')], [ending('.slack()')], 'also changed on m1'],
    ['the lab deleted what the cluster changed', [], [edited(task())], 'but changed on m1'],
    ['the lab changed what the cluster deleted', [edited(task())], [], 'but deleted on m1'],
  ])('are left to the user if %s', (_, lab, there, reason) => {
    expect(result([task()], lab, there)).toEqual([blocked(reason)]);
  });

  it('include new and removed definitions', () => {
    const [old, fresh] = [task({ id: 'old' }), task({ id: 'new' })];
    expect(result([old], [fresh], [old, task({ id: 'unrelated' })])).toEqual([[fresh], [null]]);
  });

  it('do not replace a task that only the second member has', () => {
    expect(result([], [task()], [], [edited(task())])).toEqual([blocked('exists on m2')]);
  });

  it('do not delete what the lab can’t read', () => {
    const lab = {
      ...groupDefinitions([]),
      unreadable: [{ kind: 'task' as const, id: 'cpu', topic: null, reason: 'busy' }],
    };
    expect(outcomes(mergeLabChanges({ ...versions([task()], [], [task()]), lab }))).toEqual([
      blocked('read from the lab'),
    ]);
  });

  it('are empty if only the cluster changed, and use the lab’s script if only the lab changed', async () => {
    const lines = fc.array(fc.constantFrom('stream', '    |from()', '    |alert()', '// note', ''), { maxLength: 8 });
    const tasks = lines.map((all) => task({ script: all.join('\n') }));
    await fc.assert(
      fc.property(tasks, tasks, (copied, now) => {
        expect(result([copied], [copied], [now])).toEqual([]);
        expect(result([copied], [now], [copied])).toEqual(now.script === copied.script ? [] : [[now]]);
      }),
    );
  });
});

describe('secrets', () => {
  const secret = ending(".token('xoxb-1')");

  it('stay with each member, and are not shown', () => {
    const slack = (channel: string, token: string) => handler({ channel, token });
    const [first, second] = [slack('#ops', 'xoxb-1'), slack('#ops', 'xoxb-2')];
    const changes = compare([first], [slack('#night', 'removed')], [first], [second]);
    expect(outcomes(changes)).toEqual([[slack('#night', 'xoxb-1'), slack('#night', 'xoxb-2')]]);
    expect(JSON.stringify(changes.map(shownChange))).not.toContain('xoxb');
  });

  it('survive an edit on the next line, and can be deleted', () => {
    expect(result([secret], [edited(redactDefinition(secret))], [secret])).toEqual([[edited(secret)]]);
    expect(result([secret], [task()], [secret])).toEqual([[task()]]);
  });

  it('block an edit on the same line', () => {
    expect(result([secret], [ending(".token('removed') // ops")], [secret])).toEqual([blocked('touches a secret')]);
  });

  it('are not mixed up when lines move', () => {
    const both = (a: string, b: string) => ending(`.post('${a}')`, `.token('${a}')`, `.post('${b}')`, `.token('${b}')`);
    expect(compare([both('a', 'b')], [redactDefinition(both('b', 'a'))], [both('a', 'b')]).map(canRollOut)).toEqual([
      false,
    ]);
  });

  it.each([
    ['an option', handler({ token: 'xoxb-1' })],
    ['a login', handler({ url: 'https://ops:hunter2@example.com/alerts' })],
    ['a path', handler({ url: 'https://example.com/xPnQJ4s9TzRkWc2LmV7bYh3D' })],
    ['an argument', handler({ args: ['--token=abc'] })],
    ['a variable', task({ vars: { password: { type: 'string', value: 'hunter2' } } })],
    ['a script', secret],
  ])('in %s block both halves of a rename until they are entered', (_, old) => {
    const renamed = { ...old, id: 'renamed' };
    expect(result([old], [redactDefinition(renamed)], [old])).toEqual([blocked('not copied'), blocked('renamed')]);
    expect(result([old], [renamed], [old])).toEqual([[renamed], [null]]);
  });

  it('are not confused with the ordinary word “removed”', () => {
    const lab = ending(".message('disk removed')", `.warn(lambda: "state" == 'removed')`);
    expect(result([], [lab], [])).toEqual([[lab]]);
  });
});

describe('templates', () => {
  const template = { id: 'limit', type: 'stream', script: task().script };
  const user = task({ 'template-id': 'limit' });
  const old = [template, user];

  it('count as one change, which lists every affected task', () => {
    const changes = compare(
      old,
      old.map((one) => edited(one)),
      [...old, { ...user, id: 'uncopied' }],
    );
    expect(changes).toMatchObject([
      { id: 'limit', checks: [{ text: 'This also changes the tasks that use it: cpu, uncopied.' }] },
    ]);
  });

  it('name only 20 of their tasks', () => {
    const users = Array.from({ length: 25 }, (_, index) => ({ ...user, id: `t${10 + index}` }));
    const [change] = compare([template], [edited(template)], [template, ...users]);
    expect(change.checks[0].text).toMatch(/use it: t10, .*, t29 and 5 more.$/);
  });

  it('can be assigned to a task and removed from it', () => {
    expect(result([template, task()], old, [template, task()])).toEqual([[user]]);
    expect(result(old, [template, edited(task())], old)).toEqual([[edited(task())]]);
  });

  it('are only rolled out together with their changed tasks', () => {
    const changes = compare(old, [edited(template), { ...edited(user), status: 'disabled' }], old);
    const shown = changes.map(shownChange);
    expect([shown.slice(0, 1), shown.slice(1), shown].map((items) => reviewedChanges(changes, items).ok)).toEqual([
      false,
      false,
      true,
    ]);
  });

  it('must exist for every task that uses them', () => {
    expect(result([template], [], old)).toEqual([blocked('still use it: cpu')]);
    expect(result([template], old, [template], [])).toEqual([blocked('missing on m2')]);
  });
});

it('a rollout only starts with the changes that were reviewed', () => {
  const now = (lab: Definition, there: Definition) => compare([task()], [lab], [task()], [there]);
  const reviewed = now(edited(task()), task()).map(shownChange);
  expect(reviewedChanges(now(edited(task()), task()), reviewed).ok).toBe(true);
  for (const changes of [now(ending('.log()'), task()), now(edited(task()), ending('.log()')), now(task(), task())])
    expect(reviewedChanges(changes, reviewed)).toEqual({ ok: false, error: blocked('compare again') });
});
