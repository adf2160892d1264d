/** A rule's whole life in the window, judged by what its receivers get. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { call } from '../fixtures/deployment.ts';
import { labFetch } from '../fixtures/lab-fetch.ts';
import { inboxOf, labCommand, runningMembers } from '../fixtures/running-lab.ts';
import { expect, test } from '../fixtures/window-test.ts';

async function answer(page, choice, action) {
  const question = page.getByRole('alertdialog');
  await question.getByRole('radio', { name: choice }).check();
  await question.getByRole('button', { name: action, exact: true }).click();
}

/** `expectSent` takes all messages since its last call, in alphabetical order. */
async function startDiscord() {
  const received = [];
  const server = createServer((request, response) => {
    void json(request).then(({ embeds }) => {
      received.push(`${request.url.split('?')[0]} ${embeds[0].description.split(': ')[0]}`);
      return response.end();
    });
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const address = `http://127.0.0.1:${server.address().port}`;
  const expectSent = async (...messages) => {
    await expect.poll(() => received.toSorted((a, b) => a.localeCompare(b))).toEqual(messages);
    received.length = 0;
  };

  return { address, expectSent, server };
}

test('a rule is made, narrowed, renamed, sent elsewhere and deleted, and only chosen OKs are sent', async ({ lab }) => {
  const { page, tasks } = lab;
  const { address, expectSent, server } = await startDiscord();
  const [{ api }] = await runningMembers(lab.home);
  const topic = '/alerts/topics/calls-alerts';
  const handlers = async () =>
    (await (await labFetch(`${api}/kapacitor/v1${topic}/handlers`)).json()).handlers.map(({ id }) => id);
  const url = new URL('/write?db=app', await inboxOf(lab.home)).href;
  const write = (ms) =>
    labFetch(url, { method: 'POST', body: `calls,endpoint=/pay ms=${ms}\ncalls,endpoint=/export ms=${ms}` });

  await write(120);
  await lab.goTo('Data');
  await page.getByRole('button', { name: 'New rule for calls' }).click();
  await expect(page.getByLabel('When the')).toHaveValue('point');
  await page.getByLabel('Critical at').fill('500');
  await page.getByLabel('Task name').fill('slow');
  await page.getByLabel('Send to').selectOption('Discord');
  await page.getByLabel('Webhook address').fill(`${address}/a`);
  await tasks.save.click();
  await expect(tasks.status).toBeVisible();
  await write(900);
  await expectSent('/a slow:/export is CRITICAL', '/a slow:/pay is CRITICAL');

  await page.getByLabel('Only where').selectOption('endpoint is /pay');
  await expect(tasks.status).toContainText('the rule no longer watches /export');
  await tasks.save.click();
  await answer(page, 'End it', 'Save');
  await expectSent('/a slow:/export is OK');

  // The other members hear of a clear only after the one that got it has answered.
  for (const [a, b] of ['12', '13', '23'])
    await labCommand(lab.home, 'fault', 'delay', `kapacitor-${a}`, `kapacitor-${b}`, '100ms');
  await page.getByRole('button', { name: 'Rename' }).click();
  await page.getByLabel('New name').fill('pay');
  await page.keyboard.press('Enter');
  await answer(page, 'End it', 'Rename');
  await expect(lab.note('slow is now pay.')).toBeVisible();
  await write(900);
  await expectSent('/a pay:/pay is CRITICAL', '/a slow:/pay is OK');
  expect(await handlers()).toEqual(['rule-pay']);

  const { entries } = await call(api, 'GET', `/alerts/history?id=${encodeURIComponent('slow:/pay')}`);
  expect(entries.filter(({ kind }) => kind === 'cleared')).toHaveLength(1);
  await labCommand(lab.home, 'fault', 'heal');

  await page.getByLabel('Webhook address').selectOption('New address');
  await page.getByLabel('Address', { exact: true }).fill(`${address}/b`);
  await tasks.save.click();
  await expectSent('/b pay:/pay is CRITICAL');
  await expect(tasks.discard).toBeHidden();
  await expect(tasks.save).toBeEnabled();

  await page.getByLabel('Webhook address').selectOption('The default address');
  await tasks.save.click();
  await expectSent('/a pay:/pay is CRITICAL');
  await expect(tasks.save).toBeEnabled();

  await tasks.run('pay', 'Delete');
  await answer(page, 'Keep it open', 'Delete');
  await expect(tasks.list).toBeVisible();
  await expectSent();
  await call(api, 'DELETE', `${topic}/events/${encodeURIComponent('pay:/pay')}`);
  await expectSent('/a pay:/pay is OK', '/b pay:/pay is OK');

  for (const id of await handlers()) await call(api, 'DELETE', `${topic}/handlers/${id}`);
  await call(api, 'DELETE', topic);
  server.close();
});
