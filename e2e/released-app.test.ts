/** Opens the files that each release wrote (testdata/README.md), and refuses the same files with a newer version. */
import { chmodSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { settingsCalls } from '../electron/host/calls/settings-calls.ts';
import { DeliveryStore } from '../electron/lab/inbox/delivery-store.ts';
import { Journal } from '../electron/lab/storage/journal.ts';
import { readPlan } from '../electron/lab/storage/lab-files.ts';
import { readPast } from '../electron/lab/storage/past.ts';
import { pastMeasurements } from '../electron/lab/measurement.ts';
import { type Plan, storedPlan } from '../electron/lab/provisioning/plan.ts';
import { readProfile } from '../electron/lab/profile/profile-file.ts';
import { readScenario } from '../electron/lab/scenarios/scenario-file.ts';
import { ConnectionRegistry } from '../electron/connections/connection-registry.ts';
import { readCopy } from '../electron/deploy/lab/copy-record.ts';
import { encryptedSecrets } from '../electron/connections/secrets/encrypted-secrets.ts';
import { DesktopSettings } from '../electron/window/desktop-settings.ts';
import type { Result } from '../member/base/errors/result.ts';
import { runTestsIn } from '../electron/authoring/io/script-tests/test-folder.ts';
import { savedForms } from '../member/io/testing/saved-forms.ts';
import { readUserFile, writeUserFile } from '../member/services/users/user-file.ts';
import { readScriptTest } from '../electron/authoring/script-tests/script-test.ts';
import { openFilm } from '../renderer/state/replay/film-file.ts';

const released = join(import.meta.dirname, 'testdata');
let home = '';
const at = (name: string): string => join(home, name);
const textOf = (name: string): string => readFileSync(at(name), 'utf8');

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'released-'));
  cpSync(join(released, '5304132d'), home, { recursive: true });
  writeFileSync(at('lab/journal.jsonl'), gunzipSync(readFileSync(at('lab/journal.jsonl.gz'))));
  chmodSync(at('member/users.json'), 0o600);
});
afterEach(() => rmSync(home, { recursive: true, force: true }));

function valueOf<T>(result: Result<T, string>): T {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

const plan = async (): Promise<Plan> => valueOf(await readPlan(at('lab'))) ?? expect.unreachable();
const secrets = () => encryptedSecrets(at('secrets.json'), { encrypt: (text) => Buffer.from(text), decrypt: String });
const connections = () => ConnectionRegistry.open(at('connections.json'), secrets());
const settings = () => settingsCalls(at('settings.json'));

test.each(['ee50bb58', '5304132d'])('the plan from %s opens whole', async (release) => {
  cpSync(join(released, release, 'lab/plan.json'), at('lab/plan.json'));
  expect(storedPlan(await plan())).toMatchObject({ ...JSON.parse(textOf('lab/plan.json')), dir: at('lab') });
});

test('an alert in the journal from ee50bb58 gets the owners that only its steps name', async () => {
  writeFileSync(at('lab/journal.jsonl'), gunzipSync(readFileSync(join(released, 'ee50bb58/lab/journal.jsonl.gz'))));
  const { alerts } = await readPast(at('lab/journal.jsonl'));
  expect(alerts).toMatchObject([{ event: 'test', owners: ['kapacitor-2', 'kapacitor-1'], facts: null }]);
});

describe('files from 5304132d', () => {
  test('the journal, the inbox, the measurements and the record of a copy', async () => {
    const { marks, alerts } = await readPast(at('lab/journal.jsonl'));
    expect([marks.map(({ name }) => name), alerts.map(({ event }) => event)]).toEqual([
      ['before the upgrade'],
      ['test'],
    ]);
    const inbox = new DeliveryStore(at('lab/inbox.jsonl'), () => undefined);
    expect(inbox.after(0).deliveries).toMatchObject([{ message: 'Test alert from the lab' }]);
    inbox.close();
    expect(await pastMeasurements(await plan())).toEqual(JSON.parse(textOf('lab/measurements.json')));
    const { copied, unrelated } = valueOf(await readCopy(at('lab'), 'prod'));
    expect([...copied, ...unrelated].map(({ id }) => id)).toContain('cpu_high');
  });

  test('a connection and the record of a copy open without the fields that their first builds lacked', async () => {
    for (const [name, field] of [
      ['connections.json', 'notifies'],
      ['lab/copied-from.json', 'logins'],
    ]) {
      const without = (key, value) => (key === field ? undefined : value);
      writeFileSync(at(name), JSON.stringify(JSON.parse(textOf(name)), without));
    }
    expect((await connections()).all).toMatchObject([{ notifies: false }]);
    expect(valueOf(await readCopy(at('lab'), 'prod')).logins).toEqual([]);
  });

  test('the film, the profile, the scenario and the script test', async () => {
    const { film } = valueOf(await openFilm(new Blob([readFileSync(at('sample.kapfilm'))])));
    expect(film.worldAt(film.to ?? 0).host?.marks).toMatchObject([{ name: 'before the upgrade' }]);
    expect(valueOf(readProfile(textOf('sample.kaplab'))).tasks.map(({ id }) => id)).toEqual(['cpu_high', 'cpu_inline']);
    expect(valueOf(readScenario('failover', textOf('scenario.yml'))).topic).toBe('cpu-alerts');
    const results = [];
    for await (const { result } of runTestsIn(at('tests'), expect.unreachable)) results.push(valueOf(result));
    expect(results).toEqual([{ fired: 1, missing: [], unexpected: [] }]);
  });

  test('settings, users and secrets keep their content, and get a version when they are saved again', async () => {
    for (const _ of ['as released', 'saved again']) {
      const kept = await settings()['settings.read'](null);
      expect(kept).toEqual({ theme: 'dark', textSize: 125 });
      await settings()['settings.write'](kept);
      const desktop = await DesktopSettings.open(at('desktop.json'), expect.unreachable);
      expect(desktop.value.runsInBackground).toBe(true);
      desktop.change({});
      await desktop.written();
      const users = valueOf(readUserFile(at('member/users.json')));
      expect(users.users).toMatchObject([{ name: 'ann' }]);
      valueOf(await writeUserFile(at('member/users.json'), users));
      // The connection is named "version", so its secret must not be taken for the file's version.
      expect(await (await connections()).loadSecrets('version')).toEqual({ password: 'sample' });
      valueOf(await secrets().set('other', 'x'));
    }
    for (const name of ['settings.json', 'desktop.json', 'member/users.json', 'secrets.json'])
      expect(JSON.parse(textOf(name)).version).toBe(1);
  });

  test('the plan, the connections and the users still open after an editor has saved them', async () => {
    const names = ['lab/plan.json', 'connections.json', 'member/users.json'];
    const read = async () => [await plan(), (await connections()).all, valueOf(readUserFile(at('member/users.json')))];
    const [before, forms] = [await read(), names.map((name) => savedForms(textOf(name)))];
    for (const index of savedForms('').keys()) {
      for (const [file, name] of names.entries()) writeFileSync(at(name), forms[file]?.[index]?.[1] ?? '');
      expect(await read()).toEqual(before);
    }
  });
});

test('a new journal and a new inbox begin with their version', () => {
  new Journal({ file: at('journal'), onLine: () => undefined }).close();
  new DeliveryStore(at('inbox'), () => undefined).close();
  for (const name of ['journal', 'inbox'])
    expect(JSON.parse(textOf(name))).toMatchObject({ kind: 'format', version: 1 });
});

async function changeDesktop(): Promise<void> {
  let trouble = '';
  const desktop = await DesktopSettings.open(at('desktop.json'), (message) => (trouble = message));
  desktop.change({ runsInBackground: false });
  await desktop.written();
  throw new Error(trouble);
}

test.each<[string, () => Promise<unknown>]>([
  ['lab/plan.json', plan],
  ['lab/journal.jsonl', plan],
  ['lab/inbox.jsonl', plan],
  ['lab/measurements.json', async () => pastMeasurements(await plan())],
  ['lab/copied-from.json', async () => valueOf(await readCopy(at('lab'), 'prod'))],
  ['settings.json', async () => settings()['settings.write']({})],
  ['desktop.json', changeDesktop],
  ['connections.json', async () => valueOf(await (await connections()).remove('version'))],
  ['secrets.json', async () => valueOf(await secrets().set('a', 'b'))],
  ['member/users.json', async () => valueOf(readUserFile(at('member/users.json')))],
  ['sample.kaplab', async () => valueOf(readProfile(textOf('sample.kaplab')))],
  ['scenario.yml', async () => valueOf(readScenario('failover', textOf('scenario.yml')))],
  ['tests/cpu.test.yml', async () => valueOf(readScriptTest(textOf('tests/cpu.test.yml')))],
])('a newer %s is refused as newer, and left as it is', async (name, use) => {
  const newer = '{"version":9,"profile":9,"something":"new"}\n';
  writeFileSync(at(name), newer);
  await expect(use()).rejects.toThrow(/newer version of Kapacitor Lab \(format 9;.*Update Kapacitor Lab to open it$/);
  expect(textOf(name)).toBe(newer);
});
