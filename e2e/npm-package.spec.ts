/** Tests what npm packs and installs. No test here needs a registry. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import { root } from './fixtures/lab-process.ts';

const output = (cwd: string, program: string, ...words: string[]): string =>
  execFileSync(program, words, { cwd, encoding: 'utf8', stdio: 'pipe' });
const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

test('the package holds the programs, their licences, and no sources', () => {
  const [{ files }] = JSON.parse(output(root, 'npm', 'pack', '--dry-run', '--json'));
  const paths: string[] = files.map(({ path }: { path: string }) => path);
  const notices = ['member', 'lab', 'electron', 'renderer'].map((part) => `dist/${part}/NOTICES.txt`);
  const wanted = [...Object.values(manifest.bin), manifest.main, 'dist/package.json', 'LICENSE', ...notices];
  expect(paths).toEqual(expect.arrayContaining([...wanted, 'node_modules/ws/index.js']));
  const forSetup = ['resources/setup/install.sh', 'resources/monitoring/heartbeat/heartbeat.tick'];
  expect(paths).toEqual(expect.arrayContaining(forSetup));
  const others = paths.filter((path) => path.endsWith('.map') || !/^(dist|resources|node_modules\/ws)\//.test(path));
  expect(others.toSorted()).toEqual(['LICENSE', 'README.md', 'package.json']);
  expect(paths.filter((path) => path.includes('gossip-peer'))).toEqual([]);
  expect(manifest.peerDependencies.electron).toBe(manifest.devDependencies.electron);
});

test('the notices name bundled code, fonts and styles', () => {
  const notices = (part: string): string => readFileSync(join(root, 'dist', part, 'NOTICES.txt'), 'utf8');
  for (const name of ['yaml', 'nodemailer', '@grpc/grpc-js']) expect(notices('member')).toContain(`\n${name} `);
  for (const name of ['react', 'tailwindcss', '@fontsource-variable/inter'])
    expect(notices('renderer')).toContain(`\n${name} `);
  expect(notices('renderer')).toContain('SIL OPEN FONT LICENSE');
});

test('a global install from a git URL leaves a command that works', () => {
  // A small package with our prepare script stands in for the project, whose dependencies would need a registry.
  const folder = mkdtempSync(join(tmpdir(), 'kapacitor-lab-git-'));
  try {
    const source = join(folder, 'source');
    mkdirSync(source);
    cpSync(join(root, '.tools/package/prepare.mjs'), join(source, '.tools/package/prepare.mjs'));
    const scripts = { prepare: manifest.scripts.prepare };
    writeFileSync(
      join(source, 'package.json'),
      JSON.stringify({ name: 'tiny', version: '1.0.0', bin: 'built.js', scripts }),
    );
    writeFileSync(
      join(source, '.tools/build.mjs'),
      String.raw`import fs from 'node:fs'; fs.writeFileSync('built.js', '#!/usr/bin/env node\nconsole.log("built")');`,
    );
    output(source, 'npm', 'install', '--package-lock-only', '--offline');
    output(source, 'git', 'init');
    output(source, 'git', 'add', '.');
    output(source, 'git', '-c', 'user.name=test', '-c', 'user.email=test@localhost', 'commit', '-m', 'Add all');
    output(
      folder,
      'npm',
      'install',
      '-g',
      '--allow-git=root',
      '--offline',
      '--prefix',
      folder,
      `git+${pathToFileURL(source).href}`,
    );
    expect(output(folder, join(folder, 'bin/tiny'))).toBe('built\n');
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
