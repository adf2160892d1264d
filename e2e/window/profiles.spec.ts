import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fault, run, startLab, type LabProcess } from '../fixtures/lab-process.ts';
import { defineTask, write } from '../fixtures/member-api.ts';
import { labFolder, runningMembers } from '../fixtures/running-lab.ts';
import { expect, test as base } from '../fixtures/app-test.ts';
import { FirstStart } from '../pages/first-start.ts';
import { LabWindow } from '../pages/lab-window.ts';

const test = base.extend<{ readonly source: LabProcess }>({
  source: async ({ hostKind: _anyHost }, use) => {
    const source = await startLab(['--delay-per-member', '700', '--set', 'kapacitor-2.logging.level=ERROR']);
    await use(source);
    await source.stop();
  },
});

test('a saved lab opens as the same lab, without secrets, and runs no programs @browser', async ({ fresh, source }) => {
  const [first] = source.ready.members;
  const [file, trace] = [join(source.dir, 'workshop.kaplab'), join(source.dir, 'a-program-ran')];
  const script = `stream|from().measurement('door')|alert().crit(lambda: TRUE).exec('/usr/bin/touch', '${trace}')`;
  await defineTask(source.ready.members.slice(0, 1), 'door', script);
  const slack = { set: { enabled: true, url: 'https://hooks.example/hunter2', channel: '#ops' } };
  const overridden = await fetch(`${first?.api}/kapacitor/v1/config/slack/`, {
    method: 'POST',
    body: JSON.stringify(slack),
  });
  expect(overridden.status).toBe(204);
  await fault(source, 'delay', 'kapacitor-1', 'kapacitor-2', '40');
  await fault(source, 'incident', 'web-03', 'hot');
  await fault(source, 'crash', 'kapacitor-3');
  const { stdout, stderr } = await run('lab/kapacitor-lab.js', ['save', file, '--dir', source.dir]);
  expect(stdout, stderr).toContain('kapacitor-3 is down');
  const saved = readFileSync(file, 'utf8');
  for (const part of ['700', 'logging.level: ERROR', '#ops', 'delayMs: 40', 'web-03', 'fault: crash', '{inbox}'])
    expect(saved).toContain(part);
  expect(saved).not.toMatch(/hunter2|owner-secret/);

  const app = await fresh();
  const { page, home } = app;
  const window = new LabWindow(page, home);
  await page.getByLabel('File to open').setInputFiles(file);
  await expect(page.getByRole('tab', { name: /^workshop, lab/ })).toHaveAttribute('aria-selected', 'true');
  await new FirstStart(page).startLab();
  await expect(page.getByRole('button', { name: 'Heal all faults' })).toBeVisible();
  const again = join(home, 'again.kaplab');
  await app.save(again, () => window.runFromPalette('profile', 'Save lab profile'));
  expect(readFileSync(again, 'utf8')).toBe(saved);

  const [member] = await runningMembers(home);
  await write([member?.api ?? ''], 'door open=1');
  const inbox = join(labFolder(home), 'inbox.jsonl');
  await expect.poll(() => (existsSync(inbox) ? readFileSync(inbox, 'utf8') : '')).toContain('/usr/bin/touch');
  expect(existsSync(trace)).toBe(false);
});
