/**
 * Compares what a connection shows with what the members' API says, on an estate of production size. It needs a computer
 * that is not overloaded: `MEASUREMENTS=1 npx playwright test estate-truth --project=measurements`.
 */
import { expectNoViolation } from '../fixtures/axe.ts';
import { expectLightAtRest, expectTruthAcrossReconnect, test } from '../fixtures/estate-test.ts';
import { pointOf, usualEstate } from '../fixtures/estate.ts';
import { kapacitor } from '../fixtures/lab-process.ts';
import { originalKapacitord, withoutOriginal } from '../fixtures/secured-member.ts';
import { expect } from '../fixtures/app-test.ts';
import { Keyboard } from '../pages/keyboard.ts';
import { compareMembers } from '../pages/views.ts';
import { OnCall } from '../pages/on-call.ts';

for (const areOriginals of [false, true]) {
  test(`the numbers are those of the API, and cost little, with ${areOriginals ? 'originals' : 'ours'}`, async ({
    fresh,
    start,
  }) => {
    test.skip(areOriginals && originalKapacitord === '', withoutOriginal);
    test.slow();
    const size = areOriginals ? { ...usualEstate, members: 2, program: originalKapacitord } : usualEstate;
    const estate = await start(size);
    const { page } = await fresh();
    await expectTruthAcrossReconnect(page, estate, size);
    const onCall = new OnCall(page);
    const views = [
      'Topics and handlers',
      'Topology',
      'Alerts/Firing',
      'Tasks/Health',
      'Tasks/Scripts',
      'Tasks/Differences',
    ];
    for (const [screen = '', view] of views.map((name) => name.split('/'))) {
      if (view === 'Health') await onCall.openTasks();
      else if (view === 'Scripts')
        await onCall.health
          .getByRole('row', { name: /^check_/ })
          .first()
          .click();
      else if (view === 'Differences') await compareMembers(page);
      else await (view === undefined ? onCall.link(screen).click() : onCall.open(screen, view));
      // This view reads everything once, and is at rest after that.
      if (view === 'Differences')
        await expect(page.getByRole('button', { name: 'Compare again' })).toBeEnabled({ timeout: 120_000 });
      await page.waitForTimeout(3_000);
      await expectLightAtRest(page, estate, view ?? screen, 12);
    }
  });
}

test('alerts are found, acknowledged, silenced and cleared by keyboard', async ({ fresh, start }) => {
  const estate = await start({ members: 2, tasks: 8, firingTasks: 4, hosts: 3 });
  const { page } = await fresh();
  const [onCall, keys] = [new OnCall(page), new Keyboard(page)];
  await onCall.connect(estate);
  await onCall.allowChanges();
  const pick = async (id: string): Promise<void> => {
    await keys.write(onCall.search, id);
    await expect(onCall.inspector.getByRole('heading', { level: 2 })).toHaveText(id);
    await keys.reach(onCall.firing);
    await keys.press('End');
  };
  await keys.activate(onCall.link('Alerts'));

  await test.step('acknowledge', async () => {
    await pick('check_001:web-2');
    await expect(onCall.inspector).toContainText('delivered at');
    await keys.press('a');
    await expect(onCall.firing.getByText(/^Acknowledged by/)).toBeVisible();
    await expectNoViolation(page, 'Firing');
  });
  await test.step('a silence holds a new level back until it is ended', async () => {
    await pick('check_002:web-0');
    await keys.press('s');
    await expect(page.getByText('Matches 1 firing alert')).toBeVisible();
    await keys.write(page.getByLabel('Reason'), 'new disk');
    await expectNoViolation(page, 'a new silence');
    await keys.press('ControlOrMeta+s');
    await expect(onCall.silences.getByRole('row', { name: /new disk/ })).toContainText('1 silenced');
    const listed = async () => (await kapacitor(estate.members[1]?.api ?? '', 'silence', 'list')).stdout;
    await expect.poll(listed).toMatch(/active .*id:check_002:web-0 .*new disk/);
    await estate.write([pointOf(2, 0, 99), pointOf(2, 1, 99)]);
    await expect.poll(() => estate.received).toContain('check_002:web-1=CRITICAL');
    expect(estate.received).not.toContain('check_002:web-0=CRITICAL');
    await keys.reach(onCall.silences);
    await keys.press('End');
    await keys.press('Enter');
    await keys.activate(page.getByRole('button', { name: 'End now' }));
    await expect.poll(() => estate.received).toContain('check_002:web-0=CRITICAL');
  });
  await test.step('clear', async () => {
    await keys.choose(page.getByRole('tablist', { name: 'Views' }), onCall.view('Firing'), 'ArrowLeft');
    await keys.press('Enter');
    await pick('check_003:web-1');
    await keys.press('Delete');
    await keys.activate(page.getByRole('button', { name: 'Set to OK' }));
    await expect(onCall.view('Firing 11')).toBeVisible();
    await expect.poll(() => estate.received).toContain('check_003:web-1=OK');
  });
  await test.step('the table of tasks leads to the broken script', async () => {
    await keys.activate(onCall.link('Tasks'));
    await expect(onCall.health.getByRole('row').nth(2)).toContainText('usde');
    await keys.reach(onCall.health);
    await keys.press('Home');
    await keys.press('ArrowDown');
    await expectNoViolation(page, 'Health');
    await keys.press('Enter');
    await expect(page.getByRole('textbox', { name: 'field' })).toHaveValue('"usde"');
  });
});
