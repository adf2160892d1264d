/** Each function of lambdas, called as in the editor's help. */
import { functionHelp } from '../../../member/tick/lambda/functions/help.ts';
import type { WideCase } from './case.ts';
import { below, type Report } from './points.ts';
import { taskCase } from './task-case.ts';

const unsteady = new Set(['now', 'rand']);
const oursOnly = new Set(['rand']);

/** A value for a field that an example names. Any other field is a float, for which the function is defined. */
const values: Readonly<Record<string, (report: Report) => string>> = {
  path: ({ draw }) => `"/api/items/${below(draw, 1e5)}?page=2/"`,
  name: ({ draw }) => `"  item ${below(draw, 1e5)} "`,
  up: ({ draw }) => (draw() < 0.5 ? '"true"' : '"false"'),
  count: ({ draw }) => `${below(draw, 1e6)}i`,
  port: ({ draw }) => `${below(draw, 65_536)}i`,
  uptime: ({ draw }) => `${below(draw, 1e6)}i`,
  used: ({ draw }) => (1e9 * draw()).toFixed(1),
};

function caseOf(name: string, example: string): WideCase {
  const named = Array.from(example.matchAll(/"(\w+)"/g), ([, field = '']) => field);
  const fields = [...new Set(['v', ...named])].filter((field) => field !== 'host' && field !== 'time');
  const least = name === 'acosh' ? 1 : 0.01;
  const valueOf = (field: string, report: Report) =>
    values[field]?.(report) ?? (least + 0.98 * report.draw()).toFixed(4);
  // A field can't hold a time or a duration.
  const lambda = name === 'now' ? 'unixNano(now())' : name === 'duration' ? `${example} > 1h` : example;

  return taskCase(`function: ${name}`, {
    script: `stream|from().groupBy('host')|eval(lambda: ${lambda}).as('result')`,
    line: (report) =>
      `m,host=web-${report.host}.local ${fields.map((field) => `${field}=${valueOf(field, report)}`).join(',')} ${report.second}`,
    isUnsteady: unsteady.has(name),
    isOursOnly: oursOnly.has(name),
  });
}

export const functionCases: readonly WideCase[] = Object.entries(functionHelp).map(([name, [, example]]) =>
  caseOf(name, example),
);
