/**
 * Tests presenting a lesson: showing notes in a second window, advancing with a single key, and cutting links by hand.
 */
import type { Page } from '@playwright/test';
import { expect, test } from '../fixtures/window-test.ts';

/** Cuts the link between two members by dragging the mouse across it. */
async function cutAcross(page: Page, a: string, b: string): Promise<void> {
  const middleOf = async (name: string): Promise<{ x: number; y: number }> => {
    const box = await page.getByRole('button', { name: new RegExp(`^${name}, `) }).boundingBox();
    if (box === null) throw new Error(`${name} is not on the map`);
    return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  };
  const [from, to] = [await middleOf(a), await middleOf(b)];
  const [x, y, length] = [(from.x + to.x) / 2, (from.y + to.y) / 2, Math.hypot(to.x - from.x, to.y - from.y)];
  const aside = { x: (40 * (to.y - from.y)) / length, y: (-40 * (to.x - from.x)) / length };
  await page.mouse.move(x + aside.x, y + aside.y);
  await page.mouse.down();
  await page.mouse.move(x - aside.x, y - aside.y, { steps: 5 });
  await page.mouse.up();
}

// This test sees the window as most people do.
test.use({ motion: 'no-preference' });

test('notes follow the lesson, Space continues, and what was broken by hand does not disturb the next step @browser', async ({
  lab,
  hostKind,
}) => {
  const { page, player } = lab;
  await player.run('Failover', 'Present');
  await player.expectFulfilled('All members agree', 60_000);
  const notes = await player.openNotes();
  await expect(notes.getByRole('heading', { name: 'All members agree' })).toBeVisible();
  await expect(notes.getByLabel('Notes', { exact: true })).toContainText('Owners are chosen for each topic');

  await page.keyboard.press('Space');
  await player.expectFulfilled('Raise an alert', 60_000);
  await expect(notes.getByRole('heading', { name: 'Raise an alert' })).toBeVisible();

  await cutAcross(page, 'kapacitor-1', 'kapacitor-2');
  const cut = page.getByRole('button', { name: 'Link kapacitor-1 to kapacitor-2, cut both ways' });
  await expect(cut).toBeVisible();
  await expect(player.card).toContainText('You changed the lab');
  await page.getByRole('button', { name: /^kapacitor-3, / }).click();
  await expect(page.getByRole('group', { name: 'Faults for kapacitor-3' })).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('switch')).toHaveCount(0);

  await page.keyboard.press('Space');
  await player.expectFulfilled('Crash the first owner', 90_000);
  await expect(cut).toBeHidden();
  await page.keyboard.press('r');
  await expect(player.next).toHaveAttribute('aria-disabled', 'true');
  await player.expectFulfilled('Crash the first owner', 90_000);

  await notes.getByRole('button', { name: 'Next step' }).click();
  await player.expectFulfilled('Exactly one delivery', 60_000);
  await notes.close();
  await page.keyboard.press('ArrowLeft');
  await player.expectFulfilled('Crash the first owner', 90_000);
  // The desktop app fills the screen with its window. desktop-keys.spec.ts tests that.
  if (hostKind === 'browser') expect(await page.evaluate(() => document.fullscreenElement !== null)).toBe(true);
  await player.card.getByRole('button', { name: 'Leave scenario' }).click();
  await page.getByRole('button', { name: 'Heal all and leave' }).click();
  await expect(player.card).toBeHidden();
  await lab.goTo('Scenarios');
  await player.openRow('Failover');
  await expect(page.getByRole('main', { name: 'Scenarios' })).toContainText(/Left \d+ s ago at step 3 of 5/);
});
