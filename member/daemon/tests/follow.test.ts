import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { followLimits } from '../../../electron/contract/jobs/follow.ts';
import { followRound } from '../../../electron/authoring/io/backtest/follow.ts';
import { InfluxReader } from '../../../electron/authoring/io/backtest/influx-reader.ts';
import { hasInfluxd, startInfluxd, type InfluxdProcess } from '../testing/influxd-process.ts';

describe.skipIf(!hasInfluxd)("a round of production's data, read with a login for one database", () => {
  let influxd: InfluxdProcess;
  beforeAll(async () => {
    influxd = await startInfluxd({ name: 'admin', password: 'secret' });
    await influxd.query(
      "CREATE DATABASE d; CREATE DATABASE closed; CREATE USER reader WITH PASSWORD 'p'; GRANT READ ON d TO reader",
    );
    const lines = [
      'small n=1i 900',
      'small n=2i,s="x" 1010',
      'sums v=1 1010',
      'unread v=1 1010',
      ...['a', 'b', 'c'].map((host) => `big,host=${host} v=1 1020`),
    ];
    await influxd.write('d&precision=s', lines.join('\n'));
  }, 60_000);
  afterAll(() => influxd.dispose());

  const tasks = Object.entries({
    query:
      "batch|query('SELECT sum(n) FROM d.autogen./^sm/').period(2m).every(1m)|influxDBOut().database('d').measurement('sums')",
    sums: "stream|from().measurement('sums')",
    big: "stream|from().measurement('big')|influxDBOut().cluster('standby').database('d')",
    typo: "stream|from().measurement('bgi')",
    closed: "batch|query('SELECT v FROM closed.autogen.m').period(1m).every(1m)",
  }).map(([task, script]) => ({ task, script, vars: {}, dbrps: [{ db: 'd', rp: 'autogen' }] }));

  async function round(more: object, password = 'p') {
    const influx = new InfluxReader(influxd.url.replace('//', `//reader:${password}@`), () => ({}));
    const job = { tasks, tags: {}, leftOut: [], fromMs: 1_000_000, toMs: 1_060_000, ...more };
    return followRound(job, influx, { ...followLimits, pointsPerMinute: 2 }).finally(() => influx.close());
  }

  test('has whole points two minutes later, their history, and nothing that a task writes', async () => {
    const { seconds, history } = await round({ step: 'first', tags: { host: 'b' } });
    expect(seconds.flatMap(({ lines }) => lines).sort()).toEqual([
      'big,host=b v=1 1140000000000\n',
      'small n=2i,s="x" 1130000000000\n',
    ]);
    expect(history).toEqual([{ db: 'd', rp: 'autogen', lines: 'small n=1i 1020000000000\n' }]);
  });

  test.for(['estimate', 'first', 'next'])(
    'leaves out a whole measurement, and names the tasks that get nothing: %s',
    async (step) => {
      expect((await round({ step })).cost).toMatchObject({
        measurements: 1,
        pointsPerMinute: 1,
        unfed: [
          { task: 'big', reason: expect.stringContaining('big is left out') },
          { task: 'typo', reason: 'InfluxDB has no bgi in d.autogen' },
          { task: 'closed', reason: 'this login may not read the database closed' },
        ],
      });
    },
  );

  test.for(['estimate', 'first'])('refuses a tag that no measurement has: %s', async (step) => {
    await expect(round({ step, tags: { hots: 'b' } })).rejects.toThrow('has the tag "hots"; choose from host');
  });

  test('fails with a wrong password', async () => {
    await expect(round({ step: 'estimate' }, 'wrong')).rejects.toThrow('status 401');
  });
});
