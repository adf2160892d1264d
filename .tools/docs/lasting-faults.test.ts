/**
 * Somebody copies every rule of the manual, the samples and the ready-made rules into one cluster. Two hosts then get
 * every fault at once, and never recover. Meanwhile a healthy host pauses, another reports late, and a new one appears.
 */
import { expect, test } from 'vitest';
import { preview } from '../../electron/authoring/preview/preview.ts';
import { grouped } from '../../member/base/values/grouped.ts';
import { utc } from '../../member/base/time/time-zone.ts';
import { listShownScripts } from '../../e2e/fixtures/shown-scripts.ts';

/** Monday, 2 March 2026, 07:00 UTC. */
const startSeconds = 1_772_434_800;

/** The story is told in steps. For most rules a step is ten seconds, so it lasts two and a half hours. */
const stepCount = 900;
const faultStep = 240;
const lateSteps = 12;

const hosts = [
  { name: 'web-01', isFaulty: true },
  { name: 'web-02', isFaulty: true },
  { name: 'web-03', reports: (step) => step < 800 || step >= 818 },
  { name: 'web-04', isLate: (step) => step >= 830 && step < 860 },
  { name: 'web-05', reports: (step) => step >= 870 },
  { name: 'web-06', reports: (step) => step < faultStep },
];

/** For each measurement: its other tags, a healthy host's fields, and those of a host that has been faulty for so many steps. */
const inputs = {
  cpu: ['cpu=cpu-total', () => 'usage_idle=80', () => 'usage_idle=1'],
  mem: [
    '',
    (step) => `used_percent=${40 + (step % 2)},available_percent=60`,
    () => 'used_percent=98,available_percent=2',
  ],
  swap: ['', () => 'used_percent=10', () => 'used_percent=98'],
  disk: [
    'path=/,fstype=ext4,mode=rw',
    () => 'used_percent=40,inodes_total=100i,inodes_used=40i',
    (steps) => `used_percent=${96 + steps / 200},inodes_total=100i,inodes_used=99i`,
  ],
  system: [
    '',
    (step) => `load1=1,load5=1,n_cpus=2i,uptime=${86_400 + 10 * step}i`,
    (steps) => `load1=20,load5=20,n_cpus=2i,uptime=${10 * (steps % 30)}i`,
  ],
  net: ['interface=eth0', () => 'err_in=0i,packets_recv=1i', (steps) => `err_in=${100 * steps}i,packets_recv=1i`],
  ping: ['url=gateway', () => 'percent_packet_loss=0,loss=0', () => 'percent_packet_loss=100,loss=100'],
  http_response: [
    'method=GET,server=shop',
    () => 'result_code=0i,http_response_code=200i,response_time=0.1',
    () => 'result_code=0i,http_response_code=503i,response_time=9',
  ],
  x509_cert: ['source=shop,common_name=shop', () => 'expiry=7776000i', () => 'expiry=3600i'],
  systemd_units: ['name=nginx.service', () => 'active_code=0i', () => 'active_code=3i'],
  docker_container_health: ['container_name=shop', () => 'health_status="healthy"', () => 'health_status="unhealthy"'],
  heartbeat: ['', () => 'value=1', () => 'value=1'],
  service: ['', () => 'status="up"', () => 'status="down"'],
  nginx: ['', (step) => `requests=${step}i`, (steps) => `requests=${faultStep + 100 * steps}i`],
  syslog: ['severity=err', () => null, () => 'message="failed"'],
  requests: ['service=shop', () => 'status=200i,count=100', () => 'status=500i,count=1'],
  errors: ['service=shop', () => null, () => 'count=100'],
  traffic: ['site=HOST', () => 'requests=100', () => 'requests=10'],
  sensor: ['id=HOST', (step) => `celsius=${20 + (step % 2)}`, () => 'celsius=20'],
  room: ['room=HOST', () => 'celsius=20', () => 'celsius=30'],
  thermostat: ['room=HOST', () => 'celsius=20', () => 'celsius=20'],
  queue: ['name=HOST', () => 'length=10', () => 'length=900'],
};

/** The lines of the measurements that the script names, in the order in which they arrive. */
function linesFor(script, stepSeconds) {
  const read = Object.entries(inputs).filter(([name]) => new RegExp(`(ment\\('|\\.")${name}['"]`).test(script));
  const arrivals = Array.from({ length: stepCount + lateSteps }, () => []);

  for (let step = 0; step < stepCount; step++)
    for (const { name, isFaulty, isLate } of hosts.filter(({ reports }) => reports?.(step) ?? true))
      for (const [measurement, [tags, healthy, faulty]] of read) {
        const fields = isFaulty && step >= faultStep ? faulty(step - faultStep) : healthy(step);
        const key = [measurement, `host=${name}`, 'rack=r1', tags.replace('HOST', name)].filter(Boolean).join();
        const line = `${key} ${fields} ${startSeconds + step * stepSeconds}000000000`;
        if (fields !== null) arrivals[step + (isLate?.(step) ? lateSteps : 0)].push(line);
      }
  return arrivals.flat();
}

function stepSecondsOf({ file, script }) {
  if (script.includes('1w')) return 3600;
  // A lab's samples react within seconds.
  return file.startsWith('samples/') && /\b[123]s\b(?!\))|period\(2s/.test(script) ? 1 : 10;
}

const watchesSilence = (script) => /\|(deadman|stats)\(/.test(script);

function eventsOf(rule) {
  const { file, number, script } = rule;
  const stepSeconds = stepSecondsOf(rule);
  const input = {
    script,
    taskId: `${file}-${number}`.replaceAll(/\W/g, '_'),
    type: null,
    wallNs: 0n,
    ending: 'open',
    dbrps: [{ db: 'telegraf', rp: 'autogen' }],
    writes: [{ points: linesFor(script, stepSeconds).join('\n') }],
    sideload: new Map([['file:///etc/kapacitor/limits', new Map()]]),
    // In the end all hosts fall silent, which is the fault of `data_silent`.
    restNs: watchesSilence(script) ? 600_000_000_000n : 0n,
    limits: { alerts: 10_000, work: 10_000_000 },
  };

  const outcome = preview(input, () => 0, utc);
  expect({ file, number, ...outcome }).toMatchObject({ file, number, taskError: null, isComplete: true });

  const stepOf = (timeNs) => (Number(timeNs / 1_000_000_000n) - startSeconds) / stepSeconds;
  return outcome.alerts.map((alert) => ({ ...alert, rule, step: stepOf(alert.timeNs) }));
}

/** A host that pauses or is late has really been silent, and has really come back. */
const isTrueReturn = ({ rule, tags }) => watchesSilence(rule.script) && ['web-03', 'web-04'].includes(tags.host);

const placeOf = ({ file, number }) => `${file}, script ${number}`;

const rules = listShownScripts().filter(
  ({ file, script }) =>
    /^(docs|samples|rules)\//.test(file) &&
    // A script without a receiver is a fragment, a UDF needs its program, and the findings show a mistake.
    /\.(topic|post)\(/.test(script) &&
    !/^\s*@\w+\(/m.test(script) &&
    !file.endsWith('/findings.md'),
);

test('no rule that we show ends an alert while its fault lasts, unless it says so', { timeout: 240_000 }, () => {
  const events = rules.flatMap(eventsOf);
  const raised = events.filter(({ level }) => level !== 'OK');
  expect(rules.length).toBeGreaterThan(50);
  expect.soft(rules.filter((rule) => !raised.some((event) => event.rule === rule)).map(placeOf)).toEqual([]);

  const falseOks = events
    .filter((event) => event.level === 'OK' && event.step > faultStep && !isTrueReturn(event))
    .filter(({ rule }) => !/ends by itself/.test(rule.context))
    .map(({ rule, id }) => `${placeOf(rule)}: ${id}`);
  expect.soft([...new Set(falseOks)]).toEqual([]);

  // A receiver knows an alert by its topic and ID, so two rules with one ID would share an incident.
  const byAlert = grouped(events, ({ topic, id }) => `${topic} ${id}`);
  const shared = [...byAlert].map(([alert, own]) => [alert, ...new Set(own.map(({ rule }) => placeOf(rule)))]);
  expect(shared.filter(({ length }) => length > 2)).toEqual([]);
});
