import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { bundleMember } from '../../daemon/testing/member-process.ts';

const samples = join(import.meta.dirname, '../../../resources/samples');

test.each([
  ['member/cli/kapacitor.ts', ['version']],
  ['member/cli/kapacitord-main.ts', ['version']],
  ['electron/authoring/programs/script-files.ts', ['check', join(samples, 'deadman', 'script.tick')]],
  ['electron/authoring/programs/script-tests.ts', [samples]],
])('%s ends quietly if nobody reads its output', async (entry, words) => {
  const bundle = await bundleMember(entry);
  onTestFinished(() => bundle.dispose());
  const child = spawn(process.execPath, [bundle.program, ...words], { stdio: ['ignore', 'pipe', 'pipe'] });
  const ended = once(child, 'exit');
  child.stdout.destroy();
  expect(await text(child.stderr)).toBe('');
  expect(await ended).toEqual([141, null]);
});
