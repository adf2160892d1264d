/**
 * Tests that the lab's inbox shows the messages that handlers would send, and that none of them leave this computer.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { standIn } from '../../member/io/autoscale/testing/stand-in.ts';
import { withHugeText } from '../fixtures/huge-text.ts';
import { expect, test } from '../fixtures/window-test.ts';
import { labCommand, runningMembers } from '../fixtures/running-lab.ts';

const topic = 'sandbox';

/** The map shows the real receivers, and the inbox's switches work only while alerts go there. */
async function expectOnMap(page: Page, leaveOnlyLocal: () => Promise<unknown>): Promise<void> {
  const [card, down] = [page.locator('[data-receivers]'), page.getByRole('switch', { name: 'Down' })];
  const choose = async (name: string): Promise<void> => {
    await page.getByRole('button', { name: /^Topic shown/ }).click();
    await page.getByRole('menu').getByText(name).click();
  };
  await choose(topic);
  await expect(card).toContainText('partly in the inbox');
  await expect(down).toBeEnabled();
  await leaveOnlyLocal();
  await expect(card).toHaveText(/^HTTP POSTlocalINFOonce, from \dbypasses the inbox$/);
  await expect(down).toBeDisabled();
  await expect(page.getByText('These alerts bypass the inbox.')).toBeVisible();
  await choose('cpu-alerts');
  await expect(page.locator('[data-inbox]')).toBeVisible();
}

test('the inbox shows what each handler would send, while programs and files on this computer get theirs', async ({
  lab,
}) => {
  const { page } = lab;
  const folder = mkdtempSync(join(tmpdir(), 'sandbox-'));
  const log = join(folder, 'alerts.log');
  const receiver = await standIn(() => ({ body: '{}' }));
  const [first] = await runningMembers(lab.home);
  const handlers = {
    'slack-ops': ['slack', { channel: '#sandbox' }],
    'mail-lead': ['smtp', { to: ['lead@example.com'] }],
    pager: ['post', { url: 'http://pager.example.com/pager', headers: { Authorization: 'Bearer t0p5ecret' } }],
    feed: ['tcp', { address: 'feed.example.com:5000' }],
    file: ['log', { path: log }],
    local: ['post', { url: `${receiver.url}/alerts` }],
  } as const;
  const path = `${first?.api ?? ''}/kapacitor/v1/alerts/topics/${topic}/handlers`;
  for (const [id, [kind, options]] of Object.entries(handlers)) {
    const made = await fetch(path, { method: 'POST', body: JSON.stringify({ id, kind, options }) });
    expect(made.status, await made.text()).toBe(200);
  }
  await labCommand(lab.home, 'fault', 'alert', topic, 'kapacitor-1');

  await lab.openDock('Inbox');
  const list = page.getByRole('grid', { name: 'Deliveries' }).getByRole('rowgroup');
  const from = (title: string) => list.getByRole('row').filter({ hasText: `${title} ` });
  for (const title of [
    'Slack, #sandbox',
    'Mail to lead@example.com',
    'POST to /pager',
    'TCP, feed.example.com:5000',
    `Log file, ${log}`,
  ])
    await expect(from(title)).toHaveCount(1);
  await from('Slack, #sandbox').click();
  await expect(page.getByText(/It would have gone to hooks\.slack\.com\./)).toBeVisible();
  const opening = page.context().waitForEvent('page');
  await page.getByRole('button', { name: 'Open its link' }).click();
  const onCall = await opening;
  await expect(onCall.getByRole('heading', { level: 1 })).toHaveText('Test alert from the lab');
  await onCall.getByRole('link', { name: 'All alerts' }).click();
  await expect(onCall.getByRole('heading', { name: 'Silences' })).toBeVisible();
  await onCall.close();
  await from('POST to /pager').click();
  const headers = page.getByLabel('Headers');
  await expect(headers).toContainText('pager.example.com');
  await expect(headers).toContainText('X-Kapacitor-Member');
  await expect(page.getByRole('region', { name: 'Body' })).toContainText('"message": "Test alert from the lab"');
  await expect(page.getByRole('main')).not.toContainText('t0p5ecret');
  await withHugeText(page);
  await page.getByRole('combobox', { name: 'Type' }).selectOption('Only Slack');
  await expect(list.getByRole('row')).toHaveText([/Slack, #sandbox/]);
  await page.getByRole('button', { name: 'Close message' }).click();

  await expect.poll(() => receiver.asked.map((one) => one.path)).toEqual(['/alerts']);
  expect(readFileSync(log, 'utf8')).toContain('Test alert from the lab');

  const remove = (id: string) => fetch(`${path}/${id}`, { method: 'DELETE' });
  await expectOnMap(page, () =>
    Promise.all(
      Object.keys(handlers)
        .filter((id) => id !== 'local')
        .map(remove),
    ),
  );

  await remove('local');
  await receiver.close();
  rmSync(folder, { recursive: true });
});

test('one switch decides for all members, and the inbox can be emptied and restored', async ({ lab }) => {
  const { page } = lab;
  await labCommand(lab.home, 'fault', 'alert', 'cpu-alerts', 'kapacitor-1');
  await lab.openDock('Inbox');
  const options = page.getByRole('grid', { name: 'Deliveries' }).getByRole('rowgroup').getByRole('row');
  await expect(options.first()).toBeVisible();
  const toggle = page.getByRole('switch', { name: 'Redirect this lab’s alerts to the inbox' });
  await expect(toggle).toBeChecked();
  await toggle.click();
  await expect(toggle).not.toBeChecked();
  await expect(page.getByText('0 targets outside this computer')).toBeVisible();
  await toggle.click();
  await expect(toggle).toBeChecked();
  await expect(page.getByText('nothing leaves this computer')).toBeVisible();

  await page.getByRole('button', { name: 'Empty' }).click();
  await expect(page.getByText('Nothing has been delivered since.')).toBeVisible();
  await lab.note('Inbox emptied.').getByRole('button', { name: 'Undo' }).click();
  await expect(options.first()).toBeVisible();
});
