import { afterEach, expect, test, vi } from 'vitest';
import { localZone } from './time-zone.ts';

afterEach(() => vi.unstubAllEnvs());

/**
 * Clock changes in 2026: in the northern and the southern hemisphere, by half an hour on Lord Howe Island, and around
 * Ramadan in Morocco.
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
  // Visits every 15-minute step in a year, jumping back and forth.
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
