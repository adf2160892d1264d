/** A lab without InfluxDB runs batch tasks and `influxDBOut`, and a copy follows production's data. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { hasInfluxd, startInfluxd } from '../member/daemon/testing/influxd-process.ts';
import { labFetch } from './fixtures/lab-fetch.ts';
import { run, startLab, type LabProcess } from './fixtures/lab-process.ts';

test.describe.configure({ mode: 'serial' });

let lab: LabProcess;
test.beforeAll(async () => {
  lab = await startLab(['--members', '1', '--data', 'none']);
});
test.afterAll(async () => lab?.stop());

const command = (...words: string[]) => run('lab/kapacitor-lab.js', [...words, '--dir', lab.dir]);
const post = (url: string, body: string) => labFetch(url, { method: 'POST', body });
const ask = async (q: string) => (await post(`${lab.ready.inbox}/query`, new URLSearchParams({ q }).toString())).text();
const alerted = () => ask('SELECT "mean" FROM chronograf.autogen.alerts GROUP BY shop');

test("a batch task finds an application's points, and writes its alert back", async () => {
  const script = `dbrp "shop"."autogen"
batch|query('SELECT mean(ms) FROM shop.autogen.orders').period(5m).every(1s).groupBy('shop').cluster('production')
  |alert().crit(lambda: "mean" > 500.0).topic('shop')
  |influxDBOut().create().database('chronograf').measurement('alerts').flushInterval(100ms)`;
  const task = JSON.stringify({ id: 'slow', script, status: 'enabled' });
  expect((await post(`${lab.ready.members[0].api}/kapacitor/v1/tasks`, task)).status).toBe(200);
  for (const ms of [800, 1_000])
    expect((await post(`${lab.ready.inbox}/write?db=shop`, `orders,shop=own ms=${ms}`)).status).toBe(204);
  await expect.poll(alerted, { timeout: 60_000 }).toContain(',900]');
});

test("only a copy follows production, and it keeps production's login nowhere", async () => {
  test.skip(!hasInfluxd, 'influxd is not installed');
  const production = await startInfluxd({ name: 'admin', password: 'open-sesame' });
  try {
    await production.query('CREATE DATABASE shop');
    await production.write('shop', `orders,shop=real ms=777 ${Date.now() - 150_000}000000`);
    const follow = (action: string) =>
      command('follow', action, '--influx', production.url.replace('//', '//admin:open-sesame@'));
    expect(await follow('start')).toMatchObject({ code: 1, stderr: expect.stringContaining('only a copy') });
    // An import makes a lab a copy, wherever the definitions come from.
    await command('import', '--from', lab.ready.members[0].api);
    expect((await follow('cost')).stdout).toContain('cpu_high gets no data: InfluxDB has no cpu in telegraf.autogen.');
    const samples = () => ask('SELECT count(*) FROM telegraf.autogen.cpu GROUP BY host');
    await command('data', 'resume');
    await expect.poll(samples, { timeout: 60_000 }).toContain('web-01');
    expect((await follow('start')).stdout).toContain('Once a minute, 1 query reads');
    await expect.poll(alerted, { timeout: 60_000 }).toContain(',777]');
    expect(await ask('SELECT ms FROM shop.autogen.orders')).toContain('which the lab does not have');
    expect(await samples()).not.toContain('web-01');
    expect((await command('follow', 'stop')).code).toBe(0);
    await expect.poll(samples, { timeout: 60_000 }).toContain('web-01');
    expect(await production.query('SHOW DATABASES')).not.toContain('chronograf');
    expect(readFileSync(join(lab.dir, 'journal.jsonl'), 'utf8')).not.toContain('open-sesame');
  } finally {
    await production.dispose();
  }
});
