import { expect, test } from 'vitest';
import { emptyReport } from '../../contract/backtest-summary.ts';
import { projectReport } from './project-report.ts';
import { toOutcomes } from './sent-comparison.ts';

const sent = (kind: string, minute: number, more = {}) => ({
  kind,
  handler: 'infra/pager',
  at: minute * 60_000,
  id: 'disk:a',
  level: 'CRITICAL',
  series: 'host=a',
  message: 'full',
  ...more,
});

test.each([
  ['a page that comes later', [sent('lost', 0), sent('gained', 5)], ['later']],
  ['a page that comes earlier', [sent('lost', 5), sent('gained', 0)], ['earlier']],
  ['two incidents', [sent('lost', 0), sent('gained', 31)], ['lost', 'gained']],
  ['two pages that become one', [sent('lost', 0), sent('lost', 9), sent('gained', 5)], ['later', 'lost']],
  ['a new ID for the same series', [sent('lost', 0), sent('gained', 0, { id: 'space:a' })], ['renamed']],
  ['another host', [sent('lost', 0), sent('gained', 0, { id: 'disk:b', series: 'host=b' })], ['lost', 'gained']],
  ['another handler', [sent('lost', 0), sent('gained', 0, { handler: 'infra/chat' })], ['lost', 'gained']],
  ['a page that becomes a warning', [sent('lost', 0), sent('gained', 0, { level: 'WARNING' })], ['lost', 'gained']],
  ['timers that differ by a moment', [sent('lost', 0), sent('gained', 0.001)], []],
])('tells %s', (_name, differences, kinds) => {
  expect(toOutcomes(differences).map(({ kind }) => kind)).toEqual(kinds);
});

const figures = (pages: number) => [{ handler: 'infra/pager', pages, nightPages: 0, messages: 2 * pages }];
const markdown = (facts: object): string => {
  const outcomes = [sent('lost', 0, { message: '<b>a|b</b>\n# c' }), sent('lost', 9, { level: 'OK' })];
  return projectReport({ ...emptyReport(0), ...facts }, figures(1), { before: figures(2), outcomes }, true);
};

test('begins the Markdown with the verdict, and keeps messages text', () => {
  const text = markdown({ points: 5, status: 'done' });
  expect(text).toMatch(/^## Backtest: 1 page lost, 0 gained. 1 other message differs. Messages in all: 4 → 2.\n/);
  expect(text).toContain('| infra/pager | 2 → 1 | 1 | 0 | 0 | 4 → 2 |');
  expect(text).toMatch(/### Lost pages\n[^]*### Other lost messages/);
  expect(text).toContain(String.raw`| \<b\>a\|b\</b\> \# c |`);
});

test('does not say that no page is lost if it could not look', () => {
  expect(markdown({ points: 0, status: 'done' })).toMatch(/^## Nothing was compared/);
  expect(markdown({ points: 5, status: 'failed' })).toMatch(/^## Incomplete backtest/);
});
