/** Flips every fault switch by mouse and by keyboard, and looks for its effect outside the window. */
import type { Locator } from '@playwright/test';
import { labFetch } from '../fixtures/lab-fetch.ts';
import { clusterView } from '../fixtures/member-api.ts';
import { inboxOf, labCommand, runningMembers } from '../fixtures/running-lab.ts';
import { expect, test } from '../fixtures/window-test.ts';
import { settled } from '../pages/topology.ts';

/** Switches the fault on with the mouse and off with Space. `look` must find `broken`, and then `whole`. */
async function onAndOff<T>(toggle: Locator, look: () => Promise<T>, broken: T, whole: T): Promise<void> {
  await toggle.click();
  await settled(toggle, true);
  await expect.poll(look, { timeout: 60_000 }).toEqual(broken);
  await toggle.press('Space');
  await settled(toggle, false);
  await expect.poll(look, { timeout: 60_000 }).toEqual(whole);
}

const answerOf = (url: string, body: string): Promise<number | string> =>
  labFetch(url, { method: 'POST', body, signal: AbortSignal.timeout(1_000) }).then(
    ({ status }) => status,
    ({ name }) => (name === 'TimeoutError' ? 'silent' : 'refused'),
  );

test('the switches of a member and of the receiver change how they answer', async ({ lab }) => {
  const [{ api }] = await runningMembers(lab.home);
  const member = await lab.topology.faultsOf('kapacitor-1');
  const write = () => answerOf(`${api}/write?db=nobody`, 'm v=1');
  for (const [name, broken] of Object.entries({ Crash: 'refused', Freeze: 'silent', Stop: 'refused', 'No data': 503 }))
    await onAndOff(member.getByRole('switch', { name }), write, broken, 204);
  const inbox = await inboxOf(lab.home);
  // The inbox doesn't count a handler's test as an event.
  const send = () =>
    answerOf(`${inbox}/t/switches`, JSON.stringify({ id: 'testing switches:probe', time: new Date(), level: 'OK' }));
  for (const [name, broken] of Object.entries({ Slow: 'silent', Down: 'refused', Error: 503 }))
    await onAndOff(lab.topology.inboxFaults.getByRole('switch', { name }), send, broken, 200);
  await labCommand(lab.home, 'inbox', 'empty');
});

test('the switches of links change the links, and follow a command', async ({ lab }) => {
  const { page, topology } = lab;
  const [{ api }] = await runningMembers(lab.home);
  const faults = await topology.faultsOfLink('kapacitor-1', 'kapacitor-3');
  const link = topology.link('kapacitor-1', 'kapacitor-3');
  const drawn = async () => /cut|delay|loss/.exec(await link.getAttribute('aria-label'))?.[0];
  for (const name of ['Cut', 'Delay', 'Loss'])
    await onAndOff(faults.getByRole('switch', { name }), drawn, name.toLowerCase(), undefined);
  await labCommand(lab.home, 'fault', 'delay', 'kapacitor-1', 'kapacitor-3', '40ms', '--one-way');
  await faults.getByRole('button', { name: 'Delay: 40 ms towards 3' }).click();
  await page.getByRole('textbox', { name: 'Delay in ms' }).fill('70');
  await lab.story.click();
  await expect(link).toHaveAccessibleName(/70 ms/);

  await topology.faultsOf('kapacitor-2');
  const allAlive = async () => (await clusterView(api)).members.every(({ status }) => status === 'alive');
  await onAndOff(page.getByRole('switch', { name: 'Network partition' }), allAlive, false, true);
  await expect(faults.getByRole('switch', { name: 'Delay' })).toBeChecked();
});

test("with the terminals open at 1280 × 720, a member's switches are visible, and a fault moves none away", async ({
  lab,
}) => {
  const before = lab.page.viewportSize() ?? { width: 1_440, height: 900 };
  await lab.page.setViewportSize({ width: 1_280, height: 720 });
  await lab.openDock('Terminals');
  const faults = await lab.topology.faultsOf('kapacitor-2');
  await lab.topology.flip('kapacitor-2', 'No data');
  await expect(faults.getByRole('switch')).toHaveCount(5);
  for (const toggle of await faults.getByRole('switch').all()) await expect(toggle).toBeInViewport({ ratio: 1 });
  // An editor keeps its 15 lines too. Once the members notice the fault, its problem would stand above the script.
  await lab.topology.flip('kapacitor-2', 'No data');
  await lab.goTo('Tasks');
  await lab.tasks.choose('cpu_high');
  await lab.openDock('Terminals');
  const editor = lab.page
    .getByRole('region', { name: /^Script of / })
    .locator('.cm-scroller')
    .first();
  await expect.poll(() => editor.evaluate((box) => box.clientHeight)).toBeGreaterThanOrEqual(15 * 20);
  await lab.page.getByRole('button', { name: 'Close dock' }).click();
  await lab.page.setViewportSize(before);
});
