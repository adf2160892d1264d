import { expect, test } from 'vitest';
import { seriesJson } from './event-json.ts';

test('a field may be named `time`, because only the first column contains times', () => {
  const series = { name: 'm', tags: {}, columns: ['time', 'time', 'v'], values: [[1_500_000_000n, 7n, 1.5]] };
  expect(seriesJson([series])).toEqual({
    ok: true,
    value: '{"series":[{"name":"m","columns":["time","time","v"],"values":[["1970-01-01T00:00:01.5Z",7,1.5]]}]}',
  });
});
