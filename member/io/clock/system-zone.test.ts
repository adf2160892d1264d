import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { namedZone, utc } from '../../base/time/time-zone.ts';
import { systemZone, zoneToUse } from './system-zone.ts';
import { readZoneFile } from './zone-file.ts';

const nowMs = Date.UTC(2024, 0, 5);
const hasZoneFiles = existsSync('/usr/share/zoneinfo/Europe/Berlin');
const days = Array.from({ length: 365 }, (_, day) => nowMs / 1000 + day * 86_400);
const clocksOf = (zone) => days.map(namedZone(zone).offset).map((offset) => offset + 0);

test.each([
  ['EST5EDT,M3.2.0,M11.1.0', { EST: -5, EDT: -4 }, 'America/New_York'],
  ['CET-1CEST,M3.5.0,M10.5.0/3', { CET: 1, CEST: 2 }, 'Europe/Berlin'],
  ['EET-2EEST,M3.5.0/3,M10.5.0/4', { EET: 2, EEST: 3 }, 'Europe/Helsinki'],
  ['CST-8', { CST: 8 }, 'Asia/Shanghai'],
  ['<+0330>-3:30', { '+0330': 3.5 }, 'Asia/Tehran'],
  ['<+1030>-10:30<+11>-11,M10.1.0,M4.1.0', { '+1030': 10.5, '+11': 11 }, 'Australia/Lord_Howe'],
  ['IST-1GMT0,M10.5.0,M3.5.0/1', { IST: 1, GMT: 0 }, 'Europe/Dublin'],
])('follows the rule "%s" in TZ', (rule, hours, zone) => {
  const system = systemZone(rule, nowMs);
  expect(system.names).toEqual(new Map(Object.entries(hours).map(([name, ahead]) => [ahead * 3600, name])));
  expect(clocksOf(zoneToUse(system, utc.offset, nowMs))).toEqual(clocksOf(zone));
});

test
  .skipIf(!hasZoneFiles)
  .each(['Europe/Berlin', 'America/Chicago', 'Asia/Tokyo', 'Africa/Casablanca', 'Australia/Sydney'])(
  'finds the clocks of the file for %s, and leaves a runtime alone that has them',
  (zone) => {
    const system = systemZone(`:/usr/share/zoneinfo/${zone}`, nowMs);
    expect(clocksOf(zoneToUse(system, utc.offset, nowMs))).toEqual(clocksOf(zone));
    expect(zoneToUse(system, namedZone(zone).offset, nowMs)).toBeUndefined();
  },
);

test.each(['Atlantis/Capital', '', 'Europe', 'UTC/x', import.meta.filename])(
  'TZ="%s" is left to the runtime',
  (variable) => {
    expect(systemZone(variable, nowMs)).toBeNull();
  },
);

test('a zone file that is cut off is no zone', () => {
  const header = Buffer.alloc(44, 1).fill('TZif2', 0, 5);
  expect(readZoneFile(Buffer.concat([header, header]), 2025)).toBeNull();
});
