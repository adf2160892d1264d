/**
 * A read-only connection offers no way to change anything. A production connection requires the user to type the
 * cluster's name before a change. The shared lab serves as the remote cluster.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import type { AppHost } from '../fixtures/app-host.ts';
import { expectNoViolation } from '../fixtures/axe.ts';
import { kapacitor } from '../fixtures/lab-process.ts';
import { runningMembers } from '../fixtures/running-lab.ts';
import { expect, test } from '../fixtures/window-test.ts';
import { allowChanges, connect, markAsProduction } from '../pages/connect-wizard.ts';
import { LabWindow } from '../pages/lab-window.ts';
import { eachView } from '../pages/views.ts';

test.use({ trace: 'off' });

const id = 'e2e_guarded';
const scriptFor = (measurement: string): string =>
  `dbrp "rooms"."autogen"\nstream|from().measurement('${measurement}')`;
const apisOf = async (home: string): Promise<readonly string[]> => (await runningMembers(home)).map(({ api }) => api);

// Leave the task off the third member, so that the members differ and the app has something it could offer to fix.
test.beforeEach(async ({ lab }) => {
  const body = JSON.stringify({ id, script: scriptFor('before'), status: 'enabled' });
  for (const api of (await apisOf(lab.home)).slice(0, 2))
    expect((await fetch(`${api}/kapacitor/v1/tasks`, { method: 'POST', body })).status).toBe(200);
});

test.afterEach(async ({ lab }) => {
  for (const api of await apisOf(lab.home)) await kapacitor(api, 'delete', 'tasks', id);
});

async function connectTo(lab: LabWindow, { page, home }: AppHost): Promise<LabWindow> {
  await connect(page, { name: 'prod-eu', addresses: (await apisOf(lab.home)).slice(0, 1), members: 3 });
  const remote = new LabWindow(page, home);
  await expect(remote.sidebar.getByRole('link', { name: /, alive$/ })).toHaveCount(3);
  return remote;
}

const verbs = [
  'Actions for|Add|Apply|Bring|Change|Crash|Create(?! a lab)|Cut|Define|Delete|Disable|Enable|Freeze|Heal|Import|Isolate|Make',
  'Mark|More for|New handler|New rule|Record|Reload|Remove|Roll back|Roll out \\d+|Save(?! as)|Send|Set|Start|Stop|Use',
].join('|');

function changingActions(page: Page): Locator {
  const named = { name: new RegExp(`^(${verbs})\\b`), disabled: false };
  return page.getByRole('button', named).or(page.getByRole('link', named)).or(page.getByRole('option', named));
}

test('every screen of a read-only connection offers no change, and passes axe', async ({ lab, fresh }) => {
  const { page, sidebar } = await connectTo(lab, await fresh());
  await sidebar
    .getByRole('link', { name: /, alive$/ })
    .first()
    .click();
  await expect(page.getByRole('button', { name: 'Copy ID' })).toBeVisible();
  await expect(changingActions(page)).toHaveCount(0);
  await page
    .getByRole('button', { name: /^Link / })
    .first()
    .press('Enter');
  await expect(page.getByText('Each direction')).toBeVisible();
  for await (const view of eachView(page)) {
    expect.soft(await changingActions(page).allTextContents(), view).toEqual([]);
    await expectNoViolation(page, view);
  }
  await page.getByRole('button', { name: 'Command palette' }).click();
  await expect(page.getByRole('option', { name: id })).toHaveCount(1);
  await expect(changingActions(page)).toHaveCount(0);
});

test('production asks once before a task is redefined, and its tab returns after a restart', async ({ lab, fresh }) => {
  const app = await fresh();
  const remote = await connectTo(lab, app);
  const { page, tasks } = remote;
  await page.getByRole('link', { name: 'Load', exact: true }).click();
  await expect(page.getByRole('list', { name: 'Costliest rules' })).toContainText('saved');
  await markAsProduction(page);
  await expect(page.getByRole('tab', { name: 'prod-eu, production, read-only' })).toBeVisible();
  await allowChanges(page);
  await remote.goTo('Tasks');
  await tasks.choose(id);
  await expect(changingActions(page)).not.toHaveCount(0);
  await tasks.write(id, scriptFor('after'));

  const apis = (await apisOf(lab.home)).slice(0, 2);
  const expectRunning = async (measurement: string): Promise<void> => {
    for (const api of apis) {
      const task: unknown = await (await fetch(`${api}/kapacitor/v1/tasks/${id}`)).json();
      expect(task).toMatchObject({ executing: true, script: expect.stringContaining(measurement) });
    }
  };
  const define = tasks.save;
  const dialog = page.getByRole('alertdialog', { name: `Change ${id} in prod-eu?` });
  await define.click();
  await expect(dialog.getByRole('region', { name: 'Script' })).toContainText(/removed: .*before.*added: .*after/);
  for (const api of apis) await expect(dialog).toContainText(`:${new URL(api).port} define ${id}`);
  await expect(dialog).not.toContainText(`disable ${id}`);
  await expectNoViolation(page, 'confirmation');
  await dialog.getByRole('textbox').fill('prod-us');
  await expect(dialog.getByRole('button', { name: 'Send the change' })).toBeDisabled();
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await expectRunning('before');
  await define.click();
  await dialog.getByRole('textbox').fill('prod-eu');
  await dialog.getByRole('button', { name: 'Send the change' }).click();
  await expect(remote.note(`${id} is saved on two members.`)).toBeVisible();
  await expectRunning('after');

  // The command shown for changing an option must work in a terminal, so it contains the member's
  // address and quotes the value.
  await remote.goTo('Configuration');
  await page.getByRole('button', { name: 'Add a service' }).click();
  await page.getByRole('menuitem', { name: 'Mail' }).click();
  await page.getByRole('switch', { name: 'enabled' }).click();
  await page.getByRole('button', { name: /more options/ }).click();
  await page.getByRole('textbox', { name: 'username' }).fill("it's");
  await page.getByRole('button', { name: 'Review 1 change' }).click();
  await page.getByRole('button', { name: /^Save on / }).click();
  const confirmation = page.getByRole('alertdialog', { name: 'Confirm a change in production' });
  await expect(confirmation).toContainText(
    /curl -X POST http:\S+\/config\/smtp\/ -d '\{"set":\{"username":"it'\\''s"\}\}'/,
  );
  await confirmation.getByRole('button', { name: 'Cancel' }).click();

  await expect.poll(() => readFileSync(join(app.home, 'settings.json'), 'utf8')).toContain('"screen":"configuration"');
  await app.close();
  const again = await fresh(app.home);
  await expect(again.page.getByRole('tab', { name: 'prod-eu, production', selected: true })).toBeVisible();
  await expect(again.page.getByRole('main', { name: 'Configuration' })).toBeVisible();
});
