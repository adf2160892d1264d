/** Runs a fuzz test case the way a member runs a task, and throws if anything goes wrong. */
import { assert } from '../../../base/errors/assert.ts';
import { earliest, never } from '../../../base/time/deadline.ts';
import type { Millis } from '../../../base/time/deadline.ts';
import type { QueriedBatch } from '../../../influx/queried-batch.ts';
import { LineProtocolParser } from '../../../influx/line-protocol/parse.ts';
import { parseScript } from '../../../tick/syntax/parser.ts';
import { formatProgram } from '../../../tick/syntax/printer.ts';
import { definePipeline } from '../../define.ts';
import type { PipelineDefinition } from '../../definition.ts';
import type { PipelineRun } from '../../run.ts';
import { FakeWorld } from '../fake-world.ts';
import { FakeFunctions } from './fake-functions.ts';
import type { FuzzCase } from './fuzz-case.ts';
import type { BatchData, Step } from './fuzz-data.ts';
import { infosOf } from './fuzz-function.ts';
import { scriptText } from './fuzz-script.ts';
import { wholeOutput } from '../whole-output.ts';

export type FuzzOutcome = 'refused' | 'not started' | 'ended' | 'ran';

export interface FuzzResult {
  readonly outcome: FuzzOutcome;
  /** A hash of the results. Two runs that behave the same have the same hash. */
  readonly digest: number;
  readonly points: number;
  /** Number of points and batches that reached user-defined functions. */
  readonly functionItems: number;
}

const dbrps = [{ db: 'db', rp: 'rp' }];
/**
 * Maximum number of timer wake-ups each time the test advances the clock. After that many, the clock jumps straight to
 * the target time. Otherwise, a script with microsecond intervals would take far too long.
 */
const wakesPerPass = 300;
/** How long processing may continue after the last input. */
const endingMs: Millis = 600_000;

/** With `sweeps`, unused groups are freed after every step. That must not change the result. */
export function playFuzzCase({ script, functions, steps }: FuzzCase, sweeps = false): FuzzResult {
  const text = scriptText(script);
  checkFormat(text);
  const world = new FakeWorld();
  const own = new FakeFunctions(functions, world);
  world.udf = own;
  const defined = definePipeline(text, { wallNs: world.wallNs, udfs: infosOf(functions) });
  if (!defined.ok) {
    assert(defined.error.message !== '', 'an error must have a message');
    return { outcome: 'refused', digest: digestOf(defined.error.message), points: 0, functionItems: 0 };
  }
  checkDefinition(defined.value, world.wallNs);
  const started = start(defined.value, world, own, null);
  if (!started.ok) {
    own.endRun();
    return { outcome: 'not started', digest: digestOf(started.error), points: 0, functionItems: 0 };
  }
  const player = new Player(defined.value, started.value, world, own);
  for (const step of steps) {
    player.take(step);
    if (sweeps) player.sweep();
  }
  return player.finish();
}

function start(
  definition: PipelineDefinition,
  world: FakeWorld,
  functions: FakeFunctions,
  snapshot: ReturnType<PipelineRun['snapshot']>,
): ReturnType<PipelineDefinition['start']> {
  const environment = world.environment('task');
  return definition.start(environment, { dbrps, snapshot, watch: functions.watch(environment) });
}

function checkFormat(text: string): void {
  const parsed = parseScript(text);
  if (!parsed.ok) {
    assert(
      parsed.error.line >= 1 && parsed.error.char >= 1,
      `a parse error must have a position: ${parsed.error.message}`,
    );
    return;
  }
  const formatted = formatProgram(parsed.value);
  const again = parseScript(formatted);
  assert(again.ok, `the formatter's output must parse: ${again.ok ? '' : again.error.message}`);
  if (again.ok) assert(formatProgram(again.value) === formatted, 'formatting a second time must change nothing');
}

function checkDefinition(definition: PipelineDefinition, nowNs: bigint): void {
  definition.dot('task');
  const hour = 3_600_000_000_000n;
  const plans = definition.planQueries({ dbrps, startNs: nowNs - hour, stopNs: nowNs, nowNs });
  if (!plans.ok) return;
  for (const { ranges } of plans.value) {
    let count = 0;
    for (const range of ranges) {
      assert(range.stopNs <= nowNs, 'a query range must not end in the future');
      if (++count === 50) break;
    }
  }
}

class Player {
  private readonly definition: PipelineDefinition;
  private readonly world: FakeWorld;
  private readonly functions: FakeFunctions;
  private readonly parser = new LineProtocolParser();
  private run: PipelineRun;
  private isHolding = false;
  /** Whether any response has been delayed so far. */
  private hasHeld = false;
  private isFinished = false;
  /** Number of requested snapshots that have not arrived yet. */
  private asked = 0;
  private answered = 0;
  private points = 0;
  private digest = 0;

  constructor(definition: PipelineDefinition, run: PipelineRun, world: FakeWorld, functions: FakeFunctions) {
    this.definition = definition;
    this.run = run;
    this.world = world;
    this.functions = functions;
  }

  take(step: Step): void {
    switch (step.kind) {
      case 'write':
        this.write(new TextEncoder().encode(step.lines.join('\n')), step.target);
        break;
      case 'bytes':
        this.write(Uint8Array.from(step.bytes), 'db.rp');
        break;
      case 'batch':
        if (step.query < this.run.queryCount && !this.isFinished)
          this.run.collectBatch(step.query, batchOf(step.batch));
        this.points += step.batch.times.length;
        break;
      case 'answer':
        this.answerQueries(step.lines, step.error);
        break;
      case 'pass':
        this.pass(step.ms);
        break;
      case 'hold':
        this.isHolding = step.isHolding;
        this.hasHeld ||= step.isHolding;
        break;
      case 'look':
        this.look();
        break;
      case 'save':
        this.askSnapshot();
        break;
      case 'finish':
        this.endData();
        break;
      case 'restart':
        this.restart();
        break;
    }
    if (!this.isHolding) this.world.answerAll();
  }

  sweep(): void {
    this.run.sweep();
  }

  finish(): FuzzResult {
    this.look();
    const error = this.run.error();
    const isTimeout = /keepalive timedout|did not end after/.test(error ?? '');
    assert(
      !isTimeout || this.hasHeld || !this.functions.areDutiful,
      `timed out although nothing was delayed: ${error}`,
    );
    this.close();
    this.look();
    const { posts, publications, writes, selects, logs } = this.world;
    const { digest: functionsDigest, heardItems } = this.functions;
    this.note([posts, publications, writes, selects.map(({ statement }) => statement), logs, error, functionsDigest]);
    const outcome = error === null ? 'ran' : 'ended';
    return { outcome, digest: this.digest, points: this.points, functionItems: heardItems };
  }

  private close(): void {
    this.run.close();
    this.world.answerAll();
    this.functions.endRun();
    assert(this.asked === 0, 'every requested snapshot must be delivered by the end of the run');
  }

  private write(body: Uint8Array, target: string): void {
    const [database = '', retentionPolicy = ''] = target.split('.');
    const parsed = this.parser.parse(body, { database, retentionPolicy, precision: 'n', nowNs: this.world.wallNs });
    if (!parsed.ok) {
      this.note(parsed.error);
      return;
    }
    for (const { length } of parsed.value.blocks) this.points += length;
    if (!this.isFinished) this.run.write(parsed.value);
  }

  private answerQueries(lines: readonly string[], error: string | null): void {
    const { selects } = this.world;
    while (this.answered < selects.length) {
      const receiver = selects[this.answered++]?.receiver;
      for (const line of lines) receiver?.line(line);
      receiver?.done(error);
      // Each response can start another queued query, so the loop needs a limit.
      if (this.answered > 20) break;
    }
  }

  private pass(ms: Millis): void {
    const { world } = this;
    const end = world.nowMs + ms;
    for (let wakes = 0; wakes < wakesPerPass; wakes++) {
      const due = this.nextDeadline();
      if (due > end) break;
      this.wakeAt(Math.max(world.nowMs, due));
    }
    world.nowMs = end;
    this.run.wake(end);
  }

  private nextDeadline(): Millis {
    const due = this.run.nextDeadline();
    assert(!Number.isNaN(due), 'a deadline must be a number');
    return earliest(due, this.functions.nextDeadline());
  }

  private wakeAt(nowMs: Millis): void {
    this.world.nowMs = nowMs;
    this.run.wake(nowMs);
    this.functions.wake(nowMs);
    if (!this.isHolding) this.world.answerAll();
    assert(this.run.nextDeadline() > nowMs, 'the next deadline after a wake must be in the future');
  }

  private endData(): void {
    const { world } = this;
    this.isFinished = true;
    this.run.finish();
    const end = world.nowMs + endingMs;
    for (let wakes = 0; wakes < wakesPerPass; wakes++) {
      if (!this.isHolding) world.answerAll();
      if (this.run.backlog() === 0 || this.run.error() !== null) return;
      const due = this.nextDeadline();
      assert(due !== never || this.isHolding, 'pending work must have a deadline');
      if (due > end) break;
      this.wakeAt(Math.max(world.nowMs, due));
    }
    assert(this.isHolding || !this.functions.areDutiful, 'pending work must finish soon');
  }

  private askSnapshot(): void {
    this.asked++;
    this.run.prepareSnapshot(() => this.asked--);
  }

  private look(): void {
    const stats = this.run.stats();
    assert(Number.isFinite(stats.throughput), 'throughput must be a finite number');
    for (const { name, values } of stats.nodes) {
      for (const [key, value] of Object.entries(values)) {
        assert(Number.isFinite(value) && value >= 0, `${key} of ${name} must be finite and not negative: ${value}`);
      }
    }
    this.run.dot('attributes');
    this.run.dot('labels');
    for (const name of this.run.httpOutputNames()) this.note(wholeOutput(this.run, name));
    assert(this.run.backlog() >= 0, 'the backlog must not be negative');
    this.note(stats.nodes.map(({ name, values }) => ({ name, ...values, avg_exec_time_ns: 0 })));
    this.note(stats.edges);
    if (this.run.error() === null) this.functions.check(stats);
  }

  private restart(): void {
    this.askSnapshot();
    if (!this.isHolding) this.world.answerAll();
    const snapshot: unknown = JSON.parse(JSON.stringify(this.run.snapshot()));
    this.note(snapshot);
    this.close();
    this.isFinished = false;
    this.answered = this.world.selects.length;
    // The snapshot was converted to JSON and back, as it would be in the real store, so it needs a cast.
    const given = snapshot as ReturnType<PipelineRun['snapshot']>;
    const started = start(this.definition, this.world, this.functions, given);
    assert(started.ok, `a task that started once must start again: ${started.ok ? '' : started.error}`);
    if (started.ok) this.run = started.value;
  }

  private note(what: unknown): void {
    this.digest = digestOf(what, this.digest);
  }
}

function batchOf({ time, times, ...rest }: BatchData): QueriedBatch {
  return { ...rest, timeNs: time === null ? null : BigInt(time), timesNs: times.map(BigInt) };
}

/** FNV-1a hash of a value's JSON. */
function digestOf(what: unknown, before = 0): number {
  const text = JSON.stringify(what, (_key, value: unknown) => (typeof value === 'bigint' ? `${value}n` : value)) ?? '';
  let hash = before ^ 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash >>> 0;
}
