import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { explainConfig } from '../../../member/config/config.ts';
import { readPlan } from '../storage/lab-files.ts';
import { readOwnScenarios } from '../scenarios/own-scenarios.ts';
import { openProfile } from './open-profile.ts';
import { changedOptions, withOptions } from './profile-options.ts';

const smallest = 'data_dir = "/lab"\n';

let home = '';
beforeEach(() => void (home = mkdtempSync(join(tmpdir(), 'kapacitor-profile-'))));
afterEach(() => rmSync(home, { recursive: true }));

const aProfile = (part: object = {}): string =>
  JSON.stringify({
    profile: 1,
    redundancy: 1,
    delayPerMemberMs: 700,
    members: [{ name: 'kapacitor-1' }, { name: 'kapacitor-4' }],
    data: { source: 'none' },
    ...part,
  });
const withOption = (path: string, value: unknown): string =>
  aProfile({ members: [{ name: 'kapacitor-1' }, { name: 'kapacitor-2', options: { [path]: value } }] });

function changedIn(file: string): ReturnType<typeof changedOptions> {
  const { problem, values } = explainConfig(file, {});
  expect(problem).toBeNull();
  return changedOptions(values, explainConfig(smallest, {}).values);
}

test('a profile keeps shared handlers', () => {
  expect(changedIn(`${smallest}\n[alert]\nshare-script-handlers = false`)).toEqual({
    options: { 'alert.share-script-handlers': false },
    leftOut: [],
  });
});

test('a profile keeps shared tasks, also for members that are added to its lab later', async () => {
  const { options } = changedIn(`${smallest}\n[cluster]\nshare-tasks = true`);
  const members = ['kapacitor-1', 'kapacitor-2'].map((name) => ({ name, options }));
  const { value } = await openProfile({ name: 'shared.kaplab', text: aProfile({ members }) }, home, []);
  expect((await readPlan(value.dir)).value.settings).toEqual([
    { member: 'all', key: 'cluster.share-tasks', value: true },
  ]);
});

test('creates a lab that is named after the file and keeps alerts inside the lab', async () => {
  const opened = await openProfile({ name: '../my talk.kaplab', text: `\uFEFF${aProfile()}\r\n` }, home, ['my-talk']);
  expect(opened).toEqual({ ok: true, value: { name: 'my-talk-2', dir: join(home, 'my-talk-2') } });
  expect(await readPlan(join(home, 'my-talk-2'))).toMatchObject({
    value: { members: [{ name: 'kapacitor-1' }, { name: 'kapacitor-4' }], delayPerMemberMs: 700, isSandboxed: true },
  });
});

test('the new lab keeps the profile’s scenarios in its own folder, whatever their names', async () => {
  const text = readFileSync(new URL('../../../resources/scenarios/failover.yml', import.meta.url), 'utf8');
  const profile = aProfile({ profile: 2, scenarios: [{ name: '../../50%: a talk', text }] });
  await openProfile({ name: 'class.kaplab', text: profile }, home, []);
  expect([...readOwnScenarios(join(home, 'class'))]).toEqual([['../../50%: a talk', { ok: true, value: text }]]);
  expect(readdirSync(home)).toEqual(['class']);
});

test.each([
  ['this is not a lab profile', ''],
  ['this is not a lab profile', 'a: [\n'],
  ['newer version of Kapacitor Lab', aProfile({ profile: 6 })],
  [
    'the series queue: line 1',
    aProfile({ profile: 3, data: { source: 'none', series: [{ name: 'queue', text: 'queue length: many' }] } }),
  ],
  ['scenario talk', aProfile({ profile: 2, scenarios: [{ name: 'talk', text: 'title: x' }] })],
  ['engine', aProfile({ engine: '/bin/sh' })],
  ['must be a name such as kapacitor-1', aProfile({ members: [{ name: '../elsewhere' }] })],
  ['need sample data', aProfile({ data: { source: 'none', paused: true } })],
  ['listed twice', aProfile({ members: [{ name: 'kapacitor-1' }, { name: 'kapacitor-1' }] })],
  ['kapacitor-9 is not one of', aProfile({ templates: [{ id: 't', type: '', script: '', members: ['kapacitor-9'] }] })],
  ['may not set udf.functions', withOption('udf.functions', { run: { prog: '/bin/sh' } })],
  ['may not set alert.redirect-to', withOption('alert.redirect-to', '')],
  ['may not set influxdb.0.urls', withOption('influxdb.0.urls', ['http://127.0.0.1:8086'])],
  ['may not set httppost.0.alert-template-file', withOption('httppost.0.alert-template-file', '/etc/passwd')],
  ['may not set stats.enabled', withOption('stats.enabled.x = 1\n[udf]\ny', 1)],
  ['kapacitor-2: [alert] redundancy', withOption('alert.redundancy', 'many')],
])('refuses a profile and writes nothing: %s', async (error, text) => {
  expect(await openProfile({ name: 'x', text }, home, [])).toEqual({
    ok: false,
    error: expect.stringContaining(error),
  });
  expect(readdirSync(home)).toEqual([]);
});

test('saves changed options without secrets, and restores them', () => {
  const { options, leftOut } = changedIn(`${smallest}
    [logging]
      level = "ERROR"
    [[slack]]
      default = true
      workspace = "all"
    [[slack]]
      enabled = true
      workspace = "ops"
      url = "https://hooks.example/hunter2"
    [[httppost]]
      endpoint = "pager"
      url = "https://joe:hunter2@pager.example/"
      headers = { Authorization = "hunter2", Accept = "text/plain" }
  `);
  expect(JSON.stringify(options)).not.toContain('hunter2');
  expect(leftOut).toEqual(['httppost.0.url', 'httppost.0.headers', 'slack.1.url']);
  expect(options).toMatchObject({ 'logging.level': 'ERROR', 'slack.1.workspace': 'ops', 'slack.1.enabled': true });
  const restored = withOptions(smallest, options);
  expect(restored.ok ? changedIn(restored.value).options : restored).toEqual(options);
});

test.each([
  ['slack', 'ops', { 'slack.0.default': true }, 'default'],
  ['discord', 'default', {}, 'default_'],
])('names the unnamed %s workspace beside %s, which only the API allows', (service, other, more, name) => {
  const options = { [`${service}.0.workspace`]: '', [`${service}.1.workspace`]: other, ...more };

  expect(changedIn(withOptions(smallest, options).value).options).toMatchObject({
    [`${service}.0.workspace`]: name,
    [`${service}.0.default`]: true,
    [`${service}.1.workspace`]: other,
  });
});

test.each(['discord.0', 'opsgenie2', 'pagerduty2', 'pushover', 'slack.0', 'talk', 'teams', 'telegram', 'victorops'])(
  'enables %s with placeholders for its secrets',
  (service) => {
    expect(withOptions(smallest, { [`${service}.enabled`]: true })).toEqual({
      ok: true,
      value: expect.stringContaining('removed'),
    });
  },
);
