import { expect, test } from 'vitest';
import { ok } from '../base/result.ts';
import { localZone } from '../base/time-zone.ts';
import { compileMatch } from './match.ts';

test.each(['host', 'constructor()', 'toString()'])('a match expression reads the tag "%s"', (tag) => {
  const matcher = compileMatch(`"${tag}" == 'a'`, { nowMs: () => 0, wallNs: () => 0n, zone: localZone() });
  const event = { level: 3, changed: true, name: 'cpu', taskName: 't', durationNs: 0n, tags: { [tag]: 'a' } };
  expect(matcher.ok && matcher.value(event)).toEqual(ok(true));
});
