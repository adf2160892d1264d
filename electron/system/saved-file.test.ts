import { lstatSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writeSaved } from './saved-file.ts';

test.skipIf(process.platform === 'win32').each([true, false])(
  'writes to a link’s target, and keeps the link (the target exists: %s)',
  async (exists) => {
    const folder = mkdtempSync(join(tmpdir(), 'kl-saved-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const [link, target] = [join(folder, 'settings.json'), join(folder, 'dotfiles', 'lab.json')];
    mkdirSync(join(folder, 'dotfiles'));
    if (exists) writeFileSync(target, 'old', { mode: 0o644 });
    symlinkSync(join('dotfiles', 'lab.json'), link);

    await writeSaved(link, 'new');
    expect(lstatSync(link).isSymbolicLink()).toBe(true);
    expect([readFileSync(target, 'utf8'), statSync(target).mode & 0o777]).toEqual(['new', 0o600]);
  },
);
