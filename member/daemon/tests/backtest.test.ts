/** Compares backtests on a real InfluxDB with a member that gets the same points live. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readJsonPoints, readPackedPoints } from '../../influx/select-answer.ts';
import { PointColumns } from '../../influx/point-columns.ts';
import { formatRow } from '../../influx/line-protocol/write.ts';
import { backtest, estimate, backtestSample } from '../../../electron/authoring/io/backtest/backtest.ts';
import { InfluxReader } from '../../../electron/authoring/io/backtest/influx-reader.ts';
import { until } from '../../io/testing/until.ts';
import { hasInfluxd, startInfluxd } from '../testing/influxd-process.ts';
import { useMembers } from '../testing/use-members.ts';

const fromMs = Date.UTC(2026, 2, 2);
const toMs = fromMs + 3 * 3_600_000;
const folder = mkdtempSync(join(tmpdir(), 'kapacitor-backtest-'));
const members = useMembers();

/** Three hours of four hosts, with fractions of seconds, all types, missing fields, and a host that falls silent. */
const steps = Array.from({ length: 1_080 }, (_, step) =>
  ['a', 'b', 'c d', 'e'].flatMap((host, index) => {
    if (host === 'e' && step > 500) return [];
    const time = BigInt(fromMs + step * 10_000) * 1_000_000n + BigInt(((index * 7 + step) % 4) * 200_000_007);
    const idle = Math.round(50 + 48 * Math.sin(step / (9 + index) + index));
    const tags = `${index === 1 ? '' : 'dc=eu,'}host=${host.replace(' ', '\\ ')}`;
    const rare = step % 7 === 0 ? `,state="s${step % 3}",up=${idle > 20},big=${2n ** 60n + BigInt(step)}i` : '';
    const cpu = `cpu,${tags} idle=${idle},procs=${(idle - 50) * 900}i,unused=1${rare} ${time}`;
    return [cpu, `mem,${tags} used=${(step * (index + 1)) % 100} ${time}`].map((line) => ({ line, time }));
  }),
).map((points) => points.toSorted((a, b) => (a.time < b.time ? -1 : a.time > b.time ? 1 : 0)).map(({ line }) => line));

const from = (name) => `stream|from().measurement('${name}').groupBy('host')`;
const scripts = {
  window: `${from('cpu')}.where(lambda: "dc" == 'eu' AND "host" =~ /^[ace]/)|window().period(2m).every(1m).align()|mean('idle')|alert().warn(lambda: "mean" < 30).crit(lambda: "mean" < 15).critReset(lambda: "mean" > 40)`,
  integers: `${from('cpu')}|eval(lambda: "procs" / 7000).as('x')|stateCount(lambda: "x" < -4)|alert().message('{{ .Fields.x }}').crit(lambda: "state_count" > 2)`,
  types: `${from('cpu')}|where(lambda: isPresent("state"))|alert().message('{{ .Fields.big }}').crit(lambda: "state" == 's1' AND !"up")`,
  join: `var m = ${from('mem')}\n${from('cpu')}|join(m).as('c', 'm')|alert().crit(lambda: "c.idle" < "m.used" - 60.0)`,
};

describe.skipIf(!hasInfluxd)('a backtest', () => {
  let influxd;
  let address;
  const history = (url = address) => new InfluxReader(url, () => ({}));
  const jobOf = (script, more = {}) => ({
    influx: address,
    skipVerify: false,
    fromMs,
    toMs,
    draft: { task: 't', script, dbrps: [{ db: 'd', rp: 'autogen' }], vars: {} },
    deployed: null,
    ...more,
  });

  async function run(job, influx = history()) {
    const notices = [];
    try {
      for await (const notice of backtest(job, influx)) notices.push(notice);
    } finally {
      influx.close();
    }
    return {
      queries: notices[0].queries,
      changes: notices.flatMap(({ changes = [] }) => changes),
      last: notices.at(-2),
      warnings: notices.at(-1).warnings,
    };
  }

  beforeAll(async () => {
    influxd = await startInfluxd({ name: 'ada', password: 'p@ss' });
    address = influxd.url.replace('//', '//ada:p%40ss@');
    await influxd.query('CREATE DATABASE d');
    expect(await influxd.write('d', steps.flat().join('\n'))).toBe(204);
  }, 60_000);

  afterAll(async () => {
    await influxd.dispose();
    rmSync(folder, { recursive: true, force: true });
  });

  it('raises the same alerts as a member that gets the points live', async () => {
    const { api } = await members.startNew();
    const logOf = (name) => join(folder, `${name}.log`);
    for (const [id, script] of Object.entries(scripts))
      await api.define({ id, script: `${script}.log('${logOf(id)}')` });
    for (let step = 0; step < steps.length; step += 9)
      await api.write(
        steps
          .slice(step, step + 9)
          .flat()
          .join('\n'),
      );
    for (const [id, script] of Object.entries(scripts)) {
      const { changes, last } = await run(jobOf(script));
      const logged = () => (existsSync(logOf(id)) ? readFileSync(logOf(id), 'utf8').split('\n').slice(0, -1) : []);
      const live = (await until(logged, (lines) => lines.length >= last.events)).map((line) => JSON.parse(line));
      const liveChanges = live.filter(({ level, previousLevel }) => level !== previousLevel);
      expect(changes.length).toBeGreaterThan(20);
      expect(live.length).toBe(last.events);
      expect(changes.map((one) => `${one.at} ${one.id} ${one.level} ${one.message}`).toSorted()).toEqual(
        liveChanges.map((one) => `${Date.parse(one.time)} ${one.id} ${one.level} ${one.message}`).toSorted(),
      );
    }
  }, 120_000);

  it('reads only the series and fields that the script uses', async () => {
    const { queries, last } = await run(jobOf(`${scripts.window}.topic('t')`));
    expect(queries).toEqual([
      `SELECT "idle"::field FROM "d"."autogen"."cpu" WHERE ("dc"::tag = 'eu' AND "host"::tag =~ /^[ace]/) AND time … GROUP BY *`,
    ]);
    expect(last).toMatchObject({ series: 3, points: 2 * 1_080 + 501 });
  });

  it('estimates what it would read', async () => {
    const influx = history();
    const script = `${from('mem')}.where(lambda: "host" != 'e')|alert().crit(lambda: "used" > 90)`;
    const batch = `batch|query('SELECT mean(used) FROM d.autogen.mem').period(1m).every(5s).align()`;
    const [stream, queried] = [await estimate(jobOf(script), influx), await estimate(jobOf(batch), influx)];
    influx.close();
    expect(stream).toMatchObject({ points: 3 * 1_080, batchQueries: 0, queries: [expect.stringContaining('"used"')] });
    expect(queried).toMatchObject({ points: null, batchQueries: expect.closeTo(2_160, -1) });
  });

  it('lets a deadman see a host fall silent', async () => {
    const { changes } = await run(jobOf(`${from('cpu')}|deadman(0.0, 1m).id('{{ index .Tags "host" }}')`));
    expect(changes.map(({ id, level, at }) => [id, level, new Date(at).toISOString()])).toEqual([
      ['e', 'CRITICAL', '2026-03-02T01:25:00.000Z'],
    ]);
  });

  it('gives a batch script the alerts of the equal stream script, beside it', async () => {
    const alert = `|alert().id('{{ index .Tags "host" }}').crit(lambda: "mean" < 15)`;
    const stream = jobOf(`${from('mem')}|window().period(1m).every(1m).align()|mean('used')${alert}`, {
      toMs: toMs - 7_200_000 + 1_000,
    });
    const batch = `batch|query('SELECT mean(used) FROM d.autogen.mem').period(1m).every(1m).align().groupBy('host')|last('mean').as('mean')${alert}`;
    const { changes } = await run({ ...stream, deployed: { ...stream.draft, script: batch } });
    const of = (wanted) =>
      changes
        .filter(({ version }) => version === wanted)
        .map(({ id, at, level }) => `${at} ${id} ${level}`)
        .toSorted();
    expect(of('draft').length).toBeGreaterThan(10);
    expect(of('deployed')).toEqual(of('draft'));
  });

  it('dates the page of a batch script by when its query runs', async () => {
    const query = "query('SELECT mean(used) FROM d.autogen.mem').period(2h).cron('0 * * * *').offset(10m)";
    const { changes } = await run(jobOf(`batch|${query}|alert().id('x').crit(lambda: "mean" > 0.0)`));
    expect(changes.map(({ at }) => new Date(at).toISOString())).toEqual(['2026-03-02T01:00:00.000Z']);
  });

  it("uses the project's sideload files, or says that it has none", async () => {
    const sideload = "sideload().source('file:///etc/limits').order('all.yml').field('limit', 100.0)";
    const job = jobOf(`${from('mem')}|${sideload}|alert().crit(lambda: "used" > "limit")`);
    expect(await run(job)).toMatchObject({ changes: [], warnings: [expect.stringContaining('only its defaults')] });
    const project = join(folder, 'project');
    mkdirSync(join(project, 'sideload/limits'), { recursive: true });
    writeFileSync(join(project, 'sideload/limits/all.yml'), 'limit: 90.0');
    const { changes, warnings } = await run({ ...job, project });
    expect([changes[0].level, warnings]).toEqual(['CRITICAL', []]);
  });

  it('reads the same points from MessagePack and from JSON', async () => {
    const influx = history();
    const [{ fields }] = await influx.measurements({ db: 'd', rp: 'autogen' }, ['cpu']);
    const linesOf = async (isPacked) => {
      const { body } = await influx.query('SELECT idle, procs, state, up FROM cpu GROUP BY * LIMIT 100', 'd', isPacked);
      const columns = new PointColumns();
      if (isPacked) readPackedPoints(body, columns);
      else readJsonPoints(body.toString(), fields, columns);
      const block = columns.take({ database: 'd', retentionPolicy: 'autogen', name: 'cpu' });
      return Array.from({ length: block.length }, (_, row) => formatRow(block, row));
    };
    const packed = await linesOf(true);
    expect(packed[0]).toBe(`cpu,dc=eu,host=a idle=50,procs=0i,state="s0",up=true ${fromMs}000000`);
    expect(await linesOf(false)).toEqual(packed);
    influx.close();
  });

  it('gives the points of one host as a sample', async () => {
    const influx = history();
    const { writes } = await backtestSample(
      jobOf(scripts.join, { toMs: fromMs + 10_000, tags: { host: 'a' } }),
      influx,
    );
    expect(writes).toEqual([
      {
        db: 'd',
        rp: 'autogen',
        lines: `cpu,dc=eu,host=a idle=50 ${fromMs}000000\nmem,dc=eu,host=a used=0 ${fromMs}000000\n`,
      },
    ]);
    influx.close();
  });

  it('says what is wrong, and never writes', async () => {
    await expect(run(jobOf(scripts.join), history(influxd.url))).rejects.toThrow(
      /status 401.*Give a user and a password/,
    );
    await expect(run(jobOf(`${from('typo')}|alert()`))).rejects.toThrow('none of the measurements');
    await expect(
      run(jobOf(`batch|query('SELECT idle INTO d.autogen.x FROM d.autogen.cpu').every(1m)|log()`)),
    ).rejects.toThrow('must not have INTO');
    const { warnings } = await run(jobOf(`${from('cpu')}|alert().crit(lambda: "idle" * 2 > 1.0)`));
    expect(warnings).toEqual([expect.stringMatching(/^In the draft, alert2 failed for 3741 points: /)]);
  });
});
