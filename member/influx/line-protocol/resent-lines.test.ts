import { expect, test } from 'vitest';
import { seededRandom } from '../../base/cores/random.ts';
import { isTelegraf } from '../../base/influx/telegraf-agent.ts';
import { firstHost, ResentLines } from './resent-lines.ts';

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const lines = (times: readonly number[], host = 'a'): string =>
  times.map((time) => `disk,device=sda,host=${host} used=99 ${time}\n`).join('');
const sent = (text: string) => ({ database: 'db', retentionPolicy: 'rp', body: bytes(text), connection: {} });

/** By default, the write comes on a new connection, and its writer hangs up before the answer. */
function newIn(resent: ResentLines, text: string, { hangsUp = true, ...more } = {}): string {
  let hasLeft = false;
  const { rest, noteAnswer } = resent.take({ ...sent(text), hasLeft: () => hasLeft, ...more });
  hasLeft = hangsUp;
  noteAnswer();
  hasLeft = true;
  return new TextDecoder().decode(rest);
}

test.each([
  ['the same batch', lines([1, 2]), lines([1, 2]), ''],
  ['a batch with newer lines', lines([1, 2]), lines([1, 2, 3]), lines([3])],
  ['a batch that has lost its oldest line', lines([1, 2, 3]), lines([2, 3, 4]), lines([4])],
  ['a batch whose last line had no newline', lines([1]).trim(), lines([1, 2]), lines([2])],
  ['a string with newlines', 'm s="a 1\nb\nc" 1\n', 'm s="a 1\nb\nc" 1\nm v=1 2', 'm v=1 2'],
])('drops what is known of %s', (_, first, second, rest) => {
  const resent = new ResentLines();
  expect([newIn(resent, first), newIn(resent, second)]).toEqual([first, rest]);
});

test.each([
  ['a line from the middle of the last write', lines([1, 2, 3]), lines([2, 4])],
  ['a late point', lines([5]), lines([4])],
  ['a known line after a new one', lines([1]), lines([2, 1])],
  ['another value with the same time', 'm v=1 1\n', 'm v=2 1\n'],
  ['a line without a time', 'm v=1\nm v=1 1\n', 'm v=1\nm v=1 1\n'],
  ['a new line whose string begins like a known one', 'm s="a 1\nb" 1\n', 'm s="a 1\nb" 2\n'],
])('keeps %s', (_, first, second) => {
  const resent = new ResentLines();
  expect([newIn(resent, first), newIn(resent, second)]).toEqual([first, second]);
});

test.each([
  [
    'the newest lines of each series',
    lines([1, 2, 2]) + lines([1], 'b'),
    lines([1, 2, 2]) + lines([1, 3], 'b'),
    lines([2, 2]) + lines([1, 3], 'b'),
  ],
  ['lines that are not most of it', lines([0, 0, 2, 1]), lines([2, 1, 3]), lines([2, 1, 3])],
])('after a write that was answered, keeps %s', (_, first, second, rest) => {
  const resent = new ResentLines();
  newIn(resent, first, { hangsUp: false });
  expect(newIn(resent, second)).toBe(rest);
});

test('keeps senders apart, and two agents on one host', () => {
  const resent = new ResentLines();
  const otherAgent = { connection: {}, hangsUp: false };
  newIn(resent, lines([1]));
  for (const time of [5, 6, 7, 8]) newIn(resent, lines([time]), otherAgent);
  expect(newIn(resent, lines([1]), { database: 'other' })).toBe(lines([1]));
  expect(newIn(resent, lines([1, 2]))).toBe(lines([2]));
});

test('drops an abandoned write that is read after its resend', () => {
  const resent = new ResentLines();
  newIn(resent, lines([1, 2, 3]));
  expect(newIn(resent, lines([1, 2]), { hasLeft: () => true })).toBe('');
  expect(newIn(resent, lines([1, 2, 3, 4]))).toBe(lines([4]));
});

/** Plays Telegraf's buffer. Each second has a disk's report, a polled record, and equal log lines that may be late. */
function playTelegraf(seed: number, mishaps: readonly ('timeout' | 'lost answer' | 'reconnect')[]) {
  const random = seededRandom(seed);
  const below = (limit: number): number => random.nextUint32() % limit;
  const resent = new ResentLines();
  const batchSize = 5 + below(60);
  const [made, taken]: string[][] = [[], []];
  let [connection, answered] = [{}, 0];
  for (let second = 10; second < 50 || answered < made.length; second++) {
    const log = Array.from({ length: below(30) }, () => `log,host=a status=502i ${second - Number(below(5) === 0)}\n`);
    if (second < 50) made.push('job,host=a result=0i 1\n', lines([second]), ...log);
    const batch = made.slice(answered, answered + batchSize);
    const mishap = mishaps[below(3 * mishaps.length + 1)];
    taken.push(...(newIn(resent, batch.join(''), { connection, hangsUp: mishap === 'timeout' }).match(/.*\n/g) ?? []));
    if (mishap !== undefined) connection = {};
    if (mishap === undefined || mishap === 'reconnect') answered += batch.length;
  }
  return { made, taken };
}

const seeds = Array.from({ length: 60 }, (_, seed) => seed);

test.each([[[]], [['timeout']]] as const)('every line counts exactly once, with the mishaps %j', (mishaps) => {
  for (const seed of seeds) {
    const { made, taken } = playTelegraf(seed, mishaps);
    expect(taken.join(''), `seed ${seed}`).toBe(made.join(''));
  }
});

test('lost answers and reconnects neither take a series back in time, nor lose a report or a polled record', () => {
  const of = (all: string[], name: string): string[] => all.filter((line) => line.startsWith(name));
  for (const seed of seeds) {
    const { made, taken } = playTelegraf(seed, ['timeout', 'lost answer', 'reconnect']);
    const disks = of(taken, 'disk').filter((line, index, all) => line !== all[index - 1]);
    expect(disks, `seed ${seed}`).toEqual(of(made, 'disk'));
    expect(of(taken, 'job').length, `seed ${seed}`).toBeGreaterThanOrEqual(of(made, 'job').length);
  }
});

test('knows Telegraf by its own user agent, and by that of its sample configuration', () => {
  const agents = ['Telegraf/1.39.3 Go/1.26.0', 'telegraf', 'telegrafish', 'curl/8', undefined];
  expect(agents.map((agent) => isTelegraf(agent))).toEqual([true, true, false, false, false]);
});

test('the lines of a rejected write are new the next time', () => {
  const resent = new ResentLines();
  resent.take({ ...sent(lines([1])), hasLeft: () => true }).forget();
  expect(newIn(resent, lines([1]))).toBe(lines([1]));
});

test('forgets idle senders first when its memory is full', () => {
  const resent = new ResentLines(10_000);
  newIn(resent, lines([1]));
  for (let host = 0; host < 100; host++) {
    newIn(resent, lines([1], `h${host}`));
    expect(newIn(resent, lines([1]))).toBe('');
  }
  expect(newIn(resent, lines([1], 'h0'))).toBe(lines([1], 'h0'));
});

test.each([
  ['m,engine_host=x,host=a\\ b,rack=1 v=1', 'a\\ b'],
  ['m v=1,host=2\nm,host=a v=1', ''],
  ['m,host', ''],
])('the host of %j is %j', (body, host) => {
  expect(firstHost(bytes(body))).toBe(host);
});
