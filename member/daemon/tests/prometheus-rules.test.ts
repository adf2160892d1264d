/** Runs the alerting rules in `resources/monitoring/prometheus` through `promtool`. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const hasPromtool = spawnSync('promtool', ['--version']).status === 0;
const rules = join(import.meta.dirname, '../../../resources/monitoring/prometheus/rules.yml');

const of = (name: string, labels = ''): string => `${name}{job="kapacitor",instance="a"${labels}}`;
const [up, uptime, dropped] = [of('up'), of('kapacitor_uptime_seconds'), of('kapacitor_alerts_dropped_total')];
const givenUp = of('kapacitor_handler_given_up_total', ',topic="t",handler="h"');
const oldest = of('kapacitor_handler_oldest_seconds', ',topic="t",handler="h"');
const healthy = { [up]: '1x60', [uptime]: '9000+60x60', [givenUp]: '0x60', [dropped]: '0x60', [oldest]: '0x60' };

/** Each series has one sample a minute, and the alerts are read in minute 35. */
test.runIf(hasPromtool).for<readonly [string, Record<string, string>, readonly string[]]>([
  ['nothing is wrong', {}, ['Heartbeat']],
  ['the first alert is lost', { [givenUp]: '0x30 1x30', [dropped]: '0x30 1x30' }, ['Heartbeat', 'AlertLost']],
  ['a new handler loses one before its first scrape', { [givenUp]: '_x30 1x30' }, ['Heartbeat', 'AlertLost']],
  ['a restart hides a loss', { [givenUp]: '1x60', [uptime]: '9000+60x30 10+60x30' }, ['Heartbeat', 'AlertLost']],
  ['a loss is long ago', { [givenUp]: '0x5 1x55' }, ['Heartbeat']],
  ['scrapes resume after an old loss', { [givenUp]: '1x5 _x25 1x30' }, ['Heartbeat']],
  ['an alert reaches no handler', { [dropped]: '0x30 1x30' }, ['Heartbeat', 'AlertDropped']],
  ['a change is missed', { [of('kapacitor_alerts_missed_total')]: '0x30 1x30' }, ['Heartbeat', 'AlertDropped']],
  ['a receiver stays down', { [oldest]: '0x25 0+60x30' }, ['Heartbeat', 'ReceiverDown']],
  ['a member is dead', { [of('kapacitor_members', ',status="dead"')]: '0x30 1x30' }, ['Heartbeat', 'MemberDead']],
  ['a warning lasts', { [of('kapacitor_warnings')]: '0x25 1x30' }, ['Heartbeat', 'Warnings']],
  ['the only member is down', { [up]: '1x30 0x30' }, ['Down']],
  ['the job has lost its targets', { [up]: '1x20' }, ['Down']],
])('the right alerts fire when %s', ([, series, firing]) => {
  const dir = mkdtempSync(join(tmpdir(), 'rules-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const input = Object.entries({ ...healthy, ...series }).map(([name, values]) => ({ series: name, values }));
  const wanted = {
    expr: 'count by (alertname) (ALERTS{alertstate="firing"})',
    eval_time: '35m',
    exp_samples: firing.map((name) => ({ labels: `{alertname="Kapacitor${name}"}`, value: 1 })),
  };
  const tests = [{ interval: '1m', input_series: input, promql_expr_test: [wanted] }];
  writeFileSync(join(dir, 'test.yml'), JSON.stringify({ rule_files: [rules], tests }));
  const { status, stdout, stderr } = spawnSync('promtool', ['test', 'rules', join(dir, 'test.yml')], {
    encoding: 'utf8',
  });
  expect({ status, printed: stdout + stderr }).toEqual({ status: 0, printed: expect.stringContaining('SUCCESS') });
});
