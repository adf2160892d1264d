import { describe, expect, test } from 'vitest';
import { applyChange } from '../../electron/contract/apply-change.ts';
import type { Change } from '../../electron/contract/notices.ts';
import { aHost, aHandledAlert, aMember, anAlert, aStep, memberName } from '../../electron/contract/testing/states.ts';
import { emptyWorld, hasEnded, takeLoss, takeStateNotice, type World } from './world.ts';

const start = takeStateNotice(emptyWorld, { kind: 'snapshot', seq: 7, state: aHost() }, 1_000).world;

function after(world: World, ...changes: Change[]): World {
  const { world: next, gap } = takeStateNotice(world, { kind: 'changes', seq: world.seq + 1, changes }, 2_000);
  expect(gap).toBe(false);
  return next;
}

test('a snapshot replaces everything and makes the connection live', () => {
  expect([start.seq, start.connection, start.host?.members.length]).toEqual([7, 'live', 3]);
});

test('applies the changes that follow', () => {
  expect(after(start, { part: 'topics', value: [] }).host?.topics).toEqual([]);
});

test('a missing notice is a gap and changes nothing', () => {
  expect(takeStateNotice(start, { kind: 'changes', seq: 9, changes: [{ part: 'topics', value: [] }] }, 2_000)).toEqual({
    world: start,
    gap: true,
  });
});

test('ignores a notice from before the snapshot', () => {
  expect(takeStateNotice(start, { kind: 'changes', seq: 7, changes: [{ part: 'topics', value: [] }] }, 2_000)).toEqual({
    world: start,
    gap: false,
  });
});

describe('parts', () => {
  test('a known member is replaced in its place, a new one is added at the end', () => {
    const changed = after(
      start,
      { part: 'member', value: aMember(2, { pid: 1 }) },
      { part: 'member', value: aMember(4) },
    );
    expect(changed.host?.members.map((member) => [member.name, member.pid])).toEqual([
      [memberName(1), 49_950],
      [memberName(2), 1],
      [memberName(3), 49_952],
      [memberName(4), 49_953],
    ]);
  });

  test('removing a member leaves no gap', () => {
    expect(
      after(start, { part: 'member-gone', name: memberName(2) }).host?.members.map((member) => member.name),
    ).toEqual([memberName(1), memberName(3)]);
  });

  test('alerts are sorted newest first, whatever order they arrive in', () => {
    const world = after(
      start,
      ...[5_000, 9_000, 7_000].map((at) => ({ part: 'alert' as const, value: aHandledAlert(at) })),
    );
    expect(world.host?.alerts.map((alert) => alert.at)).toEqual([9_000, 7_000, 5_000]);
  });

  test('an alert from old data is sorted by its publication, even if its publisher reports late', () => {
    const old = anAlert({ key: 'old data', at: 5, deliveries: [{ member: null, at: 9_500, path: '' }] });
    const world = after(
      start,
      { part: 'alert', value: old },
      { part: 'alert', value: aHandledAlert(9_000) },
      { part: 'alert', value: aHandledAlert(7_000) },
    );
    expect(world.host?.alerts.map((alert) => alert.at)).toEqual([5, 9_000, 7_000]);
    const heard = after(world, {
      part: 'alert',
      value: { ...old, steps: [aStep('published', memberName(1), 8_000)] },
    });
    expect(heard.host?.alerts.map((alert) => alert.at)).toEqual([9_000, 5, 7_000]);
  });

  test('alerts with the same time have the same order as on the host', () => {
    const changes = ['b', 'a', 'c'].map((key): Change => ({ part: 'alert', value: anAlert({ key, at: 5_000 }) }));
    expect(after(start, ...changes).host?.alerts).toEqual(changes.reduce(applyChange, aHost()).alerts);
    expect(after(start, ...changes).host?.alerts.map((alert) => alert.key)).toEqual(['a', 'b', 'c']);
  });

  test('an update to a known alert keeps its position', () => {
    const world = after(
      start,
      { part: 'alert', value: anAlert({ key: 'a', at: 1 }) },
      { part: 'alert', value: anAlert({ key: 'b', at: 2 }) },
    );
    const changed = after(world, { part: 'alert', value: anAlert({ key: 'a', at: 1, outcome: 'once' }) });
    expect(changed.host?.alerts.map((alert) => [alert.key, alert.outcome])).toEqual([
      ['b', 'pending'],
      ['a', 'once'],
    ]);
  });

  test('keeps the newest thousand alerts', () => {
    const world = after(
      start,
      ...Array.from({ length: 1_005 }, (_, at) => ({ part: 'alert' as const, value: anAlert({ key: `${at}`, at }) })),
    );
    expect([world.host?.alerts.length, world.host?.alerts[0]?.at, world.host?.alerts.at(-1)?.at]).toEqual([
      1_000, 1_004, 5,
    ]);
  });

  test("a command's result replaces its running line", () => {
    const line = { at: 5, line: 'kapacitor-lab fault crash kapacitor-2', error: null };
    const running = after(start, { part: 'command', value: { ...line, outcome: 'running' } });
    expect(after(running, { part: 'command', value: { ...line, outcome: 'done' } }).host?.commands).toEqual([
      { ...line, outcome: 'done' },
    ]);
  });
});

test('a lost connection keeps the last state and records since when', () => {
  const lost = takeLoss(start, 9_000);
  expect([lost.connection, lost.connectionSince, lost.host]).toEqual(['lost', 9_000, start.host]);
  expect(takeLoss(lost, 9_500)).toEqual(lost);
});

describe('when the host of a running lab ends', () => {
  const lost = takeLoss(start, 9_000);
  const planned = { ...aHost(), members: [], lab: { ...aHost().lab, status: 'planned' as const } };
  const ended = takeStateNotice(lost, { kind: 'snapshot', seq: 1, state: planned }, 12_000).world;

  test('the last state stays, with its age, until the lab is started again', () => {
    expect([ended.connection, ended.connectionSince, ended.host]).toEqual(['lost', 9_000, start.host]);
    expect([hasEnded(lost), hasEnded(ended)]).toEqual([false, true]);
    const lab = { ...planned.lab, status: 'starting' as const };
    const starting = after(ended, { part: 'lab', value: lab });
    expect([starting.connection, starting.host]).toEqual(['live', { ...planned, lab }]);
  });

  test('a lab that runs again is shown at once', () => {
    const again = takeStateNotice(ended, { kind: 'snapshot', seq: 1, state: aHost() }, 15_000).world;
    expect([again.connection, again.connectionSince]).toEqual(['live', 15_000]);
  });

  test('a lab that was stopping is simply stopped', () => {
    const stopping = after(start, { part: 'lab', value: { ...planned.lab, status: 'stopping' } });
    const { world } = takeStateNotice(takeLoss(stopping, 9_000), { kind: 'snapshot', seq: 1, state: planned }, 9_500);
    expect([world.connection, world.host]).toEqual(['live', planned]);
  });
});

test('unchanged parts keep their reference, so nothing is drawn again', () => {
  const changed = after(start, { part: 'topics', value: [] });
  expect(changed.host?.members).toBe(start.host?.members);
  expect(changed.statusLog.statuses).toBe(start.statusLog.statuses);
});
