/** Every built program answers `--version`, `--help` for each of its commands, and Tab in a real shell. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { labHelp } from '../electron/command/usage.ts';
import { kapacitorHelp } from '../member/cli/kapacitor-program.ts';
import { kapacitorctlHelp } from '../member/cli/kapacitorctl-program.ts';
import { kapacitordHelp } from '../member/cli/kapacitord-help.ts';
import { root, run } from './fixtures/lab-process.ts';

const { bin, version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const programs = [kapacitordHelp, kapacitorHelp, kapacitorctlHelp, labHelp];

test('every installed program has a help table', () => {
  expect(programs.map(({ name }) => name)).toEqual(Object.keys(bin));
});

for (const { name, commands } of programs) {
  const file = bin[name].replace('dist/', '');

  test(`${name} prints the package's version, and help for every command`, async () => {
    expect(await run(file, ['--version'])).toMatchObject({
      code: 0,
      stdout: expect.stringContaining(`Kapacitor Lab ${version},`),
    });
    for (const words of [[], ...Object.keys(commands).map((command) => [command])]) {
      const { code, stdout, stderr } = await run(file, [...words, '--help']);
      // The help for `help` may be the list of commands.
      const usage = ['usage:', name, ...words.filter((word) => word !== 'help')].join(' ');
      expect([code, (stdout + stderr).toLowerCase()]).toEqual([0, expect.stringContaining(usage)]);
    }
  });

  test(`${name} completes in bash`, () => {
    const script = `
      ${name}() { node "$PROGRAM" "$@"; }
      eval "$(${name} completion bash)"
      COMP_LINE='${name} completion z and more' COMP_POINT=${name.length + ' completion z'.length}
      _${name}_complete
      echo "\${COMPREPLY[@]}"`;
    const env = { ...process.env, PROGRAM: join(root, bin[name]) };
    expect(execFileSync('bash', ['-c', script], { env, encoding: 'utf8' })).toBe('zsh\n');
  });
}
