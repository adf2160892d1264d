import { expect, test } from 'vitest';
import { storeLoadFailure } from './load-failure.ts';

test.each([
  ['libc.so.6', 'GLIBC_2.33', 'glibc'],
  ['libstdc++.so.6', 'GLIBCXX_3.4.29', 'libstdc++'],
])('says that %s is too old, and which systems work', (file, version, library) => {
  const error = new Error(`/lib/${file}: version \`${version}' not found (required by node.napi.glibc.node)`);

  expect(storeLoadFailure(error)).toBe(
    `cannot load the store's module, because this system's ${library} is too old: it lacks ${version}. Use Debian 12, Ubuntu 22.04, RHEL 9 or later, or the container image`,
  );
});

test('gives any other reason in one line', () => {
  const error = new Error('No native build was found for platform=linux arch=s390x\n    attempted loading from: /lmdb');

  expect(storeLoadFailure(error)).toMatch(
    /: No native build was found for platform=linux arch=s390x\. Install a build/,
  );
});
