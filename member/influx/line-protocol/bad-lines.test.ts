import { expect, test } from 'vitest';
import { siftWrite } from './bad-lines.ts';
import { LineProtocolParser } from './parse.ts';

const request = { database: 'd', retentionPolicy: 'r', precision: 's', nowNs: 0n };
const sift = (text) => siftWrite(new LineProtocolParser(), new TextEncoder().encode(text), request);

test('keeps the valid lines, without the fields that an invalid one has begun with', () => {
  const { points, bad } = sift('m v=1 1\n\n# a comment\n  m w=2,x= 2\r\nm v=3 3');

  expect(bad).toEqual([{ number: 4, text: 'm w=2,x= 2', reason: 'missing field value' }]);
  expect(points).toMatchObject({ rowCount: 2, invalidLines: 1, blocks: [{ fields: [{ name: 'v' }] }] });
});

test('reads on when the error is full, but not beyond 50,000 invalid lines', () => {
  const some = sift(`${'m v=\n'.repeat(20_000)}m v=1`);
  expect(some.points).toMatchObject({ rowCount: 1, invalidLines: 20_000 });
  expect(some.bad).toHaveLength(1_000);
  expect(some.error.length).toBeLessThan(300_000);

  expect(sift(`m v=1\n${'m v=\n'.repeat(60_000)}m v=1`).points).toMatchObject({ rowCount: 1, invalidLines: 50_000 });
});
