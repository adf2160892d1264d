/** Each node and InfluxQL function on the usual points. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Setting, WideCase } from './case.ts';
import { percent } from './points.ts';
import { taskCase, type TaskCase } from './task-case.ts';

const hosts = `stream|from().groupBy('host')`;
/** The two measurements have the same times. */
const oneName = `${hosts}.measurement('a')`;
const windows = `${hosts}|window().period(20s).every(20s).align()`;
const sliding = `${hosts}|window().period(60s).every(2s)`;
const parents = `var a = stream|from().measurement('a').groupBy('host')\nvar b = stream|from().measurement('b').groupBy('host')\n`;
const twoWindows = parents.replaceAll(')\n', ')|window().period(20s).every(20s).align()\n');
const centers = `stream|from().measurement('a').groupBy('dc')`;

function sideloaded({ folder }: Setting): string {
  writeFileSync(join(folder, 'd1.yml'), 'limit: 80.0\n');
  return `${hosts}|sideload().source('file://${folder}').order('{{.host}}.yml', '{{.dc}}.yml').field('limit', 90.0)`;
}

const nodes: Readonly<Record<string, TaskCase | string>> = {
  from: `stream|from().where(lambda: "dc" == 'd1' OR "host" =~ /7$/).groupBy(*).truncate(2s)`,
  'alert, with few changes': `${hosts}|alert().crit(lambda: "v" > 99.9).stateChangesOnly().topic('t')`,
  'alert, with an event for a tenth of the points': {
    script: `${hosts}|alert().warn(lambda: "v" > 95).crit(lambda: "v" > 98).message('{{ .ID }} {{ index .Fields "v" }}').topic('t').levelField('level')`,
    hosts: 50,
  },
  'alert, on windows': `${windows}|alert().crit(lambda: "v" > 99.9).stateChangesOnly().topic('t')`,
  'alert, flapping': {
    script: `${hosts}|alert().crit(lambda: "v" > 50).flapping(0.1, 0.2).history(10).topic('t')`,
    hosts: 50,
    // The original loses a change during flapping, and we send it afterwards (differences.md).
    isUnsteady: true,
  },
  barrier: { script: `${hosts}|barrier().idle(1m).delete(TRUE)`, isUnsteady: true },
  changeDetect: `${hosts}|changeDetect('v')`,
  combine: {
    script: `stream|from().groupBy('dc', 'rack')|combine(lambda: TRUE, lambda: TRUE).as('x', 'y')`,
    hosts: 50,
    line: ({ host, second, draw }) => `m,dc=d,host=h${host},rack=r${host >> 2} v=${percent(draw)} ${second}`,
  },
  deadman: { script: `var data = ${hosts}\ndata|deadman(0.0, 1m).topic('t')\ndata`, isUnsteady: true },
  default: `${hosts}|default().field('x', 1.0).tag('zone', 'z')`,
  delete: `${hosts}|delete().field('w').tag('dc')`,
  derivative: `${oneName}|derivative('n').unit(1s).nonNegative()`,
  'derivative, on windows': `${oneName}|window().period(20s).every(20s).align()|derivative('v')`,
  eval: `${hosts}|eval(lambda: "v" * 2.0 + "w", lambda: "n" % 7).as('x', 'y').keep()`,
  'eval, into a tag': `${hosts}|eval(lambda: string("n" % 3), lambda: "v").as('kind', 'v').tags('kind')`,
  'eval, on windows': `${windows}|eval(lambda: "v" * 2.0).as('x')`,
  flatten: {
    script: `stream|from().groupBy('rack')|flatten().on('host')`,
    line: ({ host, second, draw }) => `m,host=h${host},rack=r${host >> 3} v=${percent(draw)} ${second}`,
  },
  'flatten, into wide points': `${centers}|flatten().on('host')`,
  groupBy: `stream|from()|groupBy('dc', 'host')`,
  'groupBy, on windows': {
    script: `${centers}|window().period(20s).every(20s).align()|groupBy('host')|mean('v')`,
    isUnsteady: true,
  },
  httpOut: hosts,
  httpPost: { script: ({ standIn }) => `${hosts}|httpPost('${standIn}/post')`, hosts: 5 },
  influxDBOut: {
    script: `${hosts}|influxDBOut().database('out').measurement('m').flushInterval(100ms)`,
    hasOutput: false,
  },
  join: `${parents}a|join(b).as('a', 'b')`,
  'join, with a tolerance and fill': `${parents}a|join(b).as('a', 'b').tolerance(2s).fill(0.0)`,
  'join, of windows': `${twoWindows}a|join(b).as('a', 'b')|count('a.v')`,
  kapacitorLoopback: {
    script: `${hosts}|kapacitorLoopback().database('other').retentionPolicy('autogen')`,
    hasOutput: false,
    hosts: 50,
    linesPerRequest: 100,
  },
  k8sAutoscale: {
    script: `${hosts}|k8sAutoscale().cluster('c').resourceNameTag('host').replicas(lambda: int("v" / 1000.0) + 1)`,
    config: ({ standIn }) => `[[kubernetes]]\nenabled = true\nid = "c"\napi-servers = ["${standIn}"]\nnamespace = "n"`,
    hosts: 50,
  },
  swarmAutoscale: {
    script: `${hosts}|swarmAutoscale().cluster('c').serviceNameTag('host').replicas(lambda: int("v" / 1000.0) + 1)`,
    config: ({ standIn }) => `[[swarm]]\nenabled = true\nid = "c"\nservers = ["${standIn}"]`,
    hosts: 50,
  },
  log: `${hosts}|log()`,
  sample: `${hosts}|sample(3)`,
  shift: `${hosts}|shift(5m)`,
  sideload: { script: sideloaded },
  stateCount: `${hosts}|stateCount(lambda: "v" > 20)`,
  stateDuration: `${hosts}|stateDuration(lambda: "v" > 20)`,
  stats: { script: `${hosts}|stats(1s)`, isUnsteady: true },
  trickle: { script: `${windows}|trickle()`, isOursOnly: true },
  union: { script: `${parents}a|union(b).rename('c')`, isUnsteady: true },
  where: `${hosts}|where(lambda: "v" > 50 AND "dc" != 'd2')`,
  'where, on windows': `${windows}|where(lambda: "v" > 50)|count('v')`,
  window: windows,
  'window, by count': `${hosts}|window().periodCount(10).everyCount(1)|mean('v')`,
  'window, sliding': `${sliding}|max('v')`,
  // Of two equal values, the original may take either point, so only the value counts.
  'window, sliding, with a percentile': `${sliding}|percentile('v', 95.0)|delete().field('w').field('n')`,
  holtWinters: {
    script: `${hosts}|window().period(40s).every(20s)|holtWinters('v', 5, 5, 1s)`,
    hosts: 1,
    line: ({ host, round, second, draw }) => `m,host=h${host} v=${50 + 10 * Math.sin(round / 0.8) + draw()} ${second}`,
  },
  mode: {
    script: `${windows}|mode('v')`,
    // The original breaks a tie by an unstable sort (differences.md), so each window has one most frequent value.
    line: ({ host, round, second, draw }) =>
      `m,host=h${host} v=${round % 3 === 0 ? host % 7 : percent(draw)} ${second}`,
  },
  holtWintersWithFit: {
    script: `${hosts}|window().period(20s).every(10s)|holtWintersWithFit('v', 5, 0, 2s)`,
    hosts: 2,
  },
};

const plainAggregates = 'count cumulativeSum difference distinct first last max mean median min spread stddev sum';
const aggregates = [
  ...plainAggregates.split(' ').map((name) => `${name}('v')`),
  `bottom(3, 'v')`,
  `top(3, 'v')`,
  `elapsed('v', 1s)`,
  `movingAverage('v', 5)`,
  `percentile('v', 90.0)|delete().field('w').field('n')`,
];
const onStreams = [`mean('v')`, `cumulativeSum('v')`, `difference('v')`, `movingAverage('v', 5)`];
const nameOf = (call: string): string => call.slice(0, call.indexOf('('));

export const nodeCases: readonly WideCase[] = [
  ...Object.entries(nodes).map(([name, one]) =>
    taskCase(`node: ${name}`, typeof one === 'string' ? { script: one } : one),
  ),
  ...aggregates.map((call) => taskCase(`node: ${nameOf(call)}`, { script: `${windows}|${call}` })),
  ...onStreams.map((call) => taskCase(`node: ${nameOf(call)}, on a stream`, { script: `${hosts}|${call}` })),
];
