/** Runs alert handlers against fake external services, and compares what those services receive. */
import { createServer } from 'node:net';
import { isObject } from '../../../member/base/values/shape.ts';
import { kafkaBroker } from '../stand-ins/kafka-broker.ts';
import { mailServer } from '../stand-ins/mail-server.ts';
import { mqttBroker } from '../stand-ins/mqtt-broker.ts';
import { openTrapReceiver } from '../stand-ins/trap-receiver.ts';
import { Arrivals } from './arrivals.ts';
import { difference } from './difference.ts';
import { exchange, parsed, type Answer } from './exchange.ts';
import { usualTask, type ConfigChange, type HandlerRecording } from './handler-recording.ts';
import { openInbox, type Post } from './inbox.ts';
import { listening } from './listening.ts';
import { blankAll, fillAll, newId, type Names } from './placeholders.ts';
import { removeRemnants } from './remnants.ts';
import type { Player, Servers } from './servers.ts';

const quietMs = 400;

export const handlerPlayer: Player<HandlerRecording> = {
  needs: () => [],

  async check(recording, servers) {
    const { answer, events, requests } = recording;
    const wanted = Object.entries({ answer, events, requests }).filter(([, value]) => value !== undefined);
    return compare(Object.fromEntries(wanted), await play(recording, servers));
  },

  async record({ answer: _answer, events: _events, requests: _requests, ...recording }, servers) {
    const seen = await play(recording, servers);
    const why = compare(seen, await play(recording, servers));
    if (why !== null) throw new Error(`two runs differ: ${why}`);
    return { ...recording, ...seen };
  },
};

type Outcome = Pick<HandlerRecording, 'answer' | 'events' | 'requests'>;

/** Compares two outcomes, ignoring extra headers and the order of tags. */
function compare(want: Outcome, got: Outcome): string | null {
  const withPlainTypes = (outcome: Outcome): unknown =>
    JSON.parse(JSON.stringify(outcome), (key, value) =>
      key === 'content-type' ? value.toLowerCase().replaceAll(/\s/g, '') : value,
    );
  return difference(withPlainTypes(want), withPlainTypes(got), {
    allowsMore: (path) => path.endsWith('.headers'),
    isUnordered: (path) => path.endsWith('.body.tags'),
  });
}

interface StandIns {
  readonly names: Names;
  readonly mailPort: number;
  /** The URL to which a second handler posts the same alerts, so that they can be recorded. */
  readonly witness: string;
  close(): Promise<unknown>;
}

async function openStandIns(
  { respond = {} }: HandlerRecording,
  kafkaPort: number | undefined,
  requests: Arrivals<unknown>,
  events: Arrivals<unknown>,
): Promise<StandIns> {
  const web = await openInbox((post) => {
    requests.add(requestOf(post));
    return respond;
  });
  const witness = await openInbox(({ json, text }) => {
    events.add(json ?? text);
    return {};
  });
  const mail = await listening(mailServer((message) => requests.add({ transport: 'smtp', ...message })));
  const traps = await openTrapReceiver((trap) => requests.add({ transport: 'snmp', ...trap }));
  const mqtt = await listening(mqttBroker((message) => requests.add({ transport: 'mqtt', ...message })));
  const kafka = await listening(
    kafkaBroker((message) => requests.add({ transport: 'kafka', ...message })),
    kafkaPort,
  );
  const sensu = await listening(sensuClient((body) => requests.add({ transport: 'tcp', body })));
  const servers = [web, witness, mail, traps, mqtt, kafka, sensu];
  return {
    names: [
      ['@HTTP@', web.address],
      ['@SNMP@', traps.address],
      ['@MQTT@', mqtt.address],
      ['@KAFKA@', kafka.address],
      ['@SENSU@', sensu.address],
    ],
    mailPort: mail.port,
    witness: `http://${witness.address}`,
    close: () => Promise.all(servers.map((server) => server.close())),
  };
}

/** A fake Sensu socket, which accepts one JSON document per connection. */
function sensuClient(receive: (body: unknown) => void) {
  return createServer((socket) => {
    let text = '';
    socket.setEncoding('utf8').on('data', (chunk: string) => {
      text += chunk;
      const body = parsed(text);
      if (body === undefined) return;
      receive(body);
      socket.end('ok');
    });
  });
}

/** Standard headers that the HTTP client adds automatically. */
const uninteresting =
  /^(host|user-agent|content-length|accept-encoding|connection|transfer-encoding|accept-language|sec-fetch-mode|keep-alive)$/;

function requestOf({ method, path, headers, json, text }: Post): unknown {
  const isForm = headers['content-type']?.includes('x-www-form-urlencoded') === true;
  return {
    method,
    path,
    headers: Object.fromEntries(
      Object.entries(headers)
        .filter(([name]) => !uninteresting.test(name))
        .toSorted(([a], [b]) => (a < b ? -1 : 1)),
    ),
    body: isForm ? Object.fromEntries(new URLSearchParams(text)) : (json ?? text),
  };
}

async function play(unfilled: HandlerRecording, servers: Servers): Promise<Outcome> {
  const id = newId();
  const [requests, events] = [new Arrivals<unknown>(), new Arrivals<unknown>()];
  const standIns = await openStandIns(unfilled, servers.kafkaPort, requests, events);
  const names: Names = [...standIns.names, ['@CASE@', id]];
  // The mail server's port must be a number in JSON, so the quotes around its placeholder are removed too.
  const { events: wantedEvents, requests: wantedRequests, ...given } = unfilled;
  const withPort: typeof given = JSON.parse(JSON.stringify(given).replaceAll('"@SMTP@"', `${standIns.mailPort}`));
  const recording = fillAll(withPort, names);
  const { settleMs } = recording;
  const isSetByFile = ({ section }: ConfigChange) => section === 'kafka' && servers.kafkaPort !== undefined;
  const config = (recording.config ?? []).filter((change) => !isSetByFile(change));
  try {
    for (const change of config) await configure(servers, change);
    const answer = recording.via === 'test' ? await testService(servers, recording) : undefined;
    if (recording.via !== 'test') await raiseAlerts(servers, recording, id, standIns.witness);
    await events.settle(settleMs ?? quietMs, wantedEvents?.length);
    // If no requests are expected, pass no count, so that `settle` waits the full time for any unexpected ones.
    await requests.settle(settleMs ?? quietMs, wantedRequests?.length || undefined);
    const seen = { ...(answer === undefined ? { events: events.all } : { answer }), requests: requests.all };
    const address = new RegExp(`https?://[^/":]*:${new URL(servers.url).port}\\b`, 'g');
    return JSON.parse(JSON.stringify(blankAll(seen, names)).replaceAll(address, '@SERVER@'));
  } finally {
    for (const change of config.toReversed()) await takeBack(servers, change);
    await removeRemnants(servers.url, id);
    await standIns.close();
  }
}

async function configure({ url }: Servers, { section, element = '', set, add }: ConfigChange): Promise<void> {
  const path = `/kapacitor/v1/config/${section}${add === undefined ? `/${element}` : ''}`;
  accepted(await exchange(url, { method: 'POST', path, json: add === undefined ? { set } : { add } }));
}

async function takeBack({ url }: Servers, { section, element = '', set = {}, add }: ConfigChange): Promise<void> {
  const path = `/kapacitor/v1/config/${section}${add === undefined ? `/${element}` : ''}`;
  await exchange(url, {
    method: 'POST',
    path,
    json: add === undefined ? { delete: Object.keys(set) } : { remove: [element] },
  });
}

async function testService(
  { url }: Servers,
  { kind, service = kind, options = {} }: HandlerRecording,
): Promise<Outcome['answer']> {
  const { status, json } = await exchange(url, {
    method: 'POST',
    path: `/kapacitor/v1/service-tests/${service}`,
    json: options,
  });
  const success = isObject(json) ? json['success'] : undefined;
  return { status, ...(success === undefined ? {} : { success }) };
}

/**
 * Defines a task that sends alerts to a topic, then writes the points. The topic gets two handlers: the handler under
 * test, and a second handler that records the alerts.
 */
async function raiseAlerts({ url }: Servers, recording: HandlerRecording, id: string, witness: string): Promise<void> {
  const { via, kind, options = {}, properties = [], task = usualTask, points = [] } = recording;
  const post = async (path: string, json: unknown) =>
    accepted(await exchange(url, { method: 'POST', path: `/kapacitor/v1${path}`, json }));
  const topic = `t-${id}`;
  await post(`/alerts/topics/${topic}/handlers`, { id: 'witness', kind: 'post', options: { url: witness } });
  if (via === 'topic') await post(`/alerts/topics/${topic}/handlers`, { id: 'tested', kind, options });
  const script = [task, `.topic('${topic}')`, ...properties].join('\n        ');
  await post('/tasks', { id, type: 'stream', dbrps: [{ db: 'db', rp: 'rp' }], script, status: 'enabled' });
  const path = '/kapacitor/v1/write?db=db&rp=rp&precision=ns';
  accepted(await exchange(url, { method: 'POST', path, body: points.join('\n') }));
}

function accepted({ status, text }: Answer): void {
  if (status >= 300) throw new Error(`the server refused with ${status}: ${text}`);
}
