/** Tests what the window says about rules that a connection's member has from its `[load]` folder. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test as base } from '../fixtures/app-test.ts';
import { startMember } from '../fixtures/member-process.ts';
import { connect } from '../pages/connect-wizard.ts';

const script = (crit: number): string =>
  `dbrp "telegraf"."autogen"\nstream|from().measurement('disk')|alert().crit(lambda: "used" > ${crit}).topic('infra')\n`;

const test = base.extend<{ readonly api: string }>({
  api: async ({ hostKind: _anyHost }, use) => {
    const dir = mkdtempSync(join(tmpdir(), 'load-'));
    mkdirSync(join(dir, 'tasks'));
    for (const id of ['disk_full', 'swap_full']) writeFileSync(join(dir, 'tasks', `${id}.tick`), script(90));

    const member = await startMember({ environment: { KAPACITOR_LOAD_ENABLED: 'true', KAPACITOR_LOAD_DIR: dir } });
    await use(member.api);
    await member.stop();
    rmSync(dir, { recursive: true });
  },
});

test('an edit of a loaded rule is said to last, and a deleted one has a note with its way back', async ({
  fresh,
  api,
}) => {
  const edit = { script: script(80), restart: true };
  await fetch(`${api}/kapacitor/v1/tasks/disk_full`, { method: 'PATCH', body: JSON.stringify(edit) });
  await fetch(`${api}/kapacitor/v1/tasks/swap_full`, { method: 'DELETE' });

  const { page } = await fresh();
  await connect(page, { name: 'prod', addresses: [api], members: 1 });
  await page.getByRole('link', { name: 'Topology' }).click();
  await page.getByText(/^\d+ notes?$/).click();
  await page
    .getByRole('list', { name: 'Notes' })
    .getByText(/task swap_full stays deleted/)
    .click();
  await expect(page.getByText(/add an empty line to .*swap_full\.tick on each member/)).toBeVisible();

  await page.getByRole('link', { name: 'Tasks' }).click();
  await page.getByText('disk_full', { exact: true }).first().click();
  await expect(page.getByText(/disk_full\.tick\. A change made here lasts until that file changes/)).toBeVisible();
  await expect(page.getByText(/next reload will undo/)).toHaveCount(0);
});
