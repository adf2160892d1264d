import { expect, test } from 'vitest';
import { emptyEvent } from '../alerts/model/event.ts';
import { ok } from '../base/errors/result.ts';
import { utc } from '../base/time/time-zone.ts';
import { loadConfig } from '../config/config.ts';
import { HandlerRunner } from './handlers.ts';
import { withExamples } from './inbox.ts';

async function sent(kind: string, message: string, options = {}) {
  const loaded = loadConfig({ file: 'data_dir = "/data"', dataDirWithoutFile: '', environment: {}, flags: {} });
  const config = withExamples(loaded.value.config);
  const requests = [];
  const port = (answer) => async (request) => (requests.push(request), ok(answer));
  const ports = { http: port({ status: 200, body: '' }), mail: port({ refusal: null }) };
  const environment = { config, endpoints: [], apiUrl: 'api', pageUrl: '', memberId: null, zone: utc, inbox: null };

  const event = { ...emptyEvent, topic: 'ops', id: 'db', name: 'cpu', level: 'CRITICAL', message };
  await new HandlerRunner(ports, environment).run({ id: 'h', topic: 'ops', kind, options, match: '' }, event, null);
  const [{ body, message: mail }] = requests;
  return mail ?? (kind === 'pushover' ? Object.fromEntries(new URLSearchParams(body)) : JSON.parse(body));
}

const text = 'db is CRITICAL';

test.each([
  ['pagerduty2', { payload: { summary: text } }],
  ['opsgenie2', { message: text }],
  ['telegram', { text }],
  ['pushover', { message: text }],
  ['slack', { attachments: [{ text }] }],
  ['smtp', { subject: text }],
])('%s gets the default message for an empty or blank one', async (kind, expected) => {
  expect(await sent(kind, '')).toMatchObject(expected);
  expect(await sent(kind, ' \n')).toMatchObject(expected);
});

test('a message with text stays, and a webhook gets an empty one as it is', async () => {
  expect(await sent('telegram', 'hot')).toMatchObject({ text: 'hot' });
  expect(await sent('post', '', { url: 'http://hook' })).toMatchObject({ message: '' });
});
