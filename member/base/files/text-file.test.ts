import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { sizeLimits, sizeText } from './size-limits.ts';
import { readTextFile, type FileCalls } from './text-file.ts';

test('reads a file of exactly the limit, and refuses a larger one without reading it', () => {
  const folder = fs.mkdtempSync(join(tmpdir(), 'text-file-'));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  const file = join(folder, 'a');
  fs.writeFileSync(file, 'x'.repeat(sizeLimits.documentBytes));
  expect(readTextFile(fs, file).text).toHaveLength(sizeLimits.documentBytes);
  fs.appendFileSync(file, 'x');
  const unreadable = { ...fs, readSync: () => expect.unreachable() };
  expect(() => readTextFile(unreadable, file)).toThrow('the file is larger than the limit of 8 MiB');
});

function pipe(bytes: number): FileCalls {
  let left = bytes;
  return {
    openSync: () => 0,
    closeSync: () => undefined,
    fstatSync: () => ({ size: 0 }),
    readSync(_, into, offset, length) {
      const count = Math.min(left, length, 1_000);
      left -= count;
      into.fill(0x78, offset, offset + count);
      return count;
    },
  };
}

test('reads a pipe to its end, and stops reading an endless one', () => {
  expect(readTextFile(pipe(10_001), 'pipe').text).toBe('x'.repeat(10_001));
  expect(() => readTextFile(pipe(Infinity), 'pipe')).toThrow('limit of 8 MiB');
});

test('the manual states every limit', () => {
  const manual = fs.readFileSync(join(import.meta.dirname, '../../../resources/docs/reference/sizing.md'), 'utf8');
  for (const [name, limit] of Object.entries(sizeLimits))
    expect(manual).toContain(name.endsWith('Bytes') ? `| ${sizeText(limit)}` : `| ${limit} levels`);
});
