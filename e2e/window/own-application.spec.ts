/** A program outside the app writes to the lab, and the user makes an alert for it. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { withHugeText } from '../fixtures/huge-text.ts';
import { labFetch } from '../fixtures/lab-fetch.ts';
import { inboxOf, labCommand, runningMembers } from '../fixtures/running-lab.ts';
import { expect, test } from '../fixtures/window-test.ts';

test.afterEach(async ({ lab }) => {
  const topic = 'alerts/topics/latency-alerts';
  for (const { api } of await runningMembers(lab.home)) {
    await labFetch(`${api}/kapacitor/v1/config/slack/`, { method: 'POST', body: '{"delete": ["enabled", "url"]}' });
    for (const path of [
      'tasks/latency_ms_high',
      'tasks/e2e_orders',
      `${topic}/handlers/inbox`,
      `${topic}/handlers/chat`,
      topic,
    ])
      await labFetch(`${api}/kapacitor/v1/${path}`, { method: 'DELETE' });
  }
});

test('a percentile for each endpoint reaches the inbox', async ({ lab }) => {
  const { page } = lab;
  const write = async (body: string): Promise<void> => {
    const url = new URL('/api/v2/write?bucket=shop&precision=s', await inboxOf(lab.home));
    expect((await labFetch(url.href, { method: 'POST', body })).status).toBe(204);
  };
  await write('latency,endpoint=/cart,host=laptop ms=20\nlatency,endpoint=/pay,host=laptop ms=30');
  await lab.goTo('Data');
  await page.getByRole('tab', { name: 'Generator' }).click();
  await expect(page.getByRole('list', { name: 'Arrived' })).toContainText(
    'latency in shop.autogen, 2 points. No task reads it.',
  );
  await expect(page.getByRole('list', { name: 'Arrived' })).toContainText('ms=30');
  await page.getByRole('button', { name: 'New rule for latency' }).click();
  await expect(page.getByRole('combobox', { name: 'Field' })).toHaveValue('ms');
  await withHugeText(page);
  await page.getByRole('combobox', { name: 'Take the' }).selectOption('99th percentile');
  await page.getByRole('spinbutton', { name: 'critical threshold' }).fill('500');
  await page.getByRole('button', { name: 'Route to the inbox' }).click();
  await expect(page.getByRole('button', { name: 'Route to the inbox' })).toBeHidden();
  await page.getByRole('button', { name: 'Save on 3 members' }).click();
  await expect(lab.tasks.task('latency_ms_high')).toBeVisible();
  const now = Math.floor(Date.now() / 1_000);
  await write([15, 10, 5, 0].map((ago) => `latency,endpoint=/pay ms=900 ${now - ago}`).join('\n'));
  await labCommand(lab.home, 'inbox', 'wait', 'id=latency_ms_high:/pay', 'level=CRITICAL');
});

test('a pasted script gets what it needs, and Try does not deny what went straight to a member', async ({ lab }) => {
  const { page } = lab;
  const [{ api }] = await runningMembers(lab.home);
  await lab.goTo('Tasks');
  await page.getByRole('button', { name: 'New task' }).click();
  await page.getByRole('radio', { name: 'Empty script' }).click();
  await page.getByRole('textbox', { name: 'Task name' }).fill('e2e_orders');
  const alert = `var trigger = stream|from().measurement('orders')|alert().crit(lambda: "n" > 9).topic('cpu-alerts')`;
  await lab.tasks.write('e2e_orders', `${alert}\ntrigger|influxDBOut().create().database('chronograf')`);
  await page.getByRole('button', { name: 'Save on 3 members' }).click();

  await page.getByRole('button', { name: 'telegraf.autogen' }).click();
  await page.getByRole('textbox', { name: 'Database' }).fill('shop');
  await page.keyboard.press('Enter');
  const task = async () => (await labFetch(`${api}/kapacitor/v1/tasks/e2e_orders`)).json();
  await expect.poll(task).toMatchObject({ executing: true, dbrps: [{ db: 'shop', rp: 'autogen' }] });

  const trial = page.getByRole('region', { name: 'Try before saving' });
  await trial.getByRole('radio', { name: 'Last 5 min' }).click();
  await labFetch(`${api}/write?db=shop`, { method: 'POST', body: 'orders n=1' });
  await expect(trial).toContainText('orders has arrived without a retention policy');
  await labFetch(`${api}/write?db=shop&rp=autogen`, { method: 'POST', body: 'orders n=1' });
  await expect(trial).toContainText('The members have received orders');
});

test('a new rule reaches Slack through the handler form alone, and is saved as a file', async ({
  lab,
  runningApp,
}, info) => {
  const { page } = lab;
  const posts = [];
  const slack = createServer((request, response) => {
    void text(request).then((body) => response.end('ok', () => posts.push(body)));
  });
  await once(slack.listen(0, '127.0.0.1').unref(), 'listening');
  const url = new URL('/write?db=shop&precision=s', await inboxOf(lab.home));
  const write = (body) => labFetch(url.href, { method: 'POST', body });
  await write('latency,endpoint=/cart,host=laptop ms=20\nlatency,endpoint=/pay,host=laptop ms=30');
  await lab.goTo('Data');
  await page.getByRole('tab', { name: 'Generator' }).click();
  await page.getByRole('button', { name: 'New rule for latency' }).click();
  await expect(page.getByRole('status', { name: 'The rule in words' })).toContainText(' ms ');
  await page.getByRole('spinbutton', { name: 'critical threshold' }).fill('500');
  await page.getByRole('button', { name: 'Save on 3 members' }).click();
  await expect(lab.tasks.task('latency_ms_high')).toBeVisible();
  const file = info.outputPath('saved.tick');
  await page.getByRole('button', { name: 'Actions for latency_ms_high' }).click();
  await runningApp.save(file, () => page.getByRole('menuitem', { name: 'Save as file' }).click());
  await expect.poll(() => readFileSync(file, 'utf8')).toContain('dbrp "shop"."autogen"');

  await lab.goTo('Topics and handlers');
  await page.getByRole('button', { name: 'New handler' }).first().click();
  await page.getByRole('combobox', { name: 'For the topic' }).selectOption('latency-alerts');
  await page.getByRole('textbox', { name: 'Name', exact: true }).fill('chat');
  await page.getByRole('combobox', { name: 'Type' }).selectOption('slack');
  const setup = page.getByRole('region', { name: 'Slack is not set up yet' });
  await setup.getByLabel('url').fill(`http://127.0.0.1:${slack.address().port}/hook`);
  expect(await setup.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
  await page.getByRole('button', { name: 'Save handler' }).click();
  await expect(page.getByText('Slack is not set up')).toBeHidden();
  await expect(page.getByRole('button', { name: 'Send test alert' })).toBeVisible();
  const now = Math.floor(Date.now() / 1_000);
  await write([15, 10, 5, 0].map((ago) => `latency,endpoint=/new ms=900.126 ${now - ago}`).join('\n'));
  await expect.poll(() => posts).toEqual([expect.stringContaining('is CRITICAL: 900.13 (limit 500)')]);
  slack.close();
});
