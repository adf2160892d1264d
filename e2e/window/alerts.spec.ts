/**
 * Tests that the app shows what happened to an alert, both as a diagram and as text: how many times it was
 * delivered, which member handled it, and which member was on standby.
 */
import { expect, test } from '../fixtures/window-test.ts';
import { withHugeText } from '../fixtures/huge-text.ts';
import { taskRuns } from '../fixtures/member-api.ts';
import { runningMembers } from '../fixtures/running-lab.ts';
import { OnCall } from '../pages/on-call.ts';

test('an alert for web-03: one event, handled once by the first owner; the other members dropped it or were told', async ({
  lab,
}) => {
  await lab.goTo('Alerts');
  await lab.runFromPalette('raise web-03', 'Raise an alert for web-03');
  await lab.alerts.choose('CRITICAL', 'cpu_high:web-03');
  await expect(lab.alerts.outcome).toContainText(
    /^Delivered once, by kapacitor-\d, \d+(\.\d+)? m?s after the event\./,
    { timeout: 20_000 },
  );
  await expect(lab.alerts.picture('cpu_high:web-03')).toBeVisible();
  // The alert may be delivered before the third member has published it.
  await expect(async () => {
    const rows = await lab.alerts.rows();
    expect(new Set(rows.map(([, member]) => member))).toEqual(new Set(['kapacitor-1', 'kapacitor-2', 'kapacitor-3']));
    const outcomes = rows.map((row) => row.at(-1));
    expect(outcomes.filter((outcome) => outcome === 'handled')).toHaveLength(1);
    const published = rows.filter(([, , , did]) => did?.startsWith('Published'));
    expect(published.map(([, member]) => member).toSorted()).toEqual(['kapacitor-1', 'kapacitor-2', 'kapacitor-3']);
  }).toPass({ timeout: 15_000 });
  await lab.runFromPalette('end web-03', 'End the alert for web-03');
  await lab.alerts.choose('OK', 'cpu_high:web-03');

  await test.step('the same entry says what the members have recorded', async () => {
    await lab.alerts.choose('CRITICAL', 'cpu_high:web-03');
    await expect(new OnCall(lab.page).entry).toContainText(/delivered at .*Sent by kapacitor-\d/);
  });
});

test('a test alert is sent to its topic and delivered once', async ({ lab }) => {
  await lab.goTo('Alerts');
  await lab.page.getByRole('button', { name: 'Send test alert' }).click();
  const menu = lab.page.getByRole('menu');
  await menu.getByRole('menuitem', { name: 'From kapacitor-3' }).click();
  await expect(lab.note('Test alert sent.')).toBeVisible();
  await expect(await lab.alerts.choose('INFO', 'test')).toContainText('delivered once');
  await withHugeText(lab.page);
  await lab.page.getByRole('button', { name: 'From This app' }).click();
  await menu.getByRole('menuitem', { name: 'Members' }).click();
});

test('three members run the inline example, and one of them delivers its alert', async ({ lab }) => {
  await lab.openDock('Terminals');
  for (const name of ['kapacitor-1', 'kapacitor-2', 'kapacitor-3']) await lab.terminals.expectPrompt(name);
  await lab.terminals.typeToAll('kapacitor enable cpu_inline', ['kapacitor-1', 'kapacitor-2', 'kapacitor-3']);
  for (const { api } of await runningMembers(lab.home)) await taskRuns(api, 'cpu_inline');
  await lab.openDock('Timeline');
  await lab.goTo('Alerts');
  await lab.runFromPalette('raise web-05', 'Raise an alert for web-05');
  const option = await lab.alerts.choose('CRITICAL', 'cpu_inline:web-05');
  await expect(option).toContainText('delivered once', { timeout: 20_000 });
  await expect(lab.alerts.outcome).toContainText(/^Delivered once, by kapacitor-\d/);
  await lab.runFromPalette('end web-05', 'End the alert for web-05');
});
