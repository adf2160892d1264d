/** Replays a case recorded with Kapacitor 1.5.4, using one pipeline in memory. */
import type { QueryResult } from '../../influx/result.ts';
import { queryResultJson } from '../../influx/result-json.ts';
import { LineProtocolParser } from '../../influx/line-protocol/parse.ts';
import { definePipeline } from '../define.ts';
import type { Dbrp } from '../task-types.ts';
import type { PipelineRun } from '../run.ts';
import { FakeWorld } from './fake-world.ts';
import { wholeOutput } from './whole-output.ts';

export interface CaseSpec {
  readonly dbrps?: readonly Dbrp[];
  readonly writes?: readonly { readonly db: string; readonly rp: string; readonly file: string }[];
  readonly httpOut?: readonly string[];
  readonly headers?: readonly string[];
  readonly wallClock?: boolean;
  readonly waitMs?: number;
  readonly settleMs?: number;
  readonly steps?: readonly { readonly write?: string }[];
  readonly [key: string]: unknown;
}

export interface CaseFiles {
  readonly spec: CaseSpec;
  /** Reads one of the case's files. Undefined if there is no file with that name. */
  readonly read: (name: string) => string | undefined;
}

/** The results of a case, in the format of a recording. */
export type Recording = Readonly<Record<string, unknown>>;

const collector = 'http://collector/@CASE@';
const outsideOnePipeline = ['tasks', 'files', 'tcp', 'replay', 'influx', 'handlers', 'topics', 'template', 'vars'];

/**
 * Returns the name of a feature, such as `handlers`, that the case uses but a single pipeline can't provide. Undefined
 * if one pipeline is enough to replay the case.
 */
export function needsMore(spec: CaseSpec): string | undefined {
  if (spec.steps?.some(({ write }) => write === undefined) === true) return 'steps';
  return outsideOnePipeline.find((key) => spec[key] !== undefined);
}

export function playCase({ spec, read }: CaseFiles): Recording {
  const dbrps = spec.dbrps ?? [{ db: 'db', rp: 'rp' }];
  const script = (read('task.tick') ?? '').replaceAll('@OUT@', collector);
  const defined = definePipeline(script);
  if (!defined.ok) {
    const prefix = defined.error.kind === 'script' ? 'invalid TICKscript: ' : '';
    return scrubbed({ defineError: { status: 400, error: `${prefix}${defined.error.message}` } });
  }
  const world = new FakeWorld();
  const used = dbrps.length === 0 ? defined.value.dbrps : dbrps;
  const started = defined.value.start(world.environment(), { dbrps: used });
  if (!started.ok) return scrubbed({ defineError: { status: 500, error: started.error } });
  const run = started.value;
  const out: Record<string, unknown> = {};
  const player = new Player(world, run);
  const [first] = used;
  const target = dbrps.length === 0 ? undefined : first;
  const writes = spec.writes ?? (target === undefined ? [] : [{ ...target, file: 'input.lp' }]);
  for (const { db, rp, file } of writes) {
    const error = player.write(db, rp, read(file) ?? '');
    if (error !== undefined) out['writeError'] = { status: 400, error };
  }
  if (spec.wallClock === true) player.passTime(spec.waitMs, spec.settleMs);
  for (const { write } of spec.steps ?? []) {
    if (target !== undefined) player.write(target.db, target.rp, read(write ?? '') ?? '');
    if (spec.wallClock === true) player.passTime(undefined, spec.settleMs);
  }
  const recording = scrubbed({ ...out, ...leftBehind(run, spec), posts: postsOf(world, spec) });
  return spec.wallClock === true ? withoutClock(recording) : recording;
}

const defaultSettleMs = 250;

class Player {
  private readonly world: FakeWorld;
  private readonly run: PipelineRun;
  private readonly parser = new LineProtocolParser();

  constructor(world: FakeWorld, run: PipelineRun) {
    this.world = world;
    this.run = run;
  }

  /** Writes the lines. Returns the error message, or undefined on success. */
  write(database: string, retentionPolicy: string, lines: string): string | undefined {
    const request = { database, retentionPolicy, precision: 'n', nowNs: this.world.wallNs } as const;
    const body = this.parser.parse(new TextEncoder().encode(lines), request);
    if (body.ok) this.run.write(body.value);
    this.world.answerAll();
    return body.ok ? undefined : body.error;
  }

  /** Waits for a fixed time, or until nothing has been posted for a while. */
  passTime(waitMs: number | undefined, settleMs = defaultSettleMs): void {
    const { world, run } = this;
    let end = world.nowMs + (waitMs ?? settleMs);
    while (run.nextDeadline() <= end) {
      const posted = world.posts.length;
      world.nowMs = run.nextDeadline();
      run.wake(world.nowMs);
      world.answerAll();
      if (waitMs === undefined && world.posts.length > posted) end = world.nowMs + settleMs;
    }
    world.nowMs = end;
  }
}

/** Masks values that depend on the current time and removes duplicate posts, as e2e/recordings/play/cases.ts does. */
function withoutClock({ dot: _dot, posts, ...recording }: Recording): Recording {
  const present = /20[2-9]\d-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?(Z| (\+|&#43;)0000 UTC)/g;
  const text = JSON.stringify({ ...recording, posts }).replaceAll(present, '@NOW@');
  const left: { posts: Record<string, unknown[]> } = JSON.parse(text, (key, value: unknown) =>
    key === 'duration' ? '@DUR@' : value,
  );
  for (const [label, bodies] of Object.entries(left.posts)) {
    left.posts[label] = [...new Map(bodies.map((body) => [JSON.stringify(body), body])).values()];
  }
  return left;
}

function leftBehind(run: PipelineRun, spec: CaseSpec): Record<string, unknown> {
  const error = run.error();
  const nodes = error === null ? run.stats().nodes : [];
  const outputs = Object.fromEntries((spec.httpOut ?? []).map((name) => [name, queryJson(wholeOutput(run, name))]));
  return {
    ...(spec.httpOut === undefined ? {} : { httpOut: outputs }),
    ...(error === null ? { dot: dotShape(run.dot('attributes')) } : { taskError: error }),
    executing: error === null,
    errors: Object.fromEntries(
      nodes.map(({ name, values }) => [name, values['errors'] ?? 0]).filter(([, errors]) => errors !== 0),
    ),
  };
}

function postsOf(world: FakeWorld, spec: CaseSpec): Record<string, unknown[]> {
  const posts: Record<string, unknown[]> = {};
  for (const { label, body, headers } of world.posts) {
    const kept =
      spec.headers === undefined
        ? body
        : {
            headers: Object.fromEntries(spec.headers.map((name) => [name.toLowerCase(), headerOf(headers, name)])),
            body,
          };
    (posts[label] ??= []).push(kept);
  }
  return posts;
}

function headerOf(headers: Readonly<Record<string, string>>, name: string): string | null {
  return Object.entries(headers).find(([key]) => key.toLowerCase() === name.toLowerCase())?.[1] ?? null;
}

function scrubbed(value: unknown): Recording {
  return JSON.parse(
    JSON.stringify(value).replaceAll(collector, '@OUT@').replaceAll(encodeURIComponent(collector), '@OUT@'),
  );
}

/** Removes the parts that vary between runs. */
function dotShape(dot: string): string {
  return dot
    .replace(/graph \[throughput="[^"]*"\];\n*/, '')
    .replaceAll(/avg_exec_time_ns="[^"]*" ?/g, '')
    .replaceAll(' ]', ']')
    .trim();
}

function queryJson(result: QueryResult | undefined): unknown {
  return result === undefined ? undefined : JSON.parse(queryResultJson(result));
}
