import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { readScenario } from './scenario-file.ts';

const head = `title: T
description: D
about: 10s
topic: cpu-alerts
needs: { members: 3 }
steps:
`;
const errorOf = (steps: string): string | null => {
  const read = readScenario('mine', `${head}${steps}`);
  return read.ok ? null : read.error;
};
const step = (item: string): string =>
  `  - title: x\n    text: y\n    do:\n      - crash: '{first}'\n      - ${item}\n`;

describe('an error names the line and what is allowed', () => {
  test.each([
    ['explode: all', 'scenario mine, line 11: "explode" is not one of heal, inbox, incident, series'],
    ["series: { name: q, text: 'queue length: many' }", 'scenario mine, line 11, column 49: expected a step'],
    ['{ wait: { is: members-agree }, limit: soon, says: z }', 'line 11: "soon" must be a duration'],
    ['{ wait: { is: quite }, limit: 1s, says: z }', 'line 11: "is" must name a condition'],
    ["freeze: '{forth}'", 'line 11: {forth} is not one of {first}, {second}, {third}, {newest}, {previous}'],
    ['redundancy: -1', 'line 11: "redundancy" must be at least 0'],
    ['{ expect: { is: delivered, event: e, level: OK, by: me }, says: z }', '"by" must be everyone, one, or a list'],
  ])('%s', (item, error) => expect(errorOf(step(item))).toContain(error));

  test('for a file that is not YAML', () => expect(errorOf('\t- x')).toContain('at line 7'));
  test('for a step with no actions', () =>
    expect(errorOf('  - title: x\n    text: y\n    do: []\n')).toContain('line 9: "do" must not be empty'));
});

test('reads an older scenario that has no notes', () => expect(errorOf(step('heal: all'))).toBeNull());

const folder = new URL('../../../resources/scenarios/', import.meta.url);

test.each(readdirSync(folder))('%s has notes and at most 40 words of audience text per step', (file) => {
  const read = readScenario(file, readFileSync(new URL(file, folder), 'utf8'));
  if (!read.ok) throw new Error(read.error);
  for (const { title, text, notes } of read.value.steps) {
    expect([title, text.split(/\s+/).length <= 40, notes !== '']).toEqual([title, true, true]);
  }
});
