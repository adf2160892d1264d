import { expect, test } from 'vitest';
import { membersByRelease, releaseOf } from './releases.ts';

test("a member's own word counts first, and that of a member that is down not at all", () => {
  const members = [
    { name: 'a', process: 'stopped', releases: { a: '0.4.0', b: '0.4.0', d: '0.4.0' } },
    { name: 'b', process: 'running', releases: { a: '0.5.0', b: '0.5.0', c: '0.4.0', old: '0.3.0' } },
    { name: 'c', process: 'running', releases: { c: '0.5.0' } },
    { name: 'old', process: 'running' },
    { name: 'd', process: 'unreachable' },
  ];
  expect(Object.fromEntries(membersByRelease(members))).toEqual({ '0.5.0': ['a', 'b', 'c'], '0.3.0': ['old'] });
  expect(releaseOf(members, 'd')).toBeNull();
});
