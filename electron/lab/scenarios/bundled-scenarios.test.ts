import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bundledScenarios } from './bundled-scenarios.ts';

test('the lessons lose nothing as JSON, in which the build stores them', async () => {
  const scenarios = await bundledScenarios(join(import.meta.dirname, '../../../resources'));

  expect(scenarios[0].lesson).toBe(1);
  expect(JSON.parse(JSON.stringify(scenarios))).toStrictEqual(scenarios);
});
