/**
 * Measures how smoothly the UI runs while, every second, three members receive 20,000 points and raise 200 alerts. Each
 * screen is measured for the same length of time. This is not a test and not part of the suite. Run `MEASUREMENTS=1 npx
 * playwright test --project=measurements` on an otherwise idle computer. `LOAD_MINUTES` sets the duration, which
 * defaults to 5. The members run at the lowest priority, unless `EQUAL_PRIORITY` is set.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import type { CDPSession } from '@playwright/test';
import { screenNames, type LabWindow } from '../pages/lab-window.ts';
import { write } from '../fixtures/member-api.ts';
import { descendantsLike } from '../fixtures/processes.ts';
import { inboxOf, runningMembers } from '../fixtures/running-lab.ts';
import { described, measure, type Measured } from '../fixtures/frames.ts';
import { defineLoadTask, everyBatch, pointsPerBatch } from '../fixtures/load.ts';
import { expect, test } from '../fixtures/window-test.ts';

const minutes = Number(process.env['LOAD_MINUTES'] ?? 5);

test('every screen under load', async ({ lab, runningApp }) => {
  test.setTimeout((minutes + 6) * 60_000);
  const { page } = lab;
  const session = await page.context().newCDPSession(page);
  const members = await runningMembers(lab.home);
  await defineLoadTask(members, `${await inboxOf(lab.home)}/t/load`);
  const apis = members.map(({ api }) => api);
  const load = everyBatch((lines) => write(apis, lines));

  // On a computer with few cores, the members must not take CPU time away from the UI.
  if (process.env['EQUAL_PRIORITY'] === undefined) for (const { pid } of members) lowerPriority(pid);

  await visitAll(lab, 500);
  const [host = runningApp.pid] = descendantsLike(runningApp.pid, /browser\.js/);
  const heaps = [await heapText(session)];
  const before = { alerts: await delivered(lab), cpu: cpuSeconds(host), ms: performance.now(), batches: load.sent() };
  const measured = await visitAll(lab, (minutes * 60_000) / screenNames.length);
  const seconds = (performance.now() - before.ms) / 1_000;
  const cpu = (cpuSeconds(host) - before.cpu) / seconds;
  const rate = (load.sent() - before.batches) / seconds;
  const alerts = ((await delivered(lab)) - before.alerts) / seconds;
  heaps.push(await heapText(session));
  // The heap grows at first, while lists fill up and code is compiled. A second round shows whether it levels off.
  await visitAll(lab, 120_000 / screenNames.length);
  heaps.push(await heapText(session));
  await load.stop();

  for (const [screen, { frames, firstSecond, shift }] of measured) {
    console.log(
      `${screen.padEnd(22)} ${described(frames)}, shift ${shift.toFixed(3)}; first second ${described(firstSecond)}`,
    );
  }
  const all = [...measured.values()].flatMap(({ frames }) => frames);
  console.log(`all screens            ${described(all)}`);
  console.log(`heap before, after, and two minutes later: ${heaps.join(', ')}`);
  console.log(`host ${(cpu * 100).toFixed(1)} % of a core`);
  console.log(`${Math.round(rate * pointsPerBatch)} points/s written, ${Math.round(alerts)} alerts/s delivered`);
  expect(all.length).toBeGreaterThan(0);
});

async function visitAll(lab: LabWindow, eachMs: number): Promise<Map<string, Measured>> {
  const measured = new Map<string, Measured>();
  for (const screen of screenNames) {
    await lab.goTo(screen);
    measured.set(screen, await measure(lab.page, eachMs));
  }
  return measured;
}

/** The number of alerts that the inbox has received, according to the status bar. */
async function delivered({ page }: LabWindow): Promise<number> {
  const text = await page
    .getByRole('contentinfo')
    .getByText(/^Inbox \d/)
    .innerText();
  return Number(text.replaceAll(/\D/g, ''));
}

function lowerPriority(pid: number): void {
  setPriority(pid, constants.priority.PRIORITY_LOW);
  // `setPriority` is not enough. Linux first divides CPU time between process sessions (autogroups), and each member
  // runs in its own session.
  const session = `/proc/${pid}/autogroup`;
  if (existsSync(session)) writeFileSync(session, String(constants.priority.PRIORITY_LOW));
}

interface HeapSnapshot {
  readonly snapshot: { readonly meta: { readonly node_fields: string[]; readonly node_types: [string[]] } };
  /**
   * All heap objects in one flat list. Each object takes up `node_fields.length` numbers. The first of these is the
   * object's type, as an index into `node_types[0]`.
   */
  readonly nodes: number[];
}

/** The size of the page's heap, and how much of it is the page's data. The rest is mostly code that V8 has compiled. */
async function heapText(session: CDPSession): Promise<string> {
  await session.send('HeapProfiler.collectGarbage');
  const { usedSize } = await session.send('Runtime.getHeapUsage');
  let json = '';
  const take = ({ chunk }: { readonly chunk: string }): void => void (json += chunk);
  session.on('HeapProfiler.addHeapSnapshotChunk', take);
  await session.send('HeapProfiler.takeHeapSnapshot');
  session.off('HeapProfiler.addHeapSnapshotChunk', take);
  const { snapshot, nodes } = JSON.parse(json) as HeapSnapshot;
  const { node_fields: fields, node_types: types } = snapshot.meta;
  const size = fields.indexOf('self_size');
  let data = 0;
  for (let at = 0; at < nodes.length; at += fields.length)
    if (!/^(code|native)$/.test(types[0][nodes[at] ?? 0] ?? '')) data += nodes[at + size] ?? 0;
  return `${(usedSize / 1e6).toFixed(1)} MB (data ${(data / 1e6).toFixed(1)})`;
}

/** A process's CPU time, which Linux counts in hundredths of a second. */
function cpuSeconds(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
  return (Number(fields[11]) + Number(fields[12])) / 100;
}
