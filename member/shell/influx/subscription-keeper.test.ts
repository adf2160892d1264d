import { expect, onTestFinished, test } from 'vitest';
import { ok } from '../../base/result.ts';
import { createLog } from '../log/log.ts';
import type { InfluxClient, InfluxSeries } from './influx-client.ts';
import { startSubscriptionKeeper } from './subscription-keeper.ts';

test('a call during a check causes another check, which sees what has changed since', async () => {
  const statements: string[] = [];
  const rows: Readonly<Record<string, InfluxSeries>> = {
    'SHOW DATABASES': { name: 'databases', columns: ['name'], values: [['telegraf']] },
    'SHOW RETENTION POLICIES ON "telegraf"': { name: '', columns: ['name'], values: [['autogen']] },
  };
  const query: InfluxClient['query'] = (statement) => {
    statements.push(statement);
    const series = rows[statement];
    return Promise.resolve(ok(series === undefined ? [] : [series]));
  };
  let clusterId = 'own';
  let synced: Promise<unknown> | undefined;
  const keeper = startSubscriptionKeeper({
    client: { query } as InfluxClient,
    logger: createLog({
      sink: { write: () => undefined, close: () => Promise.resolve() },
      level: 'info',
      now: () => 0,
    }),
    wanted: () => {
      const name = `kapacitor-${clusterId}`;
      clusterId = 'joined';
      synced ??= keeper.sync();
      return { name, destination: () => 'http://127.0.0.1:9092', ownsAddress: true, included: {}, excluded: {} };
    },
    syncIntervalMs: 60_000,
    startupTimeoutMs: 0,
    now: () => 0,
  });
  onTestFinished(() => keeper.close());
  await expect.poll(() => synced, { timeout: 10_000 }).toBeDefined();
  await synced;
  expect(statements).toContainEqual(expect.stringContaining('CREATE SUBSCRIPTION "kapacitor-joined"'));
});
