/** Times are absolute (local or UTC) or relative, as chosen in the settings. The zone is always visible. */
import { expect, test } from '../fixtures/window-test.ts';

test('every list shows times as chosen: local, UTC or relative; a reload keeps the choice', async ({ lab }) => {
  const { page } = lab;
  // Override the time zone, because this test needs local time to differ from UTC, and the computer may be set to UTC.
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setTimezoneOverride', { timezoneId: 'Asia/Kolkata' });
  await page.reload();
  await lab.runFromPalette('raise web-06', 'Raise an alert for web-06');
  await lab.runFromPalette('end web-06', 'End the alert for web-06');
  await lab.goTo('Settings');
  await lab.openDock('Commands');
  const status = page.getByRole('contentinfo', { name: 'Status' });
  const time = lab.commands.getByRole('time').last();
  const choose = (name: string | RegExp): Promise<void> => page.getByRole('radio', { name }).click();
  try {
    await expect(status).toContainText(/\d\d:\d\d:\d\d UTC\+5:30$/);
    const local = await time.innerText();
    await choose(/^UTC$/);
    await expect(status).toContainText(/\d\d:\d\d:\d\d UTC$/);
    const minutes = (text: string): number => Number(text.slice(0, 2)) * 60 + Number(text.slice(3, 5));
    expect((minutes(local) - minutes(await time.innerText()) + 1_440) % 1_440).toBe(330);

    await choose('Relative');
    await expect(time).toHaveText(/^(now|\d+ (s|min) ago)$/);
    await page.keyboard.down('Alt');
    await expect(time).toHaveText(/^\d\d:\d\d:\d\d$/);
    await page.keyboard.up('Alt');

    await page.reload();
    await expect(status).toContainText(/UTC$/);
    await expect(time).toHaveText(/^(now|\d+ (s|min) ago)$/);
  } finally {
    await choose(/^Local/);
    await choose('Absolute');
    await session.send('Emulation.setTimezoneOverride', { timezoneId: '' });
    await page.reload();
  }
});
