/** What a plan and a question say about the incidents that a script's own handler leaves open at its receiver. */
import { describe, expect, test } from 'vitest';
import { OpenAlerts } from '../../electron/deploy/checks/open-alerts.ts';
import { readMembers } from '../../electron/deploy/checks/run-checks.ts';
import { mergeLabChanges } from '../../electron/deploy/lab/merge.ts';
import { Outlines } from '../../electron/deploy/routes/outlines.ts';
import { createTask } from '../../member/api/routes/tasks.ts';
import { openEngine } from './engine.ts';
import { changes, definitionsOf, taskOf } from './rules.ts';

const wiring = { route: 'script' };
const [first] = changes.destination;

describe.for([
  [1, false],
  [3, true],
])('%i members, shared: %s', (shape) => {
  async function firing() {
    const { site, send, plan } = await openEngine(...shape);
    await send(createTask(taskOf(first, wiring)));
    await site.pass(5_000);
    site.fail('a');
    await site.pass(5_000);

    const checksFor = async (to) => {
      const reached = site.names.map((name) => ({ name, api: site.client(name) }));
      const { value: members } = await site.finish(readMembers(reached));
      const [copied, lab] = [first, to].map((version) => definitionsOf(version, wiring));
      const planned = mergeLabChanges({ copied, lab, members, logins: [] });
      const warned = await site.finish(new OpenAlerts(members, new Outlines()).addWarnings(planned));
      return warned.value.flatMap(({ checks }) => checks).filter(({ of }) => of === 'alerts');
    };
    const askedFor = async (to) => {
      const content = { ...taskOf(to, wiring), templateId: '' };
      return (await plan({ kind: 'save', id: 'jobs', content, replaced: [taskOf(first, wiring)] })).alerts;
    };
    return { site, checksFor, askedFor };
  }

  test('another address names an alert for as long as its OK waits', async () => {
    const { site, checksFor, askedFor } = await firing();
    const [, moved] = changes.destination;
    site.pager = 'is down';
    site.recover('a');
    await site.pass(5_000);

    expect(await askedFor(moved)).toMatchObject([{ id: 'job:a', level: 'CRITICAL', canClear: false }]);
    expect(await checksFor(moved)).toMatchObject([{ text: expect.stringContaining('open at the old one: job:a in') }]);
    for (const [, other] of [changes.limit, changes.filter])
      expect([await askedFor(other), await checksFor(other)]).toEqual([[], []]);

    site.pager = 'accepts';
    await site.pass(60_000);
    expect([await askedFor(moved), await checksFor(moved)]).toEqual([[], []]);
  });

  test.for([
    ['delete', true],
    ['disable', true],
    ['alert ID', undefined],
  ])('a plan knows whether it can clear what is left (%s)', async ([change, isUnclearable]) => {
    const { checksFor } = await firing();
    const checks = await checksFor(changes[change][1]);
    expect(checks.map((check) => [check.isWarning, check.isUnclearable])).toEqual([[true, isUnclearable]]);
  });
});
