/**
 * Plays every built-in lesson automatically from start to finish, all in the same lab, and then one of them again.
 * `LESSON_ROUNDS=2` plays each twice in a row. `delay-per-member` is reduced to one second, which saves a third of the time.
 */
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from '@playwright/test';
import { root, run, startLab, type LabProcess } from './fixtures/lab-process.ts';

const lessons = readdirSync(join(root, 'resources/scenarios')).map((file) => basename(file, '.yml'));
const rounds = Number(process.env['LESSON_ROUNDS'] ?? 1);

test.describe.configure({ mode: 'serial' });

let lab: LabProcess;
test.beforeAll(async () => {
  lab = await startLab(['--delay-per-member', '1000']);
});
test.afterAll(async () => lab?.stop());

async function play(lesson: string): Promise<void> {
  const { code, stdout } = await run('lab/kapacitor-lab.js', ['scenario', lesson, '--json', '--dir', lab.dir]);
  expect(code, stdout).toBe(0);
}

for (const lesson of lessons) {
  test(`the lesson ${lesson} works`, async () => {
    for (let round = 0; round < rounds; round++) await play(lesson);
  });
}

test('a lesson that has been played works again, even after the data was paused', async () => {
  expect((await run('lab/kapacitor-lab.js', ['data', 'pause', '--dir', lab.dir])).code).toBe(0);
  await play('failover');
});
