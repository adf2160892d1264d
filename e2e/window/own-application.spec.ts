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
  const rulePaths = (name) => [
    `tasks/${name}_ms_high`,
    `alerts/topics/${name}-alerts/handlers/rule-${name}_ms_high`,
    `alerts/topics/${name}-alerts`,
  ];
  for (const { api } of await runningMembers(lab.home)) {
    await labFetch(`${api}/kapacitor/v1/config/slack/`, { method: 'POST', body: '{"delete": ["enabled", "url"]}' });
    for (const path of ['tasks/e2e_orders', ...['latency', 'checkout'].flatMap(rulePaths)])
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
  const arrived = page
    .getByRole('list', { name: 'Arrived' })
    .getByRole('listitem')
    .filter({ hasText: 'latency in shop' });
  await expect(arrived).toContainText('ms20No task reads it.');
  await arrived.getByRole('button', { name: 'latency in shop' }).click();
  await expect(arrived).toContainText('2 points in shop.autogen');
  await expect(arrived).toContainText('endpoint=/pay,host=laptop ms=30');
  await withHugeText(page);
  await page.getByRole('button', { name: 'New rule for latency' }).click();
  await expect(page.getByRole('combobox', { name: 'Field' })).toHaveValue('ms');
  await withHugeText(page);
  await page.getByRole('combobox', { name: 'When the' }).selectOption('p99');
  await page.getByRole('spinbutton', { name: 'Critical at' }).fill('500');
  await expect(page.getByLabel('Send to')).toHaveValue('inbox');
  await lab.tasks.saveRule();
  await expect(lab.tasks.task('latency_ms_high')).toBeVisible();
  const now = Math.floor(Date.now() / 1_000);
  await write([15, 10, 5, 0].map((ago) => `latency,endpoint=/pay ms=900 ${now - ago}`).join('\n'));
  await labCommand(lab.home, 'inbox', 'wait', 'id=latency_ms_high:/pay', 'level=CRITICAL');
});

test('a pasted script gets what it needs, and its view does not deny what went straight to a member', async ({
  lab,
}) => {
  const { page } = lab;
  const [{ api }] = await runningMembers(lab.home);
  await lab.goTo('Tasks');
  await lab.tasks.startRule('Empty script');
  await page.getByRole('textbox', { name: 'Task name' }).fill('e2e_orders');
  const alert = `var trigger = stream|from().measurement('orders')|alert().crit(lambda: "n" > 9).topic('cpu-alerts')`;
  await lab.tasks.write('e2e_orders', `${alert}\ntrigger|influxDBOut().create().database('chronograf')`);
  await lab.tasks.save.click();

  await expect(lab.tasks.status).toBeVisible();
  await lab.tasks.run('e2e_orders', 'Databases');
  await page.getByRole('textbox', { name: 'Database' }).fill('shop');
  await page.keyboard.press('Enter');
  const task = async () => (await labFetch(`${api}/kapacitor/v1/tasks/e2e_orders`)).json();
  await expect.poll(task).toMatchObject({ executing: true, dbrps: [{ db: 'shop', rp: 'autogen' }] });

  const trial = lab.tasks.view;
  await lab.tasks.tryOn('Last 5 minutes');
  await labFetch(`${api}/write?db=shop`, { method: 'POST', body: 'orders n=1' });
  await expect(trial).toContainText('The members have received orders');
});

test('a new rule reaches Slack from its one page, and is saved as a file', async ({ lab, runningApp }, info) => {
  const { page } = lab;
  const posts = [];
  const slack = createServer((request, response) => {
    void text(request).then((body) => response.end('ok', () => posts.push(body)));
  });
  await once(slack.listen(0, '127.0.0.1').unref(), 'listening');
  const url = new URL('/write?db=shop&precision=s', await inboxOf(lab.home));
  const write = (body) => labFetch(url.href, { method: 'POST', body });
  await write('checkout,endpoint=/cart,host=laptop ms=20\ncheckout,endpoint=/pay,host=laptop ms=30');
  await lab.goTo('Data');
  await page.getByRole('button', { name: 'New rule for checkout' }).click();
  await expect(page.getByRole('combobox', { name: 'Field' })).toHaveValue('ms');
  await page.getByRole('spinbutton', { name: 'Critical at' }).fill('500');
  await page.getByLabel('Send to').selectOption('Slack');
  await page.getByLabel('Webhook address').fill(`http://127.0.0.1:${slack.address().port}/hook`);
  await page.getByRole('button', { name: 'Make it fire' }).click();
  const news = page.getByRole('status', { name: 'The simulated alert' });
  await expect(news).toContainText('CRITICAL checkout_ms_high:made-up was delivered', { timeout: 60_000 });
  expect(posts).toEqual([expect.stringContaining('checkout_ms_high:made-up is CRITICAL')]);
  await page.getByRole('button', { name: 'End the alert' }).click();
  await expect(news).toContainText('OK checkout_ms_high:made-up was delivered', { timeout: 60_000 });
  await page.getByRole('button', { name: 'Back to Tasks' }).click();
  await lab.tasks.task('checkout_ms_high').click();
  const file = info.outputPath('saved.tick');
  await page.getByRole('button', { name: 'Actions for checkout_ms_high' }).click();
  await runningApp.save(file, () => page.getByRole('menuitem', { name: 'Save as file' }).click());
  await expect.poll(() => readFileSync(file, 'utf8')).toContain('dbrp "shop"."autogen"');

  const now = Math.floor(Date.now() / 1_000);
  await write([15, 10, 5, 0].map((ago) => `checkout,endpoint=/new ms=900.126 ${now - ago}`).join('\n'));
  await expect.poll(() => posts.slice(2)).toEqual([expect.stringContaining('is CRITICAL: 900.13 (limit 500)')]);
  slack.close();
});
