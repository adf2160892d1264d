/** The lessons that come with the app. */
import fs from 'node:fs';
import { readdir } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { readTextFile } from '../../../member/base/files/text-file.ts';
import { readScenario, type Scenario } from './scenario-file.ts';

/** The lessons as JSON. The build parses and checks them, so that no launch has to. Missing when run from source. */
declare const BUILD_SCENARIOS: string | undefined;

/** Sorted by lesson number. */
export async function bundledScenarios(resources: string): Promise<Scenario[]> {
  if (typeof BUILD_SCENARIOS === 'string') return JSON.parse(BUILD_SCENARIOS) as Scenario[];

  const folder = join(resources, 'scenarios');
  const files = (await readdir(folder)).filter((file) => file.endsWith('.yml'));
  const read = files.map((file) => readScenario(basename(file, '.yml'), readTextFile(fs, join(folder, file)).text));
  // Tests check the bundled scenarios, so a broken file means a broken build.
  const scenarios = read.map((scenario) => {
    if (!scenario.ok) throw new Error(scenario.error);
    return scenario.value;
  });
  return scenarios.sort((a, b) => a.lesson - b.lesson);
}
