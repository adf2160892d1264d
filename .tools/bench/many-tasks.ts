/** The workloads T200 and T2000: four tasks for each host, in the shape of Chronograf's builder. Half come from one template. */
import { setTimeout as sleep } from 'node:timers/promises';

export interface MeasuredServer {
  /** Throws unless the answer is a success. */
  call(method: string, path: string, body: object): Promise<void>;
  write(lines: string): Promise<void>;
  /** Returns a function that gives the CPU time since this call. */
  cpuMeter(): () => number;
  memoryMiB(): number;
}

interface Receiver {
  readonly url: string;
  /** How many alerts have arrived. */
  count(): number;
}

const dbrps = [{ db: 'bench', rp: 'autogen' }];
/** Each host reports once in this time. */
const roundMs = 30_000;
/** Work that comes once a minute, and the collection of garbage, would distort a single round. */
const measuredRounds = 4;

const hostOf = (index: number): string => `host-${String(index).padStart(4, '0')}`;

/** The bench has no InfluxDB, so the branch for the history ends in `httpOut`. */
function script(vars: string, middle: string, alert = `|alert().crit(lambda: "value" > crit)`, limit = 90): string {
  return `${vars}
var crit = ${limit}
var whereFilter = lambda: ("host" == host)
var data = stream
    |from().database('bench').retentionPolicy('autogen').measurement(measurement).groupBy('host').where(whereFilter)
    ${middle}
var trigger = data
    ${alert}.stateChangesOnly().message('{{.ID}} is {{.Level}}').id(measurement + ':{{.Group}}')
        .idTag('alertID').levelTag('level').messageField('message').durationField('duration').topic('bench')
trigger|eval(lambda: 1.0).as('count').keep()|httpOut('history')
trigger|httpOut('output')
`;
}

const template = (limit: number): string =>
  script('var measurement string\nvar host string', `|eval(lambda: "used_percent").as('value')`, undefined, limit);

function tasksOf(host: string): readonly object[] {
  const own = (measurement: string, ...rest: [string, string?]) => ({
    id: `${measurement}-${host}`,
    type: 'stream',
    script: script(`var measurement = '${measurement}'\nvar host = '${host}'`, ...rest),
  });
  const templated = (measurement: string) => ({
    id: `${measurement}-${host}`,
    'template-id': 'full',
    vars: { measurement: { type: 'string', value: measurement }, host: { type: 'string', value: host } },
  });
  return [
    own('cpu', `|window().period(30s).every(10s).align()|last('used_percent').as('value')`),
    own('system', '', '|deadman(0.0, 10m)'),
    templated('mem'),
    templated('disk'),
  ];
}

function report(host: string, usedPercent: number): string {
  const second = Math.floor(Date.now() / 1_000);
  const measurements = ['cpu', 'mem', 'disk', 'system', 'net', 'swap', 'processes', 'kernel'];
  return measurements.map((name) => `${name},host=${host} used_percent=${usedPercent} ${second}000000000\n`).join('');
}

export async function manyTasks(
  server: MeasuredServer,
  count: number,
  receiver: Receiver,
): Promise<Readonly<Record<string, number>>> {
  const hosts = Array.from({ length: count / 4 }, (_, index) => hostOf(index));
  const cpuMsOf = async (work: () => Promise<unknown>): Promise<number> => {
    const usedMs = server.cpuMeter();
    await work();
    return usedMs();
  };
  const defineCpuMs = await cpuMsOf(async () => {
    await server.call('POST', '/templates', { id: 'full', type: 'stream', script: template(90) });
    for (const task of hosts.flatMap(tasksOf))
      await server.call('POST', '/tasks', { dbrps, status: 'enabled', ...task });
  });
  const round = (usedPercent = 10) =>
    Promise.all([
      sleep(roundMs),
      (async () => {
        for (const host of hosts)
          await Promise.all([server.write(report(host, usedPercent)), sleep((0.9 * roundMs) / hosts.length)]);
      })(),
    ]);
  // The first round creates the groups.
  await round();
  const allFedMs = await cpuMsOf(async () => {
    for (let done = 0; done < measuredRounds; done++) await round();
  });
  const allRestMs = await cpuMsOf(() => sleep(measuredRounds * roundMs));
  const fedMs = allFedMs / measuredRounds;
  const restMs = allRestMs / measuredRounds;
  const rssMiB = server.memoryMiB();

  const handler = { id: 'storm', kind: 'post', options: { url: receiver.url } };
  await server.call('POST', '/alerts/topics/bench/handlers', handler);
  const stormMs = await cpuMsOf(() => round(99));
  // The two tasks from the template fire at once. The one with a window waits for the host's next point.
  const alerts = receiver.count();
  if (alerts < 2 * hosts.length) throw new Error(`only ${alerts} of ${2 * hosts.length} alerts have arrived`);

  const editCpuMs = await cpuMsOf(() => server.call('PATCH', '/templates/full', { script: template(92) }));
  return {
    defineCpuMs,
    restCpuPercent: (100 * restMs) / roundMs,
    fedCpuPercent: (100 * fedMs) / roundMs,
    writeCpuMs: (fedMs - restMs) / hosts.length,
    alertCpuMs: (stormMs - fedMs) / alerts,
    rssMiB,
    editCpuMs,
  };
}
