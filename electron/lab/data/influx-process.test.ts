import { expect, test, vi } from 'vitest';
import { findInfluxd } from './influx-process.ts';

vi.mock('node:fs', async (original) => ({
  ...(await original()),
  accessSync: () => {
    throw new Error('ENOENT');
  },
}));

test.each([
  ['darwin', 'brew install influxdb@1'],
  ['win32', 'download InfluxDB 1.x'],
  ['linux', 'apt install influxdb'],
] as const)('on %s, a missing influxd gets the hint "%s"', (platform, hint) => {
  expect(findInfluxd(platform)).toEqual({ ok: false, error: expect.stringContaining(hint) });
});
