import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ownVersion, releaseOf } from '../../member/base/cluster/cluster-version.ts';

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

test('the manual gives the releases of each RPC version', () => {
  const [, section] = read('resources/docs/reference/changelog.md').split('## RPC versions');
  const rows = section.split('\n').filter((line) => line.startsWith('| '));
  const [releases, versions] = rows.map((row) => row.slice(2, -2).split(' | ').slice(1));
  const listed = versions.map((version, column) => [Number(version), releases[column].replace(', ', ' or ')]);

  const firstVersion = 2;
  const allVersions = Array.from({ length: ownVersion - firstVersion + 1 }, (_, index) => firstVersion + index);
  expect(listed).toEqual(allVersions.map((version) => [version, releaseOf(version)]));
});
