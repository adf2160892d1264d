import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { describe, expect, onTestFinished, test } from 'vitest';
import { canBeOtherUser } from '../testing/other-user.ts';

const [user, ownGroup, foreignGroup] = [54_321, 54_322, 54_323];

/** An ordinary user writes over their file. A limit of 1 MB or less on file sizes stands in for a full disk. */
function replaced(folderMode: number, group: number, oldBytes: number, newBytes: number) {
  const folder = fs.mkdtempSync(join(tmpdir(), 'replace-'));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  const path = join(folder, 'backup.db');
  fs.writeFileSync(path, 'o'.repeat(oldBytes));
  fs.chownSync(path, user, group);
  fs.chmodSync(path, 0o660);
  fs.chmodSync(folder, folderMode);
  const before = fs.statSync(path);
  const contents = `import { replaceNamedFile } from './replace-file.ts';
    process.setgroups([${ownGroup}]); process.setgid(${user}); process.setuid(${user});
    replaceNamedFile(process.argv[1], 'n'.repeat(${newBytes}));`;
  const built = buildSync({
    stdin: { contents, resolveDir: import.meta.dirname },
    bundle: true,
    platform: 'node',
    write: false,
  });
  const node = [process.execPath, '-e', built.outputFiles[0].text, path];
  const { stderr } = spawnSync('sh', ['-c', 'ulimit -f 1000; exec "$@"', '-', ...node], {
    encoding: 'utf8',
    timeout: 60_000,
  });
  const after = fs.statSync(path);
  expect(after).toMatchObject({ uid: user, gid: group, mode: before.mode });
  expect(fs.readdirSync(folder)).toEqual(['backup.db']);
  return { stderr, text: fs.readFileSync(path, 'utf8'), isInPlace: after.ino === before.ino };
}

describe.skipIf(!canBeOtherUser)('a named file (needs root)', () => {
  test.each([
    ['is replaced in an open folder', 0o777, ownGroup, 20, false],
    ['grows in a closed folder', 0o755, ownGroup, 20, true],
    ['shrinks in a closed folder', 0o755, ownGroup, 5, true],
    ['keeps a group that its owner is not in', 0o777, foreignGroup, 20, true],
  ])('%s', (_name, folderMode, group, bytes, isInPlace) => {
    expect(replaced(folderMode, group, 10, bytes)).toMatchObject({ text: 'n'.repeat(bytes), isInPlace });
  });

  test.each([
    [0o777, 10],
    [0o755, 10],
    [0o755, 3e6],
  ])('stays whole without room, in a folder of mode %d and with %d bytes', (folderMode, bytes) => {
    const { stderr, text } = replaced(folderMode, ownGroup, bytes, 2e6);
    expect(stderr).toContain('EFBIG');
    expect(text === 'o'.repeat(bytes)).toBe(true);
  });
});
