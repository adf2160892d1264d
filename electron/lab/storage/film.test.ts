import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { StampedObservation } from '../../../member/base/cores/observation.ts';
import { Film } from '../../../renderer/state/replay/film.ts';
import { StateStore } from '../../watch/state-store.ts';
import type { HostState } from '../../contract/state.ts';
import { aHost, aLab, aMember, anAlert, aStep, aView, memberName } from '../../contract/testing/states.ts';
import { FaultRegistry } from '../faults/fault-registry.ts';
import { LogFile } from '../processes/log-file.ts';
import { readFilm } from './film.ts';
import { Journal } from './journal.ts';

let dir = '';
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'film-test-'));
  vi.useFakeTimers({ now: 1_000_000, toFake: ['setTimeout', 'clearTimeout', 'Date'] });
});
afterEach(() => {
  vi.useRealTimers();
  rmSync(dir, { recursive: true, force: true });
});

const journalFile = () => join(dir, 'journal.jsonl');
const openJournal = (limitBytes?: number) =>
  new Journal({ file: journalFile(), onLine: () => undefined, ...(limitBytes === undefined ? {} : { limitBytes }) });

async function filmSince(since: number, logs: readonly { member: string; file: string }[] = []): Promise<Film> {
  const film = new Film();
  await readFilm({ journal: journalFile(), logs }, { since, contextSince: since }, (text) => film.append(text));
  return film;
}

const noticed = (observation: object): StampedObservation =>
  ({ seq: 1, run: 'r', at: Date.now(), observer: 'id', ...observation }) as StampedObservation;

test('the state read from the journal for any moment matches the live state at that moment', async () => {
  const store = new StateStore(aHost({ commands: [{ at: 1, line: 'curl -u me:pass', outcome: 'done', error: null }] }));
  // The limit is small enough to force the journal to rotate. Only the last two files are kept.
  const journal = openJournal(40_000);
  journal.follow(store);
  const seen: { readonly at: number; readonly state: HostState }[] = [];
  for (let count = 1; count <= 400; count++) {
    const number = (count % 3) + 1;
    const views = [aView(memberName(1), count % 7 === 0 ? 'suspect' : 'alive', { since: count })];
    store.change({ part: 'member', value: aMember(number, { seenAt: Date.now(), views }) });
    if (count % 5 === 0)
      store.change({
        part: 'alert',
        value: anAlert({ key: `alert ${count % 40}`, at: count, steps: [aStep('published', memberName(1), count)] }),
      });
    if (count % 50 === 0) store.change({ part: 'member-gone', name: memberName(2) });
    journal.write({
      kind: 'observation',
      member: memberName(1),
      observation: noticed({ kind: 'probe-started', member: 'b', seqNo: count }),
    });
    // Advance past the journal's write delay: it records each change 100 ms after it happens.
    vi.advanceTimersByTime(150);
    seen.push({ at: Date.now(), state: store.state });
  }
  journal.close();
  const film = await filmSince(0);
  const covered = seen.filter(({ at }) => at >= (film.from ?? Infinity));
  expect(covered.length).toBeGreaterThan(50);
  expect(covered.length).toBeLessThan(seen.length);
  // Check the moments newest first, so that the `Film` can't simply continue from the state it computed last.
  for (const { at, state } of covered.toReversed()) expect(film.worldAt(at).host).toEqual({ ...state, commands: [] });

  // If the film is read from a later start time, it begins with the state at that time.
  const [from] = covered.slice(-20);
  const part = await filmSince(from?.at ?? 0);
  expect(part.from).toBe(from?.at);
  expect(part.worldAt(from?.at ?? 0).host).toEqual({ ...from?.state, commands: [] });
});

test('a restarted lab continues its history, and a journal from an earlier version provides none', async () => {
  writeFileSync(journalFile(), `${JSON.stringify({ at: 1, kind: 'lab', status: 'running' })}\n`);
  expect((await filmSince(0)).from).toBeNull();
  const runs = ['first', 'second'].map((name) => {
    const store = new StateStore(aHost({ lab: aLab({ inbox: name }) }));
    const journal = openJournal();
    journal.follow(store);
    vi.advanceTimersByTime(60_000);
    store.change({ part: 'lab', value: aLab({ inbox: `${name}, stopping`, status: 'stopping' }) });
    // Closing the journal writes any pending changes.
    journal.close();
    vi.advanceTimersByTime(60_000);
    return Date.now();
  });
  const film = await filmSince(0);
  const inboxAt = (at: number) => film.worldAt(at).host?.lab.inbox;
  const [first = 0, second = 0] = runs;
  expect([first - 90_000, first - 30_000, second - 90_000, second].map(inboxAt)).toEqual([
    'first',
    'first, stopping',
    'second',
    'second, stopping',
  ]);
  expect(film.isRecordedAt(first - 30_000)).toBe(false);
});

test("a film contains all members' log lines in order, without secrets", async () => {
  const journal = openJournal();
  const member = aMember(1, { api: 'http://lab:s3cret@127.0.0.1:9092' });
  journal.follow(new StateStore(aHost({ members: [member] })));
  const error = 'POST "https://hooks.example.com/services/T0001/xPnQJ4s9TzRkWc2LmV7bYh3D": 500, token=abc"';
  journal.write({
    kind: 'observation',
    member: memberName(1),
    observation: noticed({ kind: 'task-failed', task: 't', error }),
  });
  journal.write({
    kind: 'observation',
    member: memberName(1),
    observation: noticed({ kind: 'data-received', points: 1, database: 'd', retentionPolicy: 'r' }),
  });
  journal.close();
  const time = (at: number) => new Date(at).toISOString();
  const log = (number: number, ...lines: string[]) => {
    const file = join(dir, `${number}.log`);
    writeFileSync(file, lines.map((line) => `${line}\n`).join(''));
    return { member: memberName(number), file };
  };
  const film = await filmSince(500_000, [
    log(
      1,
      `ts=${time(400_000)} lvl=info msg=old`,
      `ts=${time(600_000)} lvl=error msg=a url=http://u:p4ss@host/`,
      'at f (x.js)',
    ),
    log(2, `ts=${time(500_500)} lvl=warn msg=b`),
  ]);
  expect(film.lines.map(({ member: from, level, text }) => [from, level, text.replace(/ts=\S+ /, '')])).toEqual([
    [memberName(2), 'warn', 'lvl=warn msg=b'],
    [memberName(1), 'error', 'lvl=error msg=a url=http://host/'],
    [memberName(1), 'info', 'at f (x.js)'],
  ]);
  expect(film.worldAt(Date.now()).host?.members[0]?.api).toBe('http://127.0.0.1:9092');
  expect(film.notices.map(({ observation }) => observation['error'])).toEqual([
    'POST "https://hooks.example.com/services/T0001/removed": 500, token=removed"',
  ]);
  expect(readFileSync(journalFile(), 'utf8')).not.toContain('curl');
});

test.each([300_000, -300_000])('log lines keep their true times while a clock is %i ms ahead', async (aheadMs) => {
  const member = memberName(1);
  const file = join(dir, 'member.log');
  const faults = new FaultRegistry();
  const live = [];
  const log = new LogFile({
    file,
    onLine: ({ at, text }) => live.push({ at, text }),
    trueTime: (at) => faults.trueTime(member, at, Date.now()),
  });
  // With five minutes between the lines, two of them state the same time.
  for (const clockAheadMs of [0, aheadMs, 0]) {
    faults.setMember(member, { clockAheadMs }, Date.now());
    vi.advanceTimersByTime(300_000);
    log.write(`ts=${new Date(Date.now() + clockAheadMs).toISOString()} lvl=error msg=failed\n    at f (x.js)\n`);
  }
  log.close();
  const { lines } = await filmSince(0, [{ member, file }]);
  expect(lines.map(({ at }) => at)).toEqual([1_300_000, 1_300_000, 1_600_000, 1_600_000, 1_900_000, 1_900_000]);
  expect(lines.map(({ at, text }) => ({ at, text }))).toEqual(live);
  expect(readFileSync(file, 'utf8').match(/true_ts=.*/g)).toEqual(['true_ts=1970-01-01T00:26:40.000Z']);
});

test('keeps the observations about alerts, except during a flood, and always keeps those about members', async () => {
  const journal = openJournal();
  const write = (...observations: readonly object[]): void =>
    journal.writeNoticed(
      observations.map(noticed).map((observation) => ({ member: 'a', observation, text: JSON.stringify(observation) })),
    );
  const ofAlert = (kind: string) => ({ kind, key: 'k', eventTime: '2026-11-25T14:32:09Z' });
  journal.follow(new StateStore(aHost()));
  write(...Array.from({ length: 1_000 }, () => ofAlert('published')), { kind: 'suspected', member: 'b' });
  vi.advanceTimersByTime(1_000);
  write(ofAlert('owner-took-over'));
  journal.close();
  const kinds = (await filmSince(0)).notices.map(({ observation }) => observation['kind']);
  expect(kinds).toEqual([...Array.from({ length: 200 }, () => 'published'), 'suspected', 'owner-took-over']);
});

test('a late film begins at a repeated state, and still knows what was notable before it', async () => {
  const store = new StateStore(aHost());
  const journal = openJournal();
  const observe = (kind: string, text = '') =>
    journal.write({ kind: 'observation', member: memberName(1), observation: noticed({ kind, member: 'b', text }) });
  journal.follow(store);
  // This line spans several chunks, and their borders cut through its characters.
  observe('suspected', '€'.repeat(300_000));
  for (let count = 1; count <= 30; count++) {
    observe('probe-acked', 'x'.repeat(50_000));
    store.change({ part: 'member', value: aMember(1, { seenAt: count }) });
    vi.advanceTimersByTime(1_000);
  }
  journal.close();
  writeFileSync(journalFile(), readFileSync(journalFile(), 'utf8').replace('"kind":"state"', '"kind":"damaged"'));

  const film = new Film();
  const since = Date.now() - 1_500;
  await readFilm({ journal: journalFile(), logs: [] }, { since, contextSince: 0 }, (text) => film.append(text));

  expect(film.from).toBe(since);
  expect(film.worldAt(since).host?.members[0]?.seenAt).toBe(29);
  expect(film.worldAt(Date.now()).host).toEqual(store.state);
  expect(film.notices.map(({ observation }) => observation['kind'])).toEqual(['suspected', 'probe-acked']);
  expect(film.notices[0]?.observation['text']).toBe('€'.repeat(300_000));
});
