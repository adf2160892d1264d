/** What handlers have gained since Kapacitor 1.5.4. No request leaves these tests. */
import { describe, expect, test } from 'vitest';
import { emptyEvent } from '../alerts/model/event.ts';
import { utc } from '../base/time/time-zone.ts';
import { loadConfig } from '../config/config.ts';
import { definePipeline } from '../pipeline/define.ts';
import { prepareHandler } from './handlers.ts';

const event = {
  ...emptyEvent,
  id: 'cpu.web-1',
  level: 'CRITICAL',
  timeNs: 61_500_000_000n,
  message: 'hot',
  details: 'a &amp; &#34;b&#34;',
  name: 'cpu',
  task: 'task',
  tags: { host: 'web-1', team: 'db' },
  fields: { v: 4n, status: 500.5 },
};
const url = 'url = "http://service.test/x"';

function prepared(kind, options, file = '', endpoints = []) {
  const loaded = loadConfig({
    file: `data_dir = "/data"\n${file}`,
    dataDirWithoutFile: '/data',
    environment: {},
    flags: {},
  });
  if (!loaded.ok) throw new Error(loaded.error);
  const environment = { config: loaded.value.config, endpoints, apiUrl: '', memberId: null, zone: utc, inbox: null };
  const handler = prepareHandler({ id: 'h', topic: 't', kind, options, match: '' }, environment);
  if (!handler.ok) throw new Error(handler.error);
  const send = (changes = {}) => {
    const request = handler.value.render({ ...event, ...changes }, environment);
    if (!request.ok) throw new Error(request.error);
    return request.value;
  };
  const json = (changes) => JSON.parse(send(changes).body);
  return {
    send,
    json,
    judge: (body) => handler.value.judge({ status: 200, body: JSON.stringify(body) })?.message ?? null,
  };
}

describe('new services', () => {
  const bigpanda = `[bigpanda]\nenabled = true\n${url}\ntoken = "tok"\napp-key = "app"\n`;

  test('BigPanda gets tags, fields and attributes as strings, and a field never replaces the status', () => {
    const handler = prepared('bigpanda', { attributes: { n: 2, by: '{{ .TaskName }}' } }, bigpanda);
    expect(handler.send().headers).toContainEqual(['Authorization', 'Bearer tok']);
    expect(handler.json()).toEqual({
      app_key: 'app',
      status: 'critical',
      check: 'cpu.web-1',
      description: 'hot',
      details: 'a & "b"',
      task: 'task:cpu',
      timestamp: 61,
      host: 'web-1',
      team: 'db',
      v: '4',
      n: '2',
      by: 'task',
    });
  });

  test('BigPanda gets no tags without auto-attributes, no JSON as details, and INFO as ok', () => {
    const handler = prepared('bigpanda', { host: 'h-{{ .Name }}' }, `${bigpanda}auto-attributes = ""`);
    const sent = handler.json({ level: 'INFO', details: '{&#34;a&#34;:1}' });
    expect([sent.status, sent.host, sent.team, sent.v, sent.details]).toEqual([
      'ok',
      'h-cpu',
      undefined,
      undefined,
      undefined,
    ]);
  });

  test.each([
    [{}, { queue: 'a' }, { service: 'task' }],
    [{}, { device: 'sda' }, { device: 'sda' }],
    [{ 'primary-property': 'queue' }, { queue: 'a' }, { primary_property: 'queue' }],
    [{ 'primary-property': 'queue' }, { host: 'h' }, { host: 'h' }],
    [{ 'primary-property': 'queue' }, {}, { service: 'task' }],
  ])('BigPanda gets a primary property with the options %j and the tags %j', (options, tags, expected) => {
    for (const level of ['CRITICAL', 'OK']) {
      const { primary_property, host, service, device } = prepared('bigpanda', options, bigpanda).json({ tags, level });
      expect({ primary_property, host, service, device }).toEqual(expected);
    }
  });

  test('Discord is asked to confirm that it has saved the message', () => {
    const urlFor = (hook) => prepared('discord', {}, `[[discord]]\nenabled = true\nurl = "${hook}"`).send().url;
    expect(urlFor('http://d.test/x')).toBe('http://d.test/x?wait=true');
    expect(urlFor('http://d.test/x?thread_id=1')).toBe('http://d.test/x?thread_id=1&wait=true');
  });

  test('ServiceNow closes the alert at a recovery, and only then', () => {
    const { json } = prepared('servicenow', {}, `[servicenow]\nenabled = true\n${url}`);
    expect(['OK', 'INFO'].map((level) => json({ level }).records[0].severity)).toEqual(['0', '5']);
  });

  test('ServiceNow gets one record, within its limits', () => {
    const file = `[servicenow]\nenabled = true\n${url}\nsource = "lab"\nusername = "ann"\npassword = "pw"`;
    const handler = prepared(
      'servicenow',
      { node: '{{ .Tags.host }}', type: 'x'.repeat(101), additional_info: { n: 2 } },
      file,
    );
    expect(handler.send().headers).toContainEqual(['Authorization', 'Basic YW5uOnB3']);
    expect(handler.json({ level: 'WARNING' }).records).toEqual([
      {
        source: 'lab',
        node: 'web-1',
        type: `${'x'.repeat(99)}…`,
        message_key: 'cpu.web-1',
        severity: '4',
        description: 'hot',
        additional_info: '{"n":"2"}',
      },
    ]);
  });

  test('Zenoss gets mapped severities and embedded JSON, and its errors with status 200 count', () => {
    const file = `[zenoss]\nenabled = true\n${url}\n[zenoss.severity-map]\nCritical = 5`;
    const handler = prepared('zenoss', { tid: 7, customField: { a: '["{{ .Name }}"]', b: '[x' } }, file);
    expect(handler.json()).toEqual({
      action: 'EventsRouter',
      method: 'add_event',
      type: 'rpc',
      tid: 7,
      data: [
        {
          summary: 'hot',
          device: '',
          component: '',
          severity: 5,
          evclasskey: '',
          evclass: '',
          collector: 'Kapacitor',
          a: ['cpu'],
          b: '[x',
        },
      ],
    });
    expect(handler.json({ level: 'OK' }).data[0].severity).toBe('Clear');
    expect(handler.judge({ result: { success: true } })).toBeNull();
    expect(handler.judge({ result: { success: false, msg: 'no device' } })).toBe('zenoss refused the alert: no device');
  });
});

describe('older services', () => {
  test('a Slack app sends its token, fills in its channel, and hears of a refusal', () => {
    const file = `[[slack]]\nenabled = true\n${url}\ntoken = "xoxb"\nchannel = "#all"`;
    const handler = prepared('slack', { channel: '#{{ index .Tags "team" }}' }, file);
    expect(handler.send().headers).toContainEqual(['Authorization', 'Bearer xoxb']);
    expect([handler.json().channel, handler.json({ tags: {} }).channel]).toEqual(['#db', '#all']);
    expect(handler.judge({ ok: false, error: 'not_in_channel' })).toBe('slack refused the alert: not_in_channel');
  });

  test('mail goes to the recipients from templates, or else to the configured ones', () => {
    const file = '[smtp]\nenabled = true\nfrom = "a@x.test"\nto = ["all@x.test"]';
    const { send } = prepared('smtp', { 'to-field': ['{{ index .Tags "mail" }}', '{{ index .Fields "mail" }}'] }, file);
    expect(send({ tags: { mail: 'db@x.test' } }).message.to).toEqual(['db@x.test']);
    expect(send().message.to).toEqual(['all@x.test']);
  });

  test('Alerta gets related events, and attributes of any type', () => {
    const options = { correlate: ['{{ .Name }}-load'], attributes: { n: 2, text: '{{ .Details }}' } };
    expect(prepared('alerta', options, `[alerta]\nenabled = true\n${url}`).json()).toMatchObject({
      correlate: ['cpu-load'],
      attributes: { n: 2, text: event.details },
    });
  });

  test('an OpsGenie handler chooses its recovery action and its description', () => {
    const handler = prepared(
      'opsgenie2',
      { recovery_action: 'close', details: true },
      `[opsgenie2]\nenabled = true\n${url}\napi-key = "k"`,
    );
    expect(handler.send({ level: 'OK' }).url).toMatch(/\/close\?/);
    expect(handler.json().description).toBe(event.details);
  });

  test("details('text') after opsGenie2() still sets the alert's details", () => {
    const alert = definePipeline(`stream|from()|alert().opsGenie2().details('text')`).value.nodes.at(-1);
    expect([alert.details, alert.handlers[0].options]).toEqual(['text', {}]);
  });

  test('the URL of a post and of its endpoint is a template', () => {
    expect(prepared('post', { url: 'http://x.test/{{ .Level }}/{{ .Tags.team }}' }).send().url).toBe(
      'http://x.test/CRITICAL/db',
    );
    const endpoint = {
      endpoint: 'e',
      url: 'http://x.test/{{ .ID }}',
      headers: {},
      username: '',
      password: '',
      alertTemplate: '{{ jsonCompact .ID }}',
    };
    expect(prepared('post', { endpoint: 'e' }, '', [endpoint]).send()).toMatchObject({
      url: 'http://x.test/cpu.web-1',
      body: '"cpu.web-1"',
    });
    expect(() => prepared('post', { url: '{{ .ID' })).toThrow('unclosed action');
  });

  test('Kafka logs in with SASL, and declines Kerberos by name', () => {
    const kafka = (more, options = {}) =>
      prepared(
        'kafka',
        { cluster: 'default', ...options },
        `[[kafka]]\nenabled = true\nbrokers = ["k.test:9092"]\n${more}`,
      ).send().server;
    expect(kafka('')).toMatchObject({ login: null, partitionHash: 'crc32' });
    expect(kafka('sasl-username = "ann"', { disablePartitionById: true })).toMatchObject({
      login: { mechanism: 'plain', username: 'ann' },
      partitionHash: null,
    });
    expect(kafka('sasl-mechanism = "SCRAM-SHA-512"').login.mechanism).toBe('scram-sha-512');
    expect(() => kafka('sasl-mechanism = "GSSAPI"')).toThrow('Kerberos is not supported: use');
    expect(() => kafka('', { partitionAlgorithm: 'md5' })).toThrow('must be one of crc32, murmur2, murmur3, fnv-1a');
  });
});
