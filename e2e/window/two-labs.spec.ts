/** Tests opening several labs and connections at once. Each gets its own tab and colour. */
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { run } from '../fixtures/lab-process.ts';
import { clusterView } from '../fixtures/member-api.ts';
import { labFolder, membersOf } from '../fixtures/running-lab.ts';
import { expect, test } from '../fixtures/app-test.ts';
import { connect } from '../pages/connect-wizard.ts';
import { FirstStart } from '../pages/first-start.ts';
import { LabWindow } from '../pages/lab-window.ts';

test('two labs and two connections have four colours; stopping one lab leaves the other untouched', async ({
  fresh,
}) => {
  const { page, home } = await fresh();
  const window = new LabWindow(page, home);
  const tabs = page.getByRole('tablist', { name: 'Labs and connections' }).getByRole('tab');
  const start = new FirstStart(page);
  await start.startLab();
  await page.getByRole('button', { name: 'New lab' }).click();
  await expect(tabs).toHaveCount(3);
  await start.startLab();

  const names = (await tabs.allInnerTexts()).slice(1).map((text) => text.replace(/, lab[\s\S]*/, ''));
  const [first = '', second = ''] = names;
  const [ofFirst, ofSecond] = [await membersOf(home, first), await membersOf(home, second)];
  const clusters = await Promise.all([ofFirst, ofSecond].map((members) => clusterView(members[0]?.api ?? '')));
  expect(clusters.map(({ members }) => members.length)).toEqual([3, 3]);
  expect(clusters[0]?.['cluster-id']).not.toBe(clusters[1]?.['cluster-id']);

  const colours = () =>
    tabs
      .locator('[style*="--kl-hue"]')
      .evaluateAll((lines) => lines.map((line) => getComputedStyle(line).backgroundColor));
  // Connect to each of the two labs by address, as if it were a remote cluster.
  for (const [name, [member]] of [
    ['staging', ofFirst],
    ['edge', ofSecond],
  ] as const) {
    await tabs.first().click();
    await connect(page, { name, addresses: [member?.api ?? ''], members: 3 });
    await expect(tabs.last()).toHaveAccessibleName(`${name}, connection, read-only`);
  }
  expect(new Set(await colours()).size).toBe(4);
  // The wizard suggested colour 4 for the first connection, and 5 for the second.
  await expect(tabs.last().locator('[style*="--kl-hue-5"]')).toHaveCount(1);

  await tabs.nth(2).click();
  await window.stopLab();
  await tabs.nth(1).click();
  for (const { name } of ofFirst) await expect(window.memberLink(name)).toHaveAccessibleName(`${name}, alive`);
  expect((await clusterView(ofFirst[0]?.api ?? '')).members.map(({ status }) => status)).toEqual([
    'alive',
    'alive',
    'alive',
  ]);
  await tabs.nth(3).click();
  await expect(page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: /, alive$/ })).toHaveCount(3);
});

test('a returning user sees their last lab, and can rename and delete it', async ({ fresh }) => {
  const { page, home } = await fresh();
  const start = new FirstStart(page);
  const window = new LabWindow(page, home);
  await start.startLab();
  const name = basename(labFolder(home));
  const command = (...words: string[]) => run('lab/kapacitor-lab.js', words, { KAPACITOR_LAB_HOME: home }, 'n\n');
  expect((await command('delete', name, '--yes')).stderr).toContain('is running; stop it first');
  await window.stopLab();
  await expect(start.plan).toHaveText(`${name}, 3 members`);
  await page.getByRole('button', { name: 'Options' }).click();
  await expect(page.getByText(/^3 members, last started/)).toBeVisible();

  await page.getByRole('button', { name: `Rename ${name}` }).click();
  await page.getByRole('textbox', { name: 'Name' }).fill('workshop');
  await page.getByRole('button', { name: 'Rename lab' }).click();
  await expect(start.plan).toHaveText('workshop, 3 members');
  await start.startLab();
  expect([labFolder(home), existsSync(join(home, name))]).toEqual([join(home, 'workshop'), false]);
  await window.stopLab();

  expect((await command('delete', 'workshop')).stderr).toMatch(/\[y\/N\] .*nothing was deleted/s);
  await page.getByRole('button', { name: 'Options' }).click();
  await page.getByRole('button', { name: 'Delete workshop' }).click();
  await page.getByRole('alertdialog').getByRole('button', { name: 'Delete lab' }).click();
  await expect(start.plan).toHaveText(/^(?!workshop).*, 3 members$/);
  expect((await command('list')).stdout).toContain('There is no lab yet.');
});
