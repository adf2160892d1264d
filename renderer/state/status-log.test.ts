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
import { emptyStatusLog, processFaultAt, recordState, statusAt, withPast, type StatusLog } from './status-log.ts';

const two = memberName(2);

function seen(status: Parameters<typeof aView>[1], since: number): HostState {
  const members = agreeingMembers(3).map((member) => ({
    ...member,
    process: member.name === two && status !== 'alive' ? ('crashed' as const) : member.process,
    views: member.views.map((view) => (view.member === two ? aView(two, status, { since }) : view)),
  }));
  return aHost({ members });
}

function record(...steps: readonly (readonly [number, HostState])[]): StatusLog {
  let statusLog = emptyStatusLog;
  let before: HostState | null = null;
  for (const [at, host] of steps) {
    statusLog = recordState(statusLog, before, host, at);
    before = host;
  }
  return statusLog;
}

test('status spans follow each other without gap or overlap', () => {
  const statusLog = record([1_000, seen('alive', 0)], [5_000, seen('suspect', 4_900)], [9_000, seen('dead', 8_900)]);
  expect(statusLog.statuses[two]).toEqual([
    { status: 'alive', from: 0, to: 5_000 },
    { status: 'suspect', from: 5_000, to: 9_000 },
    { status: 'dead', from: 9_000, to: null },
  ]);
});

test('a status that returns because a newer belief disappeared begins now', () => {
  const alone = aHost({ members: [aMember(2, { process: 'crashed', processSince: 4_000 })] });
  const statusLog = record([1_000, seen('alive', 0)], [9_000, seen('dead', 8_900)], [20_000, alone]);
  expect(statusLog.statuses[two]?.slice(1)).toEqual([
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
  const statusLog = record([1_000, broken], [4_000, { ...broken, faults: [] }]);
  expect(statusLog.faults).toEqual([{ id: 'f', kind: 'crash', members: [two], from: 900, to: 4_000 }]);
  expect([
    processFaultAt(statusLog, two, 899),
    processFaultAt(statusLog, two, 900)?.kind,
    processFaultAt(statusLog, two, 4_000),
  ]).toEqual([null, 'crash', null]);
});

test('returns what was believed at a given instant', () => {
  const statusLog = record([1_000, seen('alive', 0)], [5_000, seen('suspect', 4_900)]);
  expect([statusAt(statusLog, two, 4_999)?.status, statusAt(statusLog, two, 5_000)?.status]).toEqual([
    'alive',
    'suspect',
  ]);
});

test('another lab starts a new status log', () => {
  const other = aHost({ lab: aLab({ plan: aPlan(3, { dir: '/elsewhere' }) }) });
  const statusLog = record([1_000, seen('dead', 0)], [9_000, other]);
  expect([statusLog.since, statusLog.statuses[two]?.length]).toEqual([9_000, 1]);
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
    // This change arrived while the page was fetching the past, so the page has already seen it live.
    { at: 12_500, change: { part: 'faults', value: [] } },
  ];
  const opened = { ...seen('dead', 8_900), faults: [crash] };
  const live = record([12_000, opened], [12_500, { ...opened, faults: [] }], [13_000, seen('alive', 12_900)]);
  const statusLog = withPast(live, opened, past, 12_000);
  expect(statusLog.statuses[two]).toEqual([
    { status: 'alive', from: 900, to: 5_000 },
    { status: 'suspect', from: 5_000, to: 9_000 },
    { status: 'dead', from: 9_000, to: 13_000 },
    { status: 'alive', from: 13_000, to: null },
  ]);
  expect(statusLog.faults).toEqual([{ id: 'crash:2', kind: 'crash', members: [two], from: 4_800, to: 12_500 }]);
  expect(statusLog.since).toBe(1_000);
  // After a reconnect, the journal is reread and yields the same status log.
  expect(withPast(statusLog, opened, past, 12_000)).toEqual(statusLog);
});

test('without a journal, the status log holds only what the page has seen', () => {
  const live = record([1_000, seen('alive', 0)]);
  expect(withPast(live, seen('alive', 0), [], 1_000)).toBe(live);
});
