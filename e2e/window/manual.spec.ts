/** The manual opens before any lab runs, from the app's own files. */
import { expect, test } from '../fixtures/app-test.ts';
import { FirstStart } from '../pages/first-start.ts';
import { LabWindow } from '../pages/lab-window.ts';

test('the palette opens the manual, and its links and pictures work', async ({ fresh }) => {
  const { page, home } = await fresh();
  await expect(new FirstStart(page).plan).toBeVisible();
  const address = page.url();
  await new LabWindow(page, home).runFromPalette('manual handlers', 'Manual: alert handlers');
  const manual = page.getByRole('dialog', { name: 'Manual' });
  await manual.getByRole('link', { name: '[[slack]]' }).click();
  await expect(manual.getByRole('heading', { name: '[[slack]]' })).toBeInViewport();
  await expect(manual.locator('[aria-current=page]')).toBeInViewport();
  await manual.getByRole('button', { name: 'Back', exact: true }).click();
  await expect(manual.getByRole('link', { name: '[[slack]]' })).toBeInViewport();
  expect(page.url()).toBe(address);

  await page.keyboard.press('Escape');
  await expect(manual).toBeHidden();
  await page.keyboard.press('F1');
  await expect(manual.getByRole('heading', { name: 'First steps' })).toBeVisible();
  await expect(manual.getByRole('article').getByRole('img').first()).toHaveJSProperty('naturalWidth', 1280);
});
