/** `tsx .tools/docs/record-rules.ts COMMIT` adds that release's rules to the list by which `rules update` knows them. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import {
  scriptFingerprint,
  testFingerprint,
  varsOf,
  type ReleasedRule,
} from '../../electron/command/write-rules/rule-fingerprints.ts';
import { ruleVersion } from '../../electron/contract/shipped-rules.ts';
import { ruleTestPaths } from '../../electron/lab/data/rule-files.ts';

const [commit] = process.argv.slice(2);
if (commit === undefined) throw new Error('name the commit of a release');
const show = (path: string): string =>
  execFileSync('git', ['show', `${commit}:resources/rules/${path}`], { encoding: 'utf8' });

const file = new URL('../../electron/command/write-rules/released-rules.json', import.meta.url);
const all: ReleasedRule[] = JSON.parse(readFileSync(file, 'utf8'));
for (const [rule] of show('tasks').matchAll(/^\w+(?=\.tick$)/gm)) {
  const text = show(`tasks/${rule}.tick`);
  const version = ruleVersion(text);
  const tests = ruleTestPaths(rule).map((path) => testFingerprint(show(path)));
  if (!all.some((known) => known.rule === rule && known.version === version))
    all.push({ rule, version, script: scriptFingerprint(text), tests, defaults: varsOf(text) });
}
writeFileSync(file, `[\n${all.map((one) => JSON.stringify(one)).join(',\n')}\n]\n`);
