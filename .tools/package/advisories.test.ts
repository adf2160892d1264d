import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { root } from '../test/test-files.ts';
import { blockingAdvisories } from './advisories.ts';
import { noticedPackages, writeNotices } from './notices.ts';

const lock = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8'));
lock.packages['node_modules/vite/node_modules/yaml'] = { version: '1.0.0', dev: true };

test.each([
  ['electron', 'moderate', 1],
  ['yaml', 'high', 1],
  ['@grpc/grpc-js', 'critical', 1],
  ['lmdb', 'high', 1],
  ['yaml', 'low', 0],
  ['electron-builder', 'critical', 0],
  ['vite/node_modules/yaml', 'high', 0],
])('an advisory for %s that is %s gives %i objections', (path, severity, count) => {
  const folder = mkdtempSync(join(tmpdir(), 'notices-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeNotices(
    folder,
    ['yaml', '@grpc/grpc-js'].map((name) => join(root, 'node_modules', name, 'index.js')),
  );
  const name = path.split('node_modules/').at(-1);
  const found = { name, nodes: [`node_modules/${path}`], via: ['other', { severity, title: 'Bad', url: '' }] };
  expect(blockingAdvisories({ vulnerabilities: { [name]: found } }, lock, noticedPackages(folder))).toHaveLength(count);
});

test('an audit that could not run does not pass', () => {
  expect(() => blockingAdvisories({ message: 'no network' }, lock, [])).toThrow('no network');
});
