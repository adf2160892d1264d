import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { HostState, LabMember, MemberStatusName } from '../../../electron/contract/state.ts';
import { agreeingMembers, aHost, aView, memberName } from '../../../electron/contract/testing/states.ts';
import { allMembers, beliefMatrix } from './members.ts';
import { clusterSides, sidesAndRings, splitSince, type Beliefs } from './sides.ts';

type Said = Readonly<Record<string, Readonly<Record<string, MemberStatusName>>>>;

const beliefs = (said: Said): Beliefs =>
  new Map(Object.entries(said).map(([observer, views]) => [observer, new Map(Object.entries(views))]));

function look(said: Said, members = ['1', '2', '3'], ranks = {}) {
  const { sides, rings } = sidesAndRings(members, beliefs(said), ranks);
  return [sides.map((side) => side.join('')), members.map((member) => rings.get(member))];
}

describe('three members', () => {
  test('2 has crashed, 1 suspects it, 3 has not heard yet: all rings are alive', () => {
    expect(look({ 1: { 2: 'suspect', 3: 'alive' }, 3: { 1: 'alive', 2: 'alive' } })).toEqual([
      ['13'],
      ['alive', 'alive', 'alive'],
    ]);
  });

  test('2 has crashed and both others suspect it', () => {
    expect(look({ 1: { 2: 'suspect', 3: 'alive' }, 3: { 1: 'alive', 2: 'suspect' } })).toEqual([
      ['13'],
      ['alive', 'suspect', 'alive'],
    ]);
  });

  test('2 is cut off and both sides suspect each other: still one side, and only 2 is suspect', () => {
    const said: Said = {
      1: { 2: 'suspect', 3: 'alive' },
      2: { 1: 'suspect', 3: 'suspect' },
      3: { 1: 'alive', 2: 'suspect' },
    };
    expect(look(said)).toEqual([['123'], ['alive', 'suspect', 'alive']]);
  });

  test('2 is cut off and both sides declare each other dead: two sides, and every ring is alive', () => {
    const said: Said = {
      1: { 2: 'dead', 3: 'alive' },
      2: { 1: 'dead', 3: 'dead' },
      3: { 1: 'alive', 2: 'dead' },
    };
    expect(look(said)).toEqual([
      ['13', '2'],
      ['alive', 'alive', 'alive'],
    ]);
  });

  test('nobody answers: there is no side, and nobody can say who is alive', () => {
    expect(look({})).toEqual([[], ['unknown', 'unknown', 'unknown']]);
  });

  test('a single view is enough for `left`, because the member announces that itself', () => {
    expect(look({ 1: { 2: 'alive', 3: 'alive' }, 3: { 1: 'alive', 2: 'left' } })).toEqual([
      ['13'],
      ['alive', 'left', 'alive'],
    ]);
  });
});

test('of two equal sides, the one with the owner of lowest rank comes first and decides about the others', () => {
  const said: Said = {
    1: { 2: 'alive', 3: 'dead', 4: 'dead', 5: 'alive' },
    2: { 1: 'alive', 3: 'dead', 4: 'dead', 5: 'alive' },
    3: { 1: 'dead', 2: 'dead', 4: 'alive', 5: 'dead' },
    4: { 1: 'dead', 2: 'dead', 3: 'alive', 5: 'dead' },
  };
  const members = ['1', '2', '3', '4', '5'];
  expect(look(said, members)[0]).toEqual(['12', '34']);
  const [sides, rings] = look(said, members, { 1: 1, 4: 0 });
  expect([sides, rings?.[4]]).toEqual([['34', '12'], 'dead']);
});

test('every answering member is on exactly one side, and the sides have lost each other, whatever they believe', async () => {
  const members = ['1', '2', '3', '4', '5', '6'];
  const status = fc.constantFrom<MemberStatusName>('alive', 'suspect', 'dead');
  const views = fc.dictionary(fc.constantFrom(...members), status);
  await fc.assert(
    fc.property(fc.dictionary(fc.constantFrom(...members), views), (said) => {
      const known = beliefs(said);
      const { sides, rings } = sidesAndRings(members, known);
      expect(sides.flat().toSorted()).toEqual(Object.keys(said).toSorted());
      expect(rings.size).toBe(members.length);
      for (const side of sides)
        for (const a of side)
          for (const b of sides.flat().filter((other) => !side.includes(other)))
            expect([known.get(a)?.get(b), known.get(b)?.get(a)]).toContain('dead');
    }),
  );
});

const two = memberName(2);

/** kapacitor-2 is cut off. It considers the other two members dead, and they consider it dead. */
function cutOff(part: Partial<LabMember> = {}): HostState {
  const members = agreeingMembers(3).map((member) => ({
    ...member,
    ...(member.name === two ? part : {}),
    views: member.views.map((view) =>
      member.name === two || view.member === two
        ? aView(view.member, 'dead', { since: member.name === two ? 4_000 : 3_000 })
        : view,
    ),
  }));
  return aHost({ members });
}

describe('a member that is cut off', () => {
  test('stays alive on its own side, and the matrix is sorted by side', () => {
    const host = cutOff();
    expect(allMembers(host).map((member) => member.status)).toEqual(['alive', 'alive', 'alive']);
    expect(beliefMatrix(host).rows.map((row) => [row.observer, row.startsSide])).toEqual([
      [memberName(1), false],
      [memberName(3), false],
      [two, true],
    ]);
    expect(splitSince(host)).toBe(3_000);
  });

  test('a restart is no split: views about the previous process are outdated', () => {
    const host = cutOff({ processSince: 9_000, views: [] });
    const [, restarted, ...others] = host.members;
    const fresh = restarted === undefined ? [] : [{ ...restarted, views: [] }];
    const after = aHost({ members: [...host.members.slice(0, 1), ...fresh, ...others.slice(0)] });
    expect(clusterSides(after).sides).toHaveLength(1);
    expect(allMembers(after).map((member) => member.status)).toEqual(['alive', 'starting', 'alive']);
  });
});
