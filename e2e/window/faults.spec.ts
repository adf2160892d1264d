/** Tests undoing a crash, and healing all member and link faults at once. */
import { expect, test } from '../fixtures/window-test.ts';
import { clusterView } from '../fixtures/member-api.ts';
import { labFetch } from '../fixtures/lab-fetch.ts';
import { labCommand, runningMembers } from '../fixtures/running-lab.ts';
import { Past } from '../pages/past.ts';

test('a crash is undone from its note: the member restarts with the same identity', async ({ lab }) => {
  const before = (await runningMembers(lab.home))[2];
  if (before === undefined) throw new Error('the lab has three members');
  await lab.runFromPalette('crash 3', 'Crash kapacitor-3');
  await expect(lab.page.getByRole('button', { name: '1 fault, list' })).toBeVisible();
  await lab.note('You crashed kapacitor-3.').getByRole('button', { name: 'Undo' }).click();
  await expect(lab.note('kapacitor-3 has been restarted.')).toBeVisible();
  await expect(lab.page.getByRole('button', { name: 'Heal all faults' })).toBeHidden();
  await expect(lab.topology.member('kapacitor-3')).toHaveAccessibleName('kapacitor-3, alive', { timeout: 30_000 });
  const after = (await runningMembers(lab.home))[2];
  expect([after?.id, after?.api]).toEqual([before.id, before.api]);
  expect(after?.pid).not.toBe(before.pid);
  expect((await clusterView(before.api)).state).toBe('initialized');
});

test('a note covers no fact in the status bar, and no button of a screen or of the dock', async ({ lab }) => {
  await lab.runFromPalette('freeze 3', 'Freeze kapacitor-3');
  const note = lab.note('You froze kapacitor-3.').getByRole('status');
  // The note can appear before the status bar counts the fault, which moves the facts beside it.
  await expect(lab.page.getByRole('contentinfo')).toContainText('1 fault');
  // The note and the facts are measured at the same moment. Toasts appear in the same place on every screen.
  const { place, facts } = await note.evaluate((card) => {
    const { x, y, width, height, left, right } = card.getBoundingClientRect();
    const below = [...document.querySelectorAll('footer[aria-label="Status"] > *')].filter((fact) => {
      const at = fact.getBoundingClientRect();
      return fact.textContent !== '' && at.right > left && at.left < right;
    });
    return { place: { x, y, width, height }, facts: below.map((fact) => fact.textContent) };
  });
  expect(facts).toEqual([]);
  for (const screen of ['Topology', 'Alerts', 'Topics and handlers', 'Configuration'] as const) {
    await lab.goTo(screen);
    const covered = await lab.page
      .getByRole('main')
      .locator('button, a, input')
      .evaluateAll(
        (controls, { x, y, width, height }) =>
          controls.flatMap((control) => {
            const at = control.getBoundingClientRect();
            const [middleX, middleY] = [at.x + at.width / 2, at.y + at.height / 2];
            const isCovered = middleX > x && middleX < x + width && middleY > y && middleY < y + height;
            // The hit test excludes controls that are scrolled out of view.
            const isThere = document.elementsFromPoint(middleX, middleY).includes(control);
            return isCovered && isThere ? [control.textContent] : [];
          }),
        place,
      );
    expect(covered, screen).toEqual([]);
  }
  await lab.page.keyboard.press('Control+Shift+H');
});

test("a member's switches stay inside a low window", async ({ lab }) => {
  const before = lab.page.viewportSize() ?? { width: 1_440, height: 900 };
  await lab.page.setViewportSize({ width: 1_024, height: 480 });
  await lab.page.getByRole('button', { name: 'Close dock' }).click();
  await expect(await lab.topology.faultsOf('kapacitor-2')).toBeInViewport({ ratio: 1 });
  const [map, inspector] = [await lab.topology.map.boundingBox(), await lab.topology.inspector.boundingBox()];
  expect(map.x + map.width, 'the inspector covers the map').toBeLessThanOrEqual(inspector.x);
  await lab.page.keyboard.press('Escape');
  await lab.page.setViewportSize(before);
});

test('one undo reconnects an isolated member', async ({ lab }) => {
  await lab.topology.flip('kapacitor-3', 'Network partition');
  await expect(lab.page.getByRole('button', { name: '2 faults, list' })).toBeVisible();
  await lab.page.keyboard.press('Control+Z');
  await expect(lab.note('2 links are restored.')).toBeVisible();
  await expect(lab.page.getByRole('button', { name: 'Heal all faults' })).toBeHidden();
});

test('one key heals a crash, a freeze and a cut link', async ({ lab }) => {
  await lab.topology.cut('kapacitor-2', 'kapacitor-3');
  await expect(lab.topology.link('kapacitor-2', 'kapacitor-3')).toHaveAccessibleName(/cut both ways$/);
  await lab.topology.flip('kapacitor-1', 'Freeze');
  await lab.topology.flip('kapacitor-3', 'Crash');
  await expect(lab.page.getByRole('button', { name: '3 faults, list' })).toBeVisible();
  await lab.page.keyboard.press('Control+Shift+H');
  await expect(lab.note('3 faults healed.')).toBeVisible();
  await expect(lab.page.getByRole('button', { name: 'Heal all faults' })).toBeHidden();
  for (const name of ['kapacitor-1', 'kapacitor-2', 'kapacitor-3']) {
    await expect(lab.topology.member(name)).toHaveAccessibleName(`${name}, alive`, { timeout: 40_000 });
  }
  await expect(lab.topology.link('kapacitor-2', 'kapacitor-3')).toHaveAccessibleName(/(healthy|not yet)$/);
});

test('the headline names paused data and a disabled task, and one click on each gets the alert through', async ({
  lab,
}) => {
  const headline = lab.page.getByRole('status', { name: 'What is happening' });
  await labCommand(lab.home, 'data', 'pause');
  for (const { api } of await runningMembers(lab.home))
    await labFetch(`${api}/kapacitor/v1/tasks/cpu_high`, { method: 'PATCH', body: '{"status":"disabled"}' });
  await lab.page.getByRole('button', { name: 'Raise an alert' }).click();
  await expect(lab.ownFaults).toContainText('The sample data is paused');
  await lab.ownFaults.getByRole('button', { name: 'Resume the data' }).click();
  // Until every member has reported it, the sentence and its button are only about some of them.
  await expect(headline).toContainText(/The task cpu_high is disabled(?!.*\(on )/);
  await headline.getByRole('button', { name: 'Enable cpu_high' }).click();
  await expect(headline).toContainText('Alerts are getting through: CRITICAL cpu_high:web-03');
  await lab.page.getByRole('button', { name: 'End the alert' }).click();
  await expect(headline).toContainText('OK cpu_high:web-03');
});

test('a wrong clock and missing data reach the member, outlast its restart, and leave the window’s times true', async ({
  lab,
}) => {
  const [{ api }] = await runningMembers(lab.home);
  const member = lab.topology.member('kapacitor-1');
  const write = () => labFetch(`${api}/write?db=nobody`, { method: 'POST', body: 'm v=1' });
  const minutesAhead = async (): Promise<number> => {
    const { members, 'member-id': own } = await clusterView(api);
    return Math.round((Date.parse(members.find(({ id }) => id === own).since) - Date.now()) / 60_000);
  };
  for (const fault of ['No data', 'Wrong clock'] as const) await lab.topology.flip('kapacitor-1', fault);
  await expect.poll(async () => (await write()).status).toBe(503);
  await labCommand(lab.home, 'fault', 'crash', 'kapacitor-1');
  await labCommand(lab.home, 'fault', 'start', 'kapacitor-1');
  await expect(member).toHaveAccessibleName('kapacitor-1, alive, no data, clock 5 min ahead');
  expect([(await write()).status, await minutesAhead()]).toEqual([503, 5]);
  // Only kapacitor-1 is left to tell when the others died.
  for (const name of ['kapacitor-2', 'kapacitor-3']) await labCommand(lab.home, 'fault', 'crash', name);
  await expect(lab.topology.map).toContainText(/dead for [1-9] s/);
  await labCommand(lab.home, 'fault', 'heal');
  await expect(member).toHaveAccessibleName('kapacitor-1, alive');
  await expect.poll(async () => (await write()).status).toBe(204);

  // After a reload, the past is read from the members' log files.
  await lab.page.reload();
  await lab.beCalm();
  const past = new Past(lab.page);
  await past.enter();
  await lab.openDock('Logs');
  await past.goToLogLine('member is dead');
  await past.returnToLive.click();
});
