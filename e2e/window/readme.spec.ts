/** Follows the first steps, to which the README leads, with the exact names and commands printed there. */
import { until } from '../../member/io/testing/until.ts';
import { expect, test } from '../fixtures/window-test.ts';
import { labFetch } from '../fixtures/lab-fetch.ts';
import { readmeSection } from '../fixtures/readme.ts';
import { inboxOf, runningMembers } from '../fixtures/running-lab.ts';
import { FirstStart } from '../pages/first-start.ts';
import { LabWindow } from '../pages/lab-window.ts';
import { settled } from '../pages/topology.ts';

test('the first steps lead to a first alert and a failover', async ({ fresh }) => {
  const [start = '', hot = '', crash = '', cool = '', scenario = ''] = readmeSection(
    'Your first alert, and a failover',
  ).names;
  const app = await fresh();
  await app.page.getByRole('button', { name: start }).click();
  await expect(new FirstStart(app.page).topology).toBeVisible({ timeout: 30_000 });
  const window = new LabWindow(app.page, app.home);
  const inbox = await inboxOf(app.home);
  const senderOf = (level: string): Promise<string> =>
    until(
      async () => {
        const response = await labFetch(`${inbox}/deliveries`);
        const { deliveries }: { deliveries: { id: string; level: string; by: { member: string }[] }[] } =
          await response.json();
        const found = deliveries.find((delivery) => delivery.id === 'cpu_high:web-03' && delivery.level === level);
        return found?.by.map(({ member }) => member).join(' and ');
      },
      20_000,
      () => `no ${level} alert of web-03 is in the inbox`,
    );
  const nameOf = async (id: string): Promise<string | undefined> =>
    (await runningMembers(app.home)).find((member) => member.id === id)?.name;

  const press = (name: string) => app.page.getByRole('button', { name, exact: true }).click();
  await press(hot);
  const sender = (await nameOf(await senderOf('CRITICAL'))) ?? '';
  const toggle = app.page.getByRole('group', { name: `Faults for ${sender}` }).getByRole('switch', { name: crash });
  await toggle.click();
  await settled(toggle, true);
  await press(cool);
  const second = await nameOf(await senderOf('OK'));
  expect(second).toMatch(/^kapacitor-\d$/);
  expect(second).not.toBe(sender);
  await expect(window.sidebar.getByRole('link', { name: scenario })).toBeVisible();
});

test("the commands in the samples' README work in a terminal of the window", async ({ lab }) => {
  await lab.openDock('Terminals');
  await lab.maximiseDock();
  await lab.terminals.layOut('One');
  await lab.terminals.front('kapacitor-1');
  await lab.terminals.expectPrompt('kapacitor-1');
  let printed: readonly string[] = [];
  for (const command of readmeSection('Sample set-ups', 'resources/samples/README.md').commands) {
    printed = await lab.terminals.type('kapacitor-1', command);
    if (!command.startsWith('kapacitor show-topic')) expect(printed, command).toEqual([]);
  }
  expect(printed).toContainEqual(
    expect.stringMatching(/^shop:traffic +CRITICAL +shop:traffic is CRITICAL: \+103 % in five minutes/),
  );
  // Other tests use the same lab.
  for (const kind of ['tasks', 'topics']) await lab.terminals.type('kapacitor-1', `kapacitor delete ${kind} traffic`);
  await lab.terminals.layOut('All');
  await lab.restoreDock();
});
