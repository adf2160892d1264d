import * as fc from 'fast-check';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { applyChange, applyChanges } from '../contract/apply-change.ts';
import type { Change, StateNotice } from '../contract/notices.ts';
import type { AlertRecord, HostState } from '../contract/state.ts';
import { anAlert } from '../contract/testing/states.ts';
import { hostState, labMemberState } from '../testing/states.ts';
import { StateStore } from './state-store.ts';

const alert = (key: string, at: number): AlertRecord => anAlert({ key, at });
const change: fc.Arbitrary<Change> = fc.oneof(
  fc.integer({ min: 1, max: 6 }).map((number): Change => ({ part: 'member', value: labMemberState(number) })),
  fc.integer({ min: 1, max: 6 }).map((number): Change => ({ part: 'member-gone', name: `kapacitor-${number}` })),
  fc
    .tuple(fc.integer({ max: 5, min: 0 }), fc.nat(20))
    .map(([key, at]): Change => ({ part: 'alert', value: alert(String(key), at) })),
  fc.subarray([alert('9', 9), alert('1', 3)]).map((value): Change => ({ part: 'alerts', value })),
  fc.nat(5).map((at): Change => ({ part: 'command', value: { at, line: 'x', outcome: 'done', error: null } })),
  fc.nat(9).map((seen): Change => ({ part: 'member', value: labMemberState(1, { seenAt: seen }) })),
);

function applied(notices: readonly StateNotice[]): HostState {
  const [first, ...rest] = notices;
  if (first?.kind !== 'snapshot') throw new Error('no snapshot first');
  return rest.reduce(
    (state, notice) => (notice.kind === 'changes' ? notice.changes.reduce(applyChange, state) : notice.state),
    first.state,
  );
}

describe('state store', () => {
  afterEach(() => void vi.useRealTimers());

  test('alerts are newest first by event time, one per key', () => {
    const changes = [5, 9, 7].map((at): Change => ({ part: 'alert', value: alert(`k${at}`, at) }));
    const state = [...changes, { part: 'alert' as const, value: alert('k7', 7) }].reduce(applyChange, hostState());
    expect(state.alerts.map(({ key }) => key)).toEqual(['k9', 'k7', 'k5']);
  });

  test('alerts with equal times keep their order when one of them changes, merged or not', () => {
    const moved = [alert('a', 1), alert('b', 0), alert('b', 1)].map((value): Change => ({ part: 'alert', value }));
    expect(moved.reduce(applyChange, hostState()).alerts.map(({ key }) => key)).toEqual(['a', 'b']);
  });

  test('merged notices produce the same state as individual changes, with no gaps in their sequence numbers', async () => {
    vi.useFakeTimers();
    await fc.assert(
      fc.property(fc.array(change, { minLength: 1, maxLength: 20 }), (changes) => {
        const store = new StateStore(hostState());
        const notices: StateNotice[] = [];
        const undo = store.follow({ listener: (notice) => notices.push(notice), isVisible: () => true });
        for (const one of changes) store.change(one);
        vi.runAllTimers();
        undo();
        expect(applied(notices)).toEqual(store.state);
        expect(notices.map(({ seq }) => seq)).toEqual([1, 2]);
      }),
      { numRuns: 2_000 },
    );
  });

  test('applying changes as a batch gives the same state as applying them one by one', async () => {
    await fc.assert(
      fc.property(fc.array(change, { maxLength: 20 }), (changes) => {
        expect(applyChanges(hostState(), changes)).toEqual(changes.reduce(applyChange, hostState()));
      }),
    );
  });

  test.each([
    { alerts: 1, next: 'changeRoutinely', afterMs: 100 },
    { alerts: 100, next: 'changeRoutinely', afterMs: 1_000 },
    { alerts: 100, next: 'change', afterMs: 100 },
  ] as const)('after a batch of $alerts alerts, $next reaches the page in $afterMs ms', ({ alerts, next, afterMs }) => {
    vi.useFakeTimers();
    const store = new StateStore(hostState());
    const listener = vi.fn();
    store.follow({ listener, isVisible: () => true });
    for (let at = 0; at < alerts; at++) store.changeRoutinely({ part: 'alert', value: alert(String(at), at) });
    vi.runAllTimers();
    listener.mockClear();
    store.changeRoutinely({ part: 'alert', value: alert('next', 100) });
    store[next]({ part: 'member', value: labMemberState(1) });
    vi.advanceTimersByTime(afterMs - 1);
    expect(listener).not.toHaveBeenCalled();
    vi.advanceTimersByTime(1);
    expect(listener).toHaveBeenCalledOnce();
  });

  test('until() resolves with true when the condition holds, or with false after the time limit', async () => {
    const store = new StateStore(hostState());
    const waiting = store.until(({ alerts }) => alerts.length > 0, 20_000);
    store.change({ part: 'alert', value: alert('k', 1) });
    expect(await waiting).toBe(true);
    expect(await store.until(() => false, 10)).toBe(false);
  });
});
