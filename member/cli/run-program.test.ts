import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Script } from 'node:vm';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { bytecodePath, runProgram, runtimeStamp } from './run-program.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'run-program-'));
});
afterEach(() => {
  rmSync(folder, { recursive: true, force: true });
  vi.unstubAllGlobals();
});

/** Runs a program that reports results by calling `told(…)`. */
function run(source: string, bytecode?: Buffer): unknown[] {
  const told: unknown[] = [];
  vi.stubGlobal('told', (value: unknown) => told.push(value));
  const file = join(folder, 'program.js');
  writeFileSync(file, source);
  if (bytecode !== undefined) writeFileSync(bytecodePath(file), Buffer.concat([bytecode, runtimeStamp()]));
  runProgram(file);
  return told;
}

test('a program has everything that CommonJS provides', () => {
  writeFileSync(join(folder, 'beside.js'), 'module.exports = 7;');
  const source = `told([require('./beside.js'), __filename, __dirname, module.exports === exports]);`;
  expect(run(source)).toEqual([[7, join(folder, 'program.js'), folder, true]]);
});

test('an error names the line and column in the file', () => {
  const at = `${join(folder, 'program.js')}:1:16`;
  expect(() => run('told(1); throw new Error("here");')).toThrow(
    expect.objectContaining({ stack: expect.stringContaining(at) }),
  );
});

test('a program also runs if V8 rejects its bytecode', () => {
  const foreign = new Script('(function () { return 1; })').createCachedData();
  expect(run('told("of the source");', foreign)).toEqual(['of the source']);
  expect(run('told("of the source");', Buffer.from('no bytecode'))).toEqual(['of the source']);
  expect(run('told("of the source");', Buffer.alloc(0))).toEqual(['of the source']);
});

test.for([
  ['patch of Node', { versions: { ...process.versions, node: '20.0.0' } }],
  ['patch of V8', { versions: { ...process.versions, v8: `${process.versions.v8}1` } }],
  ['build of the same version', { config: { ...process.config, variables: {} } }],
  ['processor', { arch: 'other' }],
])("another %s does not get this runtime's bytecode", ([, difference]) => {
  const file = join(folder, 'program.js');
  const cache = join(folder, 'cache');
  const told: unknown[] = [];
  vi.stubGlobal('told', (text: string) => told.push(text));
  writeFileSync(file, `told(saveBytecode ? 'compiled' : 'built');`);
  writeFileSync(bytecodePath(file), Buffer.concat([Buffer.from('bytecode'), runtimeStamp()]));

  runProgram(file, cache);
  vi.stubGlobal('process', { ...process, ...difference });
  runProgram(file, cache);

  expect(told).toEqual(['built', 'compiled']);
});

test('a program saves its bytecode once, and again after its source or the cache has changed', () => {
  const file = join(folder, 'program.js');
  const cache = join(folder, 'cache');
  const told: string[] = [];
  vi.stubGlobal('told', (text: string) => told.push(text));
  const runVersion = (number: number): void => {
    writeFileSync(file, `told('${number} ' + (saveBytecode ? 'compiled' : 'cached')); saveBytecode?.();`);
    runProgram(file, cache);
  };

  [1, 1, 2, 2].forEach(runVersion);
  writeFileSync(cache, readFileSync(cache).fill(7, 60, 70));
  runVersion(2);

  expect(told).toEqual(['1 compiled', '1 cached', '2 compiled', '2 cached', '2 compiled']);
});
