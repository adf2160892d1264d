/** Tests how sample data and user-entered line protocol affect the tasks in a real lab. */
import { hasInfluxd, startInfluxd } from '../../member/daemon/testing/influxd-process.ts';
import { call } from '../fixtures/deployment.ts';
import { expect, test } from '../fixtures/window-test.ts';
import { labCommand, runningMembers } from '../fixtures/running-lab.ts';
import { Data } from '../pages/data.ts';
import { FirstStart } from '../pages/first-start.ts';

test('a host’s menu raises the first alert of a fresh lab', async ({ fresh }) => {
  const { page } = await fresh();
  const data = new Data(page);
  await new FirstStart(page).start.click();
  await page.getByRole('link', { name: 'Data', exact: true }).click({ timeout: 20_000 });
  await data.choose('web-01', 'Raise an alert');
  await data.expand('web-01');
  await expect(page.getByRole('button', { name: /^CRITICAL cpu_high:web-01, / })).toBeVisible({ timeout: 15_000 });
});

test('a shape changes what a host sends, from the window and from the command line', async ({ lab }) => {
  await lab.goTo('Data');
  const row = lab.data.host('web-04');
  await lab.data.expand('web-04');
  const newest = row.getByRole('region', { name: 'Latest points' }).getByRole('listitem').first();
  const ageOfNewest = () =>
    newest.evaluate((item) => {
      const seconds = (text) =>
        /(\d\d):(\d\d):(\d\d)/
          .exec(text)
          .slice(1)
          .reduce((sum, part) => sum * 60 + Number(part), 0);
      return (seconds(new Date().toTimeString()) - seconds(item.textContent) + 86_400) % 86_400;
    });
  await lab.data.choose('web-04', 'Gap');
  await expect(row).toHaveAccessibleName(/silent, \d+ s left/);
  await expect.poll(ageOfNewest).toBeGreaterThan(4);
  await labCommand(lab.home, 'data', 'web-04', 'flapping');
  await expect(row).toHaveAccessibleName(/changes every/);
  const rates = lab.page.getByRole('region', { name: 'Points per second' });
  await lab.page.getByRole('button', { name: 'Pause' }).click();
  await expect(rates).toContainText('paused');
  await lab.page.getByRole('button', { name: 'Resume' }).click();
  await expect(rates).toContainText('all equal');
  await lab.data.choose('web-04', 'Reset all hosts');
  await expect(row).toHaveAccessibleName(/steady/);
  await expect.poll(ageOfNewest).toBeLessThan(4);
  await expect(newest).toContainText('kapacitor-1, kapacitor-2 and kapacitor-3');
});

test('own lines are checked while typing, tried without sending, and then reach the chosen members only', async ({
  lab,
}) => {
  const { page } = lab;
  await lab.data.add('Write points');
  const editor = page.getByRole('textbox', { name: 'Line protocol' });
  await editor.fill('cpu,host=web-77 cpu=cpu-total,usage_idle=3');
  await expect(page.getByRole('alert')).toContainText('cpu-total is not a number.');
  const send = page.getByRole('button', { name: 'Send 1 line' });
  await expect(send).toHaveAttribute('aria-disabled', 'true');
  await page.getByRole('button', { name: 'Convert to tag' }).click();
  await expect(editor).toContainText('cpu,host=web-77,cpu=cpu-total usage_idle=3');

  // The sample task averages over two seconds, so a single point would not trigger an alert.
  const line = 'cpu,host=web-77,cpu=cpu-total usage_idle=3';
  // Don't use `fill` here. It selects the old text in the DOM, and the editor may reset that selection before the new
  // text arrives.
  await editor.press('ControlOrMeta+a');
  await page.keyboard.insertText([line, line, line, line].join('\n'));
  await page.getByRole('radio', { name: 'One per second' }).click();
  await expect(page.getByRole('region', { name: 'What would happen' })).toContainText('CRITICAL cpu_high:web-77');

  await page.getByRole('checkbox', { name: 'kapacitor-2' }).uncheck();
  await page.getByRole('button', { name: 'Send 4 lines' }).click();
  await expect(page.getByRole('status', { name: 'Outcome' })).toHaveText('4 lines sent to 2 members.');
  // Later tests share this window, which remembers the choice.
  await page.getByRole('checkbox', { name: 'kapacitor-2' }).check();
  // Both members saw the same event, so it is delivered once.
  await lab.goTo('Alerts');
  await expect(await lab.alerts.choose('CRITICAL', 'cpu_high:web-77')).toContainText('delivered once');
  await expect(async () => {
    const published = (await lab.alerts.rows()).filter(([, , , did]) => did?.startsWith('Published'));
    expect(published.map(([, member]) => member).toSorted()).toEqual(['kapacitor-1', 'kapacitor-3']);
  }).toPass({ timeout: 15_000 });

  // Later tests share this lab, and nothing else would end the alert of a host that sends no more.
  for (const { api } of await runningMembers(lab.home)) {
    const { alerts } = await call(api, 'GET', '/alerts/firing');
    for (const { topic, id } of alerts.filter((alert) => alert.id === 'cpu_high:web-77'))
      await call(api, 'DELETE', `/alerts/topics/${topic}/events/${id}`);
  }
});

test('lists the subscriptions of an InfluxDB, marks those that hurt, and drops only what is ticked', async ({
  lab,
}) => {
  test.skip(!hasInfluxd, 'needs influxd (apt-get install -y influxdb)');
  const { page } = lab;
  await page.getByRole('main').getByRole('button', { name: 'Add member' }).click();
  await expect(lab.note('kapacitor-4 has joined.')).toBeVisible({ timeout: 30_000 });
  const [first, , , removed] = await runningMembers(lab.home);
  if (first === undefined || removed === undefined) throw new Error('the lab has four members');
  await lab.topology.askToRemove('kapacitor-4');
  await page.getByRole('button', { name: 'Remove kapacitor-4', exact: true }).click();
  await expect(lab.topology.member('kapacitor-4')).toBeHidden({ timeout: 30_000 });

  const influx = await startInfluxd();
  try {
    await influx.query('CREATE DATABASE telegraf');
    const subscribe = (name: string, address: string): Promise<string> =>
      influx.query(`CREATE SUBSCRIPTION "${name}" ON "telegraf"."autogen" DESTINATIONS ANY '${address}'`);
    await subscribe(`kapacitor-${first.id}`, first.api);
    await subscribe('kapacitor-old-name', first.api);
    await subscribe(`kapacitor-${removed.id}`, removed.api);
    await subscribe('stranger', 'http://127.0.0.1:1');

    await lab.data.add('InfluxDB');
    await page.getByRole('textbox', { name: 'InfluxDB URL' }).fill(influx.url);
    await page.keyboard.press('Enter');
    const row = (name: string) => page.getByRole('row').filter({ hasText: name });
    await expect(row(`kapacitor-${first.id}`)).toContainText('receives');
    await expect(row('kapacitor-old-name')).toContainText('duplicate');
    await expect(row(`kapacitor-${removed.id}`)).toContainText('stale');
    await expect(row('stranger')).toContainText('unreachable');

    // The unknown subscription `stranger` may still be in use, so the app doesn't preselect it for deletion.
    await expect(page.getByRole('checkbox', { name: 'Drop stranger' })).not.toBeChecked();
    await page.getByRole('checkbox', { name: 'Drop stranger' }).check();
    await page.getByRole('button', { name: 'Drop 3 subscriptions' }).click();
    const dialog = page.getByRole('dialog', { name: 'Drop 3 subscriptions?' });
    await expect(dialog).toContainText('DROP SUBSCRIPTION "stranger" ON "telegraf"."autogen"');
    await dialog.getByRole('button', { name: 'Drop 3 subscriptions', exact: true }).click();
    await expect(dialog).toBeHidden();
    const left = await influx.query('SHOW SUBSCRIPTIONS');
    expect(left).toContain(`kapacitor-${first.id}`);
    expect(left).not.toMatch(/old-name|stranger/);
    expect(left).not.toContain(removed.id);
    expect(await influx.query('SHOW DATABASES')).toContain('telegraf');
  } finally {
    await influx.dispose();
  }
});
