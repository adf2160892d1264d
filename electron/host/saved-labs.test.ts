import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { noProject, saveProjectRecord } from '../lab/project/project-record.ts';
import { lastLab, readPlan, rememberLab, savePlan } from '../lab/storage/lab-files.ts';
import { makePlan } from '../lab/provisioning/plan.ts';
import { deleteLab, renameLab } from './saved-labs.ts';

let home = '';
const at = (...path: string[]): string => join(home, ...path);
const save = (name: string, more = {}) =>
  savePlan(makePlan({ name, dir: at(name), ...more }, null, new Map(), 'secret').value);
beforeEach(async () => {
  home = mkdtempSync(join(tmpdir(), 'saved-labs-'));
  await save('one');
  await rememberLab(home, at('one'));
});
afterEach(() => rmSync(home, { recursive: true }));

test('a renamed lab keeps its plan, and is still the one used last', async () => {
  const before = (await readPlan(at('one'))).value;
  expect((await renameLab(home, 'one', 'two', [])).ok).toBe(true);
  expect((await readPlan(at('two'))).value).toEqual({ ...before, name: 'two', dir: at('two') });
  expect([existsSync(at('one')), await lastLab(home)]).toEqual([false, at('two')]);
});

test('the configuration of another engine follows the folder', async () => {
  await save('own', { engine: { kind: 'path', path: 'kapacitord' } });
  const line = (lab: string): string => `data_dir = ${JSON.stringify(`${at(lab)}/kapacitor-1/data`)}`;
  mkdirSync(at('own', 'kapacitor-1'));
  writeFileSync(at('own', 'kapacitor-1', 'kapacitor.conf'), line('own'));
  await renameLab(home, 'own', 'new', []);
  expect(readFileSync(at('new', 'kapacitor-1', 'kapacitor.conf'), 'utf8')).toBe(line('new'));
});

test.for([
  ['prod', /already a lab or connection/],
  ['one', /already a lab or connection/],
  ['../up', /may have up to 64 letters/],
])('the new name %s is refused', async ([to, error]) => {
  expect((await renameLab(home, 'one', to, ['prod'])).error).toMatch(error);
  expect(existsSync(at('one', 'plan.json'))).toBe(true);
});

test('deleting leaves a project’s folder alone, also one that the lab links to', async () => {
  mkdirSync(at('rules'));
  writeFileSync(at('rules', 'kapacitor-lab.yaml'), '');
  symlinkSync(at('rules'), at('one', 'link'), 'junction');
  await saveProjectRecord(at('one'), { ...noProject, dir: at('rules') });
  expect((await deleteLab(home, 'one')).ok).toBe(true);
  expect([existsSync(at('one')), existsSync(at('rules', 'kapacitor-lab.yaml')), await lastLab(home)]).toEqual([
    false,
    true,
    null,
  ]);
  for (const name of ['rules', '..', '']) expect((await deleteLab(home, name)).error).toMatch(/^there is no lab named/);
});

test('a lab with a project inside its folder is neither deleted nor renamed', async () => {
  await save('other');
  mkdirSync(at('one', 'rules'));
  await saveProjectRecord(at('other'), { ...noProject, dir: at('one', 'rules') });
  const refusal = `the project ${at('one', 'rules')} is inside the lab's folder; move it elsewhere first`;
  expect((await deleteLab(home, 'one')).error).toBe(refusal);
  await deleteLab(home, 'other');
  writeFileSync(at('one', 'rules', 'kapacitor-lab.yaml'), '');
  expect((await renameLab(home, 'one', 'two', [])).error).toBe(refusal);
});
