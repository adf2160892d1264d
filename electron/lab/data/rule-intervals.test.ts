/** Runs each shipped rule on the same four kinds of trouble, at each interval that Telegraf commonly has. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { judgeTask } from '../../../member/health/tasks/judge.ts';
import { TaskHistory } from '../../../member/health/tasks/task-history.ts';
import { LineProtocolParser } from '../../../member/influx/line-protocol/parse.ts';
import { definePipeline } from '../../../member/pipeline/define.ts';
import { firedEvents } from '../../authoring/preview/fired-events.ts';
import { preview } from '../../authoring/preview/preview.ts';
import { FakeWorld } from '../../../member/pipeline/testing/fake-world.ts';
import { testLimits } from '../../authoring/script-tests/run-test.ts';
import { ruleId, type RuleId } from '../../contract/shipped-rules.ts';
import { shippedScript } from './rule-files.ts';

const resources = join(import.meta.dirname, '../../../resources');
const start = 1_772_409_600;

/** `better` is a moment of relief within a fault. For a gauge, that is just below its limit. */
type Health = 'good' | 'bad' | 'better';

interface Sample {
  readonly name: string;
  readonly health: Health;
  /** The seconds since the start, and how many of them were bad. */
  readonly second: number;
  readonly badSeconds: number;
}

interface Subject {
  /** Null if nothing is written. */
  readonly line: (sample: Sample) => string | null;
  readonly level: 'WARNING' | 'CRITICAL';
  /** The minutes until a whole fault alerts, and until its alert ends, besides two intervals. */
  readonly minutes: readonly [number, number];
  /** A partial fault is three bad samples of four. A gauge wavers only once it has alerted. */
  readonly isGauge?: true;
  /** True if the series is a whole host, which has no siblings. */
  readonly isHost?: true;
}

const values =
  (text: string, good: unknown, bad: unknown, better = good) =>
  ({ name, health }: Sample): string =>
    text.replace('NAME', name).replace('VALUE', String({ good, bad, better }[health]));
const silence = ({ name, health }: Sample) => (health === 'bad' ? null : `system,host=${name} load1=1`);
const hostGauge = { isGauge: true, isHost: true } as const;

const subjects: Readonly<Record<RuleId, Subject>> = {
  disk_full: {
    line: values('disk,host=a,path=NAME used_percent=VALUE', 50, 97, 94),
    level: 'CRITICAL',
    minutes: [5, 0],
    isGauge: true,
  },
  disk_filling: {
    line: ({ name, badSeconds }) => `disk,host=a,path=${name} used_percent=${70 + badSeconds / 1800}`,
    level: 'WARNING',
    minutes: [180, 180],
  },
  inodes_full: {
    line: values('disk,host=a,path=NAME inodes_total=100i,inodes_used=VALUEi', 50, 97, 94),
    level: 'CRITICAL',
    minutes: [5, 0],
    isGauge: true,
  },
  cpu_busy: {
    line: values('cpu,cpu=cpu-total,host=NAME usage_idle=VALUE', 70, 2, 15),
    level: 'WARNING',
    minutes: [16, 1],
    ...hostGauge,
  },
  load_high: {
    line: values('system,host=NAME n_cpus=4i,load5=VALUE', 1, 12, 7),
    level: 'WARNING',
    minutes: [15, 0],
    ...hostGauge,
  },
  memory_full: {
    line: values('mem,host=NAME available_percent=VALUE', 50, 2, 6),
    level: 'CRITICAL',
    minutes: [5, 0],
    ...hostGauge,
  },
  swap_full: {
    line: values('swap,host=NAME used_percent=VALUE', 10, 90, 75),
    level: 'WARNING',
    minutes: [15, 0],
    ...hostGauge,
  },
  host_silent: { line: silence, level: 'CRITICAL', minutes: [7, 0.5], isHost: true },
  data_silent: {
    line: (sample) => (sample.name === 'one' ? silence(sample) : 'other v=1'),
    level: 'CRITICAL',
    minutes: [5.5, 2.5],
    isHost: true,
  },
  host_rebooted: {
    line: values('system,host=NAME uptime=VALUEi', 86_400, 30, 600),
    level: 'WARNING',
    minutes: [0.5, 0],
    isHost: true,
  },
  unit_failed: {
    line: values('systemd_units,host=a,name=NAME,sub=VALUE', 'running active_code=0i', 'auto-restart active_code=4i'),
    level: 'CRITICAL',
    minutes: [2, 5],
  },
  container_unhealthy: {
    line: values('docker_container_health,host=a,container_name=NAME health_status="VALUE"', 'healthy', 'unhealthy'),
    level: 'CRITICAL',
    minutes: [2, 2],
  },
  net_errors: {
    line: ({ name, second, badSeconds }) =>
      `net,host=a,interface=${name} packets_recv=${1000 * second}i,err_in=${50 * badSeconds}i`,
    level: 'WARNING',
    minutes: [10, 10],
  },
  ping_lost: {
    line: values('ping,host=a,url=NAME percent_packet_loss=VALUE', 0, 100),
    level: 'CRITICAL',
    minutes: [2, 20],
  },
  http_failing: {
    line: values('http_response,host=a,server=NAME result_code=0i,http_response_code=VALUEi', 200, 502),
    level: 'CRITICAL',
    minutes: [2, 20],
  },
  http_slow: {
    line: values('http_response,host=a,server=NAME response_time=VALUE', 0.1, 3),
    level: 'WARNING',
    minutes: [5, 5],
  },
  cert_expiring: {
    line: values('x509_cert,host=a,source=s,common_name=NAME expiry=VALUEi', 7_776_000, 86_400),
    level: 'CRITICAL',
    minutes: [10, 10],
    isGauge: true,
  },
};

/** The trouble begins at minute 0, after some healthy time. A second series is healthy throughout. */
function played(
  rule: RuleId,
  interval: number,
  minutes: number,
  healthAt: (minute: number, index: number) => Health | 'gone',
) {
  const { line } = subjects[rule];
  const lines: string[] = [];
  const lead = rule === 'disk_filling' ? 7_200 : 1_200;
  for (let at = -lead, badSeconds = 0; at < 60 * minutes; at += interval) {
    const [health, second] = [at < 0 ? 'good' : healthAt(at / 60, at / interval), at + lead];
    if (health === 'bad') badSeconds += interval;
    const own = health === 'gone' ? null : line({ name: 'one', health, second, badSeconds });
    for (const text of [own, line({ name: 'other', health: 'good', second, badSeconds: 0 })])
      if (text !== null) lines.push(`${text} ${start + at}000000000`);
  }
  const input = { script: shippedScript(resources, rule), type: null, taskId: rule, wallNs: 0n, limits: testLimits };
  const outcome = preview({ ...input, writes: [{ points: lines.join('\n') }], ending: 'open' }, () => 0);
  expect(outcome.nodes.filter(({ lastError }) => lastError !== null)).toEqual([]);
  const events = firedEvents(outcome);
  return {
    levels: events.map(({ level, message }) => (message.endsWith('no longer reported') ? 'gone' : level)),
    minutes: events.map(({ timeNs }) => (Number(timeNs / 1_000_000_000n) - start) / 60),
  };
}

describe.for(ruleId.options.flatMap((rule) => [10, 60, 300].map((interval) => [rule, interval] as const)))(
  '%s every %i s',
  ([rule, interval]) => {
    const {
      level,
      minutes: [raised, ended],
      isGauge,
      isHost,
    } = subjects[rule];
    const isSilence = rule.endsWith('_silent');
    const slack = (2 * interval) / 60;
    const lasts = rule === 'disk_filling' ? 300 : 45;
    const play = (healthAt, after = ended + 15) => played(rule, interval, lasts + after, healthAt);

    test('a whole fault alerts and ends in time', () => {
      const { levels, minutes } = play((minute) => (minute < lasts ? 'bad' : 'good'));
      expect(levels).toEqual([level, 'OK']);
      expect(minutes[0]).toBeLessThanOrEqual(raised + slack);
      expect(minutes[1]).toBeGreaterThanOrEqual(lasts);
      expect(minutes[1]).toBeLessThanOrEqual(lasts + ended + slack);
    });

    test('a partial fault is one alert without an OK, but a host that reports every five minutes is not silent', () => {
      const isRelief = (minute: number, index: number): boolean =>
        isSilence ? minute % 5 === 0 : index % 4 === 3 && (!isGauge || minute > raised + slack);
      const { levels } = play((minute, index) => (isRelief(minute, index) ? 'better' : 'bad'), 0);
      expect(levels).toEqual(isSilence ? [] : [level]);
    });

    test('a single blip raises no alert, unless it is a silence longer than hold', () => {
      const { levels } = play((_, index) => (index === 0 ? 'bad' : 'good'));
      expect(levels).toEqual(isSilence && interval === 300 ? [level, 'OK'] : []);
    });

    test('the alert of a series that goes away ends, unless the whole host does', () => {
      const { levels } = play(
        (minute) => (minute < lasts ? 'bad' : 'gone'),
        isHost || rule === 'disk_filling' ? 370 : 30,
      );
      expect(levels).toEqual(isHost ? [level] : [level, 'gone']);
    });
  },
);

/** The levels that a rule sends in two hours. `lineAt` gets the minute, and may return null. */
function levelsOf(script, interval, lineAt) {
  const points = Array.from({ length: 7_200 / interval }, (_, index) =>
    [lineAt((index * interval) / 60), 'other v=1'].flatMap((line) =>
      line === null ? [] : `${line} ${start + index * interval}000000000`,
    ),
  )
    .flat()
    .join('\n');
  const input = { script, type: null, taskId: 'rule', wallNs: 0n, limits: testLimits };
  return firedEvents(preview({ ...input, writes: [{ points }], ending: 'open' }, () => 0)).map(({ level }) => level);
}

const host = (isTagged, fields = 'load1=1') => `system,host=a${isTagged ? ',ephemeral=true' : ''} ${fields}`;
const container = (status) => `docker_container_health,host=a,container_name=job health_status="${status}"`;
const unit = (code, sub) => `systemd_units,host=a,name=job,sub=${sub} active_code=${code}i`;
const once = ['CRITICAL', 'OK'];

describe.for([10, 60, 300])('every %i s', (interval) => {
  test.for([
    ['host_silent', 'a host that is tagged, and later retired', [], (m) => (m < 60 ? host(m >= 20) : null)],
    ['host_silent', 'a silent host that returns tagged', once, (m) => (m < 20 || m >= 40 ? host(m >= 20) : null)],
    [
      'host_silent',
      'a host that loses its tag, and dies',
      ['CRITICAL'],
      (m) => (m < 60 ? host(m >= 20 && m < 40) : null),
    ],
    [
      'host_rebooted',
      'a host that is tagged during its alert',
      ['WARNING', 'OK'],
      (m) => host(m >= 10, `uptime=${Math.round(60 * m)}i`),
    ],
    ['container_unhealthy', 'one slow start', [], (m) => container(m >= 10 && m < 25 ? 'starting' : 'healthy')],
    ['container_unhealthy', 'a crash loop', once, (m) => container(m >= 10 && m < 60 ? 'starting' : 'healthy')],
    [
      'container_unhealthy',
      'a crash loop that is seldom seen',
      ['CRITICAL'],
      (m) => (m % 5 === 0 ? container('starting') : null),
    ],
  ])('%s: %s gives %j', ([rule, , levels, lineAt]) => {
    expect(levelsOf(shippedScript(resources, rule), interval, lineAt)).toEqual(levels);
  });

  test('the var periodic leaves out a job that waits, but not one that has failed', () => {
    const tuned = (rule) => shippedScript(resources, rule).replace('= /^$/', '= /^job$/');
    expect(levelsOf(tuned('container_unhealthy'), interval, () => container('starting'))).toEqual([]);
    expect(levelsOf(tuned('unit_failed'), interval, () => unit(4, 'auto-restart'))).toEqual([]);
    expect(
      levelsOf(tuned('unit_failed'), interval, (m) => (m < 30 ? unit(3, 'failed') : unit(4, 'auto-restart'))),
    ).toEqual(once);
  });
});

const expecting = ruleId.options.filter((rule) => definePipeline(shippedScript(resources, rule)).value.expectedMs > 0);

test('only the rules that judge every point of a default input expect their data', () => {
  expect(expecting.toSorted()).toEqual([
    'cpu_busy',
    'disk_full',
    'inodes_full',
    'load_high',
    'memory_full',
    'swap_full',
  ]);
});

test.for(expecting.flatMap((rule) => [10, 300].map((interval) => [rule, interval] as const)))(
  '%s every %i s is never overdue on a healthy day, and is 25 minutes later',
  ([rule, interval]) => {
    const [world, history, parser] = [new FakeWorld(), new TaskHistory(), new LineProtocolParser()];
    const definition = definePipeline(shippedScript(resources, rule)).value;
    const run = definition.start(world.environment(), definition).value;
    const wired = {
      isEnabled: true,
      hasAlerts: true,
      stop: null,
      source: null,
      reach: null,
      unusable: [],
      unheard: [],
      unfed: null,
      receivers: [{ route: { end: { obstacle: null } }, isRefusing: false, silence: 'none' }],
    };
    const overdue: number[] = [];
    for (let second = 0; second <= 86_400 + 1_500; second += 10) {
      run.wake((world.nowMs = 1_000 * second));
      if (second % interval === 0 && second <= 86_400) {
        const line = new TextEncoder().encode(subjects[rule].line({ name: 'one', health: 'good' }));
        const request = {
          database: 'telegraf',
          retentionPolicy: 'autogen',
          precision: 's',
          nowNs: BigInt(start + second) * 10n ** 9n,
        };
        run.write(parser.parse(line, request).value);
      }
      history.sample({ ...run.counters(), run: 1, expectedMs: definition.expectedMs }, 10_000);
      if (judgeTask(history.updateRecord(wired))[0].state === 'overdue') overdue.push(second);
    }
    expect([overdue[0], overdue.at(-1)]).toEqual([86_400 + 1_210, 86_400 + 1_500]);
  },
);
