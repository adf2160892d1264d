/**
 * Plays every built-in lesson automatically from start to finish, then replays it in the same lab. `delay-per-member`
 * is reduced to one second, which cuts the run time by a third.
 */
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from '@playwright/test';
import { root, run, startLab, type LabProcess } from './fixtures/lab-process.ts';

const lessons = readdirSync(join(root, 'resources/scenarios')).map((file) => basename(file, '.yml'));

test.describe.configure({ mode: 'serial' });

let lab: LabProcess;
test.beforeAll(async () => {
  lab = await startLab(['--delay-per-member', '1000']);
});
test.afterAll(async () => lab?.stop());

for (const lesson of lessons) {
  test(`the lesson ${lesson} works twice in a row`, async () => {
    test.setTimeout(300_000);
    for (const round of [1, 2]) {
      const { code, stdout } = await run('lab/kapacitor-lab.js', ['scenario', lesson, '--json', '--dir', lab.dir]);
      expect({ round, code }, stdout).toEqual({ round, code: 0 });
    }
  });
}
