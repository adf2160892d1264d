import { expect, test } from 'vitest';
import { projectFolder } from '../../../../member/io/testing/project-folder.ts';
import { checkFiles, filesBelow } from './check-files.ts';
import { readProject } from './read-project.ts';

const rollUp = `stream|from().measurement('m')|window().period(1m).every(1m)|sum('n')|influxDBOut().measurement('sums')`;
const pager = { 'handlers/pager.yaml': 'topic: t\nid: pager\nkind: teams\nmatch: level() != WARNING' };
const warns = (before: string, more = '') => `stream|from()${before}|alert().warn(lambda: TRUE)${more}.topic('t')`;

test.each([
  ['a roll-up', { 'a.tick': rollUp }, ['unaligned']],
  ['a roll-up on one member', { 'a.tick': rollUp, 'a.yaml': 'members: [kapacitor-1]' }, []],
  ['a roll-up from a template', { 'templates/t.tick': rollUp, 'a.yaml': 'template-id: t' }, ['unaligned']],
  ['a quoted star', { 'a.tick': warns(".groupBy('*')") }, ['quoted-star']],
  ['an unheard rule with a log', { ...pager, 'a.tick': warns('', ".log('/tmp/a')") }, ['never-matches']],
  ['an unheard rule with a UDF', { ...pager, 'a.tick': warns('@score()') }, ['never-matches']],
])('%s warns in every version', (_name, files, expected) => {
  const found = (version: number) =>
    checkFiles(filesBelow(projectFolder({ ...files, 'kapacitor-lab.yaml': `version: ${version}` })).found, {
      isCluster: true,
    })
      .flatMap(({ findings }) => findings)
      .filter(({ rule }) => rule !== 'udf')
      .map(({ severity, rule }) => `${severity} ${rule}`);
  const warnings = expected.map((rule) => `warning ${rule}`);
  expect([found(1), found(7)]).toEqual([warnings, warnings]);
});

test.each([
  [5, 'stream|from()', 'metrics.week'],
  [5, 'stream|from()@score()', 'metrics.week'],
  [1, 'stream|from()', 'metrics.week'],
  [5, "stream|from().database('telegraf')", 'telegraf.autogen'],
  [5, 'dbrp "own"."autogen"\nstream|from()', 'own.autogen'],
])("in version %i, %j reads %s with the environment's dbrp", (version, start, place) => {
  const dir = projectFolder({
    'kapacitor-lab.yaml': `version: ${version}`,
    'environments/prod.yaml': 'dbrp: metrics.week',
    'a.tick': `${start}|alert()`,
  });
  const [{ definition, guessesDatabase }] = readProject(dir, { environment: 'prod' }).files;
  expect(definition.body.dbrps.map(({ db, rp }) => `${db}.${rp}`)).toEqual([place]);
  expect(guessesDatabase).toBe(!start.startsWith('dbrp'));
});

test.each([1, 7])('in version %i, a missing or repeated condition is a warning', (version) => {
  const dir = projectFolder({
    'kapacitor-lab.yaml': `version: ${version}`,
    'a.tick': "stream|from()|alert().topic('t')",
    'b.tick': warns('', '.warn(lambda: FALSE)'),
  });
  const findings = checkFiles(filesBelow(dir).found, {}).flatMap((file) => file.findings);

  expect(findings).toMatchObject([{ severity: 'warning' }, { severity: 'warning' }]);
});

const post = "|httpPost('http://receiver.test/')";
const means = "stream|from()|window().period(1m).every(1m)|mean('idle')";
const oneRow = "batch|query('SELECT mean(idle) FROM d.r.cpu').period(1m).every(1m)";
const lasting = `|stateCount(lambda: "mean" < 10)|alert().crit(lambda: "state_count" > 3).topic('t')`;
const readsIdle = `|alert().crit(lambda: "idle" < 10).topic('t')`;

test.each([
  [`${means}${post}${readsIdle}`, ['warning missing-field']],
  [`${means}${readsIdle}${post}`, ['warning missing-field']],
  [`${means}${post}.codeField('idle')${readsIdle}`, []],
  [`${oneRow}${post}${lasting}`, ['warning one-row']],
  [`${oneRow}|barrier().idle(5m)${lasting}`, ['warning one-row']],
  [`${oneRow}|sample(2)${lasting}`, ['warning one-row']],
  [`${oneRow}|log()${lasting}`, ['warning one-row']],
])('looks past the nodes that pass points on: %s', (script, expected) => {
  const found = (version: number) =>
    checkFiles(filesBelow(projectFolder({ 'a.tick': script, 'kapacitor-lab.yaml': `version: ${version}` })).found, {})
      .flatMap(({ findings }) => findings)
      .filter(({ rule }) => rule === 'missing-field' || rule === 'one-row')
      .map(({ severity, rule }) => `${severity} ${rule}`);

  expect([found(1), found(7)]).toEqual([expected, expected]);
});
