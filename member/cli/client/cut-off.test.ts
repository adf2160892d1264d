import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { bundleMember } from '../../daemon/testing/member-process.ts';

const samples = join(import.meta.dirname, '../../../resources/samples');

test.each([
  ['kapacitor', ['version']],
  ['kapacitord-main', ['version']],
  ['script-files', ['check', join(samples, 'deadman', 'script.tick')]],
  ['script-tests', [samples]],
])('%s ends quietly if nobody reads its output', async (name, words) => {
  const bundle = await bundleMember(name);
  onTestFinished(() => bundle.dispose());
  const child = spawn(process.execPath, [bundle.program, ...words], { stdio: ['ignore', 'pipe', 'pipe'] });
  const ended = once(child, 'exit');
  child.stdout.destroy();
  expect(await text(child.stderr)).toBe('');
  expect(await ended).toEqual([141, null]);
});
