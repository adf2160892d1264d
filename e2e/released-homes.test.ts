/** Opens the app's home folder of each release that has changed one of its formats (testdata/README.md). */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { ConnectionRegistry } from '../electron/connections/connection-registry.ts';
import { readCopy } from '../electron/deploy/lab/copy-record.ts';
import { lastRolloutFile, readLastRollout } from '../electron/deploy/lab/last-rollout.ts';
import { OwnVersions, ownVersionsFileOf } from '../electron/deploy/rules/own-versions.ts';
import { unfinishedFile, unfinishedFileOf } from '../electron/deploy/rules/unfinished-file.ts';
import { readDrafts } from '../electron/host/calls/draft-calls.ts';
import { settingsCalls } from '../electron/host/calls/settings-calls.ts';
import { readExercise } from '../electron/lab/exercise/exercise-file.ts';
import { DeliveryStore } from '../electron/lab/inbox/delivery-store.ts';
import { readProfile } from '../electron/lab/profile/profile-file.ts';
import { readProjectRecord } from '../electron/lab/project/project-record.ts';
import { storedPlan } from '../electron/lab/provisioning/plan.ts';
import { readFilm } from '../electron/lab/storage/film.ts';
import { readPlan } from '../electron/lab/storage/lab-files.ts';
import { readPast } from '../electron/lab/storage/past.ts';
import { readProject } from '../electron/authoring/io/project/read-project.ts';
import { formatVersions } from '../member/base/files/format-version.ts';
import type { Result } from '../member/base/errors/result.ts';
import { openFilm, savedFilm } from '../renderer/state/replay/film-file.ts';

const commits = [
  'c5d082bb',
  '28b38fac',
  '865b1e9b',
  '91995241',
  'fefd653a',
  'a60940b5',
  '0f9aebe2',
  '47f7533c',
  '3d9577d4',
  '11005c42',
  'f8fa8d6c',
  'a2607310',
  '49b5dff5',
];

/** The texts of the files by their paths. A release lacks the files that came after it. */
function filesOf(commit: string): Record<string, string> {
  return JSON.parse(gunzipSync(readFileSync(join(import.meta.dirname, 'testdata', commit, 'app.json.gz'))).toString());
}

const commitsWith = (path: string): string[] => commits.filter((commit) => path in filesOf(commit));

function unpack(commit: string) {
  const files = filesOf(commit);
  const home = mkdtempSync(join(tmpdir(), 'released-'));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(home, path)), { recursive: true });
    writeFileSync(join(home, path), text);
  }

  const contentOf = (path: string) => {
    const { version: _version, ...content } = JSON.parse(files[path]);
    return content;
  };
  return { home, files, contentOf };
}

function valueOf<T>(result: Result<T, string>): T {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

test.for([
  ['connections', /^connections\.json$/, 'version'],
  ['profile', /\.kaplab$/, 'profile'],
  ['exercise', /^exercise\/exercise\.json$/, 'version'],
])('the releases have written each version of the format %s', ([format, pattern, key]) => {
  const files = commits.flatMap((commit) => Object.entries(filesOf(commit)));
  const versions = files.filter(([path]) => pattern.test(path)).map(([, text]) => parse(text)[key]);
  const all = Array.from({ length: formatVersions[format] }, (_, index) => index + 1);
  expect([...new Set(versions)].sort((a, b) => a - b)).toEqual(all);
});

test.for(commitsWith('copy/plan.json'))(
  "%s: the lab's plan, journal and inbox, and the record of its copy",
  async (commit) => {
    const { home, contentOf } = unpack(commit);
    const dir = join(home, 'copy');
    expect(storedPlan(valueOf(await readPlan(dir)))).toMatchObject({ ...contentOf('copy/plan.json'), dir });

    const { marks, alerts } = await readPast(join(dir, 'journal.jsonl'));
    expect(marks).toMatchObject([{ name: 'before the upgrade' }]);
    expect(alerts).toContainEqual(expect.objectContaining({ event: 'cpu:nil', level: 'CRITICAL' }));

    const inbox = new DeliveryStore(join(dir, 'inbox.jsonl'), () => undefined);
    expect(inbox.after(0).deliveries).toContainEqual(expect.objectContaining({ message: 'cpu:nil is CRITICAL' }));
    inbox.close();

    const { tasks, handlers } = contentOf('copy/copied-from.json');
    const { copied } = valueOf(await readCopy(dir, 'prod'));
    expect(copied).toMatchObject([...tasks, ...handlers]);
  },
);

test.for(commitsWith('copy/journal.jsonl'))('%s: the journal as a film', async (commit) => {
  const { home } = unpack(commit);
  const sources = { journal: join(home, 'copy/journal.jsonl'), logs: [] };
  let text = '';
  await readFilm(sources, { since: 0, contextSince: 0 }, (part) => (text += part));

  const title = { kind: 'film', format: 1, name: 'copy', moment: null };
  const { file } = valueOf(await savedFilm(title, text));
  const { film } = valueOf(await openFilm(file));
  expect(film.worldAt(film.to).host.marks).toMatchObject([{ name: 'before the upgrade' }]);
});

test.for(commits)('%s: the connections, with the members that they have found', async (commit) => {
  const { home, files, contentOf } = unpack(commit);
  const registry = await ConnectionRegistry.open(join(home, 'connections.json'), null);
  expect(registry.all).toEqual(contentOf('connections.json').connections);

  const found = 'found-members.json' in files ? contentOf('found-members.json').connections : [];
  expect(registry.find('eu').found).toEqual(found.find(({ name }) => name === 'eu')?.members);
});

test.for(commitsWith('sample.kaplab'))('%s: the profiles', (commit) => {
  const { files } = unpack(commit);
  for (const [, text] of Object.entries(files).filter(([name]) => name.endsWith('.kaplab')))
    expect(valueOf(readProfile(text))).toMatchObject(parse(text));
});

test.for(commitsWith('settings.json'))('%s: the settings and the drafts', async (commit) => {
  const { home, contentOf } = unpack(commit);
  expect(await settingsCalls(join(home, 'settings.json'))['settings.read'](null)).toEqual(contentOf('settings.json'));
  expect(valueOf(readDrafts(join(home, 'drafts.json')))).toEqual(contentOf('drafts.json').drafts);
});

test.for(commitsWith('.rollouts/prod.json'))('%s: the last rollout', (commit) => {
  const { home, contentOf } = unpack(commit);
  expect(valueOf(readLastRollout(lastRolloutFile(home, 'prod')))).toMatchObject(contentOf('.rollouts/prod.json'));
});

test.for(commitsWith('prod/project.json'))("%s: the project, and the lab's record of it", (commit) => {
  const { home, contentOf } = unpack(commit);
  expect(valueOf(readProjectRecord(join(home, 'prod')))).toMatchObject(contentOf('prod/project.json'));

  const read = readProject(join(home, 'project')).files;
  expect(read.filter(({ error }) => error !== null)).toEqual([]);
  const definedPaths = read.filter(({ definition }) => definition !== null).map(({ path }) => path);
  expect(definedPaths.sort()).toEqual(Object.keys(contentOf('prod/project.json').good).sort());
});

test.for(commitsWith('exercise/exercise.json'))('%s: the exercise', (commit) => {
  const { home, files } = unpack(commit);
  const { version, exercise } = JSON.parse(files['exercise/exercise.json']);
  expect(valueOf(readExercise(join(home, 'exercise')))).toMatchObject({ ...exercise, countsTogether: version === 1 });
});

test.for(commitsWith('.rule-changes/prod.json'))('%s: the unfinished change of a rule', (commit) => {
  const { home } = unpack(commit);
  const changes = unfinishedFile(() => unfinishedFileOf(home, 'prod'), expect.unreachable).list();
  // It doesn't say which versions of the rule it has seen, so it can't be finished.
  expect(changes).toMatchObject([
    { id: 'cpu', title: 'Deleting cpu', left: ['The handler is still there.'], retry: null },
  ]);
});

test.for(commitsWith('.rule-versions/prod.json'))('%s: the versions that the app has saved on originals', (commit) => {
  const { home, contentOf } = unpack(commit);
  const [[id, versions]] = contentOf('.rule-versions/prod.json').rules;
  expect(new OwnVersions(() => ownVersionsFileOf(home, 'prod')).list(id)).toEqual(versions);
});
