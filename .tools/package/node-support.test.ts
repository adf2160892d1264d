import { expect, test } from 'vitest';
import { expiredNodeWarning } from './node-support.ts';

test('warns of a Node only after its last day', () => {
  expect(expiredNodeWarning('22.12.0', new Date('2027-04-30T12:00:00Z'))).toBeNull();
  expect(expiredNodeWarning('22.12.0', new Date('2027-05-01T12:00:00Z'))).toContain(
    "ships this computer's Node 22.12.0, which has had no security fixes since 2027-04-30",
  );
});
