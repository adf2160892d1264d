/** A connection's first screen and *What if it fails?*, with two real members outside any lab. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { call } from '../fixtures/deployment.ts';
import { startMember } from '../fixtures/member-process.ts';
import { expect, test } from '../fixtures/app-test.ts';
import { connect } from '../pages/connect-wizard.ts';

const script = `stream|from().measurement('m')|alert().crit(lambda: "v" > 0).topic('infra')`;
const task = { id: 'disk', type: 'stream', status: 'enabled', dbrps: [{ db: 'd', rp: 'r' }], script };

test('a task on one member is a problem and a loss, and the other owner can be tested', async ({ fresh }) => {
  test.slow();
  const [first, second] = await Promise.all([startMember(), startMember()]);
  try {
    const path = join(first.dir, 'pages.log');
    await call(first.api, 'POST', '/cluster/members', { rpc: second.rpc });
    await call(first.api, 'POST', '/alerts/topics/infra/handlers', { id: 'pager', kind: 'log', options: { path } });
    await call(first.api, 'POST', '/tasks', task);
    const { page } = await fresh();
    await connect(page, { name: 'eu', addresses: [first.api], members: 2 }, () =>
      page.getByRole('switch', { name: 'Read-only' }).click(),
    );
    const inspector = page.getByRole('complementary', { name: 'Inspector' });
    // For its first minute, a difference is only a note.
    await expect(inspector.getByRole('list', { name: 'Problems' })).toContainText('1 task runs on fewer members', {
      timeout: 150_000,
    });
    await expect(page.getByRole('tab', { name: /^eu/ }).locator('[data-verdict="at-risk"]')).toBeVisible();

    await page.locator('[data-member="127.0.0.1"]').click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'What if it fails?' }).click();
    await expect(inspector).toContainText('Pages could be lost if 127.0.0.1 failed.');
    await expect(inspector).toContainText('No other member runs disk.');

    await call(second.api, 'POST', '/tasks', task);
    await expect(async () => {
      for (const { api } of [first, second])
        await fetch(`${api}/kapacitor/v1/write?db=d&rp=r`, { method: 'POST', body: 'm v=0' });
      await inspector.getByRole('button', { name: 'Ask again' }).click();
      await expect(inspector).toContainText('You would still be paged if 127.0.0.1 failed.', { timeout: 3_000 });
    }).toPass();
    await inspector.getByRole('button', { name: 'Send 1 test page' }).click();
    await expect(inspector).toContainText(/pager of infra, from 127\.0\.0\.1:\d+: sent\./);
    expect(readFileSync(path, 'utf8').match(/(?<="level":")\w+/g)).toEqual(['CRITICAL', 'OK']);
  } finally {
    await Promise.all([first.stop(), second.stop()]);
  }
});
