import fs from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectFolder } from '../../../../member/io/testing/project-folder.ts';
import { checkFiles, filesBelow } from './check-files.ts';
import { readProject } from './read-project.ts';

const copy = (target = ".database('d').measurement('errors')"): string =>
  `dbrp "d"."autogen"\nstream|from().measurement('raw')|influxDBOut()${target}\n`;
const total = (reduce = 'sum'): string =>
  `dbrp "d"."autogen"\nstream\n|from().measurement('errors')|window().period(1m).every(1m).align()|${reduce}('n')|httpOut('n')\n`;
const pair = { 'kapacitor-lab.yaml': 'version: 4', 'copy.tick': copy(), 'total.tick': total() };

const severities = (path: string, isCluster = true): readonly string[] =>
  checkFiles(filesBelow(path).found, { isCluster }).flatMap(({ findings }) => findings.map(({ severity }) => severity));

test('names both tasks and the remedy, at the node that reads the points', () => {
  expect(readProject(projectFolder(pair), { isCluster: true }).files.flatMap(({ warnings }) => warnings)).toEqual([
    'line 3: Every member writes the points of the task copy to InfluxDB, so total gets each point once for every member, and the result of sum3 is wrong. Read these points with a batch query, or pass them on with kapacitorLoopback().',
  ]);
});

test.for<[string, Record<string, string>, string[]]>([
  ['a maximum, which copies do not change', { 'total.tick': total('max') }, ['note']],
  ['another measurement', { 'copy.tick': copy(".database('d').measurement('other')") }, []],
  ['another database', { 'copy.tick': copy(".database('e').measurement('errors')") }, []],
  ['another retention policy', { 'copy.tick': copy(".retentionPolicy('year').measurement('errors')") }, []],
  ["the points' own database", { 'copy.tick': copy(".measurement('errors')") }, ['warning']],
  ['a writer on one member', { 'copy.yaml': 'members: [kapacitor-1]' }, []],
  ['a writer on a set of members', { 'copy.yaml': 'members: ["edge-*"]' }, ['warning']],
  ['a disabled writer', { 'copy.yaml': 'status: disabled' }, []],
  ['a reader with a file beside it', { 'total.yaml': 'status: enabled' }, ['warning']],
  ['a reader that turns the rule off', { 'total.tick': `// check-ignore: written-back\n${total()}` }, []],
  ['a project of version 3', { 'kapacitor-lab.yaml': 'version: 3' }, ['warning']],
])('judges %s', ([, files, expected]) => {
  expect(severities(projectFolder({ ...pair, ...files }))).toEqual(expected);
});

test('says nothing for a single server', () => {
  expect(severities(projectFolder(pair), false)).toEqual([]);
});

test('warns for a single file, and for a folder without settings', () => {
  const dir = projectFolder(pair);
  fs.rmSync(join(dir, 'kapacitor-lab.yaml'));
  expect(severities(dir)).toEqual(['warning']);
  expect(severities(join(dir, 'total.tick'))).toEqual(['warning']);
});

test.for<[boolean, string[]]>([
  [true, []],
  [false, ['warning']],
])('judges a handler in a script by share-script-handlers: %s', ([isOn, expected]) => {
  const script = `dbrp "d"."r"\nstream|from().measurement('m')|alert().crit(lambda: "v" > 1.0).stateChangesOnly().slack()\n`;
  const dir = projectFolder({ 'kapacitor-lab.yaml': `share-script-handlers: ${isOn}`, 'a.tick': script });
  expect(severities(dir)).toEqual(expected);
});
