/** A member that is the only sender of its events, and receivers that fail (rule D18). */
import { describe, expect, test } from 'vitest';
import type { JsonValue } from '../../base/cores/store.ts';
import { warningTexts } from '../../health/warnings/warning.ts';
import { mayStop } from '../ownership/graceful-stop.ts';
import type { AlertsEvent, AlertsOptions, AlertsOutput, RestoredTables } from '../step/alerts-io.ts';
import type { AlertEvent, HandlerSpec } from '../model/event.ts';
import { backlogWarnings, handlerBacklogs } from './handler-backlogs.ts';
import type { AttemptFailure } from '../model/handler-port.ts';
import type { Level } from '../model/publication.ts';
import { A, Bench, handler } from '../testing/bench.ts';
import { publication } from '../testing/publications.ts';
import { toWirePublication } from '../wire/events.ts';

const down: AttemptFailure = { kind: 'unavailable', message: 'connection refused' };
const minuteMs = 60_000;
const hourMs = 60 * minuteMs;

/** A member with one handler, its disk and its receiver. */
class Standalone {
  readonly bench: Bench;
  readonly tables: Record<string, Map<string, JsonValue>> = {};
  /** All requests and the accepted ones, as `ID LEVEL`. */
  readonly requests: { text: string; atMs: number }[] = [];
  readonly accepted: string[] = [];
  readonly acceptedUrls: unknown[] = [];
  readonly dropped: string[] = [];
  answer: (event: AlertEvent, spec: HandlerSpec) => AttemptFailure | null = () => null;
  /** How long the receiver takes, given the number of requests that it already has. */
  latencyMs = (_running: number): number => 10;
  mostRunning = 0;
  #running: { untilMs: number; input: AlertsEvent }[] = [];
  #time = 0n;

  constructor(options: Partial<AlertsOptions> = {}, restored: RestoredTables = {}, specs = [handler('cpu', 'h')]) {
    this.bench = new Bench(A, restored, options);
    this.step({ kind: 'handlers', specs });
  }

  get runningCount(): number {
    return this.#running.length;
  }

  publish(event: string, level: Level, topic = 'cpu'): void {
    this.step({ kind: 'publish', publication: publication({ topic, event, level, timeNs: ++this.#time }) });
  }

  step(input: AlertsEvent): void {
    for (const output of this.bench.step(input)) this.#perform(output);
  }

  pass(ms: number): void {
    const { bench } = this;
    for (const endMs = bench.nowMs + ms; bench.nowMs < endMs;) {
      bench.nowMs = Math.min(endMs, bench.nextDeadlineMs, ...this.#running.map(({ untilMs }) => untilMs));
      const ended = this.#running.filter(({ untilMs }) => untilMs <= bench.nowMs);
      for (const one of ended) {
        this.#running.splice(this.#running.indexOf(one), 1);
        this.step(one.input);
      }
      this.step({ kind: 'wake' });
    }
  }

  restarted(specs?: HandlerSpec[]): Standalone {
    const rows = Object.entries(this.tables).map(([name, table]) => [
      name,
      [...table].sort(([a], [b]) => (a < b ? -1 : 1)),
    ]);
    return new Standalone({}, Object.fromEntries(rows), specs);
  }

  gapsMs(): number[] {
    return this.requests.slice(1).map(({ atMs }, i) => Math.round((atMs - (this.requests[i]?.atMs ?? 0)) / 100) * 100);
  }

  #perform(output: AlertsOutput): void {
    if (output.kind === 'persist')
      for (const { table, key, value } of output.batch.writes) {
        const rows = (this.tables[table] ??= new Map());
        if (value === null) rows.delete(key);
        else rows.set(key, value);
      }
    if (output.kind === 'observe' && output.observation.kind === 'delivery-dropped')
      this.dropped.push(`${output.observation.event} ${output.observation.level} ${output.observation.reason}`);
    if (output.kind !== 'attempt') return;
    const { attempt, event } = output;
    const [text, failure] = [`${event.id} ${event.level}`, this.answer(event, output.handler)];
    const durationMs = this.latencyMs(this.#running.length);
    this.requests.push({ text, atMs: this.bench.nowMs });
    if (failure === null) {
      this.accepted.push(text);
      this.acceptedUrls.push(output.handler.options?.['url']);
    }
    this.#running.push({
      untilMs: this.bench.nowMs + durationMs,
      input: { kind: 'attempted', attempt, failure, durationMs },
    });
    this.mostRunning = Math.max(this.mostRunning, this.#running.length);
  }
}

describe('retries', () => {
  test('delivers every change of one ID in order once the receiver is back', () => {
    const member = new Standalone();
    member.answer = () => down;
    for (const level of ['CRITICAL', 'OK', 'WARNING'] as const) member.publish('db', level);
    member.pass(100_000);
    expect(member.gapsMs()).toEqual([1_000, 2_000, 4_000, 8_000, 16_000, 30_000, 30_000]);
    member.answer = () => null;
    member.pass(30_000);
    expect(member.accepted).toEqual(['db CRITICAL', 'db OK', 'db WARNING']);
    expect(member.tables['alert-deliveries']?.size).toBe(0);
  });

  test('an event that keeps failing holds up no other ID, and is not retried after each of them', () => {
    const member = new Standalone();
    member.answer = ({ id }) => (id === 'bad' ? down : null);
    member.publish('bad', 'CRITICAL');
    for (let i = 0; i < 50; i++) {
      member.publish(`host${i}`, 'CRITICAL');
      member.pass(100);
      expect(member.accepted).toHaveLength(i + 1);
    }
    expect(member.requests.length - 50).toBeLessThanOrEqual(3);
  });

  test('a failing receiver gets one retry a second, and the whole backlog as soon as it works', () => {
    const member = new Standalone();
    member.answer = () => down;
    for (let i = 0; i < 300; i++) member.publish(`host${i}`, 'CRITICAL');
    member.pass(10 * minuteMs);
    expect(member.requests.length - 300).toBeLessThanOrEqual(600);
    member.answer = () => null;
    member.pass(2_000);
    expect(new Set(member.accepted).size).toBe(300);
  });

  test('sends nothing at all before Retry-After has passed', () => {
    const member = new Standalone();
    member.answer = () =>
      member.requests.length === 0 ? { kind: 'throttled', message: '429', retryAfterMs: 8_000 } : null;
    member.publish('a', 'CRITICAL');
    member.publish('b', 'CRITICAL');
    member.pass(20_000);
    expect([member.gapsMs(), member.accepted]).toEqual([
      [8_000, 0],
      ['a CRITICAL', 'b CRITICAL'],
    ]);
  });

  test('repeats a request that timed out only minutes apart, even while other events are accepted', () => {
    const member = new Standalone();
    member.answer = ({ id }) => (id === 'slow' ? { kind: 'timeout', message: 'timeout' } : null);
    member.publish('slow', 'CRITICAL');
    member.pass(12 * minuteMs);
    expect(member.gapsMs()).toEqual([10_000, 60_000, 300_000, 300_000]);
    member.publish('other', 'CRITICAL');
    member.pass(minuteMs);
    expect(member.requests.at(-1)?.text).toBe('other CRITICAL');
  });

  test.each(['refused', 'sender-refused'] as const)(
    'an event that is %s is reported, and the next one follows',
    (kind) => {
      const member = new Standalone();
      member.answer = ({ level }) => (level === 'CRITICAL' ? { kind, message: 'status 400: bad' } : null);
      member.publish('db', 'CRITICAL');
      member.publish('db', 'OK');
      member.pass(minuteMs);
      expect([member.requests.length, member.accepted, member.dropped]).toEqual([
        2,
        ['db OK'],
        ['db CRITICAL refused'],
      ]);
      expect(warningTexts(backlogWarnings(handlerBacklogs(member.bench.state)))).toEqual([
        'handler "h" of topic "cpu" has given up on 1 event; last error: status 400: bad',
      ]);
    },
  );

  test('handler-retry-for = 0 means one attempt', () => {
    const member = new Standalone({ handlerRetryForMs: 0 });
    member.answer = () => down;
    member.publish('db', 'CRITICAL');
    member.pass(minuteMs);
    expect([member.requests.length, member.dropped]).toEqual([1, ['db CRITICAL expired']]);
  });
});

describe('a long outage', () => {
  test("keeps only an ID's newest event after an hour, and gives up after a day", () => {
    const member = new Standalone();
    member.answer = () => down;
    for (const level of ['CRITICAL', 'OK', 'WARNING'] as const) member.publish('db', level);
    member.pass(59 * minuteMs);
    expect(member.dropped).toEqual([]);
    expect(warningTexts(backlogWarnings(handlerBacklogs(member.bench.state)))).toEqual([
      'handler "h" of topic "cpu" has 3 events waiting (the oldest, "db", for 59m0s); last error: connection refused',
    ]);
    member.pass(22 * hourMs);
    expect(member.dropped).toEqual(['db CRITICAL superseded', 'db OK superseded']);
    member.pass(2 * hourMs);
    expect(member.dropped.at(-1)).toBe('db WARNING expired');
  });

  test('merges the repeats of a level, but keeps each change and the newest repeat', () => {
    const member = new Standalone();
    member.answer = () => down;
    for (const level of [...Array<Level>(5).fill('CRITICAL'), 'OK' as const]) {
      member.publish('db', level);
      member.pass(1_000);
    }
    member.answer = () => null;
    member.pass(minuteMs);
    expect(member.accepted).toEqual(['db CRITICAL', 'db CRITICAL', 'db OK']);
    expect(handlerBacklogs(member.bench.state)).toMatchObject([{ waiting: 0, givenUp: { count: 0 } }]);
  });

  test("when memory is full, an ID's newest event replaces its older ones", () => {
    const member = new Standalone({ queueLimit: 1, queueBytesLimit: 1 });
    member.answer = () => down;
    for (const level of ['CRITICAL', 'WARNING', 'OK'] as const) {
      member.publish('db', level);
      member.pass(100);
    }
    member.answer = () => null;
    member.pass(minuteMs);
    expect([member.accepted, member.dropped]).toEqual([['db OK'], ['db CRITICAL superseded', 'db WARNING superseded']]);
  });
});

describe('concurrency', () => {
  const burst = (member: Standalone, count: number): void => {
    for (let i = 0; i < count; i++) member.publish(`host${i}`, 'CRITICAL');
  };

  test('sends one request at a time, in the order of arrival, while the receiver keeps up', () => {
    const member = new Standalone();
    for (const id of ['a', 'a', 'b', 'a', 'c']) member.publish(id, 'CRITICAL');
    member.pass(1_000);
    expect([member.mostRunning, member.accepted.map((text) => text[0]).join('')]).toEqual([1, 'aabac']);
  });

  test('works off a backlog with more requests at once, up to its limit, and then goes back to one', () => {
    const member = new Standalone();
    member.latencyMs = () => 200;
    burst(member, 500);
    member.pass(12 * 200);
    expect([member.accepted.length, member.mostRunning]).toEqual([500, 64]);
    member.pass(1_000);
    member.mostRunning = 0;
    burst(member, 3);
    member.pass(1_000);
    expect(member.mostRunning).toBe(1);
  });

  test('slows down for a receiver that refuses to serve more than two requests at once', () => {
    const member = new Standalone();
    member.latencyMs = () => 200;
    member.answer = () => (member.runningCount >= 2 ? down : null);
    burst(member, 200);
    member.pass(2 * minuteMs);
    expect(new Set(member.accepted).size).toBe(200);
    expect(member.requests.length).toBeLessThan(260);
  });

  test('never makes a receiver that serves one request at a time exceed the timeout', () => {
    const member = new Standalone();
    member.latencyMs = (running) => 3_000 * (running + 1);
    burst(member, 100);
    member.pass(10 * minuteMs);
    expect(member.accepted).toHaveLength(100);
    expect(3_000 * member.mostRunning).toBeLessThan(30_000);
  });
});

describe('restarts and changes', () => {
  const withBacklog = (): Standalone => {
    const member = new Standalone();
    member.answer = () => down;
    member.publish('db', 'CRITICAL');
    member.publish('db', 'OK');
    member.pass(5_000);
    return member;
  };

  test('the backlog survives a restart, and goes before newer events', () => {
    const member = withBacklog().restarted();
    member.publish('db', 'WARNING');
    member.pass(1_000);
    expect(member.accepted).toEqual(['db CRITICAL', 'db OK', 'db WARNING']);
  });

  test("an inline handler's backlog is sent after a restart, even if its task is not running", () => {
    const member = new Standalone({}, {}, []);
    member.answer = () => down;
    member.step({ kind: 'open-inline', topic: 'main:t:alert2', handlers: [handler('main:t:alert2', 'post-0')] });
    member.publish('db', 'OK', 'main:t:alert2');
    member.step({ kind: 'close-inline', topic: 'main:t:alert2' });
    member.pass(5_000);
    expect(member.requests).toHaveLength(3);
    expect(member.restarted([]).accepted).toEqual(['db OK']);
  });

  describe.each([false, true])('an edit that moves inline handlers (restart: %s)', (isRestarted) => {
    const open = (member: Standalone, topic: string, urls: string[]) =>
      member.step({
        kind: 'open-inline',
        topic,
        handlers: urls.map((url, at) => handler(topic, `post-${at}`, 'post', { url })),
      });

    test.each([
      { edit: 'adds one in front', before: { n2: ['a'] }, after: { n2: ['b', 'a'] }, names: {} },
      { edit: 'removes the one in front', before: { n2: ['b', 'a'] }, after: { n2: ['a'] }, names: {} },
      {
        edit: 'swaps two nodes',
        before: { n2: ['b'], n3: ['a'] },
        after: { n2: ['a'], n3: ['b'] },
        names: { n2: 'n3', n3: 'n2' },
      },
      { edit: 'removes a node', before: { n2: ['b'], n3: ['a'] }, after: { n2: ['a'] }, names: { n3: 'n2' } },
    ])('leaves each backlog with its receiver if it $edit', ({ before, after, names }) => {
      let member = new Standalone({}, {}, []);
      member.answer = () => down;
      for (const [topic, urls] of Object.entries(before)) {
        open(member, topic, urls);
        member.publish(urls.includes('a') ? 'db' : 'web', 'CRITICAL', topic);
        member.step({ kind: 'close-inline', topic });
      }
      member.pass(20_000);
      member.step({ kind: 'rename-inline', names: new Map(Object.entries(names)) });
      for (const [topic, urls] of Object.entries(after)) open(member, topic, urls);
      member.publish('db', 'OK', 'n2');
      member.pass(minuteMs);
      if (isRestarted) member = member.restarted([]);
      member.answer = () => null;
      member.pass(minuteMs);
      expect(member.accepted.filter((_, at) => member.acceptedUrls[at] === 'a')).toEqual(['db CRITICAL', 'db OK']);
    });
  });

  test('correcting a handler sends its backlog at once, with the new definition', () => {
    const member = withBacklog();
    member.answer = (_event, { options }) => (options === null ? down : null);
    member.step({ kind: 'handlers', specs: [handler('cpu', 'h', 'post', { url: 'right' })] });
    member.pass(100);
    expect(member.accepted).toEqual(['db CRITICAL', 'db OK']);
  });

  test('a deleted handler stops retrying, and says so', () => {
    const member = withBacklog();
    member.step({ kind: 'handlers', specs: [] });
    member.pass(2 * minuteMs);
    expect(member.dropped).toEqual(['db CRITICAL handler-deleted', 'db OK handler-deleted']);
    expect(handlerBacklogs(member.bench.state)).toEqual([]);
  });

  test('a stopping member sends a little longer, waits for its last attempt, and keeps the rest', () => {
    const member = new Standalone();
    member.latencyMs = () => 1_000;
    for (const id of ['a', 'a', 'a', 'a']) member.publish(id, 'OK');
    member.step({ kind: 'stopping' });
    member.pass(1_900);
    expect(mayStop(member.bench.state)).toBe(false);
    member.pass(100);
    expect([mayStop(member.bench.state), member.accepted.length]).toEqual([true, 2]);
    const again = member.restarted();
    again.pass(1_000);
    expect(again.accepted).toHaveLength(2);
  });

  test('retries from store format 1 are sent, unless the alert has changed its level since', () => {
    const before = new Standalone({}, {}, []);
    before.publish('recovered', 'OK');
    before.tables['alert-retries'] = new Map(
      ['recovered', 'open'].map((event) => [
        event,
        {
          publication: toWirePublication(publication({ topic: 'cpu', event })),
          handler: 'h',
          previousLevel: 'OK',
          untilWallMs: 1,
          tries: 1,
        },
      ]),
    );
    const member = before.restarted();
    expect([member.accepted, member.dropped]).toEqual([['open CRITICAL'], ['recovered CRITICAL superseded']]);
  });
});
