import { afterEach, expect, test, vi } from 'vitest';
import { localZone } from './time-zone.ts';

afterEach(() => vi.unstubAllEnvs());

/**
 * These zones cover the different kinds of clock change in 2026: daylight saving time in both hemispheres, a half-hour
 * shift on Lord Howe Island, and Morocco's changes around Ramadan.
 */
test.each([
  'America/New_York',
  'Europe/Berlin',
  'Australia/Lord_Howe',
  'America/Santiago',
  'Africa/Casablanca',
  'Asia/Kolkata',
  'UTC',
])('%s: the offset is correct, whatever was requested before', (name) => {
  vi.stubEnv('TZ', name);
  const { offset } = localZone();
  const start = Date.UTC(2026, 0, 1) / 1000;
  const wrong: number[] = [];
  // Check times throughout the year on a 15-minute grid, jumping back and forth instead of going in order.
  for (let i = 0; i < 365 * 96; i++) {
    const seconds = start + 900 * (i % 3 === 0 ? i : 365 * 96 - i) + (i % 2) * 899.5;
    if (offset(seconds) !== -60 * new Date(seconds * 1000).getTimezoneOffset()) wrong.push(seconds);
  }
  expect(wrong).toEqual([]);
});

test("a time zone's name is the given one, otherwise the runtime's, otherwise empty", () => {
  vi.stubEnv('TZ', 'Europe/Berlin');
  const [winter, summer] = [Date.UTC(2026, 0, 1) / 1000, Date.UTC(2026, 6, 1) / 1000];
  const { name } = localZone(() => new Map([[3600, 'MEZ']]));
  expect([name(winter), name(summer)]).toEqual(['MEZ', 'CEST']);
  vi.stubEnv('TZ', 'Asia/Shanghai');
  expect(localZone().name(winter)).toBe('');
});
