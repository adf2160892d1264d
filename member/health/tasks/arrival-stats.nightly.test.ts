/** Plays sixty days of arrivals for each pattern, fifty times. Each run starts at some time of the week, and has eight restarts and six edits. */
import { expect, test } from 'vitest';
import { recordArrival, restartLearning, judgeData } from './arrival-stats.ts';

const [minute, hour, day] = [60, 3_600, 86_400];
const [end, runs] = [60 * day, 50];
let [seed, phase] = [0, 0];

function random(): number {
  seed = (Math.imul(seed, 1_664_525) + 1_013_904_223) | 0;
  const mixed = Math.imul(seed ^ (seed >>> 16), 0x45d9f3b);
  return (((mixed ^ (mixed >>> 16)) >>> 0) + 0.5) / 2 ** 32;
}
const spread = (least: number, most: number): number => least * (most / least) ** random();
const wait = (mean: number): number => -mean * Math.log(random());
const hourOf = (at: number): number => ((at + phase) % day) / hour;
const dayOf = (at: number): number => Math.floor((at + phase) / day);
/** One weekend has four days. */
const isWorkday = (at: number): boolean => dayOf(at) % 7 < 5 && dayOf(at) !== 39 && dayOf(at) !== 42;
const traffic = (at: number): number =>
  (0.525 - 0.475 * Math.cos(((hourOf(at) - 3) * Math.PI) / 12)) * (isWorkday(at) ? 1 : 0.3);

function every(step: number, jitter: number, from = random() * step, to = end): number[] {
  const all = [];
  for (let at = from; at < to; at += step) all.push(at + random() * jitter);
  return all;
}

function poisson(mean: number, share = (_at: number) => 1): number[] {
  const all = [];
  for (let at = wait(mean); at < end; at += wait(mean)) if (random() < share(at)) all.push(at);
  return all;
}

function spans(count: number, least: number, most: number, what = '') {
  return Array.from({ length: count }, () => {
    const from = random() * end;
    return { from, to: from + spread(least, most), what };
  });
}

function incidents(beginsInOne: boolean, step: number): number[] {
  const all = [];
  for (let at = beginsInOne ? 0 : wait(7 * day); at < end; at += wait(7 * day))
    all.push(every(step, 1, at, Math.min(end, (at += spread(5 * minute, 3 * day)))));
  return all.flat();
}

const telegraf = (step: number) => () => ({
  times: every(step, step / 2).filter(() => random() > 0.002),
  outages: spans(4, 2 * minute, 6 * hour),
});

/** A silence only gets worse, so it is enough to look just before each event. Times are in seconds. */
function play({ times, outages = [], fires = false, period = 0, doubtAt = Infinity }, sum): void {
  const stops = [...spans(8, 20, 2 * hour, 'restart'), ...spans(6, 1, 5, 'edit')];
  const lost = [...stops, ...outages];
  const acts = [...stops, { from: doubtAt, to: doubtAt, what: 'doubt' }].sort((a, b) => a.from - b.from);
  let [rhythm, down, last, began, wasBlind] = [null, 0, 0, 0, false];
  const look = (now: number): void => {
    const isBlind = judgeData(rhythm, 1_000 * (now - down), 1_000 * period, null) === 'blind';
    if (isBlind && !wasBlind && !outages.some(({ from, to }) => from < now && to > last)) sum.falseAlarms++;
    wasBlind = isBlind;
  };
  const passTo = (now: number): void => {
    while (acts[0]?.from <= now) {
      const { from, to, what } = acts.shift();
      look(from);
      if (what === 'restart') down += to - from;
      if (what === 'doubt') rhythm = restartLearning(rhythm);
    }
    look(now);
  };
  for (const now of times.map(Math.ceil)) {
    if (now >= end || now === last || lost.some(({ from, to }) => now >= from && now < to)) continue;
    passTo(now);
    if (wasBlind && outages.some(({ from, to }) => to - from > 30 * minute && from >= last && to <= now)) sum.seen++;
    if (now - last > hour) began = now;
    // A rule takes five minutes to fire.
    rhythm = recordArrival(rhythm, 1_000 * (now - down), !fires || now - began < 5 * minute, 1_000 * period);
    wasBlind = false;
    last = now;
  }
  passTo(end);
}

test.each([
  ['Telegraf every 10 s', 0, 84, telegraf(10)],
  ['Telegraf every minute', 0, 95, telegraf(60)],
  ['Telegraf every 5 minutes', 0, 86, telegraf(300)],
  ['an hourly job', 0, 0, () => ({ times: every(hour, 5 * minute) })],
  ['a nightly job', 0, 0, () => ({ times: every(day, hour) })],
  ['a nightly job of 28 s', 0, 0, () => ({ times: every(day, hour).flatMap((at) => every(2, 0, at, at + 28)) })],
  ['a nightly job on workdays', 0, 0, () => ({ times: every(day, hour).filter(isWorkday) })],
  ['a weekly job', 0, 0, () => ({ times: every(7 * day, hour) })],
  [
    'office hours',
    0,
    0,
    () => ({ times: poisson(20, (at) => Number(isWorkday(at) && hourOf(at) > 8 && hourOf(at) < 18)) }),
  ],
  ['all day on workdays', 42, 0, () => ({ times: every(60, 5).filter(isWorkday) })],
  ['nights off from day 20', 114, 0, () => ({ times: every(60, 5).filter((at) => at < 20 * day || hourOf(at) > 7) })],
  ['requests, at most every 10 s', 1, 0, () => ({ times: poisson(10, traffic) })],
  ['requests, at most every 3 s', 0, 0, () => ({ times: poisson(3, traffic) })],
  ['requests, at most every 2 minutes', 0, 0, () => ({ times: poisson(120, traffic) })],
  ['requests, at most every 2 hours', 0, 0, () => ({ times: poisson(2 * hour, traffic) })],
  ['errors in incidents', 0, 0, () => ({ times: incidents(false, 20), fires: true })],
  ['a rule that is defined in an incident', 0, 0, () => ({ times: incidents(true, 20), fires: true })],
  ['the same below its threshold', 9, 0, () => ({ times: incidents(true, 20) })],
  ['a query that is usually empty', 0, 0, () => ({ times: incidents(false, 60), fires: true, period: 60 })],
  ['an input that is retired', 50, 0, () => ({ times: every(60, 5, 0, 30 * day), doubtAt: 31 * day })],
  [
    'an edit that narrows the filter',
    0,
    0,
    () => ({
      times: [...every(60, 5, 0, 20 * day), ...poisson(6 * hour).filter((at) => at > 20 * day)],
      doubtAt: 20 * day,
    }),
  ],
])('%s has %i false alarms in all runs, and %i long outages are seen', (_name, falseAlarms, seen, pattern) => {
  const sum = { falseAlarms: 0, seen: 0 };
  for (let run = 0; run < runs; run++) {
    seed = Math.imul(1_001 + run, 0x9e3779b1);
    phase = random() * 7 * day;
    play(pattern(), sum);
  }
  expect(sum).toEqual({ falseAlarms, seen });
});
