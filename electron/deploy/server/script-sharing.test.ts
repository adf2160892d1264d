import { expect, test } from 'vitest';
import { stubClient } from '../testing/stub-client.ts';
import { pagesText, readSharing, checkDeclaredSharing } from './script-sharing.ts';

const membersWith = (options: readonly boolean[], size = 3) =>
  options.map((isOn, at) => ({
    name: `m${at}`,
    api: stubClient(() => ({
      members: Array.from({ length: size }, () => ({})),
      ...(isOn && { 'shared-script-handlers': { except: ['log'] } }),
    })),
  }));

test.each([
  [[true, true, true], 3, /page once, also from handlers in scripts. Only their log handlers/],
  [[true, true, false], 3, /page 2 times:\n {2}cpu\n.*share-script-handlers = true.*\n.* on m2\.$/],
  [[false, false, false], 3, /page 3 times/],
  [[false], 3, /page 3 times/],
  [[false], 1, /page once. Before you add members/],
])('with the option %j, in a cluster of %i, an import says %s', async (options, size, text) => {
  expect(pagesText((await readSharing(membersWith(options, size))).value, ['cpu'])).toMatch(text);
});

test('a plan names the members that differ from what the project declares', async () => {
  const members = membersWith([true, true, false]);
  expect(await checkDeclaredSharing(undefined, members)).toEqual([]);
  expect(await checkDeclaredSharing(true, members.slice(0, 2))).toEqual([]);
  expect(await checkDeclaredSharing(true, members)).toEqual([expect.stringContaining('not in force on m2.')]);
  expect(await checkDeclaredSharing(false, members)).toEqual([expect.stringContaining('is set on m0, m1.')]);
});

test('a forbidden question is reported as unchecked', async () => {
  const members = [{ name: 'm0', api: stubClient(() => 403) }];
  const doubt = 'could not check whether the handlers in scripts are shared on http://stub: HTTP status 403';

  expect(pagesText((await readSharing(members)).value, ['cpu'])).toContain(doubt);
  expect(await checkDeclaredSharing(true, members)).toEqual([`The plan ${doubt}`]);
});
