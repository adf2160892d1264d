import { describe, expect, onTestFinished, test } from 'vitest';
import { present } from '../../member/base/errors/assert.ts';
import type { StampedObservation } from '../../member/base/cores/observation.ts';
import { accountOf, fateOf, obstacleOf } from '../contract/alert-account.ts';
import type { AlertRecord } from '../contract/state.ts';
import { AlertLog, type InboxDelivery } from './alert-log.ts';

const names: Record<string, string> = { a: 'kapacitor-1', b: 'kapacitor-2', c: 'kapacitor-3' };
const eventTime = '2026-11-25T14:32:09Z';
const t0 = Date.parse(eventTime);
const ref = { topic: 'cpu-alerts', event: 'cpu_high:web-03', level: 'CRITICAL', eventTime, key: 'K' };
let seq = 0;
type Plain = { kind: string; observer: string; after: number } & Record<string, unknown>;
const noticed = ({ after, ...rest }: Plain): StampedObservation =>
  ({ seq: ++seq, run: 'r', at: t0 + after, ...ref, ...rest }) as unknown as StampedObservation;
const delivered = (member: string | null, after: number, extra: Partial<InboxDelivery> = {}): InboxDelivery => ({
  topic: 'cpu-alerts',
  event: ref.event,
  time: eventTime,
  level: 'CRITICAL',
  member,
  at: t0 + after,
  path: '/t/cpu-alerts',
  ...extra,
});
/** Wraps an `AlertLog` so that each method returns the alert records that it changed. */
const log = (isObserved = true, known: readonly AlertRecord[] = [], hasBacklog = () => false) => {
  const alerts = new AlertLog(
    {
      nameOf: (id) => names[id] ?? id,
      isObserved: () => isObserved,
      causeOf: () => 'an owner crashed',
      delayPerMemberMs: () => 2_000,
      hasBacklog,
    },
    known,
  );
  return {
    observe(observation: StampedObservation) {
      alerts.observe(observation);
      return alerts.changed();
    },
    deliver(delivery: InboxDelivery) {
      alerts.deliver(delivery);
      return alerts.changed();
    },
    tick(now: number, isWhole: boolean) {
      alerts.tick(now, isWhole);
      return alerts.changed();
    },
  };
};
const facts = { name: 'cpu', duration: '0', tags: { host: 'web-03' } };
const published = (observer: string, after: number) =>
  noticed({ kind: 'published', observer, after, task: 'cpu_high', ...facts, owners: ['b', 'c'] });

describe('alert log', () => {
  test('an OK that waits for another rule is held back until a receiver has accepted it', () => {
    const alerts = log();
    const ok = (plain) => alerts.observe(noticed({ level: 'OK', observer: 'b', ...plain }));
    ok({ kind: 'published', after: 10, task: 'cpu_high', ...facts, owners: ['b', 'c'] });
    ok({ kind: 'ok-waiting', after: 11, handler: 'pager', holder: 'disk_full' });
    const [waiting] = ok({ kind: 'handled', after: 12, rank: 0, latencyMs: 2 });

    const host = { alerts: [waiting], members: [], topics: [] };
    expect(fateOf(waiting)).toBe('held');
    expect(obstacleOf(host, accountOf(host, waiting))).toBe('an open alert of disk_full with the same ID held it back');

    const attempt = { handler: 'pager', handlerKind: 'post', durationMs: 3, error: null };
    const [sent] = ok({ kind: 'handler-attempt', observer: 'c', after: 90_000, ...attempt });
    expect(fateOf(sent)).toBe('delivered');
  });

  test('a member that is identified after its events were read gets its name in their records', () => {
    const alerts = log();
    alerts.observe(noticed({ kind: 'published', observer: 'a', after: 12, owners: ['late', 'b'] }));
    alerts.observe(noticed({ kind: 'handled', observer: 'late', after: 15, rank: 0, latencyMs: 1 }));
    names.late = 'kapacitor-4';
    onTestFinished(() => void delete names.late);
    expect(alerts.tick(t0 + 20, true)).toMatchObject([
      {
        owners: ['kapacitor-4', 'kapacitor-2'],
        steps: [{ member: 'kapacitor-1', note: 'to kapacitor-4, kapacitor-2' }, { member: 'kapacitor-4' }],
      },
    ]);
    expect(alerts.tick(t0 + 30, true)).toEqual([]);
  });

  test('observations that come long after their delivery continue its record', () => {
    const alerts = log();
    alerts.deliver(delivered('b', 50));
    const [begun] = alerts.tick(t0 + 1_000, true);
    expect(alerts.observe(published('a', 12))).toMatchObject([
      { key: begun?.key, task: 'cpu_high', deliveries: [{ member: 'kapacitor-2' }], outcome: 'once' },
    ]);
  });

  test('one event from three publishers, handled by rank 0, is delivered once, and every copy is accounted for', () => {
    const alerts = log();
    alerts.observe(published('a', 12));
    alerts.observe(noticed({ kind: 'publication-received', observer: 'b', after: 14, from: 'a', rank: 0 }));
    alerts.observe(noticed({ kind: 'duplicate-dropped', observer: 'b', after: 15, from: 'c', reason: 'same-event' }));
    alerts.observe(noticed({ kind: 'handled', observer: 'b', after: 15, rank: 0, latencyMs: 1 }));
    expect(alerts.deliver(delivered('b', 50))).toEqual([
      {
        key: 'K',
        topic: 'cpu-alerts',
        event: 'cpu_high:web-03',
        level: 'CRITICAL',
        at: t0,
        task: 'cpu_high',
        facts,
        inline: false,
        owners: ['kapacitor-2', 'kapacitor-3'],
        deliveries: [{ member: 'kapacitor-2', at: t0 + 50, path: '/t/cpu-alerts' }],
        latencyMs: 50,
        steps: [
          { at: t0 + 12, member: 'kapacitor-1', rank: null, did: 'published', note: 'to kapacitor-2, kapacitor-3' },
          { at: t0 + 14, member: 'kapacitor-2', rank: 0, did: 'received', note: 'from kapacitor-1' },
          {
            at: t0 + 15,
            member: 'kapacitor-2',
            rank: null,
            did: 'dropped',
            note: 'from kapacitor-3',
          },
          { at: t0 + 15, member: 'kapacitor-2', rank: 0, did: 'handled', note: '1 ms' },
        ],
        outcome: 'once',
        cause: null,
      },
    ]);
  });

  test('holds a delivery that arrives before its observations, and measures its latency from the event', () => {
    const alerts = log();
    expect(alerts.deliver(delivered('b', 50))).toEqual([]);
    expect(alerts.observe(published('a', 12))).toMatchObject([
      { latencyMs: 50, deliveries: [{ member: 'kapacitor-2' }] },
    ]);
  });

  test('a delivery without matching observations gets its own record', () => {
    const alerts = log();
    alerts.deliver(delivered('b', 50));
    expect(alerts.tick(t0 + 100, true)).toEqual([]);
    expect(alerts.tick(t0 + 600, true)).toMatchObject([{ topic: 'cpu-alerts', latencyMs: 50, outcome: 'once' }]);
    expect(log(false).deliver(delivered(null, 20))).toMatchObject([
      { outcome: 'once', deliveries: [{ member: null }] },
    ]);
  });

  test('two owners that both deliver count as a duplicate, with its permitted cause', () => {
    const alerts = log();
    alerts.observe(published('a', 0));
    alerts.deliver(delivered('b', 20));
    expect(alerts.deliver(delivered('c', 2_020))).toMatchObject([
      { outcome: 'duplicate', cause: 'an owner crashed', latencyMs: 20 },
    ]);
  });

  test('two handlers of one owner count as one delivery of the event, not as a duplicate', () => {
    const alerts = log();
    alerts.observe(noticed({ kind: 'handled', observer: 'b', after: 1, rank: 0, latencyMs: 1 }));
    alerts.deliver(delivered('b', 20));
    expect(alerts.deliver(delivered('b', 21))).toMatchObject([{ outcome: 'once' }]);
  });

  test('inline handlers deliver once per member, on their own path', () => {
    const alerts = log();
    for (const observer of ['a', 'b', 'c'])
      alerts.observe(
        noticed({ kind: 'inline-handled', observer, after: 1, task: 'cpu_inline', topic: 'main:cpu_inline:alert2' }),
      );
    for (const member of ['a', 'b']) alerts.deliver(delivered(member, 9, { topic: 'cpu-inline' }));
    expect(alerts.deliver(delivered('c', 9, { topic: 'cpu-inline' }))).toMatchObject([
      { outcome: 'inline', inline: true, deliveries: { length: 3 } },
    ]);
  });

  test('an event is lost once every owner has had its turn and all members were visible; a late delivery corrects that', () => {
    const alerts = log();
    alerts.observe(published('a', 0));
    alerts.tick(t0, true);
    expect(alerts.tick(t0 + 13_000, true)).toEqual([]);
    expect(alerts.tick(t0 + 15_000, true)).toMatchObject([{ outcome: 'lost' }]);
    expect(alerts.deliver(delivered('c', 20_000))).toMatchObject([{ outcome: 'once' }]);
  });

  test('an event is not lost while an owner is away, or has only just come back', () => {
    const alerts = log();
    alerts.observe(published('a', 0));
    expect(alerts.tick(t0 + 60_000, false)).toEqual([]);
    expect(alerts.tick(t0 + 61_000, true)).toEqual([]);
    expect(alerts.tick(t0 + 74_000, true)).toEqual([]);
    expect(alerts.tick(t0 + 75_000, true)).toMatchObject([{ outcome: 'lost' }]);
  });

  test('an event handled before the lab restarted is not marked lost, even if members still report on it', () => {
    const alerts = log();
    const asking = { kind: 'owner-asking', observer: 'b', after: 30_000, rank: 0, of: ['a'], reason: 'not-synced' };
    alerts.observe(noticed({ kind: 'publication-received', observer: 'b', after: 30_000, from: 'a', rank: 0 }));
    alerts.observe(noticed(asking));
    const drop = { kind: 'duplicate-dropped', after: 30_200, from: 'c' };
    alerts.observe(noticed({ ...drop, observer: 'b', reason: 'same-event' }));
    expect(alerts.observe(noticed({ ...drop, observer: 'a', reason: 'already-complete' }))).toMatchObject([
      { outcome: 'once', deliveries: [] },
    ]);
    alerts.tick(t0 + 31_000, true);
    expect(alerts.tick(t0 + 90_000, true)).toEqual([]);
  });

  test('an event dropped because its level did not change counts as unchanged, not as lost', () => {
    const alerts = log();
    alerts.observe(noticed({ kind: 'publication-received', observer: 'a', after: 5, from: 'a', rank: 0 }));
    const drop = { kind: 'duplicate-dropped', observer: 'a', after: 10, from: 'a', reason: 'no-change' };
    expect(alerts.observe(noticed(drop))).toMatchObject([{ outcome: 'unchanged', deliveries: [] }]);
    alerts.tick(t0 + 60, true);
    expect(alerts.tick(t0 + 90_000, true)).toEqual([]);
  });

  test('observations that arrive after a restart are added to the record from the earlier run', () => {
    const before = log();
    before.observe(published('a', 0));
    before.observe(noticed({ kind: 'handled', observer: 'b', after: 9, rank: 0, latencyMs: 9 }));
    const [record] = before.deliver(delivered('b', 8));
    const pending = { ...present(record, 'record'), key: 'P', event: 'other', deliveries: [], steps: [], level: 'OK' };
    const alerts = log(true, [present(record, 'record'), { ...pending, outcome: 'pending' } as AlertRecord]);
    const told = noticed({ kind: 'completion-received', observer: 'c', after: 60_000, by: 'b' });
    expect(alerts.observe(told)).toMatchObject([
      { key: 'K', outcome: 'once', deliveries: { length: 1 }, steps: { length: 3 } },
    ]);
    const kept = { key: 'P', event: 'other', level: 'OK' };
    alerts.observe(noticed({ kind: 'handled', observer: 'c', after: 61_000, rank: 1, latencyMs: 61_000, ...kept }));
    expect(alerts.deliver(delivered('c', 61_010, { event: 'other', level: 'OK' }))).toMatchObject([
      { key: 'P', outcome: 'once' },
    ]);
  });

  test('an event is unsent if no handler ran, and failed if every handler failed', () => {
    const alerts = log();
    const handled = noticed({ kind: 'handled', observer: 'b', after: 9, rank: 0, latencyMs: 1 });
    expect(alerts.observe(handled)).toMatchObject([{ outcome: 'unsent' }]);
    const attempt = { kind: 'handler-attempt', observer: 'b', after: 8, handler: 'pager', handlerKind: 'post' };
    expect(alerts.observe(noticed({ ...attempt, durationMs: 3, error: 'connection refused' }))).toMatchObject([
      { outcome: 'failed', steps: [{ did: 'failed', note: 'pager: post, connection refused' }, { did: 'handled' }] },
    ]);
    expect(alerts.observe(noticed({ ...attempt, durationMs: 3, error: null }))).toMatchObject([{ outcome: 'once' }]);
  });

  test('sorts steps by time whatever order the streams arrive in, and compares times exactly in any notation', () => {
    const alerts = log();
    alerts.observe(noticed({ kind: 'completion-received', observer: 'c', after: 30, by: 'b' }));
    const [record] = alerts.observe(published('a', 10));
    expect(record?.steps.map(({ did }) => did)).toEqual(['published', 'told']);
    expect(alerts.deliver(delivered('b', 40, { time: '2026-11-25T15:32:09.000000000+01:00' }))).toMatchObject([
      { key: 'K', deliveries: { length: 1 } },
    ]);
    alerts.deliver(delivered('b', 40, { time: '2026-11-25T14:32:09.000000001Z' }));
    expect(alerts.tick(t0 + 1_000, true)).toMatchObject([
      { deliveries: { length: 1 }, key: expect.stringContaining('inbox') },
    ]);
  });
});

test('a pending alert that was published too recently is left for a later call, but a handled one is not', () => {
  const alerts = new AlertLog({
    nameOf: (id) => id,
    isObserved: () => true,
    causeOf: () => null,
    hasBacklog: () => false,
    delayPerMemberMs: () => 2_000,
  });
  for (const key of ['pending', 'handled'])
    alerts.observe(noticed({ kind: 'published', observer: 'a', after: 100, owners: ['a'], key }));
  alerts.observe(noticed({ kind: 'handled', observer: 'a', after: 110, rank: 0, latencyMs: 10, key: 'handled' }));
  expect(alerts.changed(t0 + 99).map(({ key }) => key)).toEqual(['handled']);
  expect(alerts.changed(t0 + 100).map(({ key }) => key)).toEqual(['pending']);
});

describe('a receiver that fails', () => {
  const attempt = (observer: string, after: number, error: string | null, more = {}) =>
    noticed({
      kind: 'handler-attempt',
      observer,
      after,
      handler: 'pager',
      handlerKind: 'post',
      durationMs: 3,
      error,
      ...more,
    });
  const handled = (observer: string, after: number) =>
    noticed({ kind: 'handled', observer, after, rank: 0, latencyMs: after });
  const dropped = (after: number, reason: string) =>
    noticed({
      kind: 'delivery-dropped',
      observer: 'b',
      after,
      handler: 'pager',
      handlerKind: 'post',
      reason,
      error: '400',
    });
  const outcomeAfter = (...observations: StampedObservation[]) => {
    const alerts = log();
    return observations.flatMap((observation) => alerts.observe(observation)).at(-1)?.outcome;
  };

  test('hundreds of retries share one step, and the event is not lost meanwhile', () => {
    const alerts = log();
    alerts.tick(t0, true);
    alerts.observe(published('a', 0));
    for (let n = 1; n <= 300; n++) alerts.observe(attempt('b', n * 1_000, `503 #${n}`, { retryInMs: 1_000 }));
    expect(alerts.tick(t0 + 900_000, true)).toEqual([]);
    alerts.observe(attempt('b', 901_000, null));
    expect(alerts.observe(handled('b', 901_000))).toMatchObject([
      {
        outcome: 'once',
        steps: [
          { did: 'published' },
          { did: 'failed', at: t0 + 1_000, note: 'pager: post, 503 #300', failures: { count: 300 } },
          { did: 'attempted' },
          { did: 'handled' },
        ],
      },
    ]);
  });

  test('an event that waits behind others is lost only when no owner holds it any more', () => {
    let isHeld = true;
    const alerts = log(true, [], () => isHeld);
    alerts.tick(t0, true);
    alerts.observe(published('a', 0));
    expect(alerts.tick(t0 + 60_000, true)).toEqual([]);
    isHeld = false;
    expect(alerts.tick(t0 + 61_000, true)).toEqual([]);
    expect(alerts.tick(t0 + 80_000, true)).toMatchObject([{ outcome: 'lost' }]);
  });

  test('a standalone member retries after it has reported the event as handled', () => {
    expect(outcomeAfter(handled('b', 0), attempt('b', 5, '503', { retryInMs: 1_000 }))).toBe('pending');
  });

  test('two owners make a duplicate only if they serve the same handler', () => {
    const alerts = log();
    alerts.observe(attempt('b', 5, null, { handler: 'chat' }));
    alerts.deliver(delivered('b', 5));
    expect(alerts.observe(attempt('b', 6, '503', { retryInMs: 1_000 }))).toMatchObject([{ outcome: 'pending' }]);
    alerts.observe(attempt('c', 2_010, null));
    alerts.deliver(delivered('c', 2_010));
    expect(alerts.observe(handled('c', 2_011))).toMatchObject([{ outcome: 'once' }]);
    expect(alerts.observe(attempt('b', 2_020, null))).toMatchObject([{ outcome: 'duplicate' }]);
  });

  test('an event that was given up is not delivered', () => {
    expect(outcomeAfter(attempt('b', 5, '400'), dropped(5, 'refused'), handled('b', 5))).toBe('failed');
    expect(outcomeAfter(dropped(5, 'superseded'), handled('b', 5))).toBe('failed');
    expect(outcomeAfter(dropped(5, 'merged'), handled('b', 5))).toBe('unchanged');
    expect(outcomeAfter(attempt('b', 4, null, { handler: 'chat' }), dropped(5, 'expired'), handled('b', 5))).toBe(
      'partial',
    );
  });

  test('a takeover names the owner that did not get through', () => {
    const takeover = {
      kind: 'owner-took-over',
      observer: 'c',
      after: 2_000,
      rank: 1,
      waitedMs: 2_000,
      silent: [],
      unable: ['b'],
    };
    expect(log().observe(noticed(takeover))).toMatchObject([
      { steps: [{ note: expect.stringMatching(/, kapacitor-2 did not get through$/), unable: ['kapacitor-2'] }] },
    ]);
  });
});

describe('what the judge of the window has found', () => {
  const attempt = (observer: string, after: number, error: string | null, more: object = {}) =>
    noticed({
      kind: 'handler-attempt',
      observer,
      after,
      handler: 'h',
      handlerKind: 'post',
      durationMs: 1,
      error,
      ...more,
    });
  const handled = (observer: string, after: number, more: object = {}) =>
    noticed({ kind: 'handled', observer, after, rank: 0, latencyMs: 1, ...more });
  const asking = noticed({
    kind: 'owner-asking',
    observer: 'b',
    after: 5_000,
    rank: 0,
    of: ['c'],
    reason: 'not-synced',
  });

  test.each([
    ['a timeout', attempt('b', 5_000, 'timeout', { retryInMs: 10 })],
    ['a restart', asking],
  ])('a request that its sender repeats after %s is a duplicate', (_, between) => {
    const alerts = log();
    alerts.observe(published('b', 1));
    alerts.deliver(delivered('b', 10));
    alerts.observe(between);
    alerts.deliver(delivered('b', 5_010));
    expect(alerts.observe(attempt('b', 5_011, null))).toMatchObject([{ outcome: 'duplicate' }]);
  });

  test('a retry that reached the inbox counts, although its sender died before it could say so', () => {
    const alerts = log();
    alerts.observe(attempt('b', 10, 'status 503', { retryInMs: 1_000 }));
    alerts.deliver(delivered('b', 1_020));
    const dropped = noticed({ kind: 'duplicate-dropped', observer: 'c', after: 5_000, from: 'c', reason: 'no-change' });
    expect(alerts.observe(dropped)).toMatchObject([{ outcome: 'once' }]);
  });

  test('a delivery goes to the event that its sender reports, if two look alike', () => {
    const alerts = log();
    alerts.observe(published('b', 1));
    alerts.observe({ ...published('b', 2), key: 'other' });
    alerts.deliver(delivered('b', 10));
    const changed = alerts.observe(attempt('b', 11, null, { key: 'other' }));
    expect(changed.map(({ key, deliveries }) => `${key} ${deliveries.length}`).toSorted()).toEqual(['K 0', 'other 1']);
  });

  test.each([
    ['b', 'unchanged'],
    ['c', 'lost'],
  ])('a recovery that b keeps quiet, after %s has sent the alert, is %s', (sender, outcome) => {
    const alerts = log();
    alerts.observe(attempt(sender, 10, null));
    alerts.observe(handled(sender, 11));
    const recovery = { key: 'ok', level: 'OK', eventTime: '2026-11-25T14:32:19Z', isStateOnly: true };
    expect(alerts.observe(handled('b', 10_000, recovery))).toMatchObject([{ outcome }]);
  });

  test('an event that a silence holds is not lost, and is pending once it is published', () => {
    const alerts = log();
    const held = noticed({ kind: 'held', observer: 'a', after: 1, task: 't', by: 'silence', reason: 'disk swap' });
    expect(alerts.observe(held)).toMatchObject([{ outcome: 'unsent', steps: [{ hold: { by: 'silence' } }] }]);
    expect([alerts.tick(t0, true), alerts.tick(t0 + 60_000, true)]).toEqual([[], []]);
    expect(alerts.observe(published('a', 61_000))).toMatchObject([{ outcome: 'pending' }]);
  });
});

describe('a connection', () => {
  function connect() {
    const streams = { areOpen: true };
    const alerts = new AlertLog({
      nameOf: (id) => names[id] ?? id,
      isObserved: () => streams.areOpen,
      causeOf: () => null,
      delayPerMemberMs: () => 2_000,
      hasBacklog: () => true,
      isRemote: true,
    });
    const setOpen = (areOpen, after) => {
      streams.areOpen = areOpen;
      alerts.noteStreams(t0 + after);
    };
    const observe = (plain) => alerts.observe(noticed(plain));
    return { setOpen, observe, last: () => alerts.changed()[0] };
  }
  const published = { kind: 'published', observer: 'c', after: 10, owners: ['a', 'b'] };
  const received = { kind: 'publication-received', observer: 'a', after: 12, from: 'c', rank: 0 };

  test('calls an old publication unknown, until an owner shows that it holds the event', () => {
    const { setOpen, observe, last } = connect();
    setOpen(true, 60_000);
    observe(published);
    expect(last().outcome).toBe('unknown');
    observe(received);
    expect(last().outcome).toBe('pending');
  });

  test('stops saying that an event waits once it is lost, and counts a repeated past once', () => {
    const { setOpen, observe, last } = connect();
    const failed = {
      kind: 'handler-attempt',
      observer: 'a',
      after: 20,
      handler: 'pager',
      handlerKind: 'post',
      error: 'status 503',
      retryInMs: 1_000,
    };
    setOpen(true, 0);
    for (const one of [published, received, failed]) observe(one);
    const before = last();

    setOpen(false, 100);
    expect([before.outcome, last().outcome]).toEqual(['pending', 'unknown']);
    setOpen(true, 5_000);
    for (const one of [published, received, failed]) observe(one);
    expect(last()).toEqual(before);
  });
});

test("a cleared alert's OK is timed from the clear, and keeps its own time", () => {
  const alerts = log();
  alerts.observe(noticed({ kind: 'published', observer: 'a', after: 25_000, owners: ['a'], isCleared: true }));
  expect(alerts.deliver(delivered('a', 25_300))).toMatchObject([{ at: t0, latencyMs: 300 }]);
});
