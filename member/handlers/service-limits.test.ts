/** Sends an alert in which everything is far too long, and checks each request against its service's documentation. */
import { expect, test } from 'vitest';
import { emptyEvent } from '../alerts/model/event.ts';
import { ok } from '../base/errors/result.ts';
import { utc } from '../base/time/time-zone.ts';
import { utf8Length } from '../base/bytes/utf8.ts';
import { loadConfig } from '../config/config.ts';
import { linesAsHtml } from './group/alert-lines.ts';
import { HandlerRunner } from './handlers.ts';
import { withExamples } from './inbox.ts';
import { shortId, shortText } from './shorten.ts';

const long = '😀"\u0001'.repeat(100_000);
const values = Array.from({ length: 20_000 }, (_, i) => [BigInt(i), i + 0.5]);
const huge = {
  ...emptyEvent,
  level: 'CRITICAL',
  id: long.slice(0, 4000),
  message: long,
  details: long,
  tags: { host: long },
  series: [{ name: 'm', tags: { big: 'x'.repeat(9000) }, columns: ['time', 'v'], values }],
};

const hugeGroup = { ...huge, isGroup: true, details: linesAsHtml(Array(101).fill(long.slice(0, 4000))) };

/** Makes one attempt. The receiver gives the listed answers, and then accepts. */
async function attempt(kind, options = {}, event = huge, answers = [], memberId = null) {
  const loaded = loadConfig({ file: '', dataDirWithoutFile: '/data', environment: {}, flags: {} });
  const config = withExamples(loaded.value.config);
  const requests = [];
  const port = (accepted) => async (request) => ok(answers[requests.push(request) - 1] ?? accepted);
  const other = port({ refusal: null });
  const ports = {
    http: port({ status: 200, body: '' }),
    mail: other,
    tcp: port({ text: 'ok' }),
    mqtt: other,
    kafka: other,
    snmp: other,
  };
  const runner = new HandlerRunner(ports, { config, endpoints: [], apiUrl: '', memberId, zone: utc, inbox: null });
  const failure = await runner.run({ id: 'h', topic: 't', kind, options, match: '' }, event, null);
  return { failure, requests };
}

test.each([
  ['pagerduty', 512_000, { description: 1024, incident_key: 255 }],
  ['pagerduty2', 512_000, { 'payload.summary': 1024, 'payload.source': 255, dedup_key: 255 }],
  ['opsgenie', 100_000, { message: 130, alias: 512, entity: 512, description: 15_000 }],
  ['opsgenie2', 100_000, { message: 130, alias: 512, entity: 512, description: 15_000, details: 8000 }],
  ['pushover', 100_000, { message: 1024 }],
  ['telegram', 100_000, { text: 4096 }],
  ['discord', 100_000, { 'embeds.0.description': 4096 }],
  ['hipchat', 100_000, { message: 10_000 }],
  ['slack', 1_000_000, { 'attachments.0.text': 40_000 }],
  ['teams', 28_000, {}],
  ['victorops', Infinity, { state_message: 20_480 }],
])('%s gets what fits', async (kind, bytes, limits) => {
  for (const event of [huge, { ...hugeGroup, message: long.slice(0, 400) }]) {
    const [{ body }] = (await attempt(kind, {}, event)).requests;
    expect(utf8Length(body)).toBeLessThan(bytes);
    const sent = kind === 'pushover' ? Object.fromEntries(new URLSearchParams(body)) : JSON.parse(body);
    for (const [path, limit] of Object.entries(limits)) {
      const value = path.split('.').reduce((part, name) => part[name], sent);
      const { length } = typeof value === 'string' ? value : Object.entries(value).flat().join('');
      expect(length).toBeLessThanOrEqual(limit);
      expect(length).toBeGreaterThan(20);
    }
  }
});

test.each([
  ...[
    'slack',
    'discord',
    'teams',
    'telegram',
    'pushover',
    'talk',
    'victorops',
    'sensu',
    'servicenow',
    'zenoss',
    'bigpanda',
    'opsgenie',
    'opsgenie2',
    'pagerduty2',
  ].map((kind) => [kind, {}, 'load > 9 & rising']),
  ...['hipchat', 'pagerduty', 'smtp'].map((kind) => [kind, {}, 'load &gt; 9 &amp; rising']),
  ['alerta', { resource: 'r' }, 'load > 9 & rising'],
  ['mqtt', { topic: 't' }, 'load > 9 & rising'],
])("%s gets the messages of a group's alerts", async (kind, options, wanted) => {
  const details = linesAsHtml(['disk full', 'load > 9 & rising']);
  const group = { ...emptyEvent, id: 'hosts:g', level: 'CRITICAL', message: '2 alerts', details, isGroup: true };
  const [{ body, message }] = (await attempt(kind, options, group)).requests;
  const sent = kind === 'pushover' ? decodeURIComponent(body) : (body ?? JSON.stringify(message));
  for (const part of ['2 alerts', 'disk full', wanted]) expect(sent).toContain(part);
});

test('a mail subject fits a line, and a trap fits a packet', async () => {
  expect((await attempt('smtp')).requests[0].message.subject.length).toBeLessThan(998);
  const options = { 'trap-oid': '1.1', 'data-list': [{ oid: '1.2', type: 's', value: '{{ .Message }}' }] };
  expect(utf8Length((await attempt('snmptrap', options)).requests[0].message.variables[0].value)).toBeLessThan(65_000);
});

test('PagerDuty gets the newest points, and a recovery names the same incident', async () => {
  const [trigger, resolve] = await Promise.all(
    ['CRITICAL', 'OK'].map(async (level) =>
      JSON.parse((await attempt('pagerduty2', {}, { ...huge, level })).requests[0].body),
    ),
  );
  expect(trigger.payload.custom_details.result.series[0].values.at(-1)[1]).toBe(19_999.5);
  expect(resolve.dedup_key).toBe(trigger.dedup_key);
});

test('short forms are stable, keep IDs apart, and split no character', () => {
  expect(shortId('a'.repeat(20), 20)).toBe('a'.repeat(20));
  expect(shortId('a'.repeat(21), 20)).toMatchInlineSnapshot(`"aaa-06c7fae879d682be"`);
  expect(shortId(`${'a'.repeat(20)}b`, 20)).not.toBe(shortId('a'.repeat(21), 20));
  expect([shortText('a😀b', 4), shortText('a😀bc', 4), shortText('a😀b', 3)]).toEqual(['a😀b', 'a😀…', 'a…']);
});

test.each([
  ['post', { url: 'http://h/' }, { status: 413, body: '' }],
  ['alerta', { resource: 'r' }, { status: 413, body: '' }],
  ['kafka', { cluster: 'default', topic: 't' }, { refusal: 'too large', isTooLarge: true }],
  ['smtp', {}, { refusal: 'too large', isTooLarge: true }],
])('%s sends a small form once if the receiver refuses the size', async (kind, options, answer) => {
  const { requests, failure } = await attempt(kind, options, { ...huge, id: 'a', tags: {} }, [answer, answer]);
  expect(requests.map((request) => JSON.stringify(request).length < 50_000)).toEqual([false, true]);
  expect(failure).not.toBe(null);
});

test('Telegram gets the text plain if it refuses the markup, and only then', async () => {
  const sent = async (description: string) => {
    const answers = [{ status: 400, body: JSON.stringify({ description }) }];
    const { requests, failure } = await attempt(
      'telegram',
      { 'parse-mode': 'Markdown' },
      { ...huge, message: 'db_01' },
      answers,
    );
    return [failure?.kind, ...requests.map(({ body }) => JSON.parse(body)).map((one) => [one.text, one.parse_mode])];
  };
  expect(await sent("Bad Request: can't parse entities")).toEqual([
    undefined,
    ['db_01', 'Markdown'],
    ['db_01', undefined],
  ]);
  expect(await sent('Bad Request: chat not found')).toEqual(['refused', ['db_01', 'Markdown']]);
});

test.each([
  [
    { message: 'Event object is invalid', errors: ['no key', 'no summary'] },
    'Event object is invalid: no key, no summary;',
  ],
  [{ message: 'Not processable', errors: { message: 'empty' } }, 'Not processable: {"message":"empty"};'],
])("an error has the service's own words: %j", async (body, words) => {
  const { failure } = await attempt('pagerduty2', {}, emptyEvent, [{ status: 400, body: JSON.stringify(body) }]);
  expect(failure.message).toContain(words);
});

test('each member has its own MQTT client ID', async () => {
  const { requests } = await attempt('mqtt', { topic: 't' }, emptyEvent, [], '1a2b3c4d-0000');
  expect(requests[0].server.clientId).toBe('default-1a2b3c4d');
});
