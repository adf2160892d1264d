import { expect, test } from 'vitest';
import { judgePages, playPages } from './page-judge.ts';
import { readPage } from './page-reader.ts';

/** Lateness; an original with lateness; none; an edit and a restart on an original; the same on our member. */
const seeds = [1, 2, 3, 4, 6];
const played = new Map();
const casesOf = (seed) => played.get(seed) ?? played.set(seed, playPages(seed)).get(seed);

test.for(seeds)('each page agrees with the receiver in seed %i', async (seed) => {
  expect(judgePages(await casesOf(seed))).toEqual([]);
});

const withView = (input, part) => ({ ...input, view: { ...input.view, ...part } });
const withRunning = (input, part) => withView(input, { running: { ...input.view.running, ...part } });
const withTraces = (input, part) =>
  withRunning(input, { traces: input.view.running.traces.map((trace) => ({ ...trace, ...part })) });

/** Each gives the page what it would have if one step were missing. */
const bugs = {
  'merges alerts by their ID, and keeps the lowest': (input) => ({
    ...input,
    open: [...new Map(input.open.map((alert) => [alert.id, alert])).values()],
  }),
  'trusts the replay without a test': (input) => withRunning(input, { hasLevels: false }),
  'overlooks late points': (input) => withTraces(input, { lateMs: 0 }),
  'overlooks a recent start': (input) => ({ ...input, startedMs: 0 }),
  'shows the charted value for every alert': (input) =>
    withView(input, {
      groups: input.view.groups.map((group) =>
        group.field === null ? group : { ...group, value: group.curve.at(-1)[1] },
      ),
    }),
  "takes a query's since for the time of its page": (input) => withTraces(input, { queryLagMs: 0 }),
};

test.for([
  ['merges alerts by their ID, and keeps the lowest', 1, /two_topics: hot has the wrong level/],
  ['trusts the replay without a test', 1, /query_cut: a draft denies the open alerts/],
  ['overlooks late points', 1, /query_of_late_host: slow is hedged without its planted cause/],
  ['overlooks a recent start', 3, /long_hold: hot is hedged without its planted cause/],
  ['shows the charted value for every alert', 3, /or: cool has a value on the wrong side/],
  ["takes a query's since for the time of its page", 2, /query_long: hot is said to fire since before its page/],
])('the judge notices a page that %s', async ([bug, seed, finding]) => {
  const found = judgePages(await casesOf(seed), (input) => readPage(bugs[bug](input)));
  expect(found).toContainEqual(expect.stringMatching(finding));
});
