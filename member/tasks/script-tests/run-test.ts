/**
 * Runs a test with the member's engine, and compares the alerts with the expected ones. Used by both the command line
 * and the app.
 */
import type { Millis } from '../../base/deadline.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { formatRfc3339, parseRfc3339 } from '../../base/rfc3339.ts';
import type { WireValue } from '../../base/wire-value.ts';
import { definePipeline } from '../../pipeline/define.ts';
import { failingNode } from '../../pipeline/preview/failing-node.ts';
import { firedEvents } from '../../pipeline/preview/fired-events.ts';
import type { PreviewLimits, SideloadFolders } from '../../pipeline/preview/input.ts';
import type { PreviewOutcome, PreviewShown } from '../../pipeline/preview/outcome.ts';
import { preview } from '../../pipeline/preview/preview.ts';
import { jsonVars } from '../json-vars.ts';
import type { ScriptTest, TestAlert } from './script-test.ts';
import type { TestWrite } from './test-data.ts';

/** The content of the test's files. */
export interface TestContent {
  readonly script: string;
  readonly writes: readonly TestWrite[];
  /** For a batch script: the recorded batches for each query. */
  readonly queries: readonly string[];
  readonly sideload?: SideloadFolders;
}

export interface TestResult {
  /** How many alerts the script raised. */
  readonly fired: number;
  readonly missing: readonly TestAlert[];
  readonly unexpected: readonly TestAlert[];
  /** Only a project's test says this itself. */
  readonly exercised?: Exercised;
}

/** The tasks that have raised an alert and that have ended one, and the handlers whose messages a test has checked. */
export type Exercised = Readonly<Record<'fired' | 'recovered' | 'handlers', readonly string[]>>;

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
  { script, writes, queries, sideload }: TestContent,
  nowMs: () => Millis,
): Result<TestResult, string> {
  const vars = jsonVars(test.vars as WireValue);
  if (!vars.ok) return vars;
  const input = { script, type: null, dbrps: test.dbrps, vars: vars.value, taskId: test.task, restNs: test.restNs };
  const data = {
    writes: writes.map(({ place, lines }) => ({ ...(place === null ? {} : { place }), points: lines })),
    ...(queries.length === 0 ? {} : { recorded: queries }),
  };
  const defined = definePipeline(script, { vars: vars.value });
  const type = defined.ok ? defined.value.type : null;
  if (type === 'batch' && writes.length > 0)
    return err('a batch script needs the answers to its queries as .json or .brpl, but the data has points');
  if (type === 'stream' && queries.length > 0)
    return err('a stream script needs points as line protocol, CSV or .srpl, but the data has answers to queries');
  // A test must give the same result whenever it runs, so `now()` always returns a time in 1970.
  const fired = provenAlerts(preview({ ...input, ...data, sideload, wallNs: 0n, limits: testLimits }, nowMs));
  return fired.ok ? ok(compareAlerts(test.alerts, fired.value)) : fired;
}

/** Like `alertsIn`, but also fails if the script was only silent because it could not work on this data. */
export function provenAlerts(outcome: PreviewOutcome): Result<readonly TestAlert[], string> {
  const alerts = alertsIn(outcome);
  if (!alerts.ok || outcome.kind === 'refused') return alerts;
  const failing = failingNode(outcome);
  if (failing !== undefined)
    return err(`${failing.node.name} failed for every point: ${failing.node.lastError ?? 'reason unknown'}`);
  if (!isUnfed(outcome)) return alerts;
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
  const missing = expected.filter((alert) => {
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
