import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { readUserFile, writeUserFile } from './user-file.ts';

const list = { users: [], removals: new Map([['ada', 1_000]]) };

function linkedFile() {
  const folder = fs.mkdtempSync(join(tmpdir(), 'user-file-'));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  const link = join(folder, 'users.json');
  fs.symlinkSync('managed.json', link);
  return { link, target: join(folder, 'managed.json') };
}

describe.skipIf(process.platform === 'win32')('a users file that is a link', () => {
  test('stays one, and its target is replaced with the same owner and mode', async () => {
    const { link, target } = linkedFile();
    fs.writeFileSync(target, '{"users":[]}', { mode: 0o640 });
    if (process.getuid() === 0) fs.chownSync(target, 12, 34);
    const { ino, uid, gid, mode } = fs.statSync(target);

    expect((await writeUserFile(link, list)).ok).toBe(true);

    expect(fs.readlinkSync(link)).toBe('managed.json');
    expect(readUserFile(target).value).toEqual(list);
    expect(fs.statSync(target)).toMatchObject({ uid, gid, mode });
    expect(fs.statSync(target).ino).not.toBe(ino);
  });

  test('gets its missing target', async () => {
    const { link, target } = linkedFile();
    await writeUserFile(link, list);

    expect(fs.readlinkSync(link)).toBe('managed.json');
    expect(readUserFile(target).value).toEqual(list);
  });

  test("is refused if its target can't be written", async () => {
    const { link, target } = linkedFile();
    fs.symlinkSync('users.json', target);

    expect((await writeUserFile(link, list)).error).toContain('cannot write the users');
    expect(fs.readlinkSync(link)).toBe('managed.json');
  });
});
