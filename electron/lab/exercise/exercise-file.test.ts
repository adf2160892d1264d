import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openProfile } from '../profile/open-profile.ts';
import { profileText, readProfile } from '../profile/profile-file.ts';
import { readExercise } from './exercise-file.ts';

const shipped = readFileSync(new URL('../../../resources/exercises/3-three-pages.kaplab', import.meta.url), 'utf8');

test.for([
  [4, {}, true],
  [4, { receiver: '/pager' }, false],
  [5, {}, false],
])('a lab from profile %i with %j counts all receivers together: %s', async ([profile, check, countsTogether]) => {
  const home = mkdtempSync(join(tmpdir(), 'kl-exercise-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const exercise = { title: 'Twice', assignment: 'Page once.', check: { within: '20s', ...check } };
  const text = profileText({ ...readProfile(shipped).value, profile, exercise });
  const opened = await openProfile({ name: 'twice.kaplab', text }, home, []);
  expect(readExercise(opened.value.dir).value).toMatchObject({ ...exercise, countsTogether });
});
