/**
 * Measures how fast the app starts and how fast the palette responds. This is not part of the suite. Run
 * `MEASUREMENTS=1 npx playwright test --project=measurements start-up` on an otherwise idle computer.
 */
import { expect, test } from '../fixtures/window-test.ts';
import { FirstStart } from '../pages/first-start.ts';

test('the first paint takes under 1 s, and the window is usable within 2 s', async ({ fresh }) => {
  const startedMs = performance.now();
  const { page } = await fresh();
  await page.waitForFunction(() => document.querySelector('main button') !== null);
  // This includes starting the host and the browser.
  const usableMs = performance.now() - startedMs;
  await expect(new FirstStart(page).start).toBeEnabled();
  const paint = await page.waitForFunction(
    () => performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? 0,
  );
  const paintMs = await paint.jsonValue();
  const bytes = await page.evaluate(() =>
    performance
      .getEntriesByType('resource')
      .filter((entry) => entry instanceof PerformanceResourceTiming)
      .reduce((sum, { name, decodedBodySize }) => sum + (name.endsWith('.js') ? decodedBodySize : 0), 0),
  );
  console.log(`first paint ${paintMs.toFixed(0)} ms, usable ${usableMs.toFixed(0)} ms, ${bytes} bytes of script`);
  expect.soft(paintMs).toBeLessThan(1_000);
  expect.soft(usableMs).toBeLessThan(2_000);
});

test('the palette shows its results within 100 ms', async ({ lab: { page } }) => {
  await page.keyboard.press('Control+k');
  const field = page.getByRole('dialog', { name: 'Command palette' }).getByRole('combobox');
  await field.click();
  const timer = await field.evaluateHandle((input) => ({
    ms: new Promise<number>((resolve) => {
      input.addEventListener('input', ({ timeStamp }) => {
        // Wait for two animation frames, because the second begins only after the first has been painted.
        requestAnimationFrame(() => requestAnimationFrame(() => resolve(performance.now() - timeStamp)));
      });
    }),
  }));
  await page.keyboard.insertText('cra');
  const ms = await timer.evaluate((started) => started.ms);
  await expect(page.getByRole('option').first()).toContainText('Crash');
  console.log(`palette ${ms.toFixed(0)} ms`);
  expect(ms).toBeLessThan(100);
});
