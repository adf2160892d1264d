import { expect, it } from 'vitest';
import { emptyReport, incidentText, summarize } from './backtest-summary.ts';

const start = Date.UTC(2026, 1, 1);
const at = (minutes) => start + minutes * 60_000;
const page = (version, id, from, to) => [
  { version, id, at: at(from), level: 'CRITICAL', tags: {}, message: '' },
  { version, id, at: at(to), level: 'OK', tags: {}, message: '' },
];

it('counts pages, nights and flapping, and lists missed incidents first', () => {
  const changes = [
    ...[120, 130, 140, 150].flatMap((minute) => page('deployed', 'flaps', minute, minute + 5)),
    ...page('draft', 'flaps', 123, 160),
    ...page('deployed', 'missed', 600, 604),
    page('draft', 'new', 1_440 + 720, 0)[0],
  ];
  const summary = summarize({ ...emptyReport(start), reachedMs: at(1_440 + 780), changes }, at(3 * 1_440), true);
  expect(summary.figures).toEqual({
    deployed: { pages: 5, nightPages: 4, warnings: 0, flappingIds: 1, criticalMs: 24 * 60_000 },
    draft: { pages: 2, nightPages: 1, warnings: 0, flappingIds: 0, criticalMs: 97 * 60_000 },
  });
  expect(summary.days.map(({ pages }) => [pages.deployed, pages.draft])).toEqual([
    [5, 1],
    [0, 1],
    [0, 0],
  ]);
  expect(summary).toMatchObject({ lost: 4, gained: 1, missed: 1, usualDelayMs: 180_000 });
  expect(summary.incidents.map((incident) => incidentText(incident, true))).toEqual([
    'Missed: CRITICAL for 4 min, no page',
    'Pages once instead of 4 times',
    'New: pages once, CRITICAL for 1 h',
  ]);
});

it('counts each rise to WARNING, but no fall from CRITICAL', () => {
  const levels = ['WARNING', 'OK', 'WARNING', 'CRITICAL', 'WARNING', 'OK'];
  const changes = levels.map((level, at) => ({ version: 'draft', id: 'a', tags: {}, at, level }));
  const { draft, deployed } = summarize({ ...emptyReport(0), changes }, 10).figures;
  expect([draft.warnings, deployed.warnings]).toEqual([2, 0]);
});
