/** Improvises on the map and on the stage as a trainer would, with real keys on a screen of 1280 × 720 pixels. */
import { expect, type Locator } from '@playwright/test';
import { present } from '../member/base/errors/assert.ts';
import { test } from './fixtures/desktop-test.ts';
import type { ElectronApp } from './fixtures/electron-app.ts';
import { runningMembers } from './fixtures/running-lab.ts';
import { FirstStart } from './pages/first-start.ts';
import { LabWindow } from './pages/lab-window.ts';

const press = ({ screen }: ElectronApp, key: string): string => present(screen, 'a screen').xdotool('key', key);

async function startLab({ page }: ElectronApp, home: string): Promise<LabWindow> {
  await new FirstStart(page).startLab();
  const lab = new LabWindow(page, home);
  await expect(lab.story).toContainText('Alerts can get through. All three members agree on membership.');
  return lab;
}

async function ownerOf({ topology }: LabWindow, rank: '1st' | '2nd'): Promise<string> {
  await topology.show('Details');
  const line = topology.inspector.getByRole('listitem').filter({ hasText: new RegExp(`^${rank}`) });
  return line.getByRole('button').innerText();
}

async function callApi(url: string, init: RequestInit = {}) {
  const response = await fetch(url, init);
  expect(response.ok, url).toBe(true);
  return response.json();
}

const button = ({ page }: LabWindow, name: string): Locator => page.getByRole('button', { name, exact: true });

test('the headline says whether alerts get through, whatever is broken', async ({ start, home }) => {
  const lab = await startLab(await start(), home);
  const { page, story, topology } = lab;
  const [first, second] = [await ownerOf(lab, '1st'), await ownerOf(lab, '2nd')];

  await test.step('both owners crash', async () => {
    for (const name of [first, second]) await topology.flip(name, 'Crash');
    await button(lab, 'Raise an alert').click();
    await expect(story).toContainText(
      /Alerts are not getting through\. kapacitor-\d is (dead|not responding)\. No owner of cpu-alerts is responding\./,
    );
    await button(lab, 'Heal all faults').click();
    await expect(story).toContainText(/^Alerts are getting through.* CRITICAL cpu_high:web-03 .*members agree/);
  });

  await test.step('the link between the owners is cut', async () => {
    const [a = '', b = ''] = [first, second].toSorted();
    await topology.cut(a, b);
    await button(lab, 'End the alert').click();
    // The second owner sends it too, unless it hears from the third member in time.
    await expect(story).toContainText(new RegExp(`OK cpu_high:web-03 was delivered (once|twice), by ${first}`));
    await expect(topology.map.locator(`[data-delivers-from="${first}"]`)).toHaveCount(1);
    await expect(topology.map).not.toContainText('took over');
    await button(lab, 'Heal all faults').click();
  });

  await test.step('the inbox is down', async () => {
    await topology.inboxFaults.getByRole('switch', { name: 'Down' }).click();
    await expect(lab.ownFaults).toHaveText('The inbox is down.');
    await button(lab, 'Raise an alert').click();
    await expect(story).toContainText('Alerts are not getting through. The handler inbox of cpu-alerts is retrying');
    await lab.openDock('Inbox');
    const header = page.locator('[data-region="header"]');
    expect(await header.evaluate((bar) => bar.scrollWidth - bar.clientWidth), 'the toolbar overflows').toBe(0);
  });
});

test('a lesson works under a silence, and Space means Next until a switch is picked', async ({ start, home }) => {
  const app = await start();
  const lab = await startLab(app, home);
  const { page, player } = lab;
  const silences = `${(await runningMembers(home))[0]?.api}/kapacitor/v1/alerts/silences`;
  const call = (init = {}) => callApi(silences, init);
  await call({
    method: 'POST',
    body: JSON.stringify({ match: { topic: 'cpu-alerts' }, for: '1h', reason: 'quiet', author: 'ada' }),
  });
  await button(lab, 'Raise an alert').click();
  await expect(lab.story).toContainText('CRITICAL cpu_high:web-03 was held back by a silence (quiet).');

  await player.run('Failover', 'Present');
  await player.expectFulfilled('All members agree', 60_000);
  const inbox = page.locator('[data-stage-inbox]');
  await expect(inbox).toContainText('nothing yet');
  const isAwake = () =>
    app.main.evaluate(({ powerSaveBlocker }) => [0, 1].some((id) => powerSaveBlocker.isStarted(id)));
  await expect.poll(isAwake).toBe(true);

  await inbox.click();
  await expect(lab.topology.inboxFaults).toBeFocused();
  press(app, 'space');
  await player.expectFulfilled('Raise an alert', 60_000);
  await expect(lab.topology.inboxFaults).toBeHidden();
  await expect(inbox).toContainText(/^Inbox CRITICAL web-03once/);

  await page.getByRole('button', { name: /^kapacitor-3, / }).click();
  await expect(page.getByRole('group', { name: 'Faults for kapacitor-3' })).toBeFocused();
  press(app, 'x');
  await expect(player.card).toContainText('You changed the lab');
  await inbox.focus();
  press(app, 'space');
  // The switches and their headings stay until the host has begun the next step.
  await expect(player.card.getByRole('heading', { level: 1 })).toHaveText('Putting the lab back');
  await expect(player.card.getByRole('region', { name: 'Faults' })).toBeHidden();
  await player.expectFulfilled('Crash the first owner', 90_000);

  press(app, 'Escape');
  await button(lab, 'Heal all and leave').click();
  await expect
    .poll(async () =>
      (await call().catch(() => ({ silences: [] }))).silences.filter(({ status }) => status === 'active'),
    )
    .toMatchObject([{ author: 'ada', match: { topic: 'cpu-alerts' } }]);
  await expect.poll(isAwake).toBe(false);
});

test('a rack dies, and the history explains a silenced host', async ({ start, home }) => {
  const app = await start();
  const lab = await startLab(app, home);
  const { page, player } = lab;
  await player.run('A rack dies', 'Present');
  for (const title of ['Two racks, six hosts', 'Rack r1 loses power', 'Silence web-04']) {
    await player.expectFulfilled(title, 60_000);
    press(app, 'space');
  }
  await expect(page.getByLabel('From the history')).toHaveText('“web-04 is down”: held back by a silence (disk swap)');
  const dark = page.getByRole('listitem', { name: /, dark$/ });
  await expect(dark).toHaveText(['web-01', 'web-02', 'web-03', 'web-04']);
  const paged = page.getByRole('region', { name: 'The last page' });
  await expect(paged).toContainText('Rack r1: web-01 is down. web-02 is down. web-03 is down.');
  await expect(paged).toBeInViewport({ ratio: 1 });
  await expect(page.locator('[data-arrived]')).toHaveText([/^CRITICAL rack r1once/]);
  press(app, 'space');
  await player.expectFulfilled('The hosts are back', 60_000);
  await expect(page.locator('[data-arrived]')).toHaveText([/^CRITICAL rack r1once/, /^OK rack r1once/]);
  await expect(dark).toHaveCount(0);
  await expect(paged).toContainText('Rack r1 is back.');
  press(app, 'space');
  const api = `${(await runningMembers(home))[0]?.api}/kapacitor/v1`;
  await expect
    .poll(async () => (await callApi(`${api}/alerts/topics`)).topics.map(({ id }) => id))
    .toEqual(['cpu-alerts']);
});

test('six members are split with one action, and the owners stay marked', async ({ start, home }) => {
  const app = await start();
  const lab = await startLab(app, home);
  const { page, story } = lab;
  for (const count of ['four', 'five', 'six']) {
    await button(lab, 'Add member').click();
    await expect(story).toContainText(`All ${count} members agree on membership.`, { timeout: 60_000 });
  }
  for (const rank of ['1st', '2nd']) await expect(lab.topology.map.getByText(rank)).toBeVisible();
  await lab.runFromPalette('Present', 'Present');
  await button(lab, 'Faults').click();
  await page.getByRole('button', { name: /^Network partition: / }).click();
  await page.getByRole('radio', { name: 'An owner on each side' }).click();
  await page.getByRole('switch', { name: 'Network partition' }).click();
  await button(lab, 'Faults').click();
  await expect(page.getByRole('group', { name: /^Side of / })).toHaveCount(2, { timeout: 90_000 });
  await button(lab, 'Raise an alert').click();
  await expect(story).toContainText('was delivered twice');
  for (const rank of ['1st', '2nd']) await expect(page.locator('[data-stage]').getByText(rank)).toBeVisible();
  press(app, 'Escape');
  await expect(lab.topology.map).toBeVisible();
  for (const rank of ['1st', '2nd']) await expect(lab.topology.map.getByText(rank)).toBeVisible();
});
