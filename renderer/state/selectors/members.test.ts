import { describe, expect, test } from 'vitest';
import type { HostState, LabMember } from '../../../electron/contract/state.ts';
import { agreeingMembers, aHost, aMember, aView, memberName } from '../../../electron/contract/testing/states.ts';
import { beliefMatrix, memberFacts, shownStatus } from './members.ts';

const two = memberName(2);

function withViews(
  about: Partial<Record<number, Parameters<typeof aView>[1]>>,
  part: Partial<LabMember> = {},
): HostState {
  const members = agreeingMembers(3).map((member, index) => {
    const status = about[index + 1];
    const views = member.views.map((view) =>
      view.member === two && status !== undefined
        ? aView(two, status, { since: (index + 1) * 1_000, deadAt: status === 'suspect' ? 9_000 + index : null })
        : view,
    );
    return member.name === two ? { ...member, ...part } : { ...member, views };
  });
  return aHost({ members });
}

function factsOf(host: HostState, name = two) {
  const member = host.members.find((each) => each.name === name);
  if (member === undefined) throw new Error(`no ${name}`);
  return memberFacts(host, member);
}

test('the better of two views counts, so a single suspicion changes no ring and starts no countdown', () => {
  const facts = factsOf(withViews({ 1: 'suspect', 3: 'alive' }, { process: 'crashed' }));
  expect([facts.status, facts.deadAt]).toEqual(['alive', null]);
  expect(factsOf(withViews({ 1: 'suspect', 3: 'dead' }, { process: 'crashed' })).status).toBe('suspect');
});

test('the badge shows what happened to the process, whatever the members believe', () => {
  const facts = factsOf(withViews({}, { process: 'crashed', byFault: true }));
  expect([facts.status, facts.badge, facts.byFault]).toEqual(['alive', 'crashed', true]);
});

test('ignores the views of members that do not answer', () => {
  const host = withViews({ 1: 'dead', 3: 'alive' });
  const frozen = {
    ...host,
    members: host.members.map((member, index) => (index === 0 ? { ...member, process: 'frozen' as const } : member)),
  };
  expect(factsOf(frozen).status).toBe('alive');
});

test('a suspicion ends at its earliest deadline', () => {
  const facts = factsOf(withViews({ 1: 'suspect', 3: 'suspect' }));
  expect([facts.deadAt, facts.suspectSince, facts.believedBy]).toEqual([9_000, 1_000, [memberName(1), memberName(3)]]);
});

describe('without a view', () => {
  test.each([
    ['running', 'alive'],
    ['starting', 'starting'],
    ['stopped', 'unknown'],
    ['crashed', 'unknown'],
  ] as const)('a process that is %s shows as %s', (process, status) => {
    expect(factsOf(aHost({ members: [aMember(2, { process })] })).status).toBe(status);
  });
});

test('a restarting member shows its start, not its death, until the others have heard from it', () => {
  expect(factsOf(withViews({ 1: 'dead', 3: 'dead' }, { process: 'starting' })).status).toBe('starting');
  expect(factsOf(withViews({ 1: 'dead', 3: 'dead' }, { processSince: 5_000 })).status).toBe('starting');
});

describe('who believes what', () => {
  test('agreement begins when the last member agrees', () => {
    const matrix = beliefMatrix(withViews({ 1: 'suspect', 3: 'suspect' }));
    expect([matrix.verdict, matrix.since, matrix.disputed]).toEqual(['agreed', 3_000, []]);
  });

  test('disagreement begins with the first member that changes its view', () => {
    const matrix = beliefMatrix(withViews({ 3: 'suspect' }));
    expect([matrix.verdict, matrix.since, matrix.disputed]).toEqual(['differs', 3_000, [two]]);
  });

  test('nobody agrees while a member cannot be asked', () => {
    expect(beliefMatrix(withViews({}, { process: 'crashed' })).verdict).toBeNull();
    const members = agreeingMembers(3).map((member) => ({ ...member, process: 'crashed' as const }));
    expect(beliefMatrix(aHost({ members })).verdict).toBeNull();
  });

  test('the row of a stopped process is empty', () => {
    const matrix = beliefMatrix(withViews({ 1: 'suspect', 3: 'suspect' }, { process: 'crashed' }));
    expect(matrix.rows.map((row) => row.cells.map((cell) => (cell.kind === 'view' ? cell.status : cell.kind)))).toEqual(
      [
        ['self', 'suspect', 'alive'],
        ['silent', 'self', 'silent'],
        ['alive', 'suspect', 'self'],
      ],
    );
  });
});

test('a member that the app cannot reach is not shown as alive, but is shown as dead', () => {
  expect(['alive', 'dead'].map((status) => shownStatus({ status, process: 'unreachable' }))).toEqual([
    'unknown',
    'dead',
  ]);
});
