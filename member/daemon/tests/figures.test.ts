/** The metrics that a member exposes for monitoring: `/health`, `/metrics`, `debug/vars` and `[stats]`. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { labelsByStatistic, metrics as declaredMetrics } from '../../io/metrics/prometheus-metrics.ts';
import { until } from '../../io/testing/until.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const hasPromtool = spawnSync('promtool', ['--version']).status === 0;

const alerting = (path: string): string =>
  `stream\n    |from()\n        .measurement('m')\n    |alert()\n        .crit(lambda: "v" > 0)\n        .log('${path}')\n`;

async function startAlerting() {
  const started = await members.startNew();
  const { api, folder } = started;
  await api.define({ id: 't', script: alerting(join(folder.dir, 'alerts.log')) });
  await api.write('m v=1 10\nm v=2 20');
  const metrics = async (): Promise<string> => (await fetch(`${origin}/metrics`)).text();
  const origin = api.url.replace('/kapacitor/v1', '');
  await until(metrics, (text) => text.includes('kapacitor_handler_attempts_total{kind="log"} 2'));
  return { ...started, origin, metrics };
}

test('metrics include members, alerts, handlers, points, tasks and memory; load balancers get a health check', async () => {
  const { origin, metrics } = await startAlerting();
  const text = await metrics();
  for (const line of [
    'kapacitor_members{status="alive"} 1',
    'kapacitor_alerts_handled_total 2',
    'kapacitor_alerts_queued 0',
    'kapacitor_handler_failures_total{kind="log"} 0',
    'kapacitor_tasks_enabled 1',
  ])
    expect(text.split('\n')).toContain(line);
  expect(text).toMatch(/^kapacitor_points_received_total\{.*measurement="m"\} 2$/m);
  expect(text).toMatch(/^kapacitor_memory_bytes \d{7,}$/m);
  const health = await fetch(`${origin}/health`);
  expect([health.status, await health.json()]).toEqual([200, { status: 'pass', release: '1.0.0', reasons: [] }]);
});

test('every metric that the alerting rules read exists before the first alert, and its counters are 0', async () => {
  const { api, folder } = await members.startNew();
  await api.post('/alerts/topics/cpu/handlers', { id: 'h', kind: 'post', options: { url: api.url } });
  await api.define({ id: 't', script: alerting(join(folder.dir, 'alerts.log')) });
  const text = await (await fetch(new URL('/metrics', api.url))).text();
  const rules = readFileSync(join(import.meta.dirname, '../../../resources/monitoring/prometheus/rules.yml'), 'utf8');
  for (const [name] of rules.matchAll(/kapacitor_\w+/g)) expect(text).toContain(`# TYPE ${name} `);
  expect(text).toMatch(/^kapacitor_handler_given_up_total\{topic="main:t:alert2".*\} 0$/m);
  expect(text.split('\n')).toEqual(
    expect.arrayContaining([
      'kapacitor_handler_given_up_total{topic="cpu",handler="h",kind="post"} 0',
      'kapacitor_handler_failures_total{kind="post"} 0',
      'kapacitor_handler_attempts_total{kind="log"} 0',
    ]),
  );
});

test('each metric has the labels that the manual lists', async () => {
  const text = await (await startAlerting()).metrics();
  const samples = Array.from(text.matchAll(/^(\w+)(\{.*\})? \S+$/gm));
  expect(samples.length).toBeGreaterThan(30);

  for (const [, name, labels = ''] of samples) {
    const [statistic] = declaredMetrics.find((metric) => metric.name === name).from;
    const found = Array.from(labels.matchAll(/[{,](\w+)="/g), ([, label]) => label);
    expect([name, found]).toEqual([name, labelsByStatistic[statistic] ?? []]);
  }
});

test.runIf(hasPromtool)('promtool accepts the metrics', async () => {
  const { metrics } = await startAlerting();
  const { status, stderr } = spawnSync('promtool', ['check', 'metrics'], { input: await metrics(), encoding: 'utf8' });
  expect([status, stderr]).toEqual([0, '']);
});

interface DebugVars {
  readonly memstats: Readonly<Record<string, unknown>>;
  readonly kapacitor: Readonly<Record<string, TelegrafObject>>;
  readonly [name: string]: unknown;
}

interface TelegrafObject {
  readonly name: string;
  readonly tags: Readonly<Record<string, unknown>>;
  readonly values: Readonly<Record<string, unknown>>;
}

/**
 * Reads the same values as Telegraf's `inputs.kapacitor` plugin, and checks their types. If one has the wrong type, the
 * plugin drops the whole response. If `avg_exec_time_ns` is not a string, Telegraf crashes.
 */
function readAsTelegraf(vars: DebugVars): readonly TelegrafObject[] {
  for (const name of ['cluster_id', 'host', 'product', 'server_id', 'version']) expect(vars[name]).toBeTypeOf('string');
  const whole = [
    vars['num_enabled_tasks'],
    vars['num_subscriptions'],
    vars['num_tasks'],
    ...Object.values(vars.memstats),
  ];
  expect(whole.filter((value) => !Number.isSafeInteger(value))).toEqual([]);
  for (const name of ['Alloc', 'HeapAlloc', 'HeapInuse', 'HeapSys', 'Sys'])
    expect(vars.memstats[name]).toBeGreaterThan(0);
  const objects = Object.values(vars.kapacitor);
  for (const { name, tags, values } of objects) {
    expect([name, ...Object.values(tags)].filter((text) => typeof text !== 'string')).toEqual([]);
    const average = values['avg_exec_time_ns'] ?? '0s';
    expect(average).toMatch(/^(\d+(\.\d+)?(ns|µs|ms|s|m|h))+$/);
  }
  return objects;
}

test("Telegraf's plugin can read the same figures from debug/vars", async () => {
  const { api } = await startAlerting();
  const objects = readAsTelegraf(await api.get<DebugVars>('/debug/vars'));
  const valuesOf = (name: string): readonly unknown[] =>
    objects.flatMap((one) => (one.name === name ? [one.values] : []));
  expect(valuesOf('handlers')).toEqual([{ attempts: 2, failures: 0 }]);
  expect(valuesOf('alerts')).toMatchObject([{ handled: 2, sent_twice: 0 }]);
  expect(valuesOf('members')).toHaveLength(4);
  expect(valuesOf('nodes')).toHaveLength(3);
});
