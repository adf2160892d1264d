import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { shellWord } from '../../contract/shell-word.ts';
import { ControlServer } from '../../host/control/control-server.ts';
import { makePlan } from '../../lab/provisioning/plan.ts';
import { labFiles, rememberLab, savePlan } from '../../lab/storage/lab-files.ts';
import { parseLine } from '../command-line.ts';
import { findLabDir, withLab } from './lab-client.ts';

/** Runs a command with a home folder that has a space in its name, and the stopped lab `demo.1`. */
async function run(...words: string[]) {
  const home = mkdtempSync(join(tmpdir(), 'my labs '));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const dir = join(home, 'demo.1');
  mkdirSync(dir);
  writeFileSync(labFiles.plan(dir), '{}');

  const errors = [];
  const variables = { KAPACITOR_LAB_HOME: home };
  const output = { trouble: (text) => errors.push(text), event: () => undefined };
  const code = await parseLine(words, variables).value.run({ home, variables, output });
  return { dir, code, errors };
}

test("status takes a lab's name, and prints a command that can be pasted", async () => {
  const { dir, code, errors } = await run('status', 'demo.1', '--check');

  expect(code).toBe(3);
  expect(shellWord(dir)).not.toBe(dir);
  expect(errors).toEqual([`no lab is running in ${dir}; start it with kapacitor-lab up --dir ${shellWord(dir)}`]);
});

test("down takes a lab's name", async () => {
  const { dir, code, errors } = await run('down', 'demo.1');

  expect([code, errors]).toEqual([0, [`no lab is running in ${dir}`]]);
});

test('down fails for a name that no lab has', async () => {
  const { code, errors } = await run('down', 'dmeo');

  expect([code, errors]).toEqual([1, ['there is no lab dmeo; kapacitor-lab list shows the labs']]);
});

test.for([
  [[], null],
  [['one'], 'one'],
  [['one', 'two'], null],
])('if the lab used last is gone, and %j are running, a command is for %s', async ([running, chosen]) => {
  const home = mkdtempSync(join(tmpdir(), 'labs-'));
  onTestFinished(() => rmSync(home, { recursive: true }));

  for (const name of ['one', 'two']) {
    const dir = join(home, name);
    await savePlan(makePlan({ name, dir }, null, new Map(), 'secret').value);
    if (!running.includes(name)) continue;

    const control = await ControlServer.open(dir, {}, {});
    onTestFinished(() => control.value.close());
  }

  expect(await findLabDir({ dir: null }, { home, variables: {} })).toBe(chosen && join(home, chosen));
});

test('if the lab used last has stopped, a command is for the only running one, unless it also works on a stopped lab', async () => {
  const home = mkdtempSync(join(tmpdir(), 'labs-'));
  onTestFinished(() => rmSync(home, { recursive: true }));

  for (const name of ['mine', 'exercise'])
    await savePlan(makePlan({ name, dir: join(home, name) }, null, new Map(), 'secret').value);
  await rememberLab(home, join(home, 'exercise'));
  const control = await ControlServer.open(join(home, 'mine'), {}, {});
  onTestFinished(() => control.value.close());

  const said = [];
  const context = { home, variables: {}, output: { trouble: (text) => said.push(text) } };
  const work = async () => 7;

  expect(await withLab({ dir: null }, context, work)).toBe(7);
  expect(said).toEqual(['exercise is not running, so this is for mine']);

  // A second `down` must not stop another lab.
  expect(await withLab({ dir: null }, context, work, async () => 0)).toBe(0);
  expect(await withLab({ dir: join(home, 'exercise') }, context, work)).toBe(1);
});
