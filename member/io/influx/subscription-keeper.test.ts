import { expect, onTestFinished, test } from 'vitest';
import { err, ok } from '../../base/errors/result.ts';
import { warningTexts } from '../../health/warnings/warning.ts';
import { createLog } from '../log/log.ts';
import type { InfluxClient, InfluxSeries } from './influx-client.ts';
import { startSubscriptionKeeper } from './subscription-keeper.ts';

const quiet = { info: () => undefined, error: expect.unreachable };
const wantedAs = (name: string) => ({
  name,
  formerNames: new Set<string>(),
  destination: () => 'http://a:9092',
  ownsAddress: true,
  included: {},
  excluded: {},
});

test('a call during a check causes another check, which sees what has changed since', async () => {
  const statements: string[] = [];
  const rows: Readonly<Record<string, InfluxSeries>> = {
    'SHOW DATABASES': { name: 'databases', columns: ['name'], values: [['telegraf']] },
    'SHOW RETENTION POLICIES ON "telegraf"': { name: '', columns: ['name'], values: [['autogen']] },
  };
  const query: InfluxClient['query'] = (statement) => {
    statements.push(statement);
    if (statement.startsWith('CREATE')) {
      clusterId = 'joined';
      synced ??= keeper.sync();
    }
    const series = rows[statement];
    return Promise.resolve(ok(series === undefined ? [] : [series]));
  };
  let clusterId = 'own';
  let synced: Promise<unknown> | undefined;
  const keeper = startSubscriptionKeeper({
    client: { query } as InfluxClient,
    wanted: () => wantedAs(`kapacitor-${clusterId}`),
    logger: quiet,
    syncIntervalMs: 60_000,
    startupTimeoutMs: 0,
    now: () => 0,
  });
  onTestFinished(() => keeper.close());
  await expect.poll(() => synced, { timeout: 10_000 }).toBeDefined();
  await synced;
  expect(statements).toContainEqual(expect.stringContaining('CREATE SUBSCRIPTION "kapacitor-joined"'));
});

test('switches to another name by itself, long before the next check is due', async () => {
  const statements: string[] = [];
  const query = async (statement: string) => {
    statements.push(statement);
    return ok(/DATABASES|POLICIES/.test(statement) ? [{ name: '', columns: ['name'], values: [['d']] }] : []);
  };
  let name = 'shared';
  const keeper = startSubscriptionKeeper({
    client: { query },
    logger: quiet,
    wanted: () => wantedAs(name),
    syncIntervalMs: 600_000,
    now: () => 0,
  });
  onTestFinished(() => keeper.close());
  await keeper.sync();

  name = 'own';
  await expect.poll(() => statements.at(-1), { timeout: 10_000 }).toContain('CREATE SUBSCRIPTION "own"');
});

test.for(['not implemented: SHOW SUBSCRIPTIONS', 'error in InfluxQL statement: parsing error: invalid SHOW statement'])(
  'says once what to do if InfluxDB answers "%s", until it has subscriptions',
  async (refusal) => {
    const lines: string[] = [];
    let answer = err(refusal);
    const keeper = startSubscriptionKeeper({
      client: {
        query: (statement) => Promise.resolve(statement === 'SHOW SUBSCRIPTIONS' ? answer : ok([])),
      } as InfluxClient,
      logger: createLog({
        sink: { write: (line) => lines.push(line), close: () => Promise.resolve() },
        level: 'error',
        now: () => 0,
      }),
      wanted: () => ({
        name: 'k',
        destination: () => 'http://127.0.0.1:9092',
        ownsAddress: true,
        included: {},
        excluded: {},
      }),
      syncIntervalMs: 60_000,
      startupTimeoutMs: 0,
      now: () => 0,
    });
    onTestFinished(() => keeper.close());
    await keeper.sync();
    const advice = [expect.stringMatching(/Telegraf.*disable-subscriptions = true/)];
    expect([warningTexts(keeper.warnings()), lines]).toEqual([advice, advice]);
    answer = ok([]);
    await keeper.sync();
    expect(keeper.warnings()).toEqual([]);
  },
);

test.for([
  ['a member', ['second'], [undefined]],
  ['a stranger', [], ['unknown']],
  ['a member that is away', null, []],
])('judges the writes that InfluxDB drops, if its second subscriber is %s', async ([, peers, impacts]) => {
  let dropped = 0;
  const answers = {
    'SHOW SUBSCRIPTIONS': () => [{ name: 'd', columns: ['name'], values: [['own'], ['second']] }],
    "SHOW STATS FOR 'subscriber'": () => [{ columns: ['writeFailures'], values: [[(dropped += 9)]] }],
  };
  const keeper = startSubscriptionKeeper({
    client: { query: async (statement) => ok(answers[statement]?.() ?? []) },
    logger: { info: () => undefined, error: expect.unreachable },
    wanted: () => ({ name: 'own', destination: () => 'http://a:9092', ownsAddress: true, included: {}, excluded: {} }),
    peerNames: () => peers,
    syncIntervalMs: 60_000,
    now: () => 0,
  });
  onTestFinished(() => keeper.close());
  await keeper.sync();
  expect(keeper.warnings().map(({ impact }) => impact)).toEqual(impacts);
});
