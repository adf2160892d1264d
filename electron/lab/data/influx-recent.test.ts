import { expect, test } from 'vitest';
import { hasInfluxd, startInfluxd } from '../../../member/daemon/testing/influxd-process.ts';
import { recentInInflux, storedInInflux } from './influx-recent.ts';
import { askInflux } from '../../watch/subscriptions.ts';

test.skipIf(!hasInfluxd)('influxd: reads what its subscribers received recently, with the same types', async () => {
  const influxd = await startInfluxd();
  try {
    const now = BigInt(Date.now()) * 1_000_000n;
    const lines = [
      String.raw`disk\ io,host=a\ b,path=/x\=y free=1,name="a \"quoted\" \\ text",ok=true,reads=7i ${now - 2_000_000_123n}`,
      `m v=1.5 ${now - 1_000_000_000n}`,
    ];
    await influxd.query('CREATE DATABASE telegraf');
    await influxd.query('CREATE DATABASE other');
    await influxd.query(`CREATE SUBSCRIPTION "k" ON "telegraf"."autogen" DESTINATIONS ALL 'http://127.0.0.1:1'`);
    const old = `m v=1 ${now - 400_000_000_000n}`;
    expect(await influxd.write('telegraf', [...lines, old].join('\n'))).toBe(204);
    expect(await influxd.write('other', 'm v=1')).toBe(204);
    const ask = (statement) => askInflux(influxd.url, statement);
    expect((await recentInInflux(ask, 300, ['disk io'])).value).toMatchObject([{ lines: `${lines[0]}\n` }]);
    expect((await storedInInflux(ask)).value).toMatchObject([
      { name: 'disk io', tags: ['host', 'path'], fields: ['float', 'string', 'bool', 'int'].map((type) => ({ type })) },
      { db: 'telegraf', rp: 'autogen', name: 'm', tags: [], fields: [{ name: 'v' }] },
    ]);
    expect(await recentInInflux(ask, 300)).toEqual({
      ok: true,
      value: [{ db: 'telegraf', rp: 'autogen', lines: `${lines.join('\n')}\n` }],
    });
  } finally {
    await influxd.dispose();
  }
});
