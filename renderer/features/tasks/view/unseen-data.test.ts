import { expect, test } from 'vitest';
import { unseenData } from './unseen-data.ts';

const place = { db: 'shop', rp: 'autogen' };
const task = { script: `dbrp "shop"."autogen"\nstream|from().measurement('new orders')`, vars: {}, dbrps: [] };
const said = (policies, points) =>
  unseenData(
    task,
    policies.map((rp) => ({ db: 'shop', rp, measurement: 'new orders', points: 1 })),
    [{ place, points }],
    'http://lab',
  )?.text ?? null;

test('data that went straight to the members is not denied', () => {
  expect(said(['autogen'], 'new\\ orders_old n=1')).toBe(
    'The members have received new orders, but the lab has no recent copy to try. It keeps only what you write to http://lab.',
  );
});

test('a missing retention policy is named until the writer is corrected', () => {
  expect(said([''], '')).toMatch(/without a retention policy.* rp=autogen/);
  expect(said(['', 'autogen'], 'cpu n=1\nnew\\ orders n=1')).toBeNull();
});

test('nothing is said about data that the task does not read', () => {
  expect(said(['week'], '')).toBeNull();
});
