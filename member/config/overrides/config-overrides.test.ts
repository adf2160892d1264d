import { expect, test } from 'vitest';
import { loadConfig } from '../config.ts';
import { planOverride, sectionView, type ConfigState } from './config-overrides.ts';

const loaded = loadConfig({ file: 'data_dir = "/d"\n', dataDirWithoutFile: '', environment: {}, flags: {} });
if (!loaded.ok) throw new Error(loaded.error);
const base = loaded.value.config;
const start: ConfigState = { base, current: base, overrides: new Map() };

function plan(path: string, body: Parameters<typeof planOverride>[2], state = start): ReturnType<typeof planOverride> {
  const [section = '', element] = path.split('/');
  return planOverride(state, { section, element }, body);
}

test.each([
  ['slack/', 'url', { enabled: true }],
  ['smtp/', 'from', { enabled: true }],
  ['smtp/', 'to', { to: ['nobody'] }],
  ['pagerduty/', 'url', { url: '' }],
  ['influxdb/default', 'urls', { urls: [] }],
  ['influxdb/default', 'excluded-subscriptions', { 'excluded-subscriptions': { a: 'b' } }],
])('%s needs a valid %s', (path, option, set) => {
  const planned = plan(path, { set });
  expect(planned).toMatchObject({ ok: false, error: { status: 400 } });
  expect(planned.ok ? '' : planned.error.message).toContain(option);
});

test.each([
  [
    'influxdb',
    { name: 'n' },
    { enabled: false, default: false, 'excluded-subscriptions': { _kapacitor: ['autogen'] } },
  ],
  ['slack', { workspace: 'n' }, { enabled: false, default: false, username: '' }],
  ['static-discovery', { id: 'n' }, { targets: [], labels: {} }],
  ['kafka', { id: 'n' }, { brokers: null }],
] as const)('an element added to %s is neither enabled nor the default', (section, add, options) => {
  const planned = plan(section, { add });
  const view = planned.ok ? sectionView(planned.value.config, section) : [];
  expect(view.find(({ element }) => element === 'n')).toMatchObject({ options });
});

test('elements that conflict with each other are refused by the section, not by the element', () => {
  expect(plan('mqtt', { add: { name: 'n' } })).toMatchObject({ ok: false, error: { status: 500 } });
  expect(plan('mqtt', { add: { name: 'n', default: true } }).ok).toBe(true);
  expect(plan('ec2', { add: { id: 'n' } })).toMatchObject({ ok: false, error: { status: 400 } });
});

test('an invalid override in one section does not prevent changes to others', () => {
  const unfit = { section: 'slack', element: '', isAdded: false, options: { enabled: true } } as const;
  const state: ConfigState = { ...start, overrides: new Map([['slack/', unfit]]) };
  expect(plan('smtp/', { set: { port: 26 } }, state)).toMatchObject({
    ok: true,
    value: { config: { smtp: { port: 26 } } },
  });
  expect(plan('slack/', { set: { url: 'http://a' } }, state).ok).toBe(true);
});

test('passwords in URLs and headers are hidden, and are kept if a client sends the hidden form back', () => {
  const url = 'http://me:hush@host/path';
  const headers = { Authorization: 'Bearer hush', 'X-Team': 'blue' };
  const first = plan('httppost/example', { set: { url, headers } });
  if (!first.ok) throw new Error(first.error.message);
  const shown = sectionView(first.value.config, 'httppost')[0]?.options ?? {};
  expect([shown['url'], shown['headers']]).toEqual([
    'http://me:[REDACTED]@host/path',
    { Authorization: '[REDACTED]', 'X-Team': 'blue' },
  ]);
  const state: ConfigState = { base, current: first.value.config, overrides: first.value.overrides };
  const back = { url: shown['url'] ?? '', headers: { Authorization: '[REDACTED]', 'X-Team': 'red' } };
  expect(plan('httppost/example', { set: back }, state)).toMatchObject({
    value: { config: { httppost: [{ url, headers: { ...headers, 'X-Team': 'red' } }] } },
  });
  expect(plan('httppost/example', { set: { url: 'http://me:[REDACTED]@other' } }, state)).toMatchObject({
    ok: false,
    error: { status: 400, message: expect.stringContaining('enter the actual password') as string },
  });
});

test('a key in a URL is hidden too, and never follows the URL to another host', () => {
  const url = 'https://teams/invoke?sv=1.0&sig=hush';
  const { config, overrides } = plan('httppost/example', { set: { url } }).value;
  const shown = sectionView(config, 'httppost')[0].options.url;
  expect(shown).toBe('https://teams/invoke?sv=1.0&sig=[REDACTED]');

  const state = { base, current: config, overrides };
  expect(plan('httppost/example', { set: { url: shown } }, state).value.config.httppost[0].url).toBe(url);
  expect(plan('httppost/example', { set: { url: shown.replace('teams', 'other') } }, state).ok).toBe(false);
});

test("VictorOps' routing key names a team, and is shown", () => {
  const { config } = plan('victorops/', { set: { 'routing-key': 'team' } }).value;
  expect(sectionView(config, 'victorops')[0].options['routing-key']).toBe('team');
});

test('the password in one of several URLs stays with its URL', () => {
  const urls = ['http://a:1@one:8086', 'http://a:2@two:8086'];
  const first = plan('influxdb/default', { set: { urls } });
  if (!first.ok) throw new Error(first.error.message);
  const state: ConfigState = { base, current: first.value.config, overrides: first.value.overrides };
  const shown = ['http://a:[REDACTED]@two:8086', 'http://three:8086'];
  expect(plan('influxdb/default', { set: { urls: shown } }, state)).toMatchObject({
    value: { config: { influxdb: [{ urls: ['http://a:2@two:8086', 'http://three:8086'] }] } },
  });
});
