/**
 * Measures how fast the app starts and how fast the palette responds. This is not part of the suite. Run
 * `MEASUREMENTS=1 npx playwright test --project=measurements start-up` on an otherwise idle computer.
 */
import { freshHome, removeHome } from '../fixtures/app-host.ts';
import { closeWindow, launchElectron } from '../fixtures/electron-app.ts';
import { expect, test } from '../fixtures/window-test.ts';

test.use({ hostKind: 'electron' });

/** Launches the desktop app, and returns the time from its process's creation until *Start lab* can be pressed. */
async function timeLaunch(home: string): Promise<number> {
  const app = await launchElectron(home, {});
  const usable = await app.page.waitForFunction(() => {
    const buttons = [...document.querySelectorAll('main button:enabled')];
    return buttons.some((button) => button.textContent.trim() === 'Start lab') && Date.now();
  });
  const usableAt = await usable.jsonValue();
  const createdAt = await app.main.evaluate(() => performance.timeOrigin);

  await closeWindow(app);
  await app.ended;
  return Number(usableAt) - createdAt;
}

test('the desktop app is usable within 2 s of a later launch', async () => {
  const home = freshHome();

  try {
    const firstMs = await timeLaunch(home);
    // Chromium writes its code cache during the second launch.
    await timeLaunch(home);
    const laterMs = await timeLaunch(home);

    console.log(`usable after ${firstMs.toFixed(0)} ms at first, and ${laterMs.toFixed(0)} ms later`);
    expect(laterMs).toBeLessThan(2_000);
  } finally {
    removeHome(home);
  }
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
