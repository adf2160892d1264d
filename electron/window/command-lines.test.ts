import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { launchersFor } from '../lab/processes/launchers.ts';
import type { Programs } from '../system/programs.ts';
import { hasCommands, installCommands, removeCommands } from './command-lines.ts';

let home = '';
let folder = '';
let programs: Programs;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), "command-lines' "));
  folder = join(home, '.local/bin');
  const script = join(home, 'script.js');
  writeFileSync(script, 'console.log(JSON.stringify(process.argv.slice(2)))');
  programs = { kapacitor: script, kapacitorctl: script, lab: script } as Programs;
});
afterEach(() => rmSync(home, { recursive: true, force: true }));

const launchers = (image: string | null = null) =>
  launchersFor(['kapacitor', 'kapacitorctl', 'kapacitor-lab'], programs, image);
const run = (name: string): unknown =>
  JSON.parse(execFileSync(join(folder, name), ['list', 'a b', '--x'], { encoding: 'utf8' }));

test('the installed commands run, and can be removed again', async () => {
  expect(await hasCommands(folder, launchers())).toBe(false);
  expect(await installCommands(folder, launchers(), folder)).toBe(
    'New terminals can run kapacitor, kapacitorctl, kapacitor-lab.',
  );
  expect(await hasCommands(folder, launchers())).toBe(true);
  expect(run('kapacitor')).toEqual(['list', 'a b', '--x']);
  await removeCommands(folder, launchers());
  expect(readdirSync(folder)).toEqual([]);
});

test('commands for an AppImage launch the image itself, because its folder changes on every run', async () => {
  // Node stands in for the AppImage here, because both run the code that follows -e.
  await installCommands(folder, launchers(process.execPath), folder);
  expect(run('kapacitor-lab')).toEqual(['list', 'a b', '--x']);
});

test('never replaces or removes files or links it did not create, even links to our own commands', async () => {
  await installCommands(folder, launchers(), folder);
  const [other, link] = [join(folder, 'kapacitor'), join(folder, 'kapacitorctl')];
  rmSync(other);
  rmSync(link);
  writeFileSync(other, '#!/bin/sh\necho mine\n');
  symlinkSync(join(folder, 'kapacitor-lab'), link);
  expect(await installCommands(folder, launchers(), folder)).toBe(
    [
      'New terminals can run kapacitor-lab.',
      `${other} belongs to another program, so it was not replaced.`,
      `${link} belongs to another program, so it was not replaced.`,
    ].join('\n'),
  );
  await removeCommands(folder, launchers());
  expect(readdirSync(folder)).toEqual(['kapacitor', 'kapacitorctl']);
  expect(readFileSync(other, 'utf8')).toContain('mine');
});

test('says if the PATH lacks the folder, or has another program with the same name', async () => {
  writeFileSync(join(home, 'kapacitor'), '');
  const text = await installCommands(folder, launchers(), home);
  expect(text).toContain(`There is also ${join(home, 'kapacitor')}.`);
  expect(text).toContain(`add ${folder} to your PATH`);
});
