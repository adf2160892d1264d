/**
 * Opens every screen for both a lab and a connection. `e2e/silent.spec.ts` runs this test without a network, so it must
 * work offline.
 */
import { expectToFit } from '../fixtures/huge-text.ts';
import { labCommand, runningMembers } from '../fixtures/running-lab.ts';
import { expect, test } from '../fixtures/app-test.ts';
import { connect } from '../pages/connect-wizard.ts';
import { FirstStart } from '../pages/first-start.ts';
import { eachView } from '../pages/views.ts';

test('every screen of a lab and of a connection works', async ({ fresh }) => {
  const { page, home } = await fresh();
  await new FirstStart(page).startLab();

  const openAll = async (): Promise<number> => {
    let opened = 0;
    for await (const view of eachView(page)) {
      await expect(page.getByText(/could not be|went wrong/), view).toHaveCount(0);
      opened += 1;
    }
    return opened;
  };
  expect(await openAll()).toBeGreaterThan(12);
  const [member] = await runningMembers(home);
  await page.getByRole('tab', { name: 'Home' }).click();
  await connect(page, { name: 'elsewhere', addresses: [member?.api ?? ''], members: 3 });
  expect(await openAll()).toBeGreaterThan(6);
});

test('every toolbar fits a window of 1280 by 720 while a fault is active', async ({ fresh }) => {
  const { page, home } = await fresh();
  await page.setViewportSize({ width: 1_280, height: 720 });
  await new FirstStart(page).startLab();
  await labCommand(home, 'fault', 'cut', 'kapacitor-1', 'kapacitor-2');
  await expect(page.getByRole('button', { name: 'Heal all faults' })).toBeInViewport({ ratio: 1 });
  for await (const view of eachView(page))
    await test.step(view, () => expectToFit(page.locator('[data-region=header], [data-region=header] > :last-child')));
});
