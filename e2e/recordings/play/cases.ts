/** Runs a TICKscript on a server and compares all of its output with the recorded output. */
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { isObject } from '../../../member/base/values/shape.ts';
import { tempFolder } from '../../fixtures/temp-folder.ts';
import { Arrivals } from './arrivals.ts';
import type { CaseRecording, CaseStep, Dbrp, Outcome, Refusal, TaskOutcome } from './case-recording.ts';
import { comesTrue } from './comes-true.ts';
import { anyUuid, difference } from './difference.ts';
import { exchange, parsed, type Answer } from './exchange.ts';
import { openInbox } from './inbox.ts';
import { listening } from './listening.ts';
import { blankAll, fillAll, newId, type Names } from './placeholders.ts';
import { removeRemnants } from './remnants.ts';
import type { Player, Servers } from './servers.ts';
import { withoutTimings } from './shapes.ts';

const quietMs = 400;
const replayLimitMs = 20_000;
/** A `holtWinters` fit runs in short turns, and takes many seconds on a busy machine. */
const resultLimitMs = 90_000;

export const casePlayer: Player<CaseRecording> = {
  needsUnix: (recording) => /\/bin\/sh|"mode":true/.test(JSON.stringify(recording)),
  needs: ({ replay, influx }) => (replay === undefined && influx === undefined ? [] : ['influx']),
  // On a busy machine, an aggregate's short interval can end between the events of one write.
  isRealTime: ({ wallClock = false, handlers = [] }) =>
    wallClock || JSON.stringify(handlers).includes('"kind":"aggregate"'),

  async check(recording, servers) {
    const { expected = {}, unordered = false, wallClock = false } = recording;
    const wanted = wallClock ? withoutRealTime(expected) : expected;
    const differs = (outcome: Outcome) => compare(wanted, outcome, unordered);
    return differs(await play(recording, servers, (outcome) => differs(outcome) === null));
  },

  /** Runs the case three times. If the output order differs between the runs, the recording is marked as unordered. */
  async record({ expected: _expected, ...recording }, servers) {
    const runs = [
      await play(recording, servers),
      await play(recording, servers),
      await play(recording, servers),
    ] as const;
    const [expected, ...again] = runs;
    const unordered = recording.unordered === true || again.some((run) => compare(expected, run, false) !== null);
    const unstable = again.map((run) => compare(expected, run, true)).find((why) => why !== null);
    if (unstable !== undefined) throw new Error(`two runs differ: ${unstable}`);
    const { given, ...spec } = recording;
    return { ...spec, ...(unordered ? { unordered } : {}), given, expected };
  },
};

function compare(want: Outcome, got: Outcome, isUnordered: boolean): string | null {
  const free = /\.(posts\.[^.[]*|series)$/;
  return difference(withoutWording(want), withoutWording(got), {
    isUnordered: (path) => isUnordered && free.test(path),
  });
}

/** Removes the error messages from an outcome. Servers may word them differently, so only the status must match. */
function withoutWording(outcome: Outcome): unknown {
  const refusals = ['defineError', 'replayError', 'writeError', 'templateError', 'templateUpdateError', 'taskError'];
  return JSON.parse(JSON.stringify(outcome), (key, value) => {
    if (refusals.includes(key)) return value.status ?? true;
    if (key === 'taskErrors')
      return Object.fromEntries(Object.entries<Refusal>(value).map(([id, { status }]) => [id, status]));
    if (key === 'steps') return value.map(({ body, ...step }: Step) => (step.status >= 400 ? step : { ...step, body }));
    if (key === 'handlerErrors') return value.map(({ status }: Refusal) => status);
    return value;
  });
}

type Step = NonNullable<Outcome['steps']>[number];

interface Post {
  readonly label: string;
  readonly body: unknown;
}

/** The resources opened by one run of a case. The placeholders in `recording` have been replaced. */
interface Stage {
  readonly recording: CaseRecording;
  readonly id: string;
  readonly folder: string;
  readonly servers: Servers;
  readonly posts: Arrivals<Post>;
  readonly streams: Arrivals<string>;
  readonly mark: (mark: string) => void;
}

/**
 * Plays one case, and polls its outcome until `isEnough` returns true, because results may be delayed on a busy
 * machine.
 */
async function play(
  unfilled: CaseRecording,
  servers: Servers,
  isEnough = (_outcome: Outcome) => true,
): Promise<Outcome> {
  const id = newId();
  const root = tempFolder('recorded-case-');
  const posts = new Arrivals<Post>();
  const streams = new Arrivals<string>();
  let mark = '';
  const headers = unfilled.headers?.map((name) => name.toLowerCase());
  const inbox = await openInbox((post) => {
    const { pathname, searchParams } = new URL(post.path, 'http://inbox');
    const label = pathname.slice(1).split('/', 1)[0] ?? '';
    const body = post.json ?? { raw: post.text };
    const kept =
      headers === undefined
        ? body
        : { headers: Object.fromEntries(headers.map((name) => [name, post.headers[name] ?? null])), body };
    posts.add({ label: mark === '' ? label : `${mark}/${label}`, body: kept });
    return { status: Number(searchParams.get('status') ?? 200), delayMs: Number(searchParams.get('delay') ?? 0) };
  });
  const tcp = await listening(
    createServer((socket) => {
      let text = '';
      socket.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
      socket.on('close', () => streams.add(text));
    }),
  );
  const names: Names = [
    ['@OUT@', `http://${inbox.address}`],
    ['@OUT@', encodeURIComponent(`http://${inbox.address}`)],
    ['@TCP@', tcp.address],
    ['@DIR@', `${root}/out`],
    ['@CASEDIR@', `${root}/case`],
    ['@CASE@', id],
  ];
  const { expected, ...given } = unfilled;
  const recording = { ...fillAll(given, names), ...(expected === undefined ? {} : { expected }) };
  const stage: Stage = {
    recording,
    id,
    folder: join(root, 'out'),
    servers,
    posts,
    streams,
    mark: (next) => (mark = next),
  };
  try {
    writeFiles(join(root, 'case'), recording.given);
    mkdirSync(stage.folder);
    const done: Outcome = {};
    const isFed = (await prepare(stage, done)) && (await feed(stage, done));
    const isWallClock = recording.wallClock === true;
    const look = async () => comparable(blankAll(isFed ? await observe(stage, done) : done, names), isWallClock);
    let outcome = await look();
    if (isFed) await comesTrue(async () => isEnough(outcome) || isEnough((outcome = await look())), resultLimitMs);
    return outcome;
  } finally {
    await clear(stage);
    await Promise.all([inbox.close(), tcp.close()]);
    rmSync(root, { recursive: true, force: true });
  }
}

function writeFiles(folder: string, files: CaseRecording['given']): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}

function api({ servers }: Stage, method: string, path: string, body?: unknown): Promise<Answer> {
  return exchange(servers.url, {
    method,
    path: `/kapacitor/v1${path}`,
    ...(body === undefined ? {} : typeof body === 'string' ? { body } : { json: body }),
  });
}

/** Defines the task and its templates. Returns false if the server rejected them. */
async function prepare(stage: Stage, outcome: Outcome): Promise<boolean> {
  const { recording, id } = stage;
  const { type, given, vars, dbrps = [{ db: 'db', rp: 'rp' }] } = recording;
  const script = given['task.tick'] ?? '';
  for (const { topic, handler } of recording.handlers ?? []) {
    const answer = await api(stage, 'POST', `/alerts/topics/${encodeURIComponent(topic)}/handlers`, handler);
    if (answer.status >= 300) (outcome.handlerErrors ??= []).push({ status: answer.status, json: content(answer) });
  }
  await fillInflux(stage);
  if (recording.template === true) {
    const answer = await api(stage, 'POST', '/templates', { id: `${id}t`, type, script });
    if (isRefused(answer, outcome, 'templateError')) return false;
    outcome.templateVars = field(answer, 'vars');
  }
  const source = recording.template === true ? { 'template-id': `${id}t` } : { script };
  const status = recording.replay === undefined ? 'enabled' : 'disabled';
  const defined = await api(stage, 'POST', '/tasks', { id, type, dbrps, ...source, vars, status });
  if (isRefused(defined, outcome, 'defineError')) return false;
  for (const task of recording.tasks ?? []) {
    const definition = {
      id: `${id}-${task.id}`,
      type: task.type ?? type,
      dbrps: task.dbrps ?? dbrps,
      script: given[task.script],
    };
    const answer = await api(stage, 'POST', '/tasks', { ...definition, status: 'enabled' });
    if (answer.status >= 300) (outcome.taskErrors ??= {})[task.id] = refusal(answer);
  }
  const next = given['template2.tick'];
  if (next !== undefined) {
    const answer = await api(stage, 'PATCH', `/templates/${id}t`, { script: next });
    if (!isRefused(answer, outcome, 'templateUpdateError')) outcome.templateVars = field(answer, 'vars');
  }
  return true;
}

async function fillInflux({ recording, servers }: Stage): Promise<void> {
  const database = databaseOf(recording);
  if (database === undefined || servers.influx === null) return;
  const { db, rp, create = true } = database;
  await influxQuery(servers.influx, `DROP DATABASE "${db}"`);
  if (create) await influxQuery(servers.influx, `CREATE DATABASE "${db}" WITH DURATION INF NAME "${rp}"`);
  const lines = recording.given['influx.lp'];
  if (lines === undefined) return;
  const { status, text } = await exchange(servers.influx, {
    method: 'POST',
    path: `/write?db=${db}&rp=${rp}&precision=ns`,
    body: lines,
  });
  if (status !== 204) throw new Error(`InfluxDB refused influx.lp with ${status}: ${text}`);
}

function databaseOf({ influx, replay, dbrps }: CaseRecording): CaseRecording['influx'] {
  return influx ?? (replay === undefined ? undefined : dbrps?.[0]);
}

async function influxQuery(influx: string, q: string, db = ''): Promise<unknown> {
  return (await exchange(influx, { method: 'POST', path: `/query?db=${db}`, form: { q } })).json;
}

/** Plays the input and the subsequent steps. Returns false if the server rejected the replay. */
async function feed(stage: Stage, outcome: Outcome): Promise<boolean> {
  const { recording } = stage;
  const { replay, dbrps = [{ db: 'db', rp: 'rp' }], waitMs } = recording;
  const [first] = dbrps;
  if (replay !== undefined) {
    if (!(await playReplay(stage, replay, outcome))) return false;
  } else {
    for (const target of recording.writes ?? (first === undefined ? [] : [{ ...first, file: 'input.lp' }])) {
      const lines = recording.given[target.file];
      if (lines !== undefined) isRefused(await write(stage, target, lines), outcome, 'writeError');
    }
  }
  const { steps = [] } = recording;
  const lastWrite = steps.findLastIndex((step) => step.write !== undefined);
  if (waitMs !== undefined) await delay(waitMs);
  else await (lastWrite < 0 ? settleLast(stage) : stage.posts.settle(recording.settleMs ?? quietMs));
  for (const [index, step] of steps.entries()) {
    await playStep(stage, step, first, outcome);
    if (step.write !== undefined)
      await (index === lastWrite ? settleLast(stage) : stage.posts.settle(recording.settleMs ?? quietMs));
  }
  return true;
}

async function playReplay(
  stage: Stage,
  { start, stop }: { readonly start: string; readonly stop: string },
  outcome: Outcome,
): Promise<boolean> {
  const id = `${stage.id}r`;
  const asked = await api(stage, 'POST', '/replays/batch', {
    id,
    task: stage.id,
    start,
    stop,
    'recording-time': true,
    clock: 'fast',
  });
  if (isRefused(asked, outcome, 'replayError')) return false;
  let replay = asked;
  const hasEnded = async () => field((replay = await api(stage, 'GET', `/replays/${id}`)), 'status') !== 'running';
  await comesTrue(hasEnded, replayLimitMs);
  outcome.replayStatus = field(replay, 'status');
  const error = field(replay, 'error');
  if (error !== undefined && error !== '') outcome.replayError = error;
  return true;
}

function write(stage: Stage, { db, rp }: Dbrp, lines: string): Promise<Answer> {
  return api(stage, 'POST', `/write?db=${encodeURIComponent(db)}&rp=${encodeURIComponent(rp)}&precision=ns`, lines);
}

/**
 * Waits until nothing more arrives. Normally the wait ends soon after the expected number of posts has arrived. That
 * shortcut is not used if the case also writes files, depends on real time, or sets `settleMs`.
 */
async function settleLast({ recording, posts, streams }: Stage): Promise<void> {
  const { expected, settleMs, wallClock = false, files } = recording;
  const isCounted = expected !== undefined && settleMs === undefined && !wallClock && files === undefined;
  await posts.settle(settleMs ?? quietMs, isCounted ? Object.values(expected.posts ?? {}).flat().length : undefined);
  if (recording.tcp === true) await streams.settle(quietMs, expected?.tcp?.length);
}

async function playStep(stage: Stage, step: CaseStep, target: Dbrp | undefined, outcome: Outcome): Promise<void> {
  if (step.request !== undefined) {
    const { method = 'GET', path, body } = step.request;
    const answer = await api(stage, method, path, body);
    const seen = { request: `${method} ${path}`, status: answer.status };
    (outcome.steps ??= []).push(step.statusOnly === true ? seen : { ...seen, body: withSortedEvents(content(answer)) });
  }
  if (step.write !== undefined && target !== undefined) {
    const { status, text } = await write(stage, target, stage.recording.given[step.write] ?? '');
    if (status !== 204) throw new Error(`${step.write} was refused with ${status}: ${text}`);
  }
  if (step.wait !== undefined) await stage.posts.settle(step.wait);
  if (step.mark !== undefined) stage.mark(step.mark);
}

/** Reads the results from the member and from the fake services. */
async function observe(stage: Stage, done: Outcome): Promise<Outcome> {
  const { recording, id } = stage;
  const outcome = { ...done };
  for (const name of recording.httpOut ?? []) {
    (outcome.httpOut ??= {})[name] = content(await api(stage, 'GET', `/tasks/${id}/${name}`));
  }
  for (const topic of recording.topics ?? []) {
    const answer = await api(stage, 'GET', `/alerts/topics/${encodeURIComponent(topic)}/events`);
    (outcome.topics ??= {})[topic] = answer.status === 200 ? eventsOf(answer) : content(answer);
  }
  const task = await api(stage, 'GET', `/tasks/${id}?script-format=formatted`);
  outcome.formatted = field(task, 'script');
  if (recording.dbrps?.length === 0) outcome.dbrps = field(task, 'dbrps');
  if (recording.vars !== undefined) outcome.vars = field(task, 'vars');
  Object.assign(outcome, taskOutcome(task));
  if (recording.template === true) outcome.taskVars = field(task, 'vars');
  if (recording.replay === undefined) outcome.errors = errorsOf(task);
  for (const further of recording.tasks ?? []) {
    (outcome.tasks ??= {})[further.id] = taskOutcome(await api(stage, 'GET', `/tasks/${id}-${further.id}`));
  }
  outcome.posts = {};
  for (const { label, body } of stage.posts.all) (outcome.posts[label] ??= []).push(body);
  for (const query of recording.readback ?? []) {
    const answer = await influxQuery(stage.servers.influx ?? '', query, databaseOf(recording)?.db);
    (outcome.influx ??= {})[query] = (answer as { readonly results?: unknown }).results;
  }
  if (recording.tcp === true) outcome.tcp = stage.streams.all.map((text) => text.split('\n').map(parsedLine));
  for (const file of recording.files ?? []) {
    const name = typeof file === 'string' ? file : file.name;
    (outcome.files ??= {})[name] = readLines(join(stage.folder, name), typeof file !== 'string');
  }
  return outcome;
}

function taskOutcome(task: Answer): TaskOutcome {
  const { dot, executing, error } = (task.json ?? {}) as Partial<Readonly<Record<string, unknown>>>;
  return {
    ...(typeof dot === 'string'
      ? {
          dot: withoutTimings(dot)
            .trim()
            .replace(/digraph \S+ \{/, 'digraph @CASE@ {'),
        }
      : {}),
    ...(executing === undefined ? {} : { executing }),
    ...(error === undefined || error === '' ? {} : { taskError: error }),
  };
}

function errorsOf(task: Answer): Record<string, number> {
  const stats = (field(task, 'stats') ?? {}) as {
    readonly 'node-stats'?: Readonly<Record<string, { readonly errors?: number }>>;
  };
  const counts = Object.entries(stats['node-stats'] ?? {}).map(([node, { errors = 0 }]) => [node, errors] as const);
  return Object.fromEntries(counts.filter(([, errors]) => errors > 0));
}

interface TopicEvent {
  readonly id: string;
  readonly state: unknown;
}

function eventsOf(answer: Answer): unknown {
  const { topic, events } = answer.json as { readonly topic: string; readonly events?: readonly TopicEvent[] | null };
  return { topic, events: byId((events ?? []).map(({ id, state }) => ({ id, state }))) };
}

function withSortedEvents(body: unknown): unknown {
  const { events } = (body ?? {}) as { readonly events?: unknown };
  return Array.isArray(events) ? { ...(body as object), events: byId(events) } : body;
}

/** Sorts events by ID, because their order is not guaranteed. */
function byId(events: readonly TopicEvent[]): readonly TopicEvent[] {
  return events.toSorted((a, b) => (a.id < b.id ? -1 : 1));
}

function readLines(path: string, withMode: boolean): unknown {
  if (!existsSync(path)) return null;
  const lines = readFileSync(path, 'utf8').split('\n').filter(Boolean).map(parsedLine);
  return withMode ? { mode: (statSync(path).mode & 0o777).toString(8), lines } : lines;
}

function parsedLine(line: string): unknown {
  return parsed(line) ?? line;
}

async function clear({ id, recording, servers }: Stage): Promise<void> {
  await removeRemnants(servers.url, id);
  const database = databaseOf(recording);
  if (database !== undefined && servers.influx !== null)
    await influxQuery(servers.influx, `DROP DATABASE "${database.db}"`);
}

/** Removes anything that varies between runs on the same server. */
function comparable(outcome: Outcome, isWallClock: boolean): Outcome {
  const text = JSON.stringify(outcome)
    .replaceAll(anyUuid, '@UUID@')
    // Mask the host name. The quotes around it may be plain, escaped for JSON, or escaped for HTML.
    .replaceAll(/(Hostname(?:&#34;|\\?")\s*:\s*(?:&#34;|\\?"))[^&"\\]*/g, '$1@HOSTNAME@');
  return isWallClock ? withoutRealTime(JSON.parse(text)) : JSON.parse(text);
}

/** Removes what depends on the moment when the player wrote or looked. An alert's details repeat its duration. */
function withoutRealTime(outcome: Outcome): Outcome {
  const text = JSON.stringify(outcome).replaceAll(/(&#34;Duration&#34;:)[1-9]\d*/g, '$1@DUR@');
  const present = /20[2-9]\d-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?(Z| (\+|&#43;)0000 UTC)/g;
  const { dot: _countsOn, ...rest }: Outcome = JSON.parse(text.replaceAll(present, '@NOW@'), (key, value) =>
    key === 'duration' ? '@DUR@' : value,
  );
  const distinct = (bodies: unknown[]) => [...new Map(bodies.map((body) => [JSON.stringify(body), body])).values()];
  return {
    ...rest,
    posts: Object.fromEntries(Object.entries(rest.posts ?? {}).map(([label, bodies]) => [label, distinct(bodies)])),
  };
}

/** Whether the server rejected the request. A rejection is recorded in the outcome. */
function isRefused(
  answer: Answer,
  outcome: Outcome,
  as: 'templateError' | 'templateUpdateError' | 'defineError' | 'replayError' | 'writeError',
): boolean {
  if (answer.status < 300) return false;
  outcome[as] = refusal(answer);
  return true;
}

function refusal(answer: Answer): Refusal {
  return { status: answer.status, error: field(answer, 'error') ?? content(answer) };
}

function content({ json, text }: Answer): unknown {
  return json ?? text;
}

function field({ json }: Answer, name: string): unknown {
  return isObject(json) ? json[name] : undefined;
}
