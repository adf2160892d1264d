/** A connection to two of InfluxData's servers, whose answers are recorded. */
import { recordedOriginals } from '../../electron/connections/testing/recorded-originals.ts';
import { expect, test } from '../fixtures/app-test.ts';
import { connect } from '../pages/connect-wizard.ts';

test('originals open on what is broken, and their rules have names and a history', async ({ fresh }) => {
  test.slow();
  const { servers, stop } = await recordedOriginals();
  try {
    const { page } = await fresh();
    await connect(page, { name: 'old', addresses: servers.map(({ url }) => url), members: 2 }, () =>
      page.getByRole('switch', { name: 'Read-only' }).click(),
    );
    const [problems, main] = [page.getByRole('list', { name: 'Problems' }), page.getByRole('main')];
    const open = (name: string) => page.getByRole('link', { name }).click();
    await test.step('the first screen', async () => {
      for (const text of ['Queue age', 'dead', 'writes_lost', 'lonely', 'no subscription', 'fails to send'])
        await expect(problems).toContainText(text);
      await page.getByRole('tab', { name: 'Details' }).click();
      await expect(page.getByRole('list', { name: 'Servers' })).toContainText('1.5.4');
      await expect(page.getByRole('list', { name: 'Receivers' })).toContainText('Slack');
      await expect(page.getByRole('tab', { name: 'Timeline' })).toHaveCount(0);
      await page.getByRole('button', { name: 'What if it fails?' }).first().click();
      await expect(main).toContainText('These tasks would stop: lonely.');
      await page.getByRole('button', { name: 'Done' }).click();
      await page.getByRole('tab', { name: 'Problems' }).click();
      const problem = problems.locator('> li > details', { hasText: 'Queue age' }).first();
      if ((await problem.getAttribute('open')) === null) await problem.locator('> summary').click();
      await problem.getByRole('button', { name: 'Queue age' }).click();
      await expect(page.getByRole('heading', { name: 'Queue age', level: 1 })).toBeVisible();
    });
    await test.step('a rule with an open alert is firing', async () => {
      await open('Tasks');
      await expect(page.getByRole('row', { name: /^CPU high/ })).toContainText('Critical');
    });
    await test.step('names and the history', async () => {
      await open('Topics and handlers');
      await expect(main).toContainText('CPU high');
      await expect(main).not.toContainText('chronograf-v1-');
      await open('Alerts');
      await page.getByRole('tab', { name: 'History' }).click();
      await expect(page.getByRole('row', { name: /Raised by CPU high/ })).toHaveCount(2);
    });
    await test.step('Slack takes a test without a change', async () => {
      await open('Configuration');
      await page.getByRole('button', { name: /^Slack/ }).click();
      await page.getByRole('button', { name: 'Send a test message…' }).click();
      await page.getByRole('button', { name: 'Send a test message', exact: true }).click();
      await expect(main).toContainText(/The test failed on .*404/);
      await page.getByRole('button', { name: 'Add a service' }).click();
      await expect(page.getByRole('menuitem', { name: /^New (Slack|Discord)/ })).toHaveText(['New Slack']);
      await page.keyboard.press('Escape');
    });
    await test.step('the tasks of a server that has died are named', async () => {
      servers[0].stop();
      await open('Topology');
      await expect(problems).toContainText('1 task runs nowhere else: lonely', { timeout: 60_000 });
    });
    expect(servers.flatMap(({ asked }) => asked).filter((line) => line.includes('/logs'))).toEqual([]);
  } finally {
    stop();
  }
});
