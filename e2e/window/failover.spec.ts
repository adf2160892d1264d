/**
 * Steps through the failover lesson on real processes, as a trainer would. The alert must be delivered exactly once.
 */
import { expect, test } from '../fixtures/window-test.ts';
import { inboxOf } from '../fixtures/running-lab.ts';
import type { InboxRecord } from '../fixtures/member-api.ts';

const steps = [
  ['All members agree', 60_000],
  ['Raise an alert', 40_000],
  ['Crash the first owner', 90_000],
  ['Exactly one delivery', 20_000],
  [/^kapacitor-\d comes back$/, 90_000],
] as const;

test('the failover scenario: every step completes, and the second owner delivers once', async ({ lab }) => {
  await lab.player.run('Failover');
  for (const [title, limitMs] of steps) {
    await lab.player.expectFulfilled(title, limitMs);
    await lab.player.next.click();
  }
  await expect(lab.player.card).toBeHidden();
  await expect(lab.page.getByRole('button', { name: 'Heal all faults' })).toBeHidden();

  await lab.goTo('Alerts');
  const list = lab.alerts.events('CRITICAL', 'cpu_high:web-03');
  await expect(list.first()).toContainText(/kapacitor-\d took over, [123][.]\d+ s/);
  await expect(list.first()).toContainText('delivered once');
  await lab.alerts.choose('CRITICAL', 'cpu_high:web-03');
  await expect(lab.alerts.outcome).toContainText(
    /Delivered once, by kapacitor-\d, .* The first owner, kapacitor-\d, did not respond: you crashed it/,
  );
  const rows = await lab.alerts.rows();
  expect(rows.map((row) => row.at(-1))).toEqual(
    expect.arrayContaining(['held', 'silent, crashed', 'took over', 'handled']),
  );

  // After a reload, the page has no record of what happened, so it reads the lab's journal.
  await lab.page.reload();
  await lab.goTo('Alerts');
  await lab.alerts.choose('CRITICAL', 'cpu_high:web-03');
  await expect(lab.alerts.outcome).toContainText(/did not respond: you crashed it/);

  const answer = await fetch(`${await inboxOf(lab.home)}/deliveries`);
  const { deliveries }: { deliveries: readonly InboxRecord[] } = await answer.json();
  // Check only this topic. Other tests on the same lab have topics of their own.
  const shared = deliveries.filter(({ topic }) => topic === 'cpu-alerts');
  expect(shared.filter(({ count }) => count !== 1)).toEqual([]);
});
