import { existsSync, mkdtempSync, readFileSync, readlinkSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { zip } from './testing/zip.ts';
import { unzip } from './unzip.ts';

async function unpacked(archive) {
  const folder = mkdtempSync(join(tmpdir(), 'unzip-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'archive.zip'), archive);

  const dir = join(folder, 'dist');
  await unzip(join(folder, 'archive.zip'), { dir });
  return dir;
}

test('unpacks stored and deflated files, and empty folders', async () => {
  const dir = await unpacked(
    zip([
      { name: 'version', text: '45', mode: 0o644 },
      { name: 'locales/de.pak', text: 'ja'.repeat(500), mode: 0o644, isDeflated: true },
      { name: 'empty/', text: '', mode: 0o040755 },
    ]),
  );

  expect(readFileSync(join(dir, 'version'), 'utf8')).toBe('45');
  expect(readFileSync(join(dir, 'locales/de.pak'), 'utf8')).toBe('ja'.repeat(500));
  expect(existsSync(join(dir, 'empty'))).toBe(true);
});

test.skipIf(process.platform === 'win32')('keeps programs executable, and makes links', async () => {
  const dir = await unpacked(
    zip([
      { name: 'Versions/Current', text: 'A', mode: 0o120755 },
      { name: 'Versions/A/Electron', text: 'program', mode: 0o755 },
    ]),
  );

  expect(readlinkSync(join(dir, 'Versions/Current'))).toBe('A');
  expect(statSync(join(dir, 'Versions/Current/Electron')).mode & 0o100).toBe(0o100);
});

test('refuses a file outside the folder, and an archive that is cut off', async () => {
  const outside = zip([{ name: '../dist-other/file', text: '', mode: 0o644 }]);

  await expect(unpacked(outside)).rejects.toThrow('../dist-other/file is outside the archive');
  await expect(unpacked(outside.subarray(0, 60))).rejects.toThrow('not a valid zip file');
});
