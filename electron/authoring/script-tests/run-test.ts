/**
 * Runs a test with the member's engine, and compares the alerts with the expected ones. Used by both the command line
 * and the app.
 */
import type { Millis } from '../../../member/base/time/deadline.ts';
import { isErrorOf } from '../../../member/base/errors/error-words.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { formatRfc3339, parseRfc3339 } from '../../../member/base/time/rfc3339.ts';
import { onOneLine } from '../../../member/base/commands/terminal-text.ts';
import type { TimeZone } from '../../../member/base/time/time-zone.ts';
import type { WireValue } from '../../../member/base/values/wire-value.ts';
import { plainError, unnamedDatabase } from '../../../member/pipeline/check/plain-error.ts';
import { definePipeline } from '../../../member/pipeline/define.ts';
import type { PipelineDefinition } from '../../../member/pipeline/definition.ts';
import { defaultPlace, type Dbrp } from '../../../member/pipeline/task-types.ts';
import { queriedPlaces } from '../../../member/pipeline/nodes/query/queried-places.ts';
import { failingNode } from '../preview/failing-node.ts';
import { firedEvents } from '../preview/fired-events.ts';
import type { PreviewLimits, SideloadFolders } from '../preview/input.ts';
import type { PreviewOutcome, PreviewShown } from '../preview/outcome.ts';
import { preview } from '../preview/preview.ts';
import { jsonVars } from '../../../member/tasks/json-vars.ts';
import { asideErrors, nodeDoubts } from './node-doubts.ts';
import { idOfScript, type ScriptTest, type TestAlert } from './script-test.ts';
import type { TestWrite } from './test-data.ts';
import { comparePoints, type PointsResult } from './test-points.ts';

/** The content of the test's files. */
export interface TestContent {
  readonly script: string;
  readonly writes: readonly TestWrite[];
  /** For a batch script: the recorded batches for each query. */
  readonly queries: readonly string[];
  readonly sideload?: SideloadFolders;
  readonly zone?: TimeZone;
}

export interface TestResult {
  /** How many alerts the script raised. */
  readonly fired: number;
  readonly missing: readonly TestAlert[];
  readonly unexpected: readonly TestAlert[];
  /** Only if the test expects points. */
  readonly points?: PointsResult;
}

/** A result, and how much it proves. */
export interface Judged extends TestResult {
  readonly exercised: Exercised;
  /** Why a pass may mean less than it seems to. */
  readonly doubts: readonly string[];
  /** What the user should know, and what says nothing against the test. */
  readonly remarks: readonly string[];
  readonly bystanders: readonly Bystander[];
  /** True if an expected message is missing because of the project's maintenance windows. */
  readonly isMuted?: boolean;
}

/** A task that lacks a field in a project's test which is about other tasks. Another test must show that it works. */
export interface Bystander {
  readonly task: string;
  /** The alert nodes that must fire there. See `alertNodeKey`. */
  readonly nodes: readonly string[];
  /** If they don't: the test's doubts, or why it fails. */
  readonly otherwise: Result<readonly string[], string>;
}

/**
 * The alert nodes whose alert, and whose recovery, an expectation has seen (see `alertNodeKey`), and the handlers whose
 * messages a test has checked.
 */
export type Exercised = Readonly<Record<'fired' | 'recovered' | 'handlers', readonly string[]>>;

export const alertNodeKey = (task: string, node: string): string => `${task}/${node}`;

/** The limits for tests. They are much higher than the defaults, which are meant for interactive use. */
export const testLimits: PreviewLimits = {
  timeMs: 60_000,
  work: 1e9,
  inputRows: 10_000_000,
  inputLength: 500_000_000,
  groups: 1_000_000,
  nodes: 10_000,
  pointsPerNode: 0,
  alerts: 100_000,
  textLength: 10_000,
};

/** Runs the test. Returns an error with the reason if the script or its data can't be used. */
export function runScriptTest(
  test: ScriptTest,
  { script, writes, queries, sideload, zone }: TestContent,
  nowMs: () => Millis,
): Result<Judged, string> {
  const vars = jsonVars(test.vars as WireValue);
  if (!vars.ok) return vars;
  const defined = definePipeline(script, { vars: vars.value });
  const dbrps = defined.ok ? placesOf(test, defined.value, writes) : test.dbrps;
  const input = { script, type: null, dbrps, vars: vars.value, taskId: test.task, restNs: test.restNs };
  const data = {
    writes: writes.map(({ place, lines }) => ({ ...(place === null ? {} : { place }), points: lines })),
    ...(queries.length === 0 ? {} : { recorded: queries }),
  };
  const type = defined.ok ? defined.value.type : null;
  if (type === 'stream' && queries.length > 0)
    return err('a stream script needs points as line protocol, CSV or .srpl, but the data has answers to queries');
  // A test must give the same result whenever it runs, so the clock is in 1970 until the data sets it.
  const keepsWrites = test.points !== undefined;
  const outcome = preview({ ...input, ...data, sideload, keepsWrites, wallNs: 0n, limits: testLimits }, nowMs, zone);
  if (outcome.kind === 'refused') return err(withRemedy(outcome.message));
  // In a test of points, every node counts.
  const nodes = outcome.nodes.map((node) => ({ ...node, isBesideAlerts: node.isBesideAlerts && !keepsWrites }));
  const fired = provenAlerts({ ...outcome, nodes });
  if (!fired.ok) return fired;
  const points = test.points && comparePoints(test.points, outcome.written);
  if (points?.ok === false) return points;
  if (test.isNew === true && (points?.value.written ?? fired.value.length) === 0)
    return err(
      points === undefined
        ? 'the test expects nothing, and no alert fires. Write alerts: [] if none must'
        : 'the test expects no points yet, and the script writes none. Write points: [] if it must write none',
    );
  const events = firedEvents(outcome);
  const nodesOf = (isOk: boolean): readonly string[] => [
    ...new Set(
      events.flatMap(({ level, node }) =>
        (level === 'OK') === isOk ? [alertNodeKey(idOfScript(test.script), node)] : [],
      ),
    ),
  ];
  const counts = nodes.map((node) => ({ ...node, collected: node.stats['collected'] ?? 0 }));
  return ok({
    ...compareAlerts(test.alerts, fired.value),
    ...(points && { points: points.value }),
    exercised: { fired: nodesOf(false), recovered: nodesOf(true), handlers: [] },
    doubts: [...nodeDoubts(counts, events.length + (points?.value.written ?? 0) > 0), ...unseenAlerts(outcome)],
    remarks: asideErrors(counts),
    bystanders: [],
  });
}

function withRemedy(refusal: string): string {
  if (isErrorOf('needs-influx', refusal))
    return `${refusal}. Record the query's answers from one, and give the test that file`;
  return plainError(refusal) === unnamedDatabase ? unnamedDatabase : refusal;
}

function unseenAlerts({ alerts, nodes }: PreviewShown): readonly string[] {
  const firing = alerts.length > 0 ? [] : nodes.filter(({ stats }) => (stats['alerts_triggered'] ?? 0) > 0);
  return firing.map(({ name }) => `${name} has fired, but it has no topic and no handler, so the test sees nothing`);
}

/** If nothing names a database, the task reads those of the data, or else the one that `apply` would give it. */
function placesOf(test: ScriptTest, definition: PipelineDefinition, writes: TestContent['writes']): readonly Dbrp[] {
  if (definition.dbrps.length + test.dbrps.length > 0) return test.dbrps;
  const places = [...queriedPlaces(definition.nodes), ...writes.map(({ place }) => place ?? defaultPlace)];
  return [...new Map(places.map((place) => [`${place.db}\n${place.rp}`, place])).values()];
}

/** Like `alertsIn`, but also fails if the script was only silent because it could not work on this data. */
export function provenAlerts(outcome: PreviewOutcome): Result<readonly TestAlert[], string> {
  const alerts = alertsIn(outcome);
  if (!alerts.ok || outcome.kind === 'refused') return alerts;
  const failing = failingNode(outcome);
  if (failing !== undefined && !failing.node.isBesideAlerts)
    return err(`${failing.node.name} failed for every point: ${onOneLine(failing.node.lastError ?? 'reason unknown')}`);
  if (!isUnfed(outcome)) return alerts;
  if (outcome.statements?.length === 0)
    return err('the data ends before the first query runs. Let the clock run on with rest');
  if (outcome.statements !== undefined)
    return err(`no query finds a row in the data. The last one was: ${outcome.statements.join('; ')}`);
  return err(
    outcome.type === 'batch'
      ? 'the data has no answers to the queries'
      : 'no point reaches the script, because the data lacks its measurement or is in another database',
  );
}

/** A deadman is tested with silence. */
function isUnfed({ type, nodes, played }: PreviewShown): boolean {
  if (nodes.some(({ kind }) => kind === 'stats')) return false;
  return type === 'batch' ? played === 0 : nodes[0]?.emitted === 0;
}

/** Returns the alerts that a script raised, or an error that explains why it did not process all of its data. */
export function alertsIn(outcome: PreviewOutcome): Result<readonly TestAlert[], string> {
  if (outcome.kind === 'refused') return err(outcome.message);
  if (outcome.taskError !== null) return err(`the task stopped: ${outcome.taskError}`);
  const [note] = outcome.notes;
  if (note !== undefined) return err(note.text);
  return ok(
    firedEvents(outcome).map(({ timeNs, level, id, message }) => ({ time: formatRfc3339(timeNs), level, id, message })),
  );
}

/** The order of alerts does not matter, because branches of a script are independent. */
function compareAlerts(expected: readonly TestAlert[], fired: readonly TestAlert[]): TestResult {
  const unexpected = [...fired];
  // One that accepts any message must not take the alert that another one names.
  const inTurn = expected.toSorted((a, b) => Number(a.message === null) - Number(b.message === null));
  const missing = inTurn.filter((alert) => {
    const index = unexpected.findIndex((candidate) => isExpected(candidate, alert));
    if (index >= 0) unexpected.splice(index, 1);
    return index < 0;
  });
  return { fired: fired.length, missing, unexpected };
}

function isExpected(fired: TestAlert, expected: TestAlert): boolean {
  return (
    fired.level === expected.level &&
    fired.id === expected.id &&
    parseRfc3339(fired.time) === parseRfc3339(expected.time) &&
    (expected.message === null || fired.message === expected.message)
  );
}
