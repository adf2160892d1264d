/** The ways in which points can be written, for tasks that do little. */
import type { WideCase } from './case.ts';
import { below, listOf, percent, type Report } from './points.ts';
import { taskCase, type TaskCase } from './task-case.ts';

const latest = `stream|from().groupBy('host')`;
const means = `${latest}|window().period(20s).every(20s)|mean('v')`;

const withFields = (fields: (report: Report) => string): TaskCase => ({
  script: latest,
  line: (report) => `m,host=h${report.host} ${fields(report)} ${report.second}`,
});
const withKey = (key: (report: Report) => string, script = latest): TaskCase => ({
  script,
  line: (report) => `${key(report)} v=${percent(report.draw)} ${report.second}`,
});

function shuffledTags({ host, draw }: Report): string {
  const tags = [`zone=z${host % 3}`, `host=h${host}`, `app=a${host % 7}`, `rack=r${host % 9}`, 'dc=x'];
  return `m,${tags
    .map((tag) => ({ tag, place: draw() }))
    .toSorted((a, b) => a.place - b.place)
    .map(({ tag }) => tag)
    .join(',')}`;
}

const sparse = withFields(
  ({ draw }) => `v=${percent(draw)},${listOf(4, (k) => `f${250 * k + below(draw, 250)}=${k}`)}`,
);

const cases: Readonly<Record<string, TaskCase>> = {
  'usual points': { script: latest },
  'one point in each request': { script: latest, hosts: 30, linesPerRequest: 1 },
  'small gzipped requests': { script: latest, hosts: 50, linesPerRequest: 10, isGzipped: true },
  'large gzipped requests': { script: latest, linesPerRequest: 5_000, isGzipped: true },
  'invalid lines': { ...withFields(() => 'v='), isRefused: true },
  'floats with an exponent': withFields(({ draw }) => listOf(8, (k) => `f${k}=${(draw() / 1e12).toExponential()}`)),
  'integers near 64 bits': withFields(({ draw }) => listOf(4, (k) => `f${k}=9${below(draw, 1e9) + 1e9}0000000i`)),
  booleans: withFields(({ draw }) => listOf(8, (k) => `f${k}=${draw() < 0.5}`)),
  'long strings': withFields(({ draw }) => `text="${listOf(20, () => `word${below(draw, 1e5)}`)}"`),
  'strings with escapes': withFields(({ draw }) => `text="GET \\"/a/${below(draw, 1e5)}\\" C:\\\\logs",v=1`),
  'strings beyond ASCII': withFields(({ draw }) => `text="Größe ${below(draw, 1e5)} 東京",v=1`),
  'field names with spaces': withFields(({ draw }) => listOf(6, (k) => `Percent\\ Time\\ ${k}=${percent(draw)}`)),
  'field names that keep changing': withFields(({ host, round }) => `v=1,f${round}_${host}=2`),
  'a field whose type changes': withFields(({ draw }) => `v=${below(draw, 100)}${draw() < 0.5 ? 'i' : ''}`),
  '2,000 fields in a point': {
    ...withFields(({ round }) => listOf(2_000, (k) => `f${k}=${k + round}`)),
    hosts: 2,
    linesPerRequest: 20,
  },
  'sparse points': sparse,
  'sparse points in a window': { ...sparse, script: means },
  'sparse points in a window, one in each request': { ...sparse, script: means, hosts: 10, linesPerRequest: 1 },
  'one of twenty fields in each point': withFields(({ round, draw }) => `metric${round % 20}=${percent(draw)}`),
  'strings that only some points have': withFields(({ draw }) => (draw() < 0.1 ? 'v=1,error="timeout"' : 'v=0')),
  'tags that only some points have': withKey(({ host, draw }) => `m,host=h${host}${draw() < 0.3 ? ',retry=yes' : ''}`),
  'many measurements': withKey(({ host }) => `m${host},host=h1`),
  'many measurements, grouped by name': withKey(({ host }) => `m${host},host=h1`, 'stream|from().groupByMeasurement()'),
  'series that come and go': withKey(({ host, round }) => `m,host=h${host},request=r${round}x${host}`),
  'tags that are not sorted': withKey(shuffledTags),
  'tags with escapes, in new series': withKey(({ host, round }) => `m,host=h${host},path=C:\\ files\\,${round}`),
  '30 tags': withKey(({ host }) => `m,host=h${host},${listOf(30, (k) => `t${k + 10}=value${host % (k + 1)}`)}`),
  'times before 1970': {
    script: latest,
    line: ({ host, second, draw }) => `m,host=h${host} v=${percent(draw)} ${second - 2e9}`,
  },
  'points out of order, in a window': {
    script: means,
    line: ({ host, second, draw }) => `m,host=h${host} v=${percent(draw)} ${second - below(draw, 5)}`,
    // In the original, a late point takes newer ones with it when it expires (differences.md).
    isUnsteady: true,
  },
  'lines that end in CRLF': {
    script: latest,
    isOursOnly: true,
    line: ({ host, second, draw }) => `m,host=h${host} v=${percent(draw)} ${second}\r`,
  },
};

export const inputCases: readonly WideCase[] = Object.entries(cases).map(([name, one]) =>
  taskCase(`input: ${name}`, one),
);
