/** *Deploy to…* in a lab that follows a project. */
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '../fixtures/app-test.ts';
import { call } from '../fixtures/deployment.ts';
import { startMember } from '../fixtures/member-process.ts';
import { labCommand } from '../fixtures/running-lab.ts';
import { allowChanges, connect } from '../pages/connect-wizard.ts';
import { FirstStart } from '../pages/first-start.ts';
import { LabWindow } from '../pages/lab-window.ts';

const roomScript = (topic: string) =>
  `dbrp "house"."autogen"\nstream|from().measurement('room')|alert().crit(lambda: "celsius" > 30).topic('${topic}')\n`;

test("deploys one rule with its own handler, and leaves out the project's other files", async ({ fresh }) => {
  test.slow();
  const { page, home } = await fresh();
  await new FirstStart(page).startLab();
  const { tasks } = new LabWindow(page, home);

  using project = mkdtempDisposableSync(join(tmpdir(), 'kapacitor-project-'));
  for (const folder of ['tasks', 'handlers']) mkdirSync(join(project.path, folder));
  for (const id of ['cellar', 'shed']) {
    const handler = { id: `rule-${id}`, topic: id, kind: 'post', options: { url: `http://127.0.0.1:1/${id}` } };
    writeFileSync(join(project.path, 'tasks', `${id}.tick`), roomScript(id));
    writeFileSync(join(project.path, 'handlers', `${id}.json`), JSON.stringify(handler));
  }
  await labCommand(home, 'project', project.path);

  const staging = await startMember();
  const tabs = page.getByRole('tablist', { name: 'Labs and connections' }).getByRole('tab');
  try {
    await tabs.first().click();
    await connect(page, { name: 'house', addresses: [staging.api], members: 1 });
    await allowChanges(page);
    await tabs.nth(1).click();
    await tasks.showList();
    await page
      .getByRole('listbox', { name: 'Files' })
      .getByRole('option', { name: /cellar/ })
      .first()
      .click();
    await page.getByRole('button', { name: 'Folder', exact: true }).click();
    await page.getByRole('menuitem', { name: 'Deploy cellar to…' }).click();
    await page.getByRole('dialog', { name: 'Deploy cellar' }).getByLabel('Cluster').selectOption('house');
    await page.getByRole('button', { name: 'Review' }).click();
    await page.getByRole('button', { name: 'Roll out 2 changes' }).click({ timeout: 60_000 });
    await page.getByRole('button', { name: /^(Continue|Finish) now/ }).click();
    await expect(page.getByRole('button', { name: /^Roll back/ })).toBeHidden({ timeout: 60_000 });

    expect((await call(staging.api, 'GET', '/tasks')).tasks).toMatchObject([{ id: 'cellar', executing: true }]);
    expect((await call(staging.api, 'GET', '/alerts/topics')).topics.map(({ id }) => id)).not.toContain('shed');
    expect((await call(staging.api, 'GET', '/alerts/topics/cellar/handlers')).handlers).toMatchObject([
      { id: 'rule-cellar', options: { url: 'http://127.0.0.1:1/cellar' } },
    ]);
  } finally {
    await staging.stop();
  }
});
