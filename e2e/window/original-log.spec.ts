/** An open log stream can stop an original, so this watches the streams at the server. */
import { someMember } from '../../electron/connections/testing/some-member.ts';
import { expect, test } from '../fixtures/app-test.ts';
import { connect } from '../pages/connect-wizard.ts';

test("an original's log is read only on request, and only while it is shown", async ({ fresh }) => {
  const server = await someMember('a', null);
  try {
    const { page, suspend } = await fresh();
    await connect(page, { name: 'old', addresses: [server.url], members: 1 });
    const tab = (name) => () => page.getByRole('tab', { name }).click();
    const endings = [
      tab('Commands'),
      () => page.getByRole('button', { name: 'Stop reading' }).click(),
      () => page.getByRole('button', { name: 'Close dock' }).click(),
      ...(suspend === null ? [] : [suspend]),
      () => page.reload(),
      () => page.getByRole('tablist').first().getByRole('tab', { selected: false }).first().click(),
    ];
    for (const end of endings) {
      await tab('Logs')();
      await expect(page.getByText('that server can stop sending alerts')).toBeVisible();
      await page.getByRole('button', { name: 'Read for a minute' }).click();
      await expect.poll(() => server.logReaders.size).toBe(1);
      await end();
      await expect.poll(() => server.logReaders.size).toBe(0);
    }
    expect(server.asked.filter((line) => line.includes('/logs'))).toEqual(
      endings.map(() => 'GET /kapacitor/v1preview/logs?lvl=error%2B'),
    );
  } finally {
    await server.stop();
  }
});
