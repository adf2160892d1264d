import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createDatabase, findInfluxd } from './influx-process.ts';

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

test('a database that InfluxDB fails to create is an error, although the status is 200', async () => {
  const server = createServer((_, response) => response.end('{"results":[{"error":"no space left on device"}]}'));
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  expect(await createDatabase({ http: server.address().port, rpc: 0 })).toEqual({
    ok: false,
    error: 'InfluxDB refused CREATE DATABASE telegraf: no space left on device',
  });
});
