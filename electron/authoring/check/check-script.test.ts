import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { namesIn } from '../../../member/pipeline/editing/data-names.ts';
import { formatScript } from '../../../member/pipeline/editing/format-script.ts';
import { firedEvents } from '../preview/fired-events.ts';
import { preview } from '../preview/preview.ts';
import { findProblems } from './check-script.ts';
import { applyFix } from '../../../member/pipeline/check/finding.ts';
import { handlerDifferences } from '../../../member/pipeline/check/handler-differences.ts';

const cpu = `stream|from().measurement('cpu').groupBy('host')`;
const minute = `|window().period(1m).every(1m).align()`;
const other = `var b = stream|from().measurement('mem').groupBy('host')\n`;
const query = (text, more = '') =>
  `batch|query('''${text}''').period(1m).every(1m).align()${more}|alert().crit(lambda: TRUE).topic('t')`;
const selected = `batch|query('SELECT mean(v) AS a FROM d.r.m').period(1m).every(1m).align()`;
const options = {
  isCluster: true,
  handledTopics: ['t'],
  names: namesIn([{ db: 'd', rp: 'r', lines: 'cpu,host=a idle=1.5,procs=3i' }]),
};
/** Most scripts here leave the alert's condition out, to be short. */
const problems = (script, more = {}) =>
  findProblems(script, { ...options, ...more }).filter(({ rule }) => rule !== 'no-condition');
const rules = (script, more = {}) => problems(script, more).map(({ rule }) => rule);

const byHost = `|alert().id('{{ index .Tags "host" }}').topic('t')`;
const gone = (name, tag) =>
  `var ${name} = 10m\nvar alertsGoneWithin = ['${tag}']\n${cpu}|alert().crit(lambda: TRUE).topic('t')`;

// Each row has the rule, a script with the trap, and one without it. Null stands for the result of the offered fix.
const traps = [
  ['gone-vars', gone('alertEndsWhenGone', 'host'), null],
  ['gone-vars', gone('alertsEndWhenGone', 'hots'), gone('alertsEndWhenGone', 'host')],
  ['mixed-types', `${cpu}|eval(lambda: "idle" * 100).as('x')`, null],
  ['mixed-types', `${cpu}|eval(lambda: "procs" / 2.0).as('x')`, null],
  ['mixed-types', `// größe\nvar n = 2\n${cpu}${minute}|mean('x')|where(lambda: "mean" * n > 1)`, null],
  [
    'mixed-types',
    `${cpu}|eval(lambda: "idle" * 100).as('x')`,
    `${cpu}|eval(lambda: "unknown" * 100, lambda: "idle" > 1).as('x', 'y')`,
  ],
  ['quoted-field', `${cpu}|where(lambda: 'host' == 'web-01')`, null],
  ['quoted-field', `${cpu}|alert().crit(lambda: 'idle' < 10).topic('t')`, null],
  ['quoted-field', `${cpu}|where(lambda: 'host' =~ /web/)`, `var env = 'prod'\n${cpu}|where(lambda: env == 'prod')`],
  ['missing-field', `${cpu}${minute}|mean('idle')|alert().crit(lambda: "idle" < 10).topic('t')`, null],
  ['alert-id', `${cpu}|alert().id('{{ .TaskName }}').topic('t')`, null],
  ['alert-id', `var id = 'x'\n${cpu}|groupBy(*)|alert().id(id).topic('t')`, null],
  ['alert-id', `${cpu}|alert().id('x').topic('t')`, `${cpu}.where(lambda: "host" == 'a')|alert().id('x').topic('t')`],
  ['unaligned', `${cpu}|window().period(1m).every(1m)|mean('idle')|alert().topic('t')`, null],
  ['unaligned', `batch|query('SELECT v FROM d.r.m').period(1m).every(1m)|alert().topic('t')`, null],
  ['inline-handler', `${cpu}|alert().slack()`, `${cpu}|alert().topic('t')`],
  ['inline-handler', `${cpu}|alert().log('/tmp/a').slack()`, `${cpu}|alert().log('/tmp/a')`],
  [
    'unaligned',
    `${cpu}|window().period(1m).every(1m)|sum('idle')|influxDBOut()`,
    `batch|query('SELECT sum(v) FROM d.r.m').period(1m).every(1m)|influxDBOut()`,
  ],
  [
    'unaligned',
    `${cpu}|window().period(1m).every(1m)|sum('idle')|influxDBOut()`,
    `${cpu}|window().period(1m).every(1m)|influxDBOut()`,
  ],
  [
    'unaligned',
    `var q = batch|query('SELECT v FROM d.r.m').period(1m).every(1m)\nq|influxDBOut()\nq|alert().topic('t')`,
    `var q = batch|query('SELECT v FROM d.r.m').period(1m).every(1m)\nq|sum('v')|influxDBOut()\nq|alert().topic('t')`,
  ],
  ['quoted-star', `stream|from().groupBy('*')|alert().topic('t')`, null],
  ['quoted-star', `${cpu}|groupBy('*')|alert().topic('t')`, null],
  [
    'quoted-star',
    `var by = ['*']\n${query('SELECT v FROM d.r.m', '.groupBy(by)')}`,
    query('SELECT v FROM d.r.m', '.groupBy(*)'),
  ],
  ['ungrouped-id', `stream|from()${byHost}`, `${cpu}${byHost}`],
  ['ungrouped-id', `stream|from()${byHost}.noRecoveries().stateChangesOnly()`, `stream|from()${byHost}.noRecoveries()`],
  ['ungrouped-id', `stream|from()${byHost}`, `stream|from().where(lambda: "host" == 'a')${byHost}`],
  ['missing-tag', `stream|from()${minute}${byHost}`, `stream|from()${minute}|default().tag('host', 'a')${byHost}`],
  ['unhandled-topic', `${cpu}|alert().log('/tmp/a').topic('typo')`, `${cpu}|alert().log('/tmp/a').topic('t')`],
  ['silent-parent', `${other}${cpu}|union(b)|log()`, null],
  ['silent-parent', `${other}${cpu}|join(b).as('a', 'b').fill(0.0)`, `${other}${cpu}|join(b).as('a', 'b')`],
  ['stuck-count', `${cpu}${minute}|count('idle')|alert().crit(lambda: "count" > 2).topic('t')`, null],
  ['stuck-count', query('SELECT count(v) FROM d.r.m'), query('SELECT mean(v) FROM d.r.m')],
  ['missing-field', `${selected}|alert().crit(lambda: "b" > 1).topic('t')`, null],
  [
    'missing-field',
    `${selected}.groupBy(*)|where(lambda: "b" > 1)`,
    `${selected}.groupBy(*)|where(lambda: "b" == 'x')`,
  ],
  ['missing-field', `${selected}|where(lambda: "b" > 1)`, `${selected.replace('(v)', '(*)')}|where(lambda: "b" > 1)`],
  [
    'unused-reset',
    `${cpu}|alert().critReset(lambda: TRUE)`,
    `${cpu}|alert().crit(lambda: TRUE).critReset(lambda: TRUE)`,
  ],
  ['level-name', `${cpu}|alert().message('{{ if eq .Level "WARN" }}w{{ end }}')`, null],
  ['template-name', `${cpu}|alert().message('{{ .level }}')`, null],
  [
    'template-name',
    `${cpu}|alert().id('{{ .Group }}{{ .Level }}')`,
    `${cpu}|alert().message('{{ with .Tags }}{{ .host }}{{ end }} {{ .Time.Unix }} {{ printf "%.f a.b .c" 1.5 }}')`,
  ],
  [
    'missing-tag',
    `${selected}|alert().message('{{ index .Tags "rack" }}')`,
    `${selected}|alert().message('{{ if .Tags.rack }}{{ index .Tags "rack" }}{{ end }}')`,
  ],
  [
    'template-types',
    `${cpu}|deadman(0.0, 1m).message('{{ index .Fields "idle" }}')`,
    `${cpu}|deadman(0.0, 1m).message('{{ index .Fields "emitted" }} {{ index .Tags "host" }}')`,
  ],
  ['unhandled-topic', `${cpu}|alert().topic('typo')`, `${cpu}|alert().topic('t')`],
  ['topic-template', `${cpu}|alert().topic('{{ .Name }}')`, `${cpu}|alert().topic('t')`],
  ['template-types', `${cpu}|alert().message('{{ index .Fields "procs" | printf "%.1f" }}').topic('t')`, null],
  ['template-types', `${cpu}|alert().message('{{ if gt (index .Fields "idle") 90 }}x{{ end }}').topic('t')`, null],
  [
    'template-types',
    `${cpu}${minute}|mean('idle')|alert().message('{{ .Fields.idle }}').topic('t')`,
    `${cpu}|alert().message('{{ .Fields.idle }}').topic('t')`,
  ],
];

function fixed(script) {
  return applyFix(script, problems(script)[0].fix);
}

function levels(script, points) {
  const outcome = preview(
    { script, type: null, wallNs: 0n, writes: [{ points }], restNs: 600_000_000_000n, ending: 'open' },
    () => 0,
  );
  return firedEvents(outcome).map(({ level }) => level);
}

describe('a check', () => {
  it.each([
    [`${cpu}|alert().topic('t')`, ['no-condition']],
    [`${cpu}|deadman(0.0, 1m)|alert().slack()`, ['no-condition']],
    [`${cpu}|deadman(0.0, 1m).slack()`, []],
    [`${cpu}|deadman(0.0, 1m).crit(lambda: "emitted" < 5.0).slack()`, []],
    [`var isBad lambda\n${cpu}|alert().crit(isBad).slack()`, []],
    [`${cpu}|alert().crit(lambda: "a" > 1).slack().crit(lambda: "b" > 1)`, ['level-twice']],
    [`${cpu}|alert().crit(lambda: "a" > 1)|alert().crit(lambda: "b" > 1)`, []],
  ])('judges the conditions of %s: %j', (script, expected) => {
    expect(findProblems(script, { isTemplate: script.startsWith('var') }).map(({ rule }) => rule)).toEqual(expected);
  });

  it.each(traps)('finds %s in %s', (rule, script, without) => {
    const members = { sharesHandlers: rule !== 'inline-handler' };
    expect(rules(script, members)).toEqual([rule]);
    expect(rules(without ?? fixed(script), members)).toEqual([]);
  });

  it('wants aligned windows before the handlers of a script, if members share them', () => {
    const script = `${cpu}|window().period(1m).every(1m)|alert().slack()`;
    expect(rules(script)).toEqual(['unaligned']);
    expect(rules(script, { sharesHandlers: false })).toEqual(['inline-handler']);
    expect(rules(script, { original: '1.5' })).toEqual(['inline-handler']);
  });

  it.each([
    ["|alert().crit(lambda: TRUE).topic('t')", []],
    ['|alert().critical(lambda: TRUE)', ['error']],
    ["|alert().message('{{ .ID ')", ['error']],
  ])('compiles %s behind a UDF', (rest, severities) => {
    const findings = findProblems(`${cpu}@score().size(3)${rest}`, options);
    expect(findings.map(({ severity }) => severity)).toEqual(severities);
    expect(rules(`${cpu}@score()${rest}`, { isFile: true })).toContain('udf');
  });

  it('offers a barrier that lets a count recover', () => {
    const script = `${cpu}${minute}|count('idle')|alert().crit(lambda: "count" > 2).stateChangesOnly().topic('t')`;
    const points = [1, 2, 3, 61].map((second) => `cpu,host=a idle=1 ${second}000000000`).join('\n');
    expect(levels(script, points)).toEqual(['CRITICAL']);
    expect(levels(fixed(script), points)).toEqual(['CRITICAL', 'OK']);
  });

  it.each([`|union(b)`, `|join(b).as('a', 'b').fill(0.0)`])('offers barriers that let points pass %s', (merge) => {
    const script = `${other}${cpu}${merge}|alert().crit(lambda: TRUE).topic('t')`;
    const points = 'mem,host=a v=1 1000000000\ncpu,host=a v=1 1000000000\ncpu,host=a v=1 5000000000';
    expect(levels(fixed(script), points).length).toBeGreaterThan(levels(script, points).length);
  });

  it('leaves out the warnings about clusters for a single member, and those that a comment turns off', () => {
    expect(rules(`${cpu}|window().period(1m).every(1m)|alert().slack()`, { isCluster: false })).toEqual([]);
    expect(rules(`// check-ignore: inline-handler\n${cpu}|alert().slack()`)).toEqual([]);
  });

  it('warns only about the traps that the samples really have', () => {
    const folder = join(import.meta.dirname, '../../../resources/samples');
    const found = readdirSync(folder, { recursive: true })
      .filter((file) => file.endsWith('.tick'))
      .flatMap((file) =>
        findProblems(readFileSync(join(folder, file), 'utf8'), { isCluster: true }).map(
          ({ rule }) => `${file.replaceAll('\\', '/')} ${rule}`,
        ),
      );
    expect(found.toSorted()).toEqual(['error-rate/script.tick silent-parent']);
  });

  it.each([
    [`${cpu}|window().period(5)`, 'period() needs a duration, not an integer.'],
    [
      `${cpu}|percentile('v', 95)`,
      'percentile() needs a float, not an integer. Write the number with a decimal point, as in 5.0.',
    ],
    [`${cpu}|window().perod(5s)`, 'window() has no property or node named perod.'],
    [`${cpu}|alert().id('x').slack().chanel('a')`, 'slack() has no property or node named chanel.'],
    [`${cpu}|httpOut('a').x()`, 'httpOut() has no property or node named x.'],
    [`${cpu}|mean()`, 'mean() has too few arguments.'],
    [`${cpu}|mean("v")`, 'Use single quotes here. Double quotes name a field, inside a lambda.'],
    [`${cpu}|where('x')`, 'where() needs a lambda, not a string.'],
    [`${cpu}|alert().message('{{ .ID ')`, 'template: message:1: unclosed action'],
  ])('explains the error in %s without Go types', (script, message) => {
    expect(findProblems(script)).toMatchObject([{ severity: 'error', message }]);
  });
});

it.each([
  [`batch\n|query('''SELECT v\n FORM d.r.m''').period(1m).every(1m)`, 'FORM', /found FORM, expected FROM$/],
  [`${cpu}\n<<<<<<< HEAD\n|log()\n=======\n>>>>>>> main\n`, '<', /conflict marker/],
])('points at the error in %j', (script, word, message) => {
  expect(findProblems(script)).toMatchObject([{ from: script.indexOf(word), message: expect.stringMatching(message) }]);
});

describe('a check for an original', () => {
  it.each([
    [`${cpu}|alert().teams()`, ['error'], ['warning']],
    [`${cpu}|shift(1m)|shift(1m)`, ['error'], ['error']],
    [`${cpu}${minute}|trickle()`, ['error'], []],
    [`batch|queryFlux('from(bucket: "b")').every(1m)`, ['error'], []],
    [query('SELECT v FROM (SELECT v FROM d.r.m)'), ['error'], ['error']],
    [query('SELECT pow(v, 2) FROM d.r.m'), ['error'], []],
    [query('SELECT v FROM d.r.m GROUP BY host'), ['warning'], ['warning']],
    [`${cpu}|sideload().source('http://example.com/limits')`, ['error'], []],
    [`${cpu}|barrier().idle(1m)|flatten().on('host')`, ['warning'], []],
    [`${cpu}|eval(lambda: duration('5ns', 1s)).as('d')`, ['warning'], []],
    [query('SELECT derivative(mean(v)) FROM d.r.m', '.groupBy(time(10s))'), ['error'], []],
    [query(`SELECT v FROM d.r.m WHERE a = 'x' OR b = 1`), ['warning'], ['warning']],
    [query('SELECT v FROM d.r.m WHERE v > 0.0001'), ['warning'], ['warning']],
    [`${cpu}|barrier().idle(1m)|deadman(0.0, 1m)`, ['warning'], []],
    [`${cpu}${minute}|top(2, 'v', 'host')`, [], ['warning']],
    [`${cpu}|httpPost('http://example.com/{{ .Name }}')`, ['warning'], []],
    [`${cpu}${minute}|top(2, 'v')|alert().slack()`, [], []],
    [`${cpu}|alert().zenoss()`, ['error'], []],
    [`${cpu}|alert().post('http://example.com/{{ .Level }}')`, ['warning'], []],
    [`${cpu}|alert().post('http://example.com/{{ .Tags.host }}')`, ['warning'], ['warning']],
    [`${cpu}|alert().slack().channel('#{{ .Name }}')`, ['warning'], ['warning']],
    [`${cpu}|alert().telegram().parseMode('MarkdownV2')`, ['warning'], ['warning']],
    [`${cpu}|alert().pushover().userKey('a')`, ['warning'], []],
    [`${cpu}|alert().alerta().value('{{ .Details }}')`, ['warning'], []],
    [`${cpu}|alert().details('{{ jsonCompact . }}')`, ['error'], []],
    [`${cpu}|alert().opsGenie2().details()`, ['error'], ['warning']],
    [`${cpu}|alert().opsGenie2().details('text')`, [], ['error']],
    [`${cpu}|alert().details('text').opsGenie2()`, [], []],
  ])('judges %s', (script, in15, in18) => {
    const severities = (original) =>
      findProblems(`// check-ignore: no-condition, retired-service\n${script}`, { original }).map(
        ({ severity }) => severity,
      );
    expect([severities('1.5'), severities('1.8')]).toEqual([in15, in18]);
  });

  it('judges topic handlers', () => {
    expect(handlerDifferences({ kind: 'discord', match: '' }, '1.5')).toMatchObject([{ severity: 'error' }]);
    expect(handlerDifferences({ kind: 'log', match: 'duration() > 5m' }, '1.8')).toMatchObject([
      { severity: 'warning' },
    ]);
    expect(handlerDifferences({ kind: 'discord', match: '' }, '1.8')).toEqual([]);
    expect(handlerDifferences({ kind: 'group' }, '1.8')).toMatchObject([{ severity: 'error' }]);
    const later = { kind: 'smtp', match: 'alertDuration() > 5m', options: { 'to-field': ['{{ .Name }}'] } };
    expect(handlerDifferences(later, '1.5')).toMatchObject([{ message: 'Kapacitor 1.5 refuses the option to-field.' }]);
    expect(handlerDifferences(later, '1.8')).toEqual([]);
    const timed = (timeout) => handlerDifferences({ kind: 'post', options: { timeout } }, '1.5');
    expect([timed('10s'), timed(1e10)]).toMatchObject([[{ severity: 'error' }], []]);
  });
});

describe('formatting a file', () => {
  it.each([
    ['9(*)', '9\n\n(*)\n'],
    ['9(-1) + 2', '9\n\n(-1) + 2\n'],
    ['9(/a/)', '9\n\n(/a/)\n'],
    [`// it's\r\nstream|from()`, `// it's\r\nstream\r\n    |from()\r\n`],
  ])('keeps the meaning and the line endings of %j', (script, value) => {
    expect(formatScript(script)).toEqual({ ok: true, value });
  });

  it('refuses to drop a comment', () => {
    expect(formatScript(`stream|where(lambda: 1 <\n// why\nabs("v"))`).error).toContain('"why"');
  });
});

it.for([`${minute}@judge()`, `${minute}@judge()${minute}|mean('v')`, `@judge()${minute}@other()`])(
  'a function that only the members know may want and provide either kind of edge: %s',
  (steps) => expect(problems(cpu + steps + byHost).filter(({ severity }) => severity === 'error')).toEqual([]),
);
