import { expect, test } from 'vitest';
import { ServerFigures } from './server-figures.ts';

const ingress = (database: string, measurement: string, count: number) => ({
  name: 'ingress',
  tags: { task_master: 'main', database, retention_policy: 'rp', measurement },
  values: { points_received: count },
});

// A reading is the time in seconds, the ticks and the points.
test.each([
  ['one reading', [[1_005, 100, 2_010]], 0],
  [
    'a stats-interval of a minute',
    [
      [630, 10, 0],
      [750, 12, 240],
    ],
    0,
  ],
  [
    'a restart between two readings',
    [
      [1_005, 100, 900],
      [1_035, 1, 30],
    ],
    1_020_000,
  ],
  [
    'statistics that are off',
    [
      [100, 0, 500],
      [110, 0, 520],
    ],
    null,
  ],
])('finds the start and the rate with %s', async (_name, readings, startedAt) => {
  const figures = new ServerFigures();
  for (const [seconds, ticks, points] of readings) {
    const kapacitor = { a: ingress('_kapacitor', 'runtime', ticks), b: ingress('db', 'cpu', points) };
    await figures.read(
      async () => ({ ok: true, value: { body: { kapacitor }, bytes: 0 } }),
      () => seconds * 1_000,
    );
  }
  expect(figures.shown).toMatchObject({ startedAt, databases: { 'db.rp': 2 } });
});

test('knows the version after one reading without statistics, but no rate', async () => {
  const figures = new ServerFigures();
  const body = { version: '1.5.4', kapacitor: { b: ingress('db', 'cpu', 5) } };
  await figures.read(
    async () => ({ ok: true, value: { body, bytes: 0 } }),
    () => 0,
  );
  expect(figures.shown).toEqual({ version: '1.5.4', startedAt: null, databases: null });
});
