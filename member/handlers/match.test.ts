import { expect, test } from 'vitest';
import { ok } from '../base/errors/result.ts';
import { localZone } from '../base/time/time-zone.ts';
import { compileMatch } from './match.ts';

test.each(['host', 'constructor()', 'toString()'])('a match expression reads the tag "%s"', (tag) => {
  const matcher = compileMatch(`"${tag}" == 'a'`, { nowMs: () => 0, wallNs: () => 0n, zone: localZone() });
  const event = { level: 3, changed: true, name: 'cpu', taskName: 't', durationNs: 0n, tags: { [tag]: 'a' } };
  expect(matcher.ok && matcher.value(event)).toEqual(ok(true));
});

test('a match expression reads a field unless a tag has its name', () => {
  const runtime = { nowMs: () => 0, wallNs: () => 0n, zone: localZone() };
  const matcher = compileMatch(`"f" > 1.5 AND "i" == 2 AND "b" AND "s" == 'x' AND "host" == 'a'`, runtime);
  const event = { level: 3, tags: { host: 'a' }, fields: { f: 2, i: 2n, b: true, s: 'x', host: 'other' } };
  expect(matcher.ok && matcher.value(event)).toEqual(ok(true));
});

test.each(['alertDuration', 'duration'])('%s() is the duration of the alert', (name) => {
  const matcher = compileMatch(`${name}() > 30s`, { nowMs: () => 0, wallNs: () => 0n, zone: localZone() });
  const matches = (durationNs) => matcher.value({ level: 3, tags: {}, fields: {}, durationNs });
  expect([matches(0n), matches(60_000_000_000n)]).toEqual([ok(false), ok(true)]);
});
