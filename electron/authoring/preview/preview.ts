/**
 * Runs a script with sample data. Returns every node's points, the alerts, what would be sent, and how much of the
 * sample was processed. A preview has no external effects, so a web worker can run it while the user types. Lambdas are
 * compiled to closures, and the clock follows the sample's timestamps.
 *
 * A preview never throws, regardless of the script or sample. It finishes within its limits (`PreviewLimits`), although
 * a single step can be interrupted only when a node emits rows. As a last resort, the page can terminate its worker.
 * Only a limited number of results are kept, and the rest are just counted. A preview has no access to topic handlers,
 * files, configured endpoints, user-defined functions or InfluxDB servers.
 */
import type { Millis } from '../../../member/base/time/deadline.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { localZone, type TimeZone } from '../../../member/base/time/time-zone.ts';
import { definePipeline } from '../../../member/pipeline/define.ts';
import type { PipelineDefinition } from '../../../member/pipeline/definition.ts';
import type { Dbrp } from '../../../member/pipeline/task-types.ts';
import { defineWithStandIns } from '../../../member/pipeline/outline/stand-ins.ts';
import type { PipelineRun } from '../../../member/pipeline/run.ts';
import { Bounds, PreviewEnded } from './bounds.ts';
import { defaultLimits, type PreviewInput, type PreviewLimits } from './input.ts';
import type { PreviewNote, PreviewOutcome, PreviewRefusal, PreviewShown } from './outcome.ts';
import { queryPoints, readRecorded, readWrites, type Sample } from './sample.ts';
import { Watcher } from './watcher.ts';
import { PreviewWorld, type Observer } from './world.ts';

/**
 * `nowMs` is a monotonic clock, used only for the preview's time limit. The default time zone is this machine's, as in
 * a member.
 */
export function preview(
  input: PreviewInput,
  nowMs: () => Millis,
  zone: TimeZone = localZone(),
  observe?: (definition: PipelineDefinition) => readonly Observer[],
): PreviewOutcome {
  const limits = { ...defaultLimits, ...input.limits };
  const bounds = new Bounds(limits, nowMs);
  const defined = define(input, limits, zone);
  if (!defined.ok) return defined.error;
  const definition = defined.value;
  const dbrps = dbrpsOf(definition, input);
  const sample = readSample(input, definition, dbrps, limits);
  if (!sample.ok) return sample.error;
  const watcher = new Watcher(limits, bounds, input.keepsWrites);
  const world = new PreviewWorld({
    taskId: input.taskId ?? 'preview',
    server: input.server ?? { hostname: 'localhost', clusterId: '', serverId: '' },
    startNs: input.clock === 'still' ? input.wallNs : (sample.value.startNs ?? input.wallNs),
    zone,
    limits,
    bounds,
    watcher,
    observers: observe?.(definition) ?? [],
    sideload: input.sideload,
  });
  const started = definition.start(world.environmentOf(''), { dbrps, watch: world });
  if (!started.ok) return refusal('script', started.error);
  const run = started.value;
  const { played, notes } = play(run, world, sample.value, bounds, input);
  return {
    kind: 'shown',
    type: definition.type,
    dot: run.dot('attributes'),
    nodes: watcher.nodesOf(run.stats().nodes, definition.nodes),
    alerts: world.alerts,
    cutAlerts: world.cutAlerts,
    written: watcher.written,
    taskError: run.error(),
    played,
    ...(sample.value.statements !== undefined && { statements: sample.value.statements }),
    isComplete: notes.length === 0,
    notes,
  };
}

function define(
  input: PreviewInput,
  limits: PreviewLimits,
  zone: TimeZone,
): Result<PipelineDefinition, PreviewRefusal> {
  const options = { vars: input.vars, wallNs: input.wallNs, zone };
  const defined =
    input.hasStandIns === true
      ? defineWithStandIns(input.script, options).defined
      : definePipeline(input.script, options);
  if (!defined.ok) {
    const { kind, message, line, char } = defined.error;
    return err(refusal('script', kind === 'script' ? `invalid TICKscript: ${message}` : message, line, char));
  }
  const definition = defined.value;
  if (input.type !== null && input.type !== definition.type)
    return err(refusal('script', `the script is a ${definition.type} task, not a ${input.type} task`));
  const { length } = definition.nodeNames;
  if (length > limits.nodes)
    return err(
      refusal('script', `a preview supports scripts of up to ${limits.nodes} nodes, but this one has ${length}`),
    );
  return ok(definition);
}

const samplePlace: Dbrp = { db: 'sample', rp: 'autogen' };

function dbrpsOf(definition: PipelineDefinition, input: PreviewInput): readonly Dbrp[] {
  const dbrps = [...definition.dbrps, ...(input.dbrps ?? [])];
  if (dbrps.length > 0) return dbrps;
  const places = new Map((input.writes ?? []).map(({ place = samplePlace }) => [`${place.db}\n${place.rp}`, place]));
  return places.size === 0 ? [samplePlace] : [...places.values()];
}

function readSample(
  input: PreviewInput,
  definition: PipelineDefinition,
  dbrps: readonly Dbrp[],
  limits: PreviewLimits,
): Result<Sample, PreviewRefusal> {
  const { wallNs } = input;
  const options = { place: dbrps[0] ?? samplePlace, wallNs, limits, isStill: input.clock === 'still' };
  const points = readWrites(input.writes ?? [], options);
  if (!points.ok) return err(refusal('data', points.error));
  if (definition.type === 'stream') return points;
  const plans = definition.planQueries({ dbrps, startNs: wallNs, stopNs: wallNs, nowNs: wallNs });
  if (!plans.ok) return err(refusal('script', plans.error));
  const read =
    input.recorded === undefined
      ? queryPoints(points.value, definition, input.restNs ?? 0n, limits)
      : readRecorded(input.recorded, plans.value.length, limits);
  return read.ok ? read : err(refusal('data', read.error));
}

function refusal(of: PreviewRefusal['of'], message: string, line = 0, char = 0): PreviewRefusal {
  return { kind: 'refused', of, message, line, char };
}

/** Runs the task on the sample, until the sample ends, a limit is reached or the run fails. */
function play(
  run: PipelineRun,
  world: PreviewWorld,
  sample: Sample,
  bounds: Bounds,
  { clock, restNs = 0n, ending }: PreviewInput,
): Pick<PreviewShown, 'played' | 'notes'> {
  let played = 0;
  try {
    world.answerAll();
    for (const slice of sample.slices) {
      bounds.look();
      if (run.error() !== null) break;
      if (clock !== 'still') world.advanceTo(slice.timeNs, run);
      played += slice.points;
      if (slice.load.kind === 'write') run.write(slice.load.body);
      else run.collectBatch(slice.load.query, slice.load.batch);
      world.answerAll();
    }
    world.advanceTo(sample.endNs ?? world.wallNs + restNs, run);
    if (ending !== 'open') {
      run.finish();
      world.answerAll();
      run.close();
      world.answerAll();
    }
    return { played, notes: sample.notes };
  } catch (error) {
    // If an assertion fails in a node, or a string gets too long, the error is shown together with the results so far.
    const { kind, text }: PreviewNote =
      error instanceof PreviewEnded
        ? error.note
        : { kind: 'failure', text: `stopped: the run failed: ${String(error)}` };
    const progress = played < sample.size ? `; ${played} of ${sample.size} were played` : '';
    return { played, notes: [...sample.notes, { kind, text: text + progress }] };
  }
}
