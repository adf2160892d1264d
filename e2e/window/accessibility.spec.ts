/**
 * Runs axe accessibility checks on every screen of a lab, in both themes. `safeguards.spec.ts` does the same for the
 * screens of a remote cluster.
 */
import { until } from '../../member/io/testing/until.ts';
import { expectNoViolation, violationsOn } from '../fixtures/axe.ts';
import { kapacitor } from '../fixtures/lab-process.ts';
import { descendantsLike } from '../fixtures/processes.ts';
import { runningMembers } from '../fixtures/running-lab.ts';
import { expect, test } from '../fixtures/window-test.ts';
import { FirstStart } from '../pages/first-start.ts';
import { eachView } from '../pages/views.ts';

test.use({ trace: 'off' });

test('the first-start screen, and a lab that is starting', async ({ fresh }) => {
  const { page, pid } = await fresh();
  const first = new FirstStart(page);
  await expect(first.start).toBeVisible();
  await expectNoViolation(page, 'first start');
  await first.start.click();
  const member = await until(
    () => descendantsLike(pid, /kapacitord\.js/)[0],
    15_000,
    () => 'no member is started',
  );
  // Freeze a member so that the lab can't finish starting. Otherwise the list of startup steps would disappear.
  process.kill(member, 'SIGSTOP');
  try {
    await expect(first.steps).toBeVisible();
    expect(await violationsOn(page)).toEqual([]);
    await expect(first.steps).toBeVisible();
  } finally {
    process.kill(member, 'SIGCONT');
  }
  await expect(first.topology).toBeVisible({ timeout: 20_000 });
});

test('topology: normal, with a member and a link selected, with a fault’s editor, with faults', async ({ lab }) => {
  const { page, topology } = lab;
  await expectNoViolation(page, 'topology');
  await topology.member('kapacitor-1').press('Enter');
  await expectNoViolation(page, 'a member selected');
  await topology.link('kapacitor-1', 'kapacitor-3').focus();
  await page.keyboard.press('Enter');
  await expectNoViolation(page, 'a link selected');
  await topology.member('kapacitor-2').click({ button: 'right' });
  await page.getByRole('switch', { name: 'Loss' }).press('Enter');
  await expectNoViolation(page, 'the editor of a fault');
  await page.keyboard.press('Escape');
  await topology.flip('kapacitor-2', 'Freeze');
  await topology.show('Details');
  await expect(topology.member('kapacitor-2')).toHaveAccessibleName(/suspect/, { timeout: 20_000 });
  await expectNoViolation(page, 'a suspect member');
  await expect(topology.member('kapacitor-2')).toHaveAccessibleName(/dead/, { timeout: 20_000 });
  await expectNoViolation(page, 'a dead member');
  await topology.flip('kapacitor-2', 'Crash');
  await expectNoViolation(page, 'switches that are on and disabled');
});

test('alerts with an event', async ({ lab }) => {
  await lab.goTo('Alerts');
  await lab.runFromPalette('raise web-02', 'Raise an alert for web-02');
  await lab.alerts.choose('CRITICAL', 'cpu_high:web-02');
  await expect(lab.alerts.outcome).toContainText('Delivered once', { timeout: 20_000 });
  await expectNoViolation(lab.page, 'alerts');
  await lab.runFromPalette('end web-02', 'End the alert for web-02');
  await lab.openDock('Inbox');
  await lab.page.getByRole('grid', { name: 'Deliveries' }).getByRole('row').nth(1).click();
  await expect(lab.page.getByRole('region', { name: 'Body' })).toBeVisible();
  await expectNoViolation(lab.page, 'inbox');
  await lab.restoreDock();
});

test('topics and handlers, with a new handler', async ({ lab }) => {
  const { page } = lab;
  await lab.goTo('Topics and handlers');
  await page.getByRole('button', { name: 'cpu-alerts', exact: true }).click();
  await expectNoViolation(page, 'topics and handlers');
  await page.getByRole('button', { name: 'New handler for cpu-alerts' }).click();
  await expectNoViolation(page, 'a new handler');
  await page.getByRole('button', { name: 'Discard' }).click();
  await page.getByRole('button', { name: 'Close drawer' }).click();
});

test('tasks, recordings, differences and configuration', async ({ lab }) => {
  const { page } = lab;
  for await (const view of eachView(page, ['Tasks', 'Configuration'])) await expectNoViolation(page, view);
  await page.getByRole('tab', { name: 'File' }).click();
  await lab.goTo('Tasks');
  await lab.tasks.choose('cpu_high');
  await expect(lab.tasks.view.getByRole('group', { name: /^Chart of/ })).toBeVisible();
  await expectNoViolation(page, 'a task');
  await lab.tasks.show('Form');
  await lab.tasks.show('Steps');
  await lab.tasks.step('from').click();
  await expect(page.getByRole('region', { name: 'Points of from1' })).toBeVisible();
  await expectNoViolation(page, 'a form, and the steps');
  await lab.runFromPalette('backtest', 'Backtest');
  await expectNoViolation(page, 'a backtest');
  await page.getByRole('button', { name: 'Back to the rule' }).click();
  await lab.tasks.openRecordings();
  await page.getByRole('button', { name: 'Record the stream' }).click();
  await expect(page.getByRole('dialog', { name: 'Record data' })).toBeVisible();
  await expectNoViolation(page, 'a new recording');
  await page.keyboard.press('Escape');
  const api = (await runningMembers(lab.home))[0]?.api ?? '';
  await kapacitor(api, 'record', 'stream', '-task', 'cpu_high', '-duration', '2s', '-recording-id', 'for_axe');
  await page.getByRole('option', { name: /^for.axe, / }).click();
  await expectNoViolation(page, 'a recording');
  await page.keyboard.press('Escape');
  await kapacitor(api, 'delete', 'recordings', 'for_axe');
  await lab.runFromPalette('new rule', 'New rule');
  await expect(page.getByText('already has the data')).toBeVisible();
  await expectNoViolation(page, 'New rule');
  await page.getByRole('button', { name: /cpu_busy$/ }).click();
  await expect(page.getByRole('button', { name: 'Discard', exact: true })).toBeVisible();
  await expectNoViolation(page, 'a ready-made rule');
  await page.getByRole('button', { name: 'Discard', exact: true }).click();
  await lab.tasks.startRule('cpu');
  await page.getByLabel('Critical at').fill('10');
  await page.getByLabel('Send to').selectOption('Slack');
  await page.getByRole('button', { name: 'Message and more' }).click();
  await expectNoViolation(page, 'a rule');
  await page.getByRole('button', { name: 'Back to Tasks' }).click();
  await page.getByRole('button', { name: 'Discard', exact: true }).click();
});

test('scenarios, settings, the player as a card and in presenter mode, the palette, the shortcuts', async ({ lab }) => {
  const { page } = lab;
  await lab.goTo('Scenarios');
  await expectNoViolation(page, 'scenarios');
  await lab.goTo('Settings');
  await expectNoViolation(page, 'settings');
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toBeVisible();
  await expectNoViolation(page, 'keys');
  await page.keyboard.press('Escape');
  await lab.goTo('Topology');
  await lab.player.run('Failover');
  await expect(lab.player.card).toBeVisible();
  await expectNoViolation(page, 'scenario player');
  await lab.player.card.getByRole('button', { name: 'Present' }).click();
  await expect(page.getByRole('main', { name: 'Presenter' })).toBeVisible();
  await expectNoViolation(page, 'presenter');
  await lab.player.card.getByRole('button', { name: 'Leave scenario' }).click();
  await expectNoViolation(page, 'leaving a scenario');
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Leave/ })
    .last()
    .click();
  await expect(lab.player.card).toBeHidden();
  await page.getByRole('button', { name: 'Command palette' }).click();
  await expectNoViolation(page, 'palette');
  await page.keyboard.press('Escape');
});

test('data with each of its sources, and troubleshooting with its report', async ({ lab }) => {
  const { page } = lab;
  await lab.goTo('Data');
  await lab.data.expand('web-01');
  await expect(page.getByRole('region', { name: 'Latest points' }).getByRole('listitem').nth(3)).toBeVisible();
  await expectNoViolation(page, 'data');
  await lab.data.add('Write points');
  await page.getByRole('textbox', { name: 'Line protocol' }).fill('cpu,host=a idle=high\ncpu,host=a idle=3');
  await expect(page.getByRole('alert')).toBeVisible();
  await expectNoViolation(page, 'own lines');
  await lab.data.add('InfluxDB');
  await expectNoViolation(page, 'InfluxDB');
  await lab.goTo('Troubleshooting');
  await expect(page.getByRole('region', { name: 'Checks' })).toBeVisible();
  await expectNoViolation(page, 'troubleshooting');
  await page.getByRole('button', { name: 'Write report' }).click();
  await expect(page.getByRole('region', { name: 'Report text' })).toBeVisible();
  await expectNoViolation(page, 'report');
  await page.keyboard.press('Escape');
});

test("the dock's tabs", async ({ lab }) => {
  for (const tab of ['Inbox', 'Terminals', 'Logs', 'Commands', 'Timeline'] as const) {
    await lab.openDock(tab);
    await expectNoViolation(lab.page, `dock, ${tab}`);
  }
});
