import { expect, test } from 'vitest';
import { findDifferences } from './differences.ts';
import { hasEnded, mergeEndings, noEnding, usersToCopy } from './logins.ts';

const ending = (more) => ({ ...noEnding('ada'), ...more });

test('a login that has ended stays ended, however many follow and in whatever order they arrive', () => {
  const times = Array.from({ length: 300 }, (_, i) => 2 * ((i * 77) % 300) + 2);
  const merged = (all) => all.reduce((held, ms) => mergeEndings(held, ending({ loggedOut: [ms] })), noEnding('ada'));
  const result = merged(times);
  expect(merged(times.toReversed())).toEqual(result);
  expect(result.loggedOut).toHaveLength(64);
  expect(times.filter((sinceMs) => !hasEnded({ sinceMs, markMs: 0 }, result))).toEqual([]);
  expect(hasEnded({ sinceMs: 599, markMs: 0 }, result)).toBe(false);
});

test("a mark ends the logins from before it, even if their member's clock was ahead", () => {
  expect(hasEnded({ sinceMs: 9_000, markMs: 0 }, ending({ markMs: 5 }))).toBe(true);
  expect(hasEnded({ sinceMs: 1, markMs: 5 }, ending({ markMs: 5 }))).toBe(false);
});

test('an older ending changes nothing', () => {
  const held = ending({ removedMs: 7, markMs: 9, loggedOut: [3] });
  expect(mergeEndings(held, ending({ removedMs: 6, markMs: 6, loggedOut: [3] }))).toBe(held);
});

function differences(...all) {
  const members = all.map((users, i) => {
    const logins = Array.isArray(users)
      ? { source: 'file', users: users.map((user) => ({ name: 'bob', permissions: 'p', passwordId: '', ...user })) }
      : users && { source: users, users: [] };
    return { id: `m${i}`, api: `m${i}`, setup: { tasks: [], options: [], logins } };
  });
  return findDifferences({ members, redundancy: 0, uses: [] }).map(({ text }) => text.split(';')[0]);
}

test('names the users, permissions and passwords that differ', () => {
  expect(differences([{}], [{}], [])).toEqual(['1 user exists on some members only: bob (on m0 and m1)']);
  expect(differences([{}], [{ permissions: 'q' }])).toEqual([
    '1 user has permissions that differ between members: bob (one version on m0, another on m1)',
  ]);
  expect(differences([{ passwordId: 'x' }], [{}])).toEqual([expect.stringContaining('1 user has a password')]);
  expect(differences([{}], 'none')).toEqual([
    'members differ in who may log in: a users file on m0, no check of logins on m1',
  ]);
});

test('says nothing about an older release, or about what is meant to differ', () => {
  expect(differences([{}], [{}], null, 'intended')).toEqual([]);
  expect(differences([{ permissions: '' }], [])).toEqual([]);
});

const ada = { name: 'ada', permissions: '["KapacitorRead:"]', passwordId: '1', salt: '', addedMs: 5 };
const offer = (users, source = 'file') => ({
  logins: { source, users, endings: [] },
  hashes: users.map(({ name }) => ({ name, hash: 'h' })),
});

test.each([
  ['is alike everywhere', offer([ada]), 0, ['ada'], []],
  ['is missing only on another newcomer', offer([]), 0, ['ada'], []],
  ['is missing only on a member that is meant to differ', offer([{ ...ada, name: 'bob' }], 'intended'), 0, ['ada'], []],
  ['is alike on an older member', { ...offer([ada]), hashes: [] }, 0, ['ada'], []],
  ['is missing on a member', offer([{ ...ada, name: 'bob' }]), 0, [], ['bob', 'ada']],
  ['has other permissions', offer([{ ...ada, permissions: '[]' }]), 0, [], ['ada']],
  ['is meant to differ', offer([{ ...ada, permissions: '' }]), 0, [], ['ada']],
  ['has another password', offer([{ ...ada, passwordId: '' }]), 0, [], ['ada']],
  ['was removed', offer([ada]), 6, [], []],
])('a newcomer judges a user who %s', (_name, other, removedMs, taken, left) => {
  expect(usersToCopy([other, offer([ada])], () => removedMs)).toEqual({
    taken: taken.map((name) => ({ ...ada, name, hash: 'h' })),
    left,
  });
});

test('a newcomer waits while only older members have users', () => {
  expect(usersToCopy([{ ...offer([ada]), hashes: [] }], () => 0)).toBeUndefined();
});
