/** Tests how the page opens in the user's browser. A fake `xdg-open` records what it is asked to open. */
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { until } from '../member/io/testing/until.ts';
import { root } from './fixtures/lab-process.ts';

test.skip(process.platform !== 'linux', 'elsewhere a file leads to the link, because the system cannot say who calls');

test('the command that opens the browser contains no secret, because every user can read it', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'kapacitor-lab-link-'));
  const opened = join(folder, 'opened');
  const opener = '#!/bin/sh\necho "$@" > "$0.part" && mv "$0.part" "${0%/*}/opened"\n';
  writeFileSync(join(folder, 'xdg-open'), opener, { mode: 0o755 });
  const host = spawn(process.execPath, [join(root, 'dist/lab/start.js'), '--browser'], {
    env: { ...process.env, KAPACITOR_LAB_HOME: join(folder, 'labs'), PATH: `${folder}:${process.env['PATH'] ?? ''}` },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  let output = '';
  host.stdout.setEncoding('utf8').on('data', (text) => (output += text));
  const ended = new Promise((resolve) => host.once('exit', resolve));
  try {
    await until(
      () => existsSync(opened),
      20_000,
      () => output,
    );
    expect(readFileSync(opened, 'utf8')).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/?\n$/);
    expect((await fetch(readFileSync(opened, 'utf8').trim())).status).toBe(200);
  } finally {
    host.kill('SIGTERM');
    await ended;
    rmSync(folder, { recursive: true, force: true });
  }
});
