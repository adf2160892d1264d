import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { versionsNeededBy, withVersions } from './library-versions.ts';

const root = join(import.meta.dirname, '../..');
const binary = (...versions) => Buffer.from(`\x7fELF\0${versions.join('\0')}\0`, 'latin1');
const controlOf = (kind) => readFileSync(join(import.meta.dirname, 'linux', kind, 'control'), 'utf8');

test('asks for the highest version that any binary needs', () => {
  const files = [
    binary('GLIBC_2.2.5', 'GLIBC_2.38', 'GLIBC_2.4'),
    binary('GLIBC_2.17', 'GLIBCXX_3.4.30', 'GLIBCXX_3.4.9'),
    Buffer.from('no binary\0GLIBC_2.99\0'),
  ];

  expect(withVersions('Depends: libc6 (>= 2.34), libstdc++6 (>= 11), procps', files.map(versionsNeededBy))).toBe(
    'Depends: libc6 (>= 2.38), libstdc++6 (>= 12), procps',
  );
});

test('fails on a C++ library that it does not know', () => {
  expect(() => versionsNeededBy(binary('GLIBCXX_3.4.99'))).toThrow('GLIBCXX_3.4.99');
});

test.each(['desktop', 'server'])('the %s package and the manual name what the native modules need', (kind) => {
  const modules = ['@lmdb', '@lydell'].flatMap((scope) => {
    const folder = join(root, 'node_modules', scope);
    const paths = readdirSync(folder, { recursive: true }).filter((path) => path.endsWith('.node'));
    return paths.map((path) => readFileSync(join(folder, path)));
  });
  const control = controlOf(kind);
  const [, glibc] = /libc6 \(>= ([\d.]+)\)/.exec(control);

  expect(withVersions(control, modules.map(versionsNeededBy))).toBe(control);
  expect(readFileSync(join(root, 'resources/docs/guides/install.md'), 'utf8')).toContain(`glibc ${glibc} or`);
});
