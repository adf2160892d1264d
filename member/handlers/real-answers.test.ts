/**
 * What each receiver answers, and what a handler makes of it. An outcome is `accepted`, or the kind of failure (rule
 * D18), with the time to wait if the receiver names one. Where a source gives only a status, the body is empty.
 */
import { describe, expect, test } from 'vitest';
import { utc } from '../base/time/time-zone.ts';
import { loadConfig } from '../config/config.ts';
import { prepareHandler } from './handlers.ts';
import { handlerKinds } from './registry.ts';

const http = (status: number, body: unknown = '', retryAfterMs?: number) => ({
  status,
  body: typeof body === 'string' ? body : JSON.stringify(body),
  retryAfterMs,
});
const invalidEvent = { status: 'invalid event', message: 'Event object is invalid', errors: ['event_type is invalid'] };
const teamsError = 'Webhook message delivery failed with error: Microsoft Teams endpoint returned HTTP error';
const closedDown =
  'The service has closed down. Kapacitor 1.8.3 has the statuses for success, and the others are judged as plain HTTP:';

const table = {
  alerta: {
    source: 'alerta/alerta, alerta/views/alerts.py',
    answers: [
      [http(201, { status: 'ok', id: '1' }), 'accepted'],
      [http(202, { status: 'ok', id: '1' }), 'accepted'],
      [http(429, { status: 'error', id: '1' }), 'throttled'],
      [http(500), 'unavailable'],
      [http(403), 'sender-refused'],
      [http(400), 'refused'],
    ],
  },
  bigpanda: {
    source: 'docs.bigpanda.io/en/response-codes',
    answers: [
      ...[200, 201, 202, 204].map((status) => [http(status), 'accepted']),
      [http(500), 'unavailable'],
      [http(401), 'sender-refused'],
      [http(400), 'refused'],
    ],
  },
  discord: {
    source: 'discord/discord-api-docs, developers/topics/rate-limits.mdx and developers/resources/webhook.mdx',
    answers: [
      [http(200, { id: '1' }), 'accepted'],
      [http(429, { message: 'You are being rate limited.', retry_after: 64.5, global: false }), 'throttled 64500'],
      [http(400), 'refused'],
    ],
  },
  exec: {
    source: "The program's exit status. One that has run is never retried.",
    options: { prog: '/bin/true' },
    answers: [
      [{ failure: '', output: '' }, 'accepted'],
      [{ failure: 'exit status 3', output: '' }, 'refused'],
    ],
  },
  hipchat: {
    source: 'developer.atlassian.com/server/hipchat/hipchat-rest-api-response-codes',
    answers: [
      [http(204), 'accepted'],
      [http(429), 'throttled'],
      [http(503), 'unavailable'],
      [http(401), 'sender-refused'],
      [http(400, { error: 'no' }), 'refused'],
    ],
  },
  kafka: {
    source: "kafka.apache.org/26/generated/protocol_errors.html, and kafkajs's copy of it in src/protocol/error.js",
    options: { cluster: 'default' },
    answers: [
      [{ refusal: null }, 'accepted'],
      [{ refusal: 'LEADER_NOT_AVAILABLE', isTemporary: true }, 'unavailable'],
      [{ refusal: 'MESSAGE_TOO_LARGE', isTemporary: false }, 'sender-refused'],
    ],
  },
  log: {
    source: 'A file gives no answer. A failed write is retried.',
    options: { path: '/alerts.log' },
    answers: [[null, 'accepted']],
  },
  mqtt: {
    source:
      "Return codes 3 and 5, as in MQTT.js's lib/handlers/ack.js. real-receivers.test.ts gets the second one from Mosquitto.",
    answers: [
      [{ refusal: null }, 'accepted'],
      [{ refusal: 'Connection refused: Server unavailable', isTemporary: true }, 'unavailable'],
      [{ refusal: 'Connection refused: Not authorized', isTemporary: false }, 'sender-refused'],
    ],
  },
  opsgenie: {
    source: `${closedDown} services/opsgenie/service.go`,
    answers: [
      [http(200), 'accepted'],
      [http(429), 'throttled'],
      [http(400, { message: 'no' }), 'refused'],
    ],
  },
  opsgenie2: {
    source: 'docs.opsgenie.com/docs/response and /v1.0/docs/api-rate-limiting',
    answers: [
      [http(202, { requestId: '1', took: 0.3 }), 'accepted'],
      [http(429), 'throttled'],
      [http(401), 'sender-refused'],
      [http(422), 'refused'],
    ],
  },
  pagerduty: {
    source: 'PagerDuty/developer-docs, docs/events-API-v1',
    answers: [
      [http(200, { status: 'success', message: 'Event processed' }), 'accepted'],
      [http(403), 'throttled'],
      [http(500), 'unavailable'],
      [http(400, invalidEvent), 'refused'],
    ],
  },
  pagerduty2: {
    source: 'PagerDuty/developer-docs, docs/events-API-v2',
    answers: [
      [http(202), 'accepted'],
      [http(429), 'throttled'],
      [http(500), 'unavailable'],
      [http(400), 'refused'],
    ],
  },
  post: {
    source: 'Any receiver may stand here, so only the status counts.',
    answers: [
      [http(200, '<html>Thanks</html>'), 'accepted'],
      [http(299, { ok: false }), 'accepted'],
      [http(503, '', 7_000), 'unavailable 7000'],
      [http(400), 'refused'],
    ],
  },
  pushover: {
    source: 'pushover.net/api, on being friendly to the API',
    answers: [
      [http(200, { status: 1 }), 'accepted'],
      [http(500), 'unavailable 5000'],
      [http(429, { status: 0 }), 'throttled 300000'],
      [http(200, { status: 0 }), 'refused'],
      [http(400, { status: 0 }), 'refused'],
    ],
  },
  sensu: {
    source: 'Kapacitor 1.8.3, services/sensu/service.go, which takes only `ok`',
    answers: [
      [{ text: 'ok' }, 'accepted'],
      [{ text: '' }, 'unavailable'],
      [{ text: 'invalid' }, 'refused'],
    ],
  },
  servicenow: {
    source: "support.servicenow.com, KB0546297. The two bodies are those that ServiceNow's public clients expect.",
    answers: [
      [http(200, { result: { 'Default Bulk Endpoint': '1 events were inserted' } }), 'accepted'],
      [http(200, '<html><head><title>Instance Hibernating page</title></head></html>'), 'unavailable'],
      [http(429), 'throttled'],
      [http(401), 'sender-refused'],
    ],
  },
  slack: {
    source: "Slack's reference for its methods, such as chat.postMessage, as copied in slack-ruby/slack-api-ref",
    answers: [
      [http(200, 'ok'), 'accepted'],
      [http(200, { ok: true }), 'accepted'],
      ...['service_unavailable', 'internal_error', 'fatal_error', 'request_timeout'].map((error) => [
        http(200, { ok: false, error }),
        'unavailable',
      ]),
      [http(200, { ok: false, error: 'ratelimited' }, 30_000), 'throttled 30000'],
      [http(200, { ok: false, error: 'invalid_auth' }), 'sender-refused'],
      [http(200, { ok: false, error: 'channel_not_found' }), 'refused'],
    ],
  },
  smtp: {
    source: "SMTP's replies 4xx and 5xx. mail-recipients.test.ts has those for single recipients.",
    answers: [
      [{ refusal: null }, 'accepted'],
      [{ refusal: '451 try later', isTemporary: true }, 'unavailable'],
      [{ refusal: '535 wrong password', isTemporary: false }, 'sender-refused'],
    ],
  },
  snmptrap: { source: 'A trap gets no answer.', answers: [[{ refusal: null }, 'accepted']] },
  talk: {
    source: `${closedDown} services/talk/service.go`,
    answers: [
      [http(200), 'accepted'],
      [http(503), 'unavailable'],
      [http(400, { error: 'no' }), 'refused'],
    ],
  },
  tcp: { source: 'No answer is read. A failed connection is retried.', answers: [[{ text: '' }, 'accepted']] },
  teams: {
    source: 'learn.microsoft.com, microsoftteams/platform/webhooks-and-connectors/how-to/connectors-using',
    answers: [
      [http(202), 'accepted'],
      [http(200, '1'), 'accepted'],
      [http(200, `${teamsError} 429`), 'throttled'],
      [http(200, `${teamsError} 400`), 'refused'],
    ],
  },
  telegram: {
    source: 'tdlib/telegram-bot-api, telegram-bot-api/Query.cpp',
    answers: [
      [http(200, { ok: true, result: {} }), 'accepted'],
      [http(429, { ok: false, error_code: 429, parameters: { retry_after: 35 } }), 'throttled 35000'],
      [http(400, { ok: false, error_code: 400 }), 'refused'],
    ],
  },
  victorops: {
    source: "Splunk On-Call's guide to the REST endpoint",
    answers: [
      [http(200, { result: 'success', entity_id: 'a' }), 'accepted'],
      [http(500), 'unavailable'],
      [http(200, { result: 'failure', message: 'Missing fields: message_type' }), 'refused'],
    ],
  },
  zenoss: {
    source:
      "Dan Smalley's guide to Zenoss's event API. The login form is from plugins/CookieAuthHelper.py in Zope's PluggableAuthService.",
    answers: [
      [http(200, { type: 'rpc', result: { msg: 'Created event', success: true } }), 'accepted'],
      [http(503), 'unavailable'],
      [http(200, '<html><form><input type="text" name="__ac_name" size="30" /></form></html>'), 'sender-refused'],
      [http(200, { type: 'rpc', result: { msg: 'TypeError', type: 'exception', success: false } }), 'refused'],
    ],
  },
};

const file = 'data_dir = "/d"\n[[kafka]]\nenabled = true\nbrokers = ["k:1"]';
const { config } = loadConfig({ file, dataDirWithoutFile: '', environment: {}, flags: {} }).value;

function outcomeOf(kind: string, answer: unknown): string {
  const spec = { id: 'h', topic: 't', kind, options: table[kind].options ?? {}, match: '' };
  const handler = prepareHandler(spec, { config, endpoints: [], apiUrl: '', memberId: null, zone: utc, inbox: null });
  if (!handler.ok) throw new Error(handler.error);
  const failure = handler.value.judge(answer);
  return failure === null ? 'accepted' : `${failure.kind} ${failure.retryAfterMs ?? ''}`.trim();
}

test('every handler that sends has a row', () => {
  const sending = handlerKinds
    .map(({ kind }) => kind)
    .filter((kind) => !['publish', 'aggregate', 'group'].includes(kind));
  expect(Object.keys(table).toSorted()).toEqual(sending.toSorted());
});

describe.each(Object.entries(table))('%s', (kind, { answers }) => {
  test.each(answers)('%j means %s', (answer, outcome) => expect(outcomeOf(kind, answer)).toBe(outcome));
});

const webServices = Object.entries(table).flatMap(([kind, { answers }]) =>
  kind !== 'post' && answers[0][0]?.status !== undefined ? [[kind, answers[0][0].status]] : [],
);

test.each(webServices)(
  '%s takes no page and no foreign text for a yes, but a long answer that was cut',
  (kind, status) => {
    const bodies = ['<!DOCTYPE html><title>Maintenance</title>', '<input type="password">', 'no token', '{"echo":"xx'];
    expect(bodies.map((body) => outcomeOf(kind, http(status, body)))).toEqual([
      'unavailable',
      'sender-refused',
      'sender-refused',
      'accepted',
    ]);
  },
);
