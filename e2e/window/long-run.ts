/**
 * Runs the chaos test in the desktop app for an hour, visits every screen of the lab and of a connection, and prints the
 * memory. This is not part of the suite. Run `MEASUREMENTS=1 npx playwright test --project=measurements long-run`.
 */
import { readFileSync } from 'node:fs';
import { freshHome, removeHome } from '../fixtures/app-host.ts';
import { closeWindow, launchElectron, type ElectronApp } from '../fixtures/electron-app.ts';
import { test } from '../fixtures/estate-test.ts';
import { expect } from '../fixtures/app-test.ts';
import { labCommand, runningMembers } from '../fixtures/running-lab.ts';
import { FirstStart } from '../pages/first-start.ts';
import { OnCall } from '../pages/on-call.ts';
import { eachView } from '../pages/views.ts';

const minutes = Number(process.env['MINUTES'] ?? 60);
/** A visit to all screens takes much CPU, so only every third round has one. */
const roundsPerVisit = 3;

test.use({ trace: 'off' });

function residentMiB(pid: number): number {
  const [, kilobytes] = /VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? [];
  return Math.round(Number(kilobytes) / 1024);
}

/** Heaps are measured after a garbage collection. */
async function measure({ main, page }: ElectronApp, home: string): Promise<object> {
  const host = await main.evaluate(({ BrowserWindow }) => {
    process.getBuiltinModule('v8').queryObjects(Map);
    const pagePid = BrowserWindow.getAllWindows()[0].webContents.getOSProcessId();
    return { pid: process.pid, pagePid, heapBytes: process.memoryUsage().heapUsed };
  });

  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  const { usedSize } = await session.send('Runtime.getHeapUsage');
  const { nodes, jsEventListeners } = await session.send('Memory.getDOMCounters');
  await session.detach();

  return {
    main: { residentMiB: residentMiB(host.pid), heapMiB: host.heapBytes >> 20 },
    page: { residentMiB: residentMiB(host.pagePid), heapMiB: usedSize >> 20, nodes, jsEventListeners },
    members: (await runningMembers(home)).map(({ pid }) => residentMiB(pid)),
  };
}

async function visitScreens({ page }: ElectronApp): Promise<void> {
  for (const name of [/, connection/, /, lab/]) {
    await page.getByRole('tab', { name }).click();

    const views = [];
    for await (const view of eachView(page)) views.push(view);
    expect(views.length).toBeGreaterThan(5);
  }
}

test('memory during a long chaos test', async ({ start }) => {
  test.setTimeout((minutes + 15) * 60_000);
  const estate = await start({ members: 2, tasks: 45, firingTasks: 5, hosts: 3 });
  const home = freshHome();
  const app = await launchElectron(home, {});
  const { page } = app;
  const noteFailure = (error: unknown) => expect.soft(String(error)).toBe('');
  page.on('pageerror', noteFailure);
  page.setDefaultTimeout(60_000);

  try {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await new FirstStart(page).startLab();
    await page.getByRole('tab', { name: 'Home' }).click();
    await new OnCall(page).connect(estate);

    const startedMs = Date.now();
    for (let round = 0, elapsed = 0; elapsed < minutes; round++) {
      const stir = labCommand(home, 'stir', '--seed', String(round + 1)).catch(noteFailure);
      if (round % roundsPerVisit === 0) await visitScreens(app).catch(noteFailure);
      await stir;

      elapsed = (Date.now() - startedMs) / 60_000;
      console.log(`${elapsed.toFixed(1)} min`, JSON.stringify(await measure(app, home).catch(noteFailure)));
    }
  } finally {
    await closeWindow(app);
    await app.ended;
    removeHome(home);
  }
});
