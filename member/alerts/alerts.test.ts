import { describe, expect, test } from 'vitest';
import { toFormat5 } from './migrations/format-5.ts';
import { toWirePublication } from './wire/events.ts';
import { eventState, topic, topics } from './queries.ts';
import { A, attempts, Bench, handler, observed, order } from './testing/bench.ts';
import { publication } from './testing/publications.ts';
import type { AlertsOutput } from './step/alerts-io.ts';
import type { JsonValue, StoreRows } from '../base/cores/store.ts';
import { listedEvents } from './testing/listed-events.ts';

const at = (second: number): bigint => 1_500_000_000_000_000_000n + BigInt(second) * 1_000_000_000n;

function published(bench: Bench, changes: Parameters<typeof publication>[0]): readonly AlertsOutput[] {
  return bench.step({ kind: 'publish', publication: publication(changes) });
}

describe('a member without a cluster behaves like 1.5.4', () => {
  test('starts every handler immediately, before the state is saved in a group write', () => {
    const bench = new Bench();
    bench.step({ kind: 'handlers', specs: [handler('cpu', 'one'), handler('cpu', 'two')] });
    const outputs = published(bench, { topic: 'cpu', event: 'a', level: 'CRITICAL', timeNs: at(1) });
    expect(order(outputs)).toEqual(['attempt', 'attempt', 'persist group']);
    expect(attempts(outputs)).toEqual(['one a OK>CRITICAL', 'two a OK>CRITICAL']);
  });

  test("the last event to arrive sets the state, and the worst event sets the topic's level", () => {
    const bench = new Bench();
    published(bench, { topic: 'cpu', event: 'a', level: 'CRITICAL', timeNs: at(9) });
    published(bench, { topic: 'cpu', event: 'b', level: 'INFO', timeNs: at(2) });
    expect(topic(bench.state, 'cpu')).toEqual({ id: 'cpu', level: 'CRITICAL', collected: 2, isInline: false });
    published(bench, { topic: 'cpu', event: 'a', level: 'OK', timeNs: at(1) });
    expect(topic(bench.state, 'cpu')?.level).toBe('INFO');
    expect(eventState(bench.state, 'cpu', 'a')?.timeNs).toBe(at(1));
    expect(listedEvents(bench.state, 'cpu', 'INFO')?.map(({ id }) => id)).toEqual(['b']);
    expect(listedEvents(bench.state, 'none', 'OK')).toBe(undefined);
  });

  test('lists topics by ID, filtered by pattern and minimum level', () => {
    const bench = new Bench();
    for (const [id, level] of [
      ['x-b', 'OK'],
      ['x-a', 'WARNING'],
      ['y', 'CRITICAL'],
    ] as const)
      published(bench, { topic: id, level });
    const ids = (pattern: string, minLevel: 'OK' | 'INFO'): unknown => {
      const listed = topics(bench.state, { pattern, minLevel });
      return listed.ok ? listed.value.map(({ id }) => id) : listed.error;
    };
    expect(ids('', 'OK')).toEqual(['x-a', 'x-b', 'y']);
    expect(ids('x-*', 'INFO')).toEqual(['x-a']);
    expect(ids('[', 'OK')).toBe('syntax error in pattern');
  });

  test('match selects events; previousLevel comes from the topic', () => {
    const bench = new Bench();
    bench.step({ kind: 'handlers', specs: [handler('cpu', 'm', 'post', null, 'changed')] });
    expect(attempts(published(bench, { topic: 'cpu', level: 'WARNING' }))).toEqual(['m cpu OK>WARNING']);
    bench.endAttempts();
    expect(attempts(published(bench, { topic: 'cpu', level: 'WARNING' }))).toEqual([]);
  });

  test('as in 1.5.4, a forwarded event that is new to a topic keeps the previous level it arrived with', () => {
    const bench = new Bench();
    bench.step({
      kind: 'handlers',
      specs: [handler('a', 'on', 'publish', { topics: ['b'] }, 'critical'), handler('b', 'out')],
    });
    published(bench, { topic: 'a', event: 'e', level: 'WARNING', timeNs: at(1) });
    expect(attempts(published(bench, { topic: 'a', event: 'e', level: 'CRITICAL', timeNs: at(2) }))).toEqual([
      'out e WARNING>CRITICAL',
    ]);
  });

  test('publish forwards events to other topics, each with its own state, and stops at a loop', () => {
    const bench = new Bench();
    bench.step({
      kind: 'handlers',
      specs: [
        handler('a', 'on', 'publish', { topics: ['b'] }, 'critical'),
        handler('b', 'back', 'publish', { topics: ['a'] }),
        handler('b', 'send'),
      ],
    });
    published(bench, { topic: 'a', level: 'WARNING' });
    const outputs = published(bench, { topic: 'a', level: 'CRITICAL' });
    expect(attempts(outputs)).toEqual(['send cpu WARNING>CRITICAL']);
    expect(observed(outputs)).toContain('publications-dropped');
    expect(topic(bench.state, 'b')?.collected).toBe(1);
  });

  test('a handler processes one event at a time, in order, and refuses more than its queue can hold', () => {
    const bench = new Bench(undefined, {}, { queueLimit: 3, queueBytesLimit: 0 });
    bench.step({ kind: 'handlers', specs: [handler('cpu', 'h')] });
    const outputs = [1, 2, 3, 4].flatMap((n) => published(bench, { topic: 'cpu', event: `e${n}`, timeNs: at(n) }));
    expect(attempts(outputs)).toEqual(['h e1 OK>CRITICAL']);
    const errors = outputs.flatMap((output) =>
      output.kind === 'observe' && output.observation.kind === 'handler-attempt' ? [output.observation.error] : [],
    );
    expect(errors).toEqual(['failed to deliver event "e4" to handler']);
    expect(attempts(bench.step({ kind: 'attempted', attempt: 1, failure: null, durationMs: 5 }))).toEqual([
      'h e2 OK>CRITICAL',
    ]);
  });

  test('a replaced handler applies from the next event on; an unchanged one keeps its queue', () => {
    const bench = new Bench();
    bench.step({ kind: 'handlers', specs: [handler('cpu', 'old'), handler('cpu', 'kept')] });
    published(bench, { topic: 'cpu' });
    bench.step({ kind: 'handlers', specs: [handler('cpu', 'new'), handler('cpu', 'kept')] });
    const outputs = published(bench, { topic: 'cpu', timeNs: at(2) });
    expect(attempts(outputs)).toEqual(['new cpu CRITICAL>CRITICAL']);
  });

  test('a deleted topic forgets its events, and its handlers get the next ones', () => {
    const bench = new Bench();
    bench.step({ kind: 'handlers', specs: [handler('cpu', 'h')] });
    published(bench, { topic: 'cpu' });
    bench.endAttempts();
    bench.step({ kind: 'delete-topic', topic: 'cpu' });
    expect(topic(bench.state, 'cpu')).toBe(undefined);
    expect(attempts(published(bench, { topic: 'cpu', timeNs: at(2) }))).toEqual(['h cpu OK>CRITICAL']);
    expect(topic(bench.state, 'cpu')).toMatchObject({ level: 'CRITICAL', collected: 1 });
  });

  test('a task’s own topic exists while the task runs, and reopens with its saved state but a count of 0', () => {
    const bench = new Bench();
    const inline = handler('main:t:alert2', 'post-0');
    bench.step({ kind: 'open-inline', topic: 'main:t:alert2', handlers: [inline] });
    expect(attempts(published(bench, { topic: 'main:t:alert2' }))).toEqual(['post-0 cpu OK>CRITICAL']);
    bench.step({ kind: 'close-inline', topic: 'main:t:alert2' });
    expect(topic(bench.state, 'main:t:alert2')).toBe(undefined);
    bench.step({ kind: 'open-inline', topic: 'main:t:alert2', handlers: [inline] });
    expect(topic(bench.state, 'main:t:alert2')).toEqual({
      id: 'main:t:alert2',
      level: 'CRITICAL',
      collected: 0,
      isInline: true,
    });
    bench.step({ kind: 'delete-inline', topic: 'main:t:alert2' });
    bench.step({ kind: 'open-inline', topic: 'main:t:alert2', handlers: [inline] });
    expect(topic(bench.state, 'main:t:alert2')?.level).toBe('OK');
  });

  test('what an aggregate had collected in store format 4 is in its next summary', () => {
    const rows = ['CRITICAL', 'OK'].map((level, index) => {
      const collected = toWirePublication(publication({ topic: 'cpu', level, timeNs: at(index), message: level }));
      return [String(index), { handler: 'agg', publication: collected, atWallMs: 1 }];
    });
    const migrated = [...toFormat5((table) => (table === 'alert-collected' ? rows : []))];
    const retries = migrated.filter(({ value }) => value !== null).map(({ key, value }) => [key, value]);
    const bench = new Bench(A, { 'alert-retries': new Map(retries) });
    const specs = [handler('cpu', 'agg', 'aggregate'), handler('sum', 'send')];
    const outputs = [...bench.step({ kind: 'handlers', specs }), ...bench.pass(1000)];
    expect(outputs.flatMap((one) => (one.kind === 'attempt' ? [one.event.details] : []))).toEqual(['CRITICAL\nOK']);
  });

  test('aggregate combines the events of an interval into one', () => {
    const bench = new Bench();
    bench.step({ kind: 'handlers', specs: [handler('cpu', 'agg', 'aggregate'), handler('sum', 'send')] });
    published(bench, { topic: 'cpu', event: 'a', level: 'INFO', timeNs: at(3), durationNs: 5n, message: 'a INFO' });
    published(bench, {
      topic: 'cpu',
      event: 'b',
      level: 'CRITICAL',
      timeNs: at(2),
      durationNs: 1n,
      message: 'b CRITICAL',
    });
    const outputs = bench.pass(1000);
    expect(attempts(outputs)).toEqual(['send sum OK>CRITICAL']);
    const [event] = outputs.flatMap((output) => (output.kind === 'attempt' ? [output.event] : []));
    expect(event).toMatchObject({
      timeNs: at(3),
      durationNs: 5n,
      message: '2 events',
      details: 'a INFO\nb CRITICAL',
      recoverable: false,
    });
    expect(attempts(bench.pass(1000))).toEqual([]);
  });

  test('the state of topics survives a restart; persist-topics = false writes only the history', () => {
    const bench = new Bench();
    const outputs = published(bench, { topic: 'cpu', event: 'a', level: 'WARNING', timeNs: at(1) });
    const rows: StoreRows = outputs.flatMap((output) =>
      output.kind === 'persist'
        ? output.batch.writes.flatMap(({ key, value }) => (value === null ? [] : [[key, value] as const]))
        : [],
    );
    const again = new Bench(undefined, { 'alert-registers': rows });
    expect(topic(again.state, 'cpu')).toEqual({ id: 'cpu', level: 'WARNING', collected: 0, isInline: false });
    const unkept = published(new Bench(undefined, {}, { persistTopics: false }), { topic: 'cpu' });
    const writes = unkept.flatMap((output) => (output.kind === 'persist' ? output.batch.writes : []));
    expect(writes.map(({ table }) => table)).toEqual(['history-tail']);
  });

  test('limits the memory for event states by evicting the oldest OK events first, including on restart', () => {
    const rows = new Map<string, JsonValue>();
    const limits = { statesBytesLimit: 100_000 };
    const bench = new Bench(undefined, {}, limits);
    for (let i = 0; i < 1_000; i++) {
      const level = i === 0 ? 'CRITICAL' : 'OK';
      for (const output of published(bench, { topic: 'cpu', event: `request ${i}`, level })) {
        if (output.kind !== 'persist') continue;
        for (const { key, value } of output.batch.writes.filter(({ table }) => table === 'alert-registers')) {
          if (value === null) rows.delete(key);
          else rows.set(key, value);
        }
      }
      bench.nowMs++;
    }
    const known = (one: Bench): readonly string[] => listedEvents(one.state, 'cpu', 'OK')?.map(({ id }) => id) ?? [];
    expect(known(bench).length).toBeGreaterThan(100);
    expect(known(bench).length).toBeLessThan(200);
    expect(known(bench)).toEqual(expect.arrayContaining(['request 0', 'request 999']));
    expect(topic(bench.state, 'cpu')?.level).toBe('CRITICAL');
    expect(rows.size).toBe(known(bench).length);
    // After a restart, recovered alerts take less memory, so the limit must be much lower.
    const again = new Bench(undefined, { 'alert-registers': rows }, { statesBytesLimit: 20_000 });
    expect(known(again).length).toBeLessThan(100);
    expect(known(again)).toEqual(expect.arrayContaining(['request 0', 'request 999']));
  });
});
