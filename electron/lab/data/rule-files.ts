/** Reads the shipped rules. Their folder is laid out as a project, so their files are copied as they are. */
import fs from 'node:fs';
import { join } from 'node:path';
import { readTextFile } from '../../../member/base/files/text-file.ts';
import type { RuleId } from '../../contract/shipped-rules.ts';

const read = (resources: string, path: string): string => readTextFile(fs, join(resources, 'rules', path)).text;

export function shippedScript(resources: string, rule: RuleId): string {
  return read(resources, `tasks/${rule}.tick`);
}

export function ruleTestPaths(task: string): readonly string[] {
  return [`tests/${task}.test.yml`, `tests/${task}_odd_data.test.yml`];
}

/** The scripts and tests of these rules, by their paths in a project. */
export function ruleFiles(resources: string, rules: readonly RuleId[]): Readonly<Record<string, string>> {
  const paths = rules.flatMap((id) => [`tasks/${id}.tick`, ...ruleTestPaths(id)]);
  return Object.fromEntries(paths.map((path) => [path, read(resources, path)]));
}
