import { expect, test } from 'vitest';
import { playRow, rowName, rowsFor } from './table.ts';

const rows = rowsFor(Number(process.env['CHANGE_SEED'] ?? 1));

// Each change by each client gets every interruption in its first wiring, and one in each of the others.
test.each(rows.map((row, index) => [rowName(row), row, index]))('%s', async (_name, row, index) => {
  const isFirst = rows.find(({ change, client }) => change === row.change && client === row.client) === row;
  expect(await playRow(row, (number, count) => isFirst || number === (7 * index) % count)).toEqual([]);
});
