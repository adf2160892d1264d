/** Records data, replays it into a task, and compares the alerts of two versions of its script. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { kapacitor } from '../fixtures/lab-process.ts';
import { labCommand, labFolder, runningMembers } from '../fixtures/running-lab.ts';
import { expect, test } from '../fixtures/window-test.ts';

const folder = mkdtempSync(join(tmpdir(), 'kapacitor-recordings-'));
test.afterAll(() => rmSync(folder, { recursive: true, force: true }));

test('a stream is recorded, replayed in the view and on its member, and the command line lists the same alerts', async ({
  lab,
}) => {
  const { page } = lab;
  const [member] = await runningMembers(lab.home);
  await lab.goTo('Tasks');
  await lab.tasks.choose('cpu_high');
  await lab.tasks.openRecordings();
  await page.getByRole('button', { name: 'Record the stream' }).click();
  const dialog = page.getByRole('dialog', { name: 'Record data' });
  await dialog.getByRole('textbox', { name: 'Name' }).fill('web-06 runs hot');
  await dialog.getByRole('combobox', { name: 'Task to record' }).selectOption('cpu_high');
  await dialog.getByRole('button', { name: 'Record', exact: true }).click();
  const row = page.getByRole('option', { name: /^web-06 runs hot, stream/ });
  await expect(row).toContainText(/\d+ points/);
  await labCommand(lab.home, 'fault', 'incident', 'web-06', 'hot');
  await expect
    .poll(async () => (await kapacitor(member?.api ?? '', 'show-topic', 'cpu-alerts')).stdout, { timeout: 30_000 })
    .toMatch(/cpu_high:web-06\s+CRITICAL/);
  await page.getByRole('button', { name: 'Stop recording web-06 runs hot' }).click();
  await labCommand(lab.home, 'fault', 'incident', 'web-06', 'none');
  expect((await kapacitor(member?.api ?? '', 'list', 'recordings')).stdout).toMatch(
    /web-06_runs_hot\s+stream\s+finished/,
  );

  await page.getByRole('button', { name: 'Use this recording' }).click();
  await expect(lab.tasks.headline).toContainText('web-06');
  await lab.tasks.show('Events');
  const shown = await page
    .getByRole('list', { name: 'Events that would fire' })
    .getByRole('listitem')
    .evaluateAll((items) =>
      items.map((item) => `${item.querySelector('.sr-only')?.textContent}${item.getAttribute('title')?.split(' ')[0]}`),
    );
  expect(shown).toContain('CRITICAL cpu_high:web-06');
  const printed = await labCommand(lab.home, 'replay', 'web-06_runs_hot', '--task', 'cpu_high');
  const lines = printed.trim().split('\n').slice(0, -1);
  expect(lines.map((line) => line.replace(/^\S+\s+(\S+)\s+(\S+)$/, '$1 $2'))).toEqual(shown.toReversed());

  await lab.tasks.tryOn('Last hour');
  await lab.tasks.openRecordings();
  await page.getByRole('button', { name: 'Replay and send alerts' }).click();
  await expect
    .poll(async () => (await kapacitor(member?.api ?? '', 'list', 'replays')).stdout)
    .toMatch(/cpu_high\s+web-06_runs_hot\s+/);

  await page.getByRole('button', { name: 'Delete web-06 runs hot' }).click();
  await expect(row).toBeHidden();
  await page.getByRole('button', { name: 'Close Recordings' }).click();
});

/**
 * One point per second for each host. Idle CPU dips to 17% for ten seconds on web-02, and to 5% for a minute on web-03.
 */
function sampleLines(): string {
  const idle = (host: string, second: number): number =>
    host === 'web-02' && second >= 100 && second < 110 ? 17 : host === 'web-03' && second >= 30 && second < 90 ? 5 : 70;
  return Array.from({ length: 150 }, (_, second) =>
    ['web-01', 'web-02', 'web-03']
      .map(
        (host) =>
          `cpu,cpu=cpu-total,host=${host} usage_idle=${idle(host, second)} ${1_772_445_600 + second}000000000\n`,
      )
      .join(''),
  ).join('');
}

test('two versions of a script are compared on the same recording', async ({ lab }) => {
  const { page } = lab;
  const [member] = await runningMembers(lab.home);
  const recorded = await fetch(`${member?.api}/kapacitor/v1/recordings/points`, {
    method: 'POST',
    body: JSON.stringify({ id: 'e2e_data', writes: [{ db: 'telegraf', rp: 'autogen', lines: sampleLines() }] }),
  });
  expect(recorded.status).toBe(201);
  const { stdout } = await kapacitor(member?.api ?? '', 'show', 'cpu_high');
  const script = /TICKscript:\n(.*?)\nDOT:/s.exec(stdout)?.[1] ?? '';
  // With the longer period, the alert for web-03 fires later. With the lower threshold, 17% idle CPU no longer triggers
  // a warning.
  const edited = script.replace('var warn = 20.0', 'var warn = 15.0').replace('.period(2s)', '.period(6s)');
  expect(edited).not.toBe(script);

  await lab.goTo('Tasks');
  await lab.tasks.choose('cpu_high');
  await lab.tasks.write('cpu_high', edited);
  await lab.tasks.openRecordings();
  await page.getByRole('option', { name: /^e2e data, stream, 2 min 29 s/ }).click();
  await page.getByRole('button', { name: 'Use this recording' }).click();
  await expect(lab.tasks.headline).toContainText(
    /^With this change, web-02 would not have been warning at .* And web-03 would be/,
  );

  const file = join(folder, 'cpu_high.tick');
  writeFileSync(file, edited);
  const printed = await labCommand(lab.home, 'replay', 'e2e_data', '--task', 'cpu_high', '--compare', file);
  expect(printed).toMatch(/- lost.*WARNING.*web-02/);
  expect(printed).toMatch(/moved.*CRITICAL.*web-03/);

  await lab.tasks.show('Events');
  await page.getByRole('button', { name: 'Save as test' }).click();
  await page.getByRole('button', { name: 'Save test' }).click();
  await expect(lab.note(/^Saved as a test that expects \d+ alerts/)).toBeVisible();
  // It expects the draft's alerts, so it would fail for whoever runs this lab's tests next.
  rmSync(join(labFolder(lab.home), 'tests'), { recursive: true });

  await lab.tasks.tryOn('Last hour');
  await lab.tasks.write('cpu_high', script);
  await kapacitor(member?.api ?? '', 'delete', 'recordings', 'e2e_data');
});
