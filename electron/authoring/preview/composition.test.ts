/**
 * Checks that a preview matches what a real task does. Each case recorded with Kapacitor 1.5.4 runs twice: once as a
 * preview, and once as a member runs it, with lambdas compiled to JavaScript and each write processed in whole blocks.
 * Other tests check that the second kind of run matches the recordings.
 */
import { describe, expect, test } from 'vitest';
import { readAmended } from '../../../e2e/recordings/intended-differences.ts';
import { groupNames } from '../../../e2e/recordings/packs.ts';
import { LineProtocolParser } from '../../../member/influx/line-protocol/parse.ts';
import { definePipeline } from '../../../member/pipeline/define.ts';
import type { HttpPort } from '../../../member/pipeline/environment.ts';
import type { RunWatch } from '../../../member/pipeline/engine/machine.ts';
import { FakeWorld } from '../../../member/pipeline/testing/fake-world.ts';
import { needsMore } from '../../../member/pipeline/testing/play-case.ts';
import type { CaseSpec } from '../../../member/pipeline/testing/play-case.ts';
import { Bounds } from './bounds.ts';
import { defaultLimits } from './input.ts';
import type { PreviewLimits } from './input.ts';
import { preview } from './preview.ts';
import { Watcher } from './watcher.ts';

const limits: PreviewLimits = {
  ...defaultLimits,
  work: 1e9,
  timeMs: 1e9,
  pointsPerNode: 500,
  alerts: 1e6,
  textLength: 1e6,
};

interface Recorded extends CaseSpec {
  readonly given: Readonly<Record<string, string>>;
}

function cases() {
  return groupNames()
    .filter((group) => group.startsWith('cases/'))
    .flatMap((group) =>
      Object.entries(readAmended<Recorded>(group)).map(([name, spec]) => ({ name: `${group}/${name}`, spec })),
    )
    .filter(isPlayable);
}

/**
 * Whether a preview can play this recorded case: it must be a stream task that doesn't depend on the wall clock,
 * sideload files or anything else that `needsMore` reports.
 */
function isPlayable({ name, spec }: { readonly name: string; readonly spec: Recorded }): boolean {
  return (
    // A preview reads no files.
    !name.startsWith('cases/sideload') &&
    needsMore(spec) === undefined &&
    spec.wallClock !== true &&
    spec['batch'] === undefined &&
    !(spec.given['task.tick'] ?? '').includes('batch')
  );
}

function inputOf({ given: texts, ...spec }: Recorded) {
  const script = texts['task.tick'] ?? '';
  const defined = definePipeline(script);
  const given = spec.dbrps ?? [{ db: 'db', rp: 'rp' }];
  const dbrps = defined.ok && given.length === 0 ? defined.value.dbrps : given;
  const [first] = dbrps;
  const files = spec.writes ?? (first === undefined ? [] : [{ ...first, file: 'input.lp' }]);
  const steps = (spec.steps ?? []).flatMap(({ write }) =>
    write === undefined || first === undefined ? [] : [{ ...first, file: write }],
  );
  const writes = [...files, ...steps].flatMap(({ db, rp, file }) => {
    const points = texts[file];
    return points === undefined ? [] : [{ place: { db, rp }, points }];
  });
  return { script, dbrps, writes };
}

/** Runs the script in a normal pipeline, as a member does, but with fake ports. */
function compose({ script, dbrps, writes }: ReturnType<typeof inputOf>): unknown {
  const defined = definePipeline(script);
  if (!defined.ok) return { refused: defined.error.message };
  const world = new FakeWorld();
  // As in a preview, every request succeeds.
  const answers: (() => void)[] = [];
  const http: HttpPort = {
    endpoint: () => ({ rowTemplate: '' }),
    post: (_request, done) => answers.push(() => done({ kind: 'answer', status: 200, body: '' })),
  };
  const environment = { ...world.environment('case'), http };
  const watcher = new Watcher(limits, new Bounds(limits, () => 0));
  const watch: RunWatch = {
    environmentOf: () => ({ ...environment, log: (entry) => watcher.log(entry) }),
    rows: (...shown) => watcher.rows(...shown),
    batch: (...shown) => watcher.batch(...shown),
  };
  const started = defined.value.start(watch.environmentOf(''), { dbrps, watch });
  if (!started.ok) return { refused: started.error };
  const run = started.value;
  const parser = new LineProtocolParser();
  for (const { place, points } of writes) {
    const request = { database: place.db, retentionPolicy: place.rp, precision: 'n', nowNs: world.wallNs } as const;
    const body = parser.parse(new TextEncoder().encode(points), request);
    if (!body.ok) return { unreadable: body.error };
    run.write(body.value);
    world.answerAll();
    for (let answer = answers.shift(); answer !== undefined; answer = answers.shift()) answer();
  }
  return {
    taskError: run.error(),
    nodes: watcher.nodesOf(run.stats().nodes, defined.value.nodes).map(withoutEffects),
    alerts: world.publications.map(({ topic, event, level, timeNs, durationNs, message, details, fields }) => ({
      topic,
      id: event,
      level,
      timeNs,
      durationNs,
      message,
      details,
      fields,
    })),
  };
}

function show({ script, dbrps, writes }: ReturnType<typeof inputOf>): unknown {
  const { wallNs } = new FakeWorld();
  const server = new FakeWorld().environment().server;
  const outcome = preview(
    { script, type: null, dbrps, writes, taskId: 'case', wallNs, server, clock: 'still', ending: 'open', limits },
    () => 0,
  );
  if (outcome.kind === 'refused')
    return outcome.of === 'data'
      ? { unreadable: outcome.message }
      : { refused: outcome.message.replace(/^invalid TICKscript: /, '') };
  return {
    taskError: outcome.taskError,
    nodes: outcome.nodes.map(withoutEffects),
    alerts: outcome.alerts
      .filter(({ isInhibited }) => !isInhibited)
      .map(({ topic, id, level, timeNs, durationNs, message, details, fields }) => ({
        topic,
        id,
        level,
        timeNs,
        durationNs,
        message,
        details,
        fields,
      })),
  };
}

/**
 * Strips two things from a node's results: its execution time, and what it would have sent (`sent`). Other tests cover
 * `sent`.
 */
function withoutEffects(node: ReturnType<Watcher['nodeOf']>): unknown {
  const { sent: _sent, cutSent: _cutSent, stats, ...seen } = node;
  return { ...seen, stats: { ...stats, avg_exec_time_ns: 0 } };
}

function hasSeveralMeasurements({ writes }: ReturnType<typeof inputOf>): boolean {
  const lines = writes.flatMap(({ points }) => points.split('\n').filter((line) => line !== ''));
  return new Set(lines.map((line) => /^(\\.|[^, ])*/.exec(line)?.[0])).size > 1;
}

function sorted(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (!Array.isArray(value))
    return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, sorted(member)]));
  const text = (item: unknown): string =>
    JSON.stringify(item, (_key, member: unknown) => (typeof member === 'bigint' ? `${member}` : member));
  return value.map(sorted).toSorted((a, b) => (text(a) < text(b) ? -1 : 1));
}

const played = cases();

describe('previews of recorded cases', () => {
  test('there are cases', () => expect(played.length).toBeGreaterThan(300));

  test.each(played)('$name', ({ spec }) => {
    const input = inputOf(spec);
    // A member processes a write one measurement (block) at a time. With several measurements, the order of results
    // across branches is therefore not guaranteed, so compare them sorted.
    const compared = (outcome: unknown) => (hasSeveralMeasurements(input) ? sorted(outcome) : outcome);
    expect(compared(show(input))).toEqual(compared(compose(input)));
  });
});
