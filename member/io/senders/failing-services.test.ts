/**
 * Tests every alert service in the handler registry against failing receivers. New services are included automatically.
 */
import { createServer, type RequestListener } from 'node:http';
import { createServer as createTcpServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { HandlerSpec } from '../../alerts/model/event.ts';
import { utc } from '../../base/time/time-zone.ts';
import { criticalEvent as event } from '../testing/critical-event.ts';
import { loadConfig } from '../../config/config.ts';
import { HandlerRunner } from '../../handlers/handlers.ts';
import { alertServices } from '../../handlers/registry.ts';
import { freePorts } from '../testing/free-ports.ts';
import { createHandlerPorts, type OpenHandlerPorts } from './handler-ports.ts';
import { createHttpSender, type HttpSender } from './http-sender.ts';

const services = [...alertServices.values()].filter(({ name }) => name !== 'httppost');
/** The required options for each kind of handler. */
const needed: Readonly<Record<string, HandlerSpec['options']>> = {
  kafka: { cluster: 'name', topic: 't' },
  mqtt: { topic: 't' },
  snmptrap: { 'trap-oid': '1.3.6' },
};
/** Whether the sender can detect a failing receiver. It can't for SNMP traps, which are not acknowledged. */
const isHeard = (kind: string): boolean => kind !== 'snmptrap';

const isWebService = ({ kind, address }: { kind: string; address: readonly string[] }): boolean =>
  address.some((key) => key.endsWith('url')) && kind !== 'mqtt';

let sender: HttpSender;
let ports: OpenHandlerPorts;
const sockets = new Set<Socket>();
const servers: Server[] = [];

beforeEach(() => {
  sender = createHttpSender();
  ports = createHandlerPorts(sender);
});
afterEach(async () => {
  ports.close();
  sender.close();
  for (const socket of sockets) socket.destroy();
  for (const server of servers.splice(0)) await new Promise((resolve) => server.close(resolve));
});

async function listening(server: Server): Promise<number> {
  servers.push(server);
  server.on('connection', (socket: Socket) => {
    sockets.add(socket.on('error', () => socket.destroy()).on('close', () => sockets.delete(socket)));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return (server.address() as AddressInfo).port;
}

/** Creates a handler runner in which all services use the given port, and each has its own secrets. */
function runnerFor(port: number): HandlerRunner {
  const lines = services.flatMap(({ kind, name, section, address }) => {
    const options = Object.entries(section.fields).flatMap(([key, field]) => {
      if (key === 'enabled' || key === 'default') return [`${key} = true`];
      if (key === 'port') return [`port = ${port}`];
      if (key === 'host') return ['host = "127.0.0.1"'];
      if (key === section.elementKey) return [`${key} = "name"`];
      if (key === 'from' || key === 'to') return [key === 'to' ? 'to = ["a@b"]' : 'from = "a@b"'];
      const where = `127.0.0.1:${port}`;
      if (address.includes(key) && field.kind === 'strings') return [`${key} = ["${where}"]`];
      if (key === 'addr') return [`addr = "${where}"`];
      if (address.includes(key) && key.endsWith('url'))
        return [`${key} = "${kind === 'mqtt' ? 'tcp' : 'http'}://${where}/${secretOf(key)}"`];
      if (key === 'app-key') return ['app-key = "app"'];
      // It would replace the password. `mail-oauth.test.ts` tries that login.
      if (key === 'oauth-client-secret') return [];
      return field.secret ? [`${key} = "${secretOf(key)}"`] : [];
    });
    return [section.repeats ? `[[${name}]]` : `[${name}]`, ...options];
  });
  const file = ['data_dir = "/data"', ...lines].join('\n');
  const loaded = loadConfig({ file, dataDirWithoutFile: '/data', environment: {}, flags: {} });
  if (!loaded.ok) throw new Error(loaded.error);
  const { config } = loaded.value;
  return new HandlerRunner(ports, { config, endpoints: [], apiUrl: '', memberId: null, zone: utc, inbox: null });
}

const secretOf = (key: string): string => `hush-${key}`;

function failureOf(runner: HandlerRunner, kind: string, limitMs: number) {
  return runner.run({ id: 'h', topic: 't', kind, options: needed[kind] ?? {}, match: '' }, event, limitMs);
}

async function attempt(runner: HandlerRunner, kind: string, limitMs: number): Promise<string | null> {
  return (await failureOf(runner, kind, limitMs))?.message ?? null;
}

/**
 * A receiver that always responds over HTTP. To a sender that uses another protocol, such as SMTP, the response is
 * garbage.
 */
const answering =
  (status: number, body: string): RequestListener =>
  (request, response) =>
    void request.resume().on('end', () => response.writeHead(status).end(body));

describe.each(services)('$kind', ({ kind, name, section, address }) => {
  const secrets = Object.keys(section.fields).filter((key) => section.fields[key]?.secret);
  const isWeb = isWebService({ kind, address });

  /** Checks an error message: it must contain the given substring, be short, and reveal no secrets. */
  const faults = (problem: string | null, part: string): readonly string[] => {
    if (!isHeard(kind)) return problem === null ? [] : [`told of a trap: ${problem}`];
    if (problem === null) return ['not told at all'];
    return [
      ...(problem.includes(part) ? [] : [`no ${part} in: ${problem}`]),
      ...(problem.length < 1_100 ? [] : [`${problem.length} characters`]),
      ...secrets.filter((key) => problem.includes(secretOf(key))).map((key) => `tells ${key}`),
    ];
  };

  test('if a receiver is down, says which options contain its address', async () => {
    const [port = 0] = await freePorts(1);
    const problem = await attempt(runnerFor(port), kind, 5_000);
    expect(faults(problem, `check ${address.join(' and ')} in [${name}]`)).toEqual([]);
    expect(faults(problem, 'ECONNREFUSED')).toEqual([]);
  });

  test('if a receiver hangs, ends in time and delays nobody else', async () => {
    const port = await listening(createTcpServer());
    const good = await listening(createServer(answering(200, '{}')));
    const order: string[] = [];
    const hanging = attempt(runnerFor(port), kind, 400).then((problem) => {
      order.push('hanging');
      return problem;
    });
    const other = attempt(runnerFor(good), 'slack', 20_000).then(() => order.push('other'));
    expect(faults(await hanging, 'time')).toEqual([]);
    await other;
    expect(order.indexOf('other') < order.indexOf('hanging') || !isHeard(kind)).toBe(true);
  });

  test('for wrong credentials, says so without repeating them', async () => {
    const port = await listening(
      createServer(answering(401, JSON.stringify({ error: `no ${secrets.map(secretOf).join()}` }))),
    );
    const problem = await attempt(runnerFor(port), kind, 400);
    expect(faults(problem, isWeb ? `${kind} answered with status 401: no ` : kind)).toEqual([]);
    expect(faults(problem, isWeb ? `in [${name}] of the configuration` : kind)).toEqual([]);
  });

  test.each([
    ['a short answer', 'broken'],
    ['an answer of 10 MB', 'x'.repeat(10_000_000)],
  ])('status 500 with %s', async (_, body) => {
    const port = await listening(createServer(answering(500, body)));
    const problem = await attempt(runnerFor(port), kind, isWeb ? 20_000 : 400);
    expect(faults(problem, isWeb ? 'answered with status 500: ' : kind)).toEqual([]);
  });
});

test.each(services.filter(isWebService))('$kind says which failures are worth a retry, and when', async ({ kind }) => {
  const answers: [number, Record<string, string>][] = [
    [503, {}],
    [408, {}],
    [429, { 'Retry-After': '7' }],
    [503, { Date: 'Sat, 26 Dec 2026 10:00:00 GMT', 'Retry-After': 'Sat, 26 Dec 2026 10:02:00 GMT' }],
    [403, {}],
    [400, { 'Retry-After': '7' }],
  ];
  const next = answers.values();
  const server = createServer((request, response) => {
    const [status, headers] = next.next().value ?? [];
    request.resume().on('end', () => response.writeHead(status ?? 200, headers).end());
  });
  const runner = runnerFor(await listening(server));
  const seen = [];
  for (const _ of answers) seen.push(await failureOf(runner, kind, 20_000));
  expect(seen.map((failure) => [failure?.kind, failure?.retryAfterMs])).toEqual([
    ['unavailable', kind === 'pushover' ? 5_000 : undefined],
    ['unavailable', undefined],
    ['throttled', 7_000],
    ['unavailable', 120_000],
    [kind === 'pagerduty' ? 'throttled' : 'sender-refused', undefined],
    ['refused', undefined],
  ]);
});

test.each(services.filter(isWebService))(
  '$kind gives its secrets to no server that it is redirected to',
  async ({ kind }) => {
    let seen = '';
    const other = createServer((request, response) => {
      seen += JSON.stringify([request.url, request.headers]);
      request.on('data', (piece) => (seen += piece)).on('end', () => response.end('{}'));
    });
    const location = `http://127.0.0.1:${await listening(other)}/`;
    const first = createServer(
      (request, response) => void request.resume().on('end', () => response.writeHead(307, { location }).end()),
    );
    await attempt(runnerFor(await listening(first)), kind, 20_000);
    expect(seen).not.toContain('hush-');
  },
);
