/**
 * What the sample hosts report besides their CPU: one series for each of Telegraf's usual inputs, and how each rule's
 * incident changes it. Has no side effects.
 */
import { readSeries } from '../../contract/series/read-series.ts';
import { problemText } from '../../contract/series/series-problem.ts';
import { lineAt, type Series } from '../../contract/series/series.ts';
import {
  cpuLines,
  hosts,
  inputSeconds,
  isIn,
  isSilent,
  rackOf,
  type Incident,
  type IncidentSpan,
} from '../../contract/sample-data.ts';

const gib = 1024 ** 3;

/**
 * Writes how a percentage moves over time, in the notation for described series, such as `38 to 46 over 7m`. `scale`
 * turns each percentage into a field's value, so one curve can describe both `used` in bytes and `used_percent`.
 */
type Curve = (scale: (level: number) => string) => string;

function steady(level: number): Curve {
  return (scale) => scale(level);
}

function wave(low: number, high: number): Curve {
  return (scale) => `${scale(low)} to ${scale(high)} over 7m, to ${scale(low)} over 4m, repeat`;
}

/** The fields of something that fills up. They agree with each other, because all follow one percentage. */
function usage(percent: Curve, total: number, [usedField, freeField]: readonly [string, string], prefix = '') {
  return {
    [`${prefix}total`]: `${total}i`,
    [usedField]: percent((level) => `${Math.round((total * level) / 100)}i`),
    [freeField]: percent((level) => `${Math.round(total * (1 - level / 100))}i`),
    [`${prefix}used_percent`]: percent(String),
  };
}

/** One series: its measurement with its tags, and the description of each field. */
type Input = readonly [key: string, fields: Readonly<Record<string, string>>];

function diskCurve(hostIndex: number, incident: Incident | null): Curve {
  if (incident === 'disk_filling') return (scale) => `${scale(62)} to ${scale(100)} over 80m`;
  if (incident === 'disk_full') return steady(97);
  return wave(35 + 3 * hostIndex, 35.1 + 3 * hostIndex);
}

/** A host's memory, swap, disk, load and network. */
function resourcesOf(hostIndex: number, incident: Incident | null): readonly Input[] {
  const memory = incident === 'memory_full' ? steady(97) : wave(38 + 3 * hostIndex, 46 + 3 * hostIndex);
  const space = diskCurve(hostIndex, incident);
  const inodes = steady(incident === 'inodes_full' ? 99 : 12 + hostIndex);
  const load = incident === 'load_high' ? 'between 13 and 15' : 'between 0.6 and 1.1';
  const uptime = incident === 'host_rebooted' ? 20 : (12 + 5 * hostIndex) * 86_400;

  return [
    [
      'mem',
      { ...usage(memory, 16 * gib, ['used', 'available']), available_percent: memory((level) => `${100 - level}`) },
    ],
    ['swap', usage(steady(incident === 'swap_full' ? 93 : 2 + hostIndex), 4 * gib, ['used', 'free'])],
    [
      'disk,device=sda2,fstype=ext4,mode=rw,path=/var',
      {
        ...usage(space, 100 * gib, ['used', 'free']),
        ...usage(inodes, 6_553_600, ['inodes_used', 'inodes_free'], 'inodes_'),
      },
    ],
    ['system', { load1: load, load5: load, load15: load, n_cpus: '4i', uptime: `${uptime}i rising 1/s` }],
    [
      'net,interface=eth0',
      {
        bytes_recv: '0i rising 480000/s',
        bytes_sent: '0i rising 1900000/s',
        packets_recv: '0i rising 1200/s',
        packets_sent: '0i rising 1500/s',
        err_in: incident === 'net_errors' ? '0i rising 120/s' : '0i',
        err_out: '0i',
      },
    ],
  ];
}

/** As in Telegraf, a check that fails has other tags, and lacks some fields. */
function checksOf(host: string, incident: Incident | null): readonly Input[] {
  const site = `${host}.example.com`;
  const status = incident === 'http_failing' ? 503 : 200;
  const isUnhealthy = incident === 'container_unhealthy';
  const expiry = (incident === 'cert_expiring' ? 2 : 80) * 86_400;

  return [
    incident === 'unit_failed'
      ? ['systemd_units,active=failed,load=loaded,name=nginx.service,sub=failed', unitCodes(3, 12)]
      : ['systemd_units,active=active,load=loaded,name=nginx.service,sub=running', unitCodes(0, 0)],
    [
      'ping,url=gateway.example.com',
      incident === 'ping_lost'
        ? { ...pings(0), result_code: '1i' }
        : { ...pings(5), result_code: '0i', average_response_ms: 'between 0.3 and 0.9' },
    ],
    [
      `http_response,method=GET,result=success,server=https://${site},status_code=${status}`,
      {
        http_response_code: `${status}i`,
        response_time: incident === 'http_slow' ? 'between 3 and 5' : 'between 0.08 and 0.2',
        result_code: '0i',
      },
    ],
    [
      `x509_cert,common_name=${site},source=https://${site}:443,type=leaf,verification=valid`,
      { expiry: `${expiry}i falling 1/s for 30d, repeat`, verification_code: '0i' },
    ],
    [
      'docker_container_health,container_image=shop,container_name=shop,container_status=running',
      {
        health_status: isUnhealthy ? '"unhealthy"' : '"healthy"',
        failing_streak: isUnhealthy ? '3i rising 2/m' : '0i',
      },
    ],
  ];
}

const unitCodes = (active: number, sub: number) => ({
  load_code: '0i',
  active_code: `${active}i`,
  sub_code: `${sub}i`,
});

const pings = (received: number) => ({
  packets_transmitted: '5i',
  packets_received: `${received}i`,
  percent_packet_loss: `${100 - 20 * received}`,
});

/** One text for each of the host's series, in the notation for described series. */
function describedInputs(host: string, incident: Incident | null): readonly string[] {
  const inputs = [...resourcesOf(hosts.indexOf(host), incident), ...checksOf(host, incident)];

  return inputs.map(([key, fields]) => {
    const fieldLines = Object.entries(fields).map((field) => field.join(': '));
    return [`${key},host=${host},rack=${rackOf(host)}`, ...fieldLines].join('\n');
  });
}

/** `isChanged` is true if the incident has changed this series. */
type HostSeries = readonly { readonly series: Series; readonly isChanged: boolean }[];
const seriesCache = new Map<string, HostSeries>();

function seriesOf(host: string, incident: Incident | null): HostSeries {
  const key = `${host} ${incident}`;
  const cached = seriesCache.get(key);
  if (cached !== undefined) return cached;

  const usualTexts = describedInputs(host, null);
  const texts = describedInputs(host, incident);
  const read = readSeries(texts.join('\n'));
  if (!read.ok) throw new Error(`the sample data of ${host} is wrong: ${problemText(read.error)}`);

  const hostSeries = read.value.series.map((series, index) => ({
    series,
    isChanged: texts[index] !== usualTexts[index],
  }));
  seriesCache.set(key, hostSeries);
  return hostSeries;
}

/**
 * All sample data of one second. A host's inputs take turns, so that every second has the same number of points.
 * `start` is when the sample data began. Both are in seconds since 1970.
 */
export function sampleLines(
  second: number,
  start: number,
  incidents: ReadonlyMap<string, readonly IncidentSpan[]>,
): string {
  const incidentByHost = new Map<string, IncidentSpan['incident']>();
  const lines: string[] = [];

  for (const host of hosts) {
    const span = incidents.get(host)?.find((candidate) => isIn(candidate, second));
    if (span !== undefined) incidentByHost.set(host, span.incident);
    if (isSilent(span?.incident)) continue;

    for (const [index, { series, isChanged }] of seriesOf(host, span?.incident ?? null).entries()) {
      const hasTurn = index % inputSeconds === second % inputSeconds;
      if (!hasTurn) continue;

      // A series that the incident has changed begins anew with it. The others go on undisturbed.
      const since = isChanged ? (span?.from ?? start) : start;
      lines.push(lineAt(series, second - since, second));
    }
  }

  return cpuLines(second, incidentByHost) + lines.join('');
}
