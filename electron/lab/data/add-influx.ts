/** Gives a running lab an InfluxDB of its own, for the queries that the lab can't answer itself. */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { present } from '../../../member/base/errors/assert.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { ok, type Result } from '../../../member/base/errors/result.ts';
import { recentDataLimitChars } from '../../contract/sample-data.ts';
import { writeWhole } from '../../system/write-whole.ts';
import { httpCall } from '../../watch/http-call.ts';
import { failure, type LabError } from '../lab-error.ts';
import { firstInfluxPort, portsOf, type Plan } from '../provisioning/plan.ts';
import { portOffset } from '../provisioning/port-offset.ts';
import { isPortFree } from '../provisioning/port-probe.ts';
import type { RunningLab } from '../running-lab.ts';
import { createDatabase, findInfluxd, influxConfigText, influxSpec, type InfluxPorts } from './influx-process.ts';
import { createDatabaseAndPolicy } from './lab-influx.ts';

const filledSeconds = 3_600;

/** Starts influxd with the last hour of data. The members restart one by one, because each must be told about the database. */
export async function addInflux(running: RunningLab): Promise<Result<void, LabError>> {
  const { plan, supervisor } = running.context;
  if (plan.data.kind === 'spawn' || plan.data.kind === 'url')
    return failure('wrong-state', 'this lab has an InfluxDB already');
  // That InfluxDB writes to the disk, and has no login.
  if (running.data.points.holdsProduction)
    return failure('wrong-state', "this lab holds production's data, which stays in memory. Restart the lab first");

  const program = findInfluxd();
  if (!program.ok) return failure('not-found', program.error);

  const influx = await findFreePorts(plan);
  await mkdir(join(plan.dir, 'influxd'), { recursive: true, mode: 0o700 });
  await writeWhole(join(plan.dir, 'influxd', 'influxdb.conf'), influxConfigText(plan.dir, influx));

  const filled = await startAndFill(running, influx, program.value);
  if (!filled.ok) {
    await supervisor.stop('influxd');
    return failure('member-failed', `influxd did not start: ${filled.error}`);
  }

  const restarted = await running.restartWith({ ...running.context.plan, data: { kind: 'spawn' }, influx });
  running.data.sourceChanged();
  return restarted;
}

async function startAndFill(
  running: RunningLab,
  ports: InfluxPorts,
  program: string,
): Promise<Result<unknown, string>> {
  const { plan, supervisor } = running.context;
  const started = await supervisor.start(influxSpec(plan.dir, ports, program));
  if (!started.ok) return started;

  const created = await createDatabase(ports);
  return created.ok ? writeRecentData(running, `http://127.0.0.1:${ports.http}`) : created;
}

/** No member has subscribed yet, so none gets these points twice. */
async function writeRecentData({ data }: RunningLab, url: string): Promise<Result<unknown, string>> {
  const recent = await data.points.ask('recent', { seconds: filledSeconds, length: recentDataLimitChars });
  if (!recent.ok) return recent;

  const byQuery = grouped(recent.value, ({ db, rp }) => new URLSearchParams({ db, rp }).toString());
  for (const [query, writes] of byQuery) {
    const created = await createDatabaseAndPolicy(url, present(writes[0], 'a write'));
    if (!created.ok) return created;

    const body = writes.map(({ lines }) => lines).join('');
    const sent = await httpCall(`${url}/write?${query}`, { method: 'POST', body, timeoutMs: 30_000 });
    if (!sent.ok) return sent;
  }
  return ok(undefined);
}

async function findFreePorts(plan: Plan): Promise<InfluxPorts> {
  const planned = portsOf(plan).map(({ port }) => port);
  const free: number[] = [];

  for (let port = firstInfluxPort + portOffset(); free.length < 2; port++) {
    const isFree = !planned.includes(port) && (await isPortFree({ port, udp: false }));
    if (isFree) free.push(port);
  }

  const [http = 0, rpc = 0] = free;
  return { http, rpc };
}
