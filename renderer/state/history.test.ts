import { expect, test } from 'vitest';
import type { PastChange } from '../../electron/contract/notices.ts';
import type { HostState } from '../../electron/contract/state.ts';
import {
  agreeingMembers,
  aHost,
  aLab,
  aMember,
  aPlan,
  aView,
  memberName,
} from '../../electron/contract/testing/states.ts';
import { emptyHistory, processFaultAt, recordState, statusAt, withPast, type History } from './history.ts';

const two = memberName(2);

function seen(status: Parameters<typeof aView>[1], since: number): HostState {
  const members = agreeingMembers(3).map((member) => ({
    ...member,
    process: member.name === two && status !== 'alive' ? ('crashed' as const) : member.process,
    views: member.views.map((view) => (view.member === two ? aView(two, status, { since }) : view)),
  }));
  return aHost({ members });
}

function record(...steps: readonly (readonly [number, HostState])[]): History {
  let history = emptyHistory;
  let before: HostState | null = null;
  for (const [at, host] of steps) {
    history = recordState(history, before, host, at);
    before = host;
  }
  return history;
}

test('status spans follow each other without gap or overlap', () => {
  const history = record([1_000, seen('alive', 0)], [5_000, seen('suspect', 4_900)], [9_000, seen('dead', 8_900)]);
  expect(history.statuses[two]).toEqual([
    { status: 'alive', from: 0, to: 5_000 },
    { status: 'suspect', from: 5_000, to: 9_000 },
    { status: 'dead', from: 9_000, to: null },
  ]);
});

test('a status that returns because a newer belief disappeared begins now', () => {
  const alone = aHost({ members: [aMember(2, { process: 'crashed', processSince: 4_000 })] });
  const history = record([1_000, seen('alive', 0)], [9_000, seen('dead', 8_900)], [20_000, alone]);
  expect(history.statuses[two]?.slice(1)).toEqual([
    { status: 'dead', from: 9_000, to: 20_000 },
    { status: 'unknown', from: 20_000, to: null },
  ]);
});

test('repeating a status opens no new span', () => {
  expect(record([1_000, seen('alive', 0)], [2_000, seen('alive', 1_500)]).statuses[two]).toHaveLength(1);
});

test("a removed member's span ends", () => {
  const without = aHost({ members: agreeingMembers(1) });
  expect(record([1_000, seen('alive', 0)], [2_000, without]).statuses[two]).toEqual([
    { status: 'alive', from: 0, to: 2_000 },
  ]);
});

test('a fault lasts from its own start time until it is no longer active', () => {
  const broken = { ...seen('alive', 0), faults: [{ id: 'f', kind: 'crash' as const, members: [two], since: 900 }] };
  const history = record([1_000, broken], [4_000, { ...broken, faults: [] }]);
  expect(history.faults).toEqual([{ id: 'f', kind: 'crash', members: [two], from: 900, to: 4_000 }]);
  expect([
    processFaultAt(history, two, 899),
    processFaultAt(history, two, 900)?.kind,
    processFaultAt(history, two, 4_000),
  ]).toEqual([null, 'crash', null]);
});

test('returns what was believed at a given instant', () => {
  const history = record([1_000, seen('alive', 0)], [5_000, seen('suspect', 4_900)]);
  expect([statusAt(history, two, 4_999)?.status, statusAt(history, two, 5_000)?.status]).toEqual(['alive', 'suspect']);
});

test('another lab starts a new history', () => {
  const other = aHost({ lab: aLab({ plan: aPlan(3, { dir: '/elsewhere' }) }) });
  const history = record([1_000, seen('dead', 0)], [9_000, other]);
  expect([history.since, history.statuses[two]?.length]).toEqual([9_000, 1]);
});

test('a page that opens late learns what happened before, without gap or overlap', () => {
  const crash = { id: 'crash:2', kind: 'crash' as const, members: [two], since: 4_800 };
  const changesTo = (at: number, host: HostState): PastChange[] =>
    host.members.map((value) => ({ at, change: { part: 'member', value } }));
  const past: PastChange[] = [
    ...changesTo(1_000, seen('alive', 900)),
    { at: 4_800, change: { part: 'faults', value: [crash] } },
    ...changesTo(5_000, seen('suspect', 4_900)),
    ...changesTo(9_000, seen('dead', 8_900)),
    // This change arrived while the page was fetching the history, so the page has already seen it live.
    { at: 12_500, change: { part: 'faults', value: [] } },
  ];
  const opened = { ...seen('dead', 8_900), faults: [crash] };
  const live = record([12_000, opened], [12_500, { ...opened, faults: [] }], [13_000, seen('alive', 12_900)]);
  const history = withPast(live, opened, past, 12_000);
  expect(history.statuses[two]).toEqual([
    { status: 'alive', from: 900, to: 5_000 },
    { status: 'suspect', from: 5_000, to: 9_000 },
    { status: 'dead', from: 9_000, to: 13_000 },
    { status: 'alive', from: 13_000, to: null },
  ]);
  expect(history.faults).toEqual([{ id: 'crash:2', kind: 'crash', members: [two], from: 4_800, to: 12_500 }]);
  expect(history.since).toBe(1_000);
  // After a reconnect, the journal is reread and yields the same history.
  expect(withPast(history, opened, past, 12_000)).toEqual(history);
});

test('without a journal, the history holds only what the page has seen', () => {
  const live = record([1_000, seen('alive', 0)]);
  expect(withPast(live, seen('alive', 0), [], 1_000)).toBe(live);
});
