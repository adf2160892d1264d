import { expect, test } from 'vitest';
import { warningTexts } from '../../health/warnings/warning.ts';
import { FuturePoints } from './future-points.ts';

const tagTable = { at: (id) => ({ toRecord: () => ({ host: `h${id}` }) }) };
const body = (...seconds) => ({ blocks: [{ name: 'cpu', tagTable, tagIds: [0, 1], seconds, length: seconds.length }] });

test('names a series that is more than ten minutes ahead, for an hour', () => {
  let wallMs = 1_000_000;
  const future = new FuturePoints(() => wallMs);
  future.check(body(0, 1_600));
  expect(future.warnings()).toEqual([]);
  future.check(body(1_000, 4_600));
  expect(warningTexts(future.warnings())).toEqual([expect.stringContaining('"cpu,host=h1" was 60 minutes ahead')]);
  wallMs += 3_600_000;
  expect(future.warnings()).toEqual([]);
});
