/**
 * Tests a lab that runs in another process, or whose host process was killed. The app reports the situation and
 * reconnects to the lab.
 */
import { until } from '../../member/io/testing/until.ts';
import { expect, test } from '../fixtures/app-test.ts';
import { freshHome, removeHome, startHost, type AppHost } from '../fixtures/app-host.ts';
import { run } from '../fixtures/lab-process.ts';
import { isRunning } from '../fixtures/processes.ts';
import { labCommand } from '../fixtures/running-lab.ts';
import { FirstStart } from '../pages/first-start.ts';
import { LabWindow } from '../pages/lab-window.ts';

let home = '';
test.beforeEach(() => {
  home = freshHome();
});
test.afterEach(async () => {
  // After a failed test the lab may still be running.
  await run('lab/kapacitor-lab.js', ['down'], { KAPACITOR_LAB_HOME: home });
  removeHome(home);
});

/** Starts a lab in the background. Returns the process that supervises it. */
async function upDetached(): Promise<number> {
  const up = await run('lab/kapacitor-lab.js', ['up', '--detach', '--ui', 'none'], { KAPACITOR_LAB_HOME: home });
  expect(up).toMatchObject({ code: 0 });
  const { pid }: { pid: number } = JSON.parse(await labCommand(home, 'status', '--json'));
  return pid;
}

test('a lab started with "up --detach" can be stopped and started from the window', async ({ fresh }) => {
  const supervisor = await upDetached();
  const app = await fresh(home);
  const first = new FirstStart(app.page);
  const window = new LabWindow(app.page, home);
  await expect(first.topology).toBeVisible();
  await window.stopLab();
  await expect(first.start).toBeVisible();
  await until(
    () => !isRunning(supervisor),
    10_000,
    () => `the process ${supervisor} has stopped its lab and still runs`,
  );
  await first.startLab();
  await expect(window.topology.member('kapacitor-3')).toHaveAccessibleName('kapacitor-3, alive');
  await app.close();
});

test('if the process that runs the lab is killed, the window says so, and shows the lab once it runs again', async ({
  fresh,
}) => {
  const supervisor = await upDetached();
  const app = await fresh(home);
  const window = new LabWindow(app.page, home);
  await expect(window.story).toContainText('All three members agree on membership.');
  process.kill(supervisor, 'SIGKILL');
  await expect(window.story).toContainText(/^This lab has stopped\. Its process exited \d+ s ago/);
  const another = await upDetached();
  await expect(window.story).toContainText('All three members agree on membership.');
  process.kill(another, 'SIGKILL');
  await app.page.getByRole('button', { name: 'Start the lab again' }).click();
  await expect(window.story).toContainText('All three members agree on membership.', { timeout: 30_000 });
  await app.close();
});

test('a page in the browser reconnects after its host was killed and restarted @browser-only', async () => {
  const app = await startHost('browser', home);
  const { page } = app;
  let again: AppHost | null = null;
  try {
    const window = new LabWindow(page, home);
    await new FirstStart(page).startLab();
    const { pid }: { pid: number } = JSON.parse(await labCommand(home, 'status', '--json'));
    process.kill(pid, 'SIGKILL');
    await expect(window.story).toContainText('Connection to the lab lost.');
    again = await startHost('browser', home);
    await page.getByRole('button', { name: 'Start the lab again' }).click();
    await expect(window.story).toContainText('All three members agree on membership.', { timeout: 30_000 });
  } finally {
    await again?.close();
    await app.close();
  }
});
