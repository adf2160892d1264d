import { describe, expect, test } from 'vitest';
import type { MemberId } from '../base/cluster/ids.ts';
import type { JsonValue, StoreRows } from '../base/cores/store.ts';
import type { AlertsEvent, AlertsOutput, AlertsTable } from './step/alerts-io.ts';
import { eventKey } from './model/event-key.ts';
import type { PeerRequest } from './wire/messages.ts';
import type { Publication } from './model/publication.ts';
import { backlog, eventState, pendingCount, topicOwners } from './queries.ts';
import { A, attempts, B, Bench, C, handler, observed, order, sends, topicOwnedBy, view } from './testing/bench.ts';
import { publication } from './testing/publications.ts';
import { toWirePublication } from './wire/events.ts';

const at = (second: number): bigint => 1_500_000_000_000_000_000n + BigInt(second) * 1_000_000_000n;
/** A topic whose first owner is A and whose second owner is B. C is not an owner. */
const mine = topicOwnedBy(A, B);
/** A topic whose first owner is B and whose second owner is A. */
const second = topicOwnedBy(B, A);

function joined(topic: string): Bench {
  const bench = new Bench(A);
  bench.step({ kind: 'handlers', specs: [handler(topic, 'h')] });
  bench.join();
  return bench;
}

/** Builds the message in which member C sends member A a copy of an event. */
function copyOf(
  bench: Bench,
  given: Publication,
  owners: readonly MemberId[],
  changes: { sentAgoMs?: number; version?: number } = {},
): AlertsEvent {
  const copy = {
    key: eventKey(given, '0'),
    ordinal: '0',
    via: [],
    cause: 'first-owner' as const,
    owners,
    ownersVersion: changes.version ?? 1,
    publication: toWirePublication(given),
  };
  const message: PeerRequest = {
    kind: 'publications',
    sentWallMs: 1_700_000_000_000 + bench.nowMs - (changes.sentAgoMs ?? 5),
    copies: [copy],
  };
  return { kind: 'request', from: C, token: 1, message };
}

function completionOf(given: Publication, by: MemberId): PeerRequest {
  const { topic, event, level } = given;
  const facts = {
    key: eventKey(given, '0'),
    topic,
    event,
    level,
    timeNs: given.timeNs.toString(),
    by,
    rank: 0,
    atWallMs: 1_700_000_000_000,
  };
  return {
    kind: 'completions',
    completions: [{ ...facts, outcome: 'handled', cause: 'first-owner', owners: [A, B], register: null }],
    progress: [],
  };
}

function rowsOf(outputs: readonly AlertsOutput[], table: string): StoreRows {
  return outputs.flatMap((output) =>
    output.kind === 'persist'
      ? output.batch.writes.flatMap(({ table: name, key, value }) =>
          name === table && value !== null ? [[key, value] as const] : [],
        )
      : [],
  );
}

describe('the first owner', () => {
  test('D21 starts handlers and sends copies before the disk write finishes; acknowledges and completes after it', () => {
    const bench = joined(mine);
    const outputs = bench.step({ kind: 'publish', publication: publication({ topic: mine }) });
    expect(order(outputs)).toEqual(['attempt', 'send publications', 'persist group']);
    expect(order(bench.endAttempts())).toEqual(['persist sync', 'send completions', 'send completions']);
    const received = bench.step(copyOf(bench, publication({ topic: mine, timeNs: at(2) }), [A, B]));
    expect(order(received)).toEqual(['attempt', 'persist sync', 'acknowledge accepted']);
  });

  test('the backlog counts what has not been sent yet, but not what waits for another owner', () => {
    const bench = joined(mine);
    expect(backlog(bench.state)).toEqual({ undelivered: 0, isDone: true });
    bench.step({ kind: 'publish', publication: publication({ topic: mine }) });
    bench.step(copyOf(bench, publication({ topic: second }), [B, A]));
    expect(backlog(bench.state)).toEqual({ undelivered: 1, isDone: false });
  });

  test('remembers as many completed events as fit in memory, even after a restart', () => {
    const bench = new Bench(A, {}, { statesBytesLimit: 100_000 });
    bench.join();
    const keys = Array.from({ length: 500 }, (_, i) => {
      const given = publication({ topic: mine, event: `request ${i}`, timeNs: at(i) });
      bench.step({ kind: 'publish', publication: given });
      bench.nowMs++;
      return eventKey(given, '0');
    });
    const { completed } = bench.state;
    expect([completed.size > 50, completed.size <= 100]).toEqual([true, true]);
    expect([...completed.keys()]).toEqual(keys.slice(-completed.size));
    const rows = [...completed].map(([key, completion]) => [key, { ...completion }] as const);
    const restarted = new Bench(A, { 'alert-completed': rows }, { statesBytesLimit: 20_000 });
    expect(restarted.state.completed.size).toBe(20);
  });

  test('D15 forgets the oldest ordinals when memory runs short, and still tells recent repeats apart', () => {
    const bench = new Bench(A, {}, { statesBytesLimit: 100_000 });
    bench.join();
    const publish = (i: number): readonly AlertsOutput[] =>
      bench.step({ kind: 'publish', publication: publication({ topic: mine, timeNs: at(i) }) });
    for (let i = 0; i < 2_000; i++) publish(i);
    expect(bench.state.ordinals.size).toBeLessThanOrEqual(400);
    expect(observed(publish(1_999))).toContain('handled first-owner');
  });

  test('D15 sends a forwarded twin that the first topic has sent again after another level', () => {
    const bench = joined(mine);
    const fault = publication({ topic: mine, kind: 'forwarded', level: 'WARNING', timeNs: at(2) });
    const recovery = { ...fault, level: 'OK', timeNs: at(1) } as const;
    for (const [index, given] of [fault, recovery, fault].entries()) {
      bench.step(copyOf(bench, { ...given, placeNs: at(10 + index) }, [A, B]));
      bench.endAttempts();
    }
    expect(eventState(bench.state, mine, fault.event)?.level).toBe('WARNING');
  });

  test('D15 drops a second copy of the same event; an equal publication from the same member is a new event', () => {
    const bench = joined(mine);
    const given = publication({ topic: mine });
    bench.step({ kind: 'publish', publication: given });
    bench.endAttempts();
    expect(
      observed(bench.step(copyOf(bench, { ...given, task: 'other', message: 'other', durationNs: 9n }, [A, B]))),
    ).toEqual(['duplicate-dropped already-complete']);
    expect(attempts(bench.step({ kind: 'publish', publication: given }))).toEqual(['h cpu CRITICAL>CRITICAL']);
    bench.endAttempts();
    const otherGroup = copyOf(bench, { ...given, group: 'host=b' }, [A, B]);
    expect(attempts(bench.step(otherGroup))).toEqual(['h cpu CRITICAL>CRITICAL']);
  });

  test('D16 with stateChangesOnly, drops unchanged or late events and tells the other owner', () => {
    const bench = joined(mine);
    const only = { topic: mine, stateChangesOnly: true };
    bench.step({ kind: 'publish', publication: publication({ ...only, level: 'CRITICAL', timeNs: at(10) }) });
    bench.endAttempts();
    const same = bench.step(copyOf(bench, publication({ ...only, level: 'CRITICAL', timeNs: at(12) }), [A, B]));
    expect(observed(same)).toEqual(['publication-received']);
    expect(observed(bench.knowNothing())).toEqual(['duplicate-dropped no-change']);
    const late = bench.step(copyOf(bench, publication({ ...only, level: 'OK', timeNs: at(9) }), [A, B]));
    expect(observed(late)).toEqual(['publication-received', 'duplicate-dropped late']);
    const passed = publication({ ...only, level: 'CRITICAL', timeNs: at(75), stateChangesIntervalNs: 60_000_000_000n });
    expect(attempts(bench.step(copyOf(bench, passed, [A, B])))).toEqual(['h cpu CRITICAL>CRITICAL']);
  });

  test('D16 tracks the last event separately for each group that shares an event ID, even after a restart', () => {
    const bench = joined(mine);
    const critical = (group: string, second: number): AlertsEvent =>
      copyOf(bench, publication({ topic: mine, stateChangesOnly: true, group, timeNs: at(second) }), [A, B]);
    const rows = new Map<string, JsonValue>();
    const take = (given: AlertsEvent): readonly string[] => {
      const outputs = [...bench.step(given), ...bench.endAttempts()];
      for (const [key, row] of rowsOf(outputs, 'alert-registers')) rows.set(key, row);
      return attempts(outputs);
    };
    expect(take(critical('host=a', 10))).toEqual(['h cpu OK>CRITICAL']);
    expect(take(critical('host=b', 10))).toEqual(['h cpu CRITICAL>CRITICAL']);
    expect(take(critical('host=c', 9))).toEqual(['h cpu CRITICAL>CRITICAL']);
    for (const group of ['host=a', 'host=b', 'host=c'])
      expect([...take(critical(group, 11)), ...attempts(bench.knowNothing())]).toEqual([]);
    const restarted = new Bench(A, { 'alert-registers': [...rows] });
    restarted.step({ kind: 'handlers', specs: [handler(mine, 'h')] });
    restarted.join();
    for (const group of ['host=a', 'host=b', 'host=c'])
      expect(attempts([...restarted.step(critical(group, 12)), ...restarted.knowNothing()])).toEqual([]);
    expect(attempts(restarted.step(critical('host=d', 12)))).toEqual(['h cpu CRITICAL>CRITICAL']);
  });

  test.each([
    ['nobody answers', null, ['h cpu CRITICAL>CRITICAL']],
    ['another owner has seen OK since', 'OK', ['h cpu OK>CRITICAL']],
    ['another owner confirms the level', 'CRITICAL', []],
  ] as const)(
    'D16 a restarted owner that has not synced asks the others before dropping an event as unchanged: %s',
    (_name, levelThere, wanted) => {
      const before = joined(mine);
      const given = (second: number): Publication =>
        publication({ topic: mine, stateChangesOnly: true, timeNs: at(second) });
      before.step({ kind: 'publish', publication: given(1) });
      const bench = new Bench(A, { 'alert-registers': rowsOf(before.endAttempts(), 'alert-registers') });
      bench.step({ kind: 'handlers', specs: [handler(mine, 'h')] });
      bench.step({ kind: 'members', view: view() });
      const [question] = sends(bench.step(copyOf(bench, given(3), [A, B])));
      if (question?.message.kind !== 'ask') throw new Error('no question');
      const { keys, events } = question.message;
      expect(attempts(bench.outputs)).toEqual([]);
      const registers = events.map((event) => ({
        ...event,
        level: levelThere ?? 'OK',
        timeNs: at(2).toString(),
        durationNs: '0',
        message: '',
        details: '',
        member: B,
        key: 'k',
        previousLevel: 'OK' as const,
        updatedWallMs: 1,
      }));
      const states = keys.map((key) => ({ key, state: 'unknown' as const }));
      const message = levelThere === null ? null : { kind: 'states' as const, states, registers, held: [] };
      const answered = bench.step({ kind: 'answer', from: B, token: question.token, message });
      expect(attempts([...answered, ...bench.pass(5_100)])).toEqual(wanted);
    },
  );

  test('D16 compares an event with earlier pending ones; an unchanged event still makes older ones late', () => {
    const bench = joined(mine);
    const change = (level: 'OK' | 'CRITICAL', second: number, sentAgoMs = 5): AlertsEvent =>
      copyOf(bench, publication({ topic: mine, stateChangesOnly: true, level, timeNs: at(second) }), [A, B], {
        sentAgoMs,
      });
    const take = (given: AlertsEvent): readonly string[] => {
      const outputs = bench.step(given);
      const sent = attempts(outputs);
      if (sent.length > 0) bench.endAttempts();
      return sent;
    };
    expect(take(change('CRITICAL', 1))).toEqual(['h cpu OK>CRITICAL']);
    // This OK event is 3 s old, so another owner may already have sent it. The member asks the others before sending
    // it.
    expect(take(change('OK', 2, 3000))).toEqual([]);
    // The next change waits for it, and is then compared with it.
    const questions = bench.outputs;
    expect(take(change('CRITICAL', 3))).toEqual([]);
    bench.outputs = questions;
    expect(attempts(bench.knowNothing())).toEqual(['h cpu CRITICAL>OK']);
    expect(attempts(bench.endAttempts())).toEqual(['h cpu OK>CRITICAL']);
    bench.endAttempts();
    expect(take(change('CRITICAL', 5))).toEqual([]);
    bench.knowNothing();
    expect(observed(bench.step(change('OK', 4)))).toContain('duplicate-dropped late');
  });

  test('an event that is withdrawn from a slow handler counts once for an aggregate', () => {
    const bench = new Bench(A);
    const handlers = [handler(mine, 'slow'), handler(mine, 'sum', 'aggregate')];
    bench.step({ kind: 'handlers', specs: handlers });
    bench.join();
    for (let i = 0; i < 2; i++) bench.step(copyOf(bench, publication({ topic: mine, timeNs: at(i) }), [A, B]));
    const summaries = (outputs) =>
      outputs.filter(({ observation }) => observation?.kind === 'published' && observation.topic === 'sum');
    expect(summaries(bench.pass(1100))).toHaveLength(1);
    bench.nowMs += 3000;
    expect(summaries([...bench.step({ kind: 'wake' }), ...bench.pass(5000)])).toEqual([]);
  });

  test('D19 asks about an old copy, or any copy after a pause, and drops it if it is complete elsewhere', () => {
    const bench = joined(mine);
    bench.pass(3000);
    const given = publication({ topic: mine });
    const outputs = bench.step(copyOf(bench, given, [A, B], { sentAgoMs: 2000 }));
    expect(observed(outputs)).toEqual(['publication-received', 'owner-asking stale-copy']);
    expect(attempts(outputs)).toEqual([]);
    const [question] = sends(outputs).filter(({ message }) => message.kind === 'ask');
    const completions = completionOf(given, B);
    const completion = completions.kind === 'completions' ? completions.completions[0] : undefined;
    if (question === undefined || completion === undefined) throw new Error('no question');
    const { register: _register, ...known } = completion;
    bench.step({
      kind: 'answer',
      from: B,
      token: question.token,
      message: {
        kind: 'states',
        states: [{ key: known.key, state: 'complete', completion: known, register: null }],
        registers: [],
        held: [],
      },
    });
    expect(pendingCount(bench.state, mine)).toBe(0);
    bench.nowMs += 3000;
    expect(observed(bench.step(copyOf(bench, publication({ topic: mine, timeNs: at(5) }), [A, B])))).toEqual([
      'publication-received',
      'owner-asking stalled',
    ]);
  });

  test('D19 asks other owners at most twice, and each time gives them a quarter of the delay to answer', () => {
    const bench = joined(mine);
    bench.nowMs += 3000;
    bench.step(copyOf(bench, publication({ topic: mine }), [A, B]));
    for (const { to, token } of sends(bench.outputs)) bench.step({ kind: 'answer', from: to, token, message: null });
    expect(attempts(bench.pass(900))).toEqual([]);
    const outputs = bench.pass(100);
    expect(attempts(outputs)).toEqual(['h cpu OK>CRITICAL']);
    bench.outputs = outputs;
    expect(observed(bench.endAttempts())).toContain('handled owner-failed');
  });

  test('D22 handles events of a replay here, without changing the shared state', () => {
    const bench = joined(second);
    const outputs = bench.step({ kind: 'publish', publication: publication({ topic: second, replay: 'r1' }) });
    expect(attempts(outputs)).toEqual(['h cpu OK>CRITICAL']);
    expect(sends(outputs)).toEqual([]);
    expect(eventState(bench.state, second, 'cpu')).toBe(undefined);
  });
});

describe('the second owner', () => {
  test('waits one delay for the completion, asks, and takes over if nobody answers', () => {
    const bench = joined(second);
    const given = publication({ topic: second });
    expect(observed(bench.step(copyOf(bench, given, [B, A])))).toEqual(['publication-received', 'owner-waiting']);
    const waited = bench.pass(2000);
    expect(attempts(waited)).toEqual([]);
    expect(sends(waited).map(({ to, message }) => `${message.kind} ${to === B}`)).toEqual(['ask true']);
    const outputs = bench.pass(1000);
    expect(attempts(outputs)).toEqual(['h cpu OK>CRITICAL']);
    expect(observed(outputs)).toContain('owner-took-over');
  });

  test('counts an event as collected once when the first owner has handled it', () => {
    const bench = joined(second);
    const given = publication({ topic: second });
    bench.step(copyOf(bench, given, [B, A]));
    for (const token of [2, 3]) bench.step({ kind: 'request', from: B, token, message: completionOf(given, B) });
    expect(bench.state.topics.get(second)?.collected).toBe(1);
  });

  test('leaves the event to the first owner while it is still working on it, and asks again after each delay', () => {
    const bench = joined(second);
    const key = eventKey(publication({ topic: second }), '0');
    bench.step(copyOf(bench, publication({ topic: second }), [B, A]));
    const answer = (state: 'handling' | 'unknown'): readonly AlertsOutput[] => {
      const outputs = bench.pass(2000);
      const [question] = sends(outputs).filter(({ message }) => message.kind === 'ask');
      if (question === undefined) throw new Error('no question');
      const states = [state === 'handling' ? { key, state, rank: 0, handlers: [] } : { key, state }];
      const message = { kind: 'states' as const, states, registers: [], held: [] };
      return [...outputs, ...bench.step({ kind: 'answer', from: B, token: question.token, message })];
    };
    for (let i = 0; i < 5; i++) expect(attempts(answer('handling'))).toEqual([]);
    expect(attempts(answer('unknown'))).toEqual(['h cpu OK>CRITICAL']);
  });

  test('D18 skips a first owner that was declared dead: asks the others, then handles the event', () => {
    const bench = joined(second);
    bench.step({ kind: 'members', view: view({}, { [B]: 'dead' }) });
    const alone = bench.step(copyOf(bench, publication({ topic: second }), [B, A]));
    expect(attempts(alone)).toEqual(['h cpu OK>CRITICAL']);
    expect(observed(alone)).toEqual(['publication-received', 'owner-took-over']);
    bench.endAttempts();
    const given = publication({ topic: second, timeNs: at(2) });
    const withThird = bench.step(copyOf(bench, given, [B, A, C]));
    expect(sends(withThird).map(({ to, message }) => [to, message.kind])).toEqual([[C, 'ask']]);
    expect(attempts(bench.knowNothing())).toEqual(['h cpu CRITICAL>CRITICAL']);
  });

  test('D18 stops waiting when the first owner is declared dead', () => {
    const bench = joined(second);
    bench.step(copyOf(bench, publication({ topic: second }), [B, A]));
    expect(attempts(bench.pass(500))).toEqual([]);
    bench.step({ kind: 'members', view: view({}, { [B]: 'suspect' }) });
    expect(attempts(bench.pass(500))).toEqual([]);
    bench.step({ kind: 'members', view: view({}, { [B]: 'dead' }) });
    expect(attempts(bench.pass(100))).toEqual(['h cpu OK>CRITICAL']);
  });

  test('D18 waits for a dead first owner again once it calls, even before gossip sees that it is back', () => {
    const bench = joined(second);
    bench.step({ kind: 'members', view: view({}, { [B]: 'dead' }) });
    bench.step({ kind: 'request', from: B, token: 2, message: { kind: 'ask', keys: [], events: [] } });
    expect(attempts(bench.step(copyOf(bench, publication({ topic: second }), [B, A])))).toEqual([]);
    expect(observed(bench.outputs)).toContain('owner-waiting');
  });

  test('does not wait for a first owner that seems alive but does not answer calls', () => {
    const hanging = joined(second);
    hanging.step({ kind: 'publish', publication: publication({ topic: second }) });
    const calls = [...sends(hanging.outputs)];
    for (let passed = 0; passed < 2000; passed += 100) {
      // Every call times out.
      if (passed % 500 === 0)
        for (const { to, token } of calls.splice(0)) hanging.step({ kind: 'answer', from: to, token, message: null });
      const outputs = hanging.pass(100);
      calls.push(...sends(outputs));
      expect(attempts(outputs)).toEqual(passed < 1900 ? [] : ['h cpu OK>CRITICAL']);
    }
  });

  test('does nothing if the first owner has reported completion', () => {
    const bench = joined(second);
    const given = publication({ topic: second });
    bench.step(copyOf(bench, given, [B, A]));
    const outputs = bench.step({ kind: 'request', from: B, token: 2, message: completionOf(given, B) });
    expect(order(outputs)).toEqual(['persist sync', 'acknowledge accepted']);
    expect(attempts(bench.pass(5000))).toEqual([]);
  });

  test("D20 an owner that is not in the copy's list waits according to its rank in the combined list, then asks", () => {
    const bench = joined(mine);
    const outputs = bench.step(copyOf(bench, publication({ topic: mine }), [B, C], { version: 0 }));
    expect(
      outputs.flatMap((output) =>
        output.kind === 'observe' && output.observation.kind === 'owner-waiting' ? [output.observation.waitMs] : [],
      ),
    ).toEqual([4000]);
    expect(observed(bench.pass(4100))).toContain('owner-asking newer-owner');
  });

  test('invariant 7: detects a second delivery and records its cause', () => {
    const bench = joined(second);
    const given = publication({ topic: second });
    bench.step(copyOf(bench, given, [B, A]));
    bench.outputs = bench.pass(3100);
    bench.endAttempts();
    const outputs = bench.step({ kind: 'request', from: B, token: 3, message: completionOf(given, B) });
    expect(
      outputs.flatMap((output) =>
        output.kind === 'observe' && output.observation.kind === 'delivered-twice' ? [output.observation] : [],
      ),
    ).toMatchObject([{ by: [B, A], cause: 'delay-ran-out' }]);
  });

  test('invariant 5: after a crash, asks about a pending event instead of handling it at once', () => {
    const bench = joined(mine);
    const outputs = bench.step(copyOf(bench, publication({ topic: mine }), [A, B]));
    const restarted = new Bench(A, { 'alert-pending': rowsOf(outputs, 'alert-pending') });
    restarted.step({ kind: 'handlers', specs: [handler(mine, 'h')] });
    const started = restarted.step({ kind: 'members', view: view() });
    expect(observed(started)).toEqual(['owner-asking not-synced']);
    expect(attempts(started)).toEqual([]);
  });

  test('D19 an owner that has just started waits five seconds for answers, however short the delay is', () => {
    const bench = new Bench(A);
    bench.step({ kind: 'handlers', specs: [handler(mine, 'h')] });
    bench.step({ kind: 'members', view: { ...view(), delayPerMemberMs: 1_000 } });
    bench.step(copyOf(bench, publication({ topic: mine }), [A, B]));
    expect(attempts(bench.pass(4_900))).toEqual([]);
    expect(attempts(bench.pass(200))).toHaveLength(1);
  });
});

describe('the publisher', () => {
  test('keeps a publication until every owner has it on disk, and repeats it after a pause', () => {
    const topic = topicOwnedBy(B, C);
    const bench = joined(topic);
    const [toB, toC] = sends(bench.step({ kind: 'publish', publication: publication({ topic }) }));
    if (toB === undefined || toC === undefined) throw new Error('not sent');
    bench.step({ kind: 'answer', from: B, token: toB.token, message: { kind: 'accepted' } });
    bench.step({ kind: 'answer', from: C, token: toC.token, message: null });
    expect(sends(bench.outputs)).toEqual([]);
    expect(bench.state.outbox.size).toBe(1);
    const [again] = sends(bench.pass(200));
    if (again === undefined) throw new Error('not sent again');
    expect(again.to).toBe(C);
    // A copy's age is measured from when the event was first published, so a retry carries the original timestamp (rule
    // D19).
    expect(again.message).toEqual(toC.message);
    const outputs = bench.step({ kind: 'answer', from: C, token: again.token, message: { kind: 'accepted' } });
    expect(order(outputs)).toEqual(['persist group']);
    expect(bench.state.outbox.size).toBe(0);
  });

  test('splits a batch that an owner rejects; a single rejected entry does not block those behind it', () => {
    const topic = topicOwnedBy(B, C);
    const bench = joined(topic);
    const poison = eventKey(publication({ topic, timeNs: at(0) }), '0');
    const taken = new Set<string>();
    let calls: readonly AlertsOutput[] = [];
    for (let i = 0; i < 40; i++)
      calls = [...calls, ...bench.step({ kind: 'publish', publication: publication({ topic, timeNs: at(i) }) })];
    for (let round = 0; round < 200; round++) {
      const answered = sends(calls).flatMap(({ to, token, message }) => {
        if (message.kind !== 'publications') return [];
        const keys = message.copies.map(({ key }) => key);
        const isRejected = to === B && keys.includes(poison);
        if (to === B && !isRejected) for (const key of keys) taken.add(key);
        return bench.step({ kind: 'answer', from: to, token, message: isRejected ? 'rejected' : { kind: 'accepted' } });
      });
      calls = [...answered, ...bench.pass(100)];
    }
    expect(taken.size).toBe(39);
    expect([...bench.state.outbox.values()].map(({ key }) => key)).toEqual([poison]);
  });

  test('keeps events in order for an owner whose memory is full', () => {
    const topic = topicOwnedBy(B, C);
    const bench = joined(topic);
    const peer = bench.state.peers.get(B);
    if (peer === undefined) throw new Error('no peer');
    const calls: AlertsOutput[] = [];
    for (let i = 0; i < 12; i++)
      calls.push(...bench.step({ kind: 'publish', publication: publication({ topic, timeNs: at(i) }) }));
    const toB = sends(calls).filter(({ to }) => to === B);
    expect(toB).toHaveLength(1);
    for (const { token } of toB) bench.step({ kind: 'answer', from: B, token, message: { kind: 'busy' } });
    expect(peer.publications).toEqual(Array.from({ length: 12 }, (_, i) => i + 1));
  });

  test('sends an event that is too large for other members without its data, and says so', () => {
    const topic = topicOwnedBy(B, C);
    const bench = joined(topic);
    const series = [{ name: 'cpu', tags: {}, columns: ['time', 'v'], values: [[at(0), 'x'.repeat(20_000_000)]] }];
    const [sent] = sends(bench.step({ kind: 'publish', publication: publication({ topic, series }) }));
    if (sent?.message.kind !== 'publications') throw new Error('not sent');
    expect(sent.message.copies[0]?.publication).toMatchObject({
      message: 'is CRITICAL',
      series: [],
      details: expect.stringContaining('Shortened from 20 MB'),
    });
  });

  test('D17 setting the clock forward while the member runs does not age publications, even after a restart', () => {
    const topic = topicOwnedBy(B, C);
    const bench = joined(topic);
    const tables: Partial<Record<AlertsTable, StoreRows>> = {};
    const keep = (outputs: readonly AlertsOutput[]): void => {
      for (const table of ['alert-outbox', 'alert-leaps'] as const)
        tables[table] = [...(tables[table] ?? []), ...rowsOf(outputs, table)];
    };
    keep(bench.step({ kind: 'publish', publication: publication({ topic }) }));
    bench.setForwardMs += 7_200_000;
    keep(bench.pass(120_000));
    expect(bench.state.outbox.size).toBe(1);
    const restarted = new Bench(A, tables);
    restarted.setForwardMs = bench.setForwardMs;
    restarted.nowMs = bench.nowMs + 60_000;
    restarted.pass(120_000);
    expect(restarted.state.outbox.size).toBe(1);
    restarted.pass(3_600_000);
    expect(restarted.state.outbox.size).toBe(0);
  });

  test('D17 drops and reports what no owner accepted for an hour, and the oldest events above the limit', () => {
    const topic = topicOwnedBy(B, C);
    const bench = new Bench(A, {}, { retentionMs: 120_000, outboxLimit: 2 });
    bench.join();
    for (let i = 0; i < 3; i++) bench.step({ kind: 'publish', publication: publication({ topic, timeNs: at(i) }) });
    expect(observed(bench.outputs)).toContain('publications-dropped');
    expect(bench.state.outbox.size).toBe(2);
    expect(observed(bench.pass(180_000))).toContain('publications-dropped');
    expect(bench.state.outbox.size).toBe(0);
  });

  test('D20 if an owner is removed before it acknowledged, the next owner gets the publication', () => {
    const topic = topicOwnedBy(B, C);
    const bench = joined(topic);
    for (const { to, token } of sends(bench.step({ kind: 'publish', publication: publication({ topic }) }))) {
      bench.step({ kind: 'answer', from: to, token, message: to === C ? { kind: 'accepted' } : null });
    }
    const members = view().members.filter(({ id }) => id !== B);
    const outputs = bench.step({ kind: 'members', view: view({ members, ownersVersion: 2 }) });
    expect(observed(outputs)).toEqual(['publication-received', 'owner-waiting']);
    expect(
      topicOwners(bench.state, topic)
        .map(({ id }) => id)
        .sort(),
    ).toEqual([C, A].sort());
  });

  test('D11 a removed member hands over its data and starts empty', () => {
    const bench = joined(mine);
    bench.step({ kind: 'publish', publication: publication({ topic: mine }) });
    const outputs = bench.step({ kind: 'members', view: view({ isInitialized: false, members: [] }) });
    expect(order(outputs)).toEqual(['persist sync', 'set-aside']);
    expect(bench.state.outbox.size + bench.state.pending.size + bench.state.topics.size).toBe(0);
  });
});
