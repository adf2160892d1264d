/** Plays recorded calls to the HTTP API. */
import { createHmac } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { isObject } from '../../../member/base/values/shape.ts';
import { recorded } from './api-expectation.ts';
import type { ApiRecording, ApiStep, LogSession, Seen } from './api-recording.ts';
import { Arrivals, patienceMs } from './arrivals.ts';
import { comesTrue } from './comes-true.ts';
import { difference, missingInOrder, shown } from './difference.ts';
import { exchange, open, parsed, type Answer, type Call } from './exchange.ts';
import { openInbox } from './inbox.ts';
import { fill, fillAll, newId, type Names } from './placeholders.ts';
import { removeRemnants } from './remnants.ts';
import type { Player, Servers } from './servers.ts';
import { logLine, withoutTimings, type LogLine } from './shapes.ts';

export const apiPlayer: Player<ApiRecording> = {
  needs: ({ needs = [] }) => needs,

  async check(recording, servers) {
    for await (const { step, seen, names, label } of play(recording, servers)) {
      const why = compare(step, seen, names);
      if (why !== null) return `${label}: ${why}`;
    }
    return null;
  },

  async record(recording, servers) {
    const runs = [await all(play(recording, servers)), await all(play(recording, servers))] as const;
    for (const { step, seen, names, label } of runs.flat()) {
      const why = oddLine(step, seen, names);
      if (why !== null) throw new Error(`${label}: ${why}`);
    }
    return {
      ...recording,
      steps: runs[0].map((first, index) => recorded(first.step, first, runs[1][index] ?? first, usualHeaders)),
    };
  },
};

async function all<T>(items: AsyncIterable<T>): Promise<readonly T[]> {
  const list: T[] = [];
  for await (const item of items) list.push(item);
  return list;
}

interface Played {
  readonly step: ApiStep;
  readonly seen: Seen;
  readonly names: Names;
  readonly label: string;
}

interface Stage {
  readonly servers: Servers;
  readonly posts: Arrivals<{ readonly label: string; readonly body: unknown }>;
  /** Placeholders, such as `@INFLUX@`, and their values. A step can save a value here for later steps to use. */
  readonly names: (readonly [string, string])[];
}

async function* play(recording: ApiRecording, servers: Servers): AsyncGenerator<Played> {
  const id = newId();
  const posts: Stage['posts'] = new Arrivals();
  const inbox = await openInbox(({ path, json, text }) => {
    posts.add({ label: path.split(/[/?]/)[1] ?? '', body: json ?? { raw: text } });
    return {};
  });
  const names: Stage['names'] = [
    ['@OUT@', `http://${inbox.address}`],
    ['@ID@', id],
    ['@URL@', servers.url],
  ];
  if (servers.influx !== null) names.push(['@INFLUX@', servers.influx]);
  const stage: Stage = { servers, posts, names };
  try {
    for (const [index, step] of recording.steps.entries()) {
      const label = `step ${index + 1} ${step.method ?? ''} ${step.path ?? step.stream?.path ?? step.collect?.label ?? ''}`;
      yield { step, seen: await playStep(stage, step), names, label };
    }
  } finally {
    for (const step of recording.cleanup ?? []) await playStep(stage, step);
    await removeRemnants(servers.url, id);
    await inbox.close();
  }
}

async function playStep(stage: Stage, step: ApiStep): Promise<Seen> {
  if (step.sleep !== undefined) await delay(step.sleep);
  if (step.collect !== undefined) return await collect(stage, step.collect);
  if (step.stream !== undefined) return await listen(stage, step, step.stream);
  if (step.path === undefined) return {};
  const call = filled({ ...step, path: step.path }, stage);
  const base = baseOf(stage.servers, step.target);
  let answer = await exchange(base, call);
  if (step.poll !== undefined) {
    const wanted = Object.entries(step.poll).map(([path, pattern]) => [path, new RegExp(`^(?:${pattern})$`)] as const);
    const holds = () =>
      wanted.every(([path, pattern]) =>
        pattern.test(String(path === 'status:' ? answer.status : at(answer.json, path))),
      );
    await comesTrue(
      async () => holds() || ((answer = await exchange(base, call)), holds()),
      Math.max(step.pollMs ?? 0, patienceMs),
    );
  }
  for (const [name, path] of Object.entries(step.save ?? {})) {
    const value = path.startsWith('header:') ? answer.headers[path.slice('header:'.length)] : at(answer.json, path);
    stage.names.push([`@${name}@`, String(value)]);
  }
  return seenOf(step, answer);
}

function baseOf({ url, influx, auth }: Servers, target: ApiStep['target']): string {
  const base = target === undefined ? url : target === 'influx' ? influx : auth?.url;
  if (base === null || base === undefined) throw new Error(`there is no server for ${target}`);
  return base;
}

/** Returns the request with all placeholders replaced, including `@JWT:claims:algorithm:secret@`. */
function filled(call: Call, { names, servers }: Pick<Stage, 'names' | 'servers'>): Call {
  const { path, headers = {}, ...rest } = fillAll(call, names);
  const signed = (text: string): string =>
    text.replaceAll(
      /@JWT:([^:@]*)(?::([^:@]*))?(?::([^:@]*))?@/g,
      (_, claims: string, algorithm?: string, secret?: string) =>
        webToken(claims, algorithm || 'HS256', secret || (servers.auth?.secret ?? '')),
    );
  return {
    ...rest,
    path: signed(path).replaceAll('[', '%5B').replaceAll(']', '%5D'),
    headers: Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, signed(value)])),
  };
}

/** Builds a JSON Web Token. A claim value with a sign is in seconds from now: `exp=+600` expires in ten minutes. */
function webToken(claims: string, algorithm: string, secret: string): string {
  const nowSeconds = Math.floor(Date.now() / 1000);
  const pairs = claims
    .split(',')
    .filter(Boolean)
    .map((claim) => claim.split('=', 2));
  const body = pairs.map(
    ([name = '', value = '']) => [name, /^[+-]\d+$/.test(value) ? nowSeconds + Number(value) : value] as const,
  );
  const encoded = (value: unknown): string => Buffer.from(JSON.stringify(value)).toString('base64url');
  const signed = `${encoded({ alg: algorithm, typ: 'JWT' })}.${encoded(Object.fromEntries(body))}`;
  const signature =
    algorithm === 'none' ? '' : createHmac(algorithm.replace('HS', 'sha'), secret).update(signed).digest('base64url');
  return `${signed}.${signature}`;
}

async function collect(
  { posts }: Stage,
  { label, count, ms = patienceMs }: NonNullable<ApiStep['collect']>,
): Promise<Seen> {
  const mine = () => posts.all.filter((post) => post.label === label).map(({ body }) => body);
  await comesTrue(() => mine().length >= count, ms);
  await posts.settle(150);
  return { posts: mine() };
}

async function listen(stage: Stage, step: ApiStep, session: LogSession): Promise<Seen> {
  const { path, headers = {}, target, during = [], ms = 800, where = {}, keys } = fillAll(session, stage.names);
  let text = '';
  let answer: Pick<Answer, 'status' | 'headers'> = { status: 0, headers: {} };
  const opening = open(baseOf(stage.servers, target), { path, headers }).then(({ response, request }) => {
    answer = { status: response.statusCode ?? 0, headers: response.headers };
    response.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
    response.on('error', () => request.destroy());
    return request;
  });
  // Kapacitor 1.5.4 sends no response headers until it has a log line to stream, so wait at most a second for them.
  await Promise.race([opening, delay(1000)]);
  const seen: Seen[] = [];
  for (const each of during) seen.push(await playStep(stage, each));
  const isJson = () => String(answer.headers['content-type']).includes('json');
  const lines = () =>
    text
      .split('\n')
      .slice(0, -1)
      .filter(Boolean)
      .map((line): LogLine => (isJson() ? ((parsed(line) as LogLine | undefined) ?? { raw: line }) : logLine(line)));
  const chosen = () =>
    lines()
      .filter((line) => Object.entries(where).every(([key, value]) => line[key] === value))
      .map((line) => Object.fromEntries(keys.filter((key) => key in line).map((key) => [key, line[key]])));
  const wanted = step.expect?.lines === undefined ? undefined : fillAll(step.expect.lines, stage.names);
  await (wanted === undefined ? delay(ms) : comesTrue(() => missingInOrder(wanted, chosen()) === null, patienceMs));
  (await opening).destroy();
  return { status: answer.status, headers: shownHeaders(answer), during: seen, all: lines(), lines: chosen() };
}

const comparedHeaders =
  /^(content-(type|encoding|disposition)|location|request-id|x-kapacitor-version|access-control-allow-(origin|methods|headers))$/;

function shownHeaders({ headers }: Pick<Answer, 'headers'>): Readonly<Record<string, string>> {
  const compared = Object.entries(headers).filter(([name]) => comparedHeaders.test(name));
  return Object.fromEntries(compared.map(([name, value]) => [name, String(value)]));
}

function seenOf(step: ApiStep, answer: Answer): Seen {
  const seen = { status: answer.status, headers: shownHeaders(answer) };
  if (step.method === 'HEAD') return seen;
  if (step.binary === true) {
    const length = Number(answer.headers['content-length'] ?? answer.raw.length);
    return { ...seen, bytes: answer.raw.length > 0 && answer.raw.length === length };
  }
  if (typeof answer.json !== 'object') return answer.text === '' ? seen : { ...seen, text: answer.text };
  const json = withoutDotTimings(answer.json);
  return {
    ...seen,
    json: step.pick === undefined ? json : Object.fromEntries(step.pick.map((path) => [path, picked(json, path)])),
  };
}

function withoutDotTimings(json: unknown): unknown {
  return JSON.parse(JSON.stringify(json), (key, value) =>
    key === 'dot' && typeof value === 'string' ? withoutTimings(value).trim() : value,
  );
}

/** The value at a dotted path. */
function at(value: unknown, path: string): unknown {
  return path
    .split('.')
    .filter(Boolean)
    .reduce<unknown>((inner, key) => (inner as Record<string, unknown> | null | undefined)?.[key], value);
}

/** The value at a dotted path. If the path contains `*`, returns all distinct matching values, sorted by their JSON. */
function picked(value: unknown, path: string): unknown {
  const [parent = '', rest] = path.split(/\.?\*\.?/);
  if (rest === undefined) return at(value, path);
  const values = Object.values(at(value, parent) ?? {}).map((each) => JSON.stringify(at(each, rest)));
  return [...new Set(values.filter((text) => text !== undefined))].sort().map((text) => JSON.parse(text));
}

/** The headers expected if a recording specifies none. */
const usualHeaders: Readonly<Record<string, string>> = {
  'content-type': 'application/json; charset=utf-8',
  'request-id': '@UUID@',
  'x-kapacitor-version': '@ANY@',
};

function compare(step: ApiStep, seen: Seen, names: Names): string | null {
  for (const [index, inner] of (step.stream?.during ?? []).entries()) {
    const why = compare(inner, seen.during?.[index] ?? {}, names);
    if (why !== null) return `during ${index + 1}: ${why}`;
  }
  return compareAnswer(step, seen, names) ?? oddLine(step, seen, names);
}

function compareAnswer(step: ApiStep, seen: Seen, names: Names): string | null {
  if (step.expect === undefined) return null;
  const want = fillAll(step.expect, names);
  if (want.posts !== undefined) return difference(want.posts, seen.posts, { isUnordered: () => true });
  if (want.status !== seen.status)
    return `want status ${want.status}, got ${seen.status} ${shown(seen.json ?? seen.text)}`;
  if (step.target !== 'influx') {
    const headers = Object.entries({ ...usualHeaders, ...want.headers }).filter(([, value]) => value !== null);
    const why = difference(Object.fromEntries(headers), seen.headers, { allowsMore: () => true }, 'headers');
    if (why !== null) return why;
  }
  if (want.lines !== undefined) return missingInOrder(want.lines, seen.lines ?? []);
  if (want.bytes !== undefined)
    return seen.bytes === want.bytes ? null : 'the body is empty, or not as long as its header says';
  const leeway = { isUnordered: () => step.unordered === true, allowsMore: () => step.subset === true };
  if (want.json !== undefined) return difference(want.json, seen.json, leeway);
  const { text, json } = seen;
  if (want.text !== undefined)
    return difference(want.text, text ?? (isObject(json) ? json['error'] : json), {}, 'text');
  return text === undefined && json === undefined ? null : `want an empty body, got ${shown(text ?? json)}`;
}

function oddLine({ stream }: ApiStep, { all: lines = [] }: Seen, names: Names): string | null {
  for (const [key, pattern] of Object.entries(stream?.every ?? {})) {
    const expression = new RegExp(`^(?:${fill(pattern, names)})$`);
    const odd = lines.find((line) => !expression.test(String(line[key])));
    if (odd !== undefined) return `a log line does not have ${key}=${pattern}: ${shown(odd)}`;
  }
  return null;
}
