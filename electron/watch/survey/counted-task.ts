/** Turns the counters that a server lists for one task into its history. Has no side effects. */
import type { KnownOutline, OutlinedAlert, OutlinedNode } from '../../../member/health/routes/outline.ts';
import { TaskHistory } from '../../../member/health/tasks/task-history.ts';
import type { ErringNode, Flow, TaskCounters } from '../../../member/health/tasks/task-counters.ts';
import type { CountedTask } from './requests.ts';
import type { SurveyedScript } from './definitions.ts';

/** The statistics of a task's nodes, by their names. */
type NodeStats = ReadonlyMap<string, Readonly<Record<string, number | undefined>>>;
type Counts = Omit<ErringNode, 'name' | 'error'>;
type Script = Pick<SurveyedScript, 'outline' | 'digest'>;

/** One reading of a running task. */
interface Reading {
  /** Reads one statistic of a node. 0 if it has none. */
  readonly count: (node: string, statistic: string) => number;
  /** Null unless the running script is known. */
  readonly outline: KnownOutline | null;
  readonly digest: string;
  readonly ageMs: number;
}

/** After these, a batch has at most the points that its query has returned. */
const keepingPoints: ReadonlySet<string> = new Set(['eval', 'default']);
/** A node's name is its kind and a number. */
const kindOf = (name: string): string => name.replace(/(?<!\d)\d+$/, '');
export const isQuery = (name: string): boolean => /^query_?(flux)?$/i.test(kindOf(name));
/** Groups keep growing if they have risen in this many readings, by this much, and have not fallen. */
const growing = { rises: 3, groups: 50, share: 0.1 };

/** The history of one task on a server that lists only its nodes' statistics. */
export class CountedHistory {
  readonly history = new TaskHistory();
  #last: { readonly enabled: string; readonly total: number } | null = null;
  #runs = 0;
  #isInDoubt = false;
  /** The errors of the nodes whose counts prove nothing, at the last reading. */
  #unproven = new Map<string, number>();
  readonly #emptyAnswers = new Map<string, number>();
  #groups = { from: Infinity, to: Infinity, rises: 0, firstMs: 0, lastMs: 0 };

  /**
   * Learns from one reading of the task. `ageMs` is how long the task has been running, and `elapsedMs` the time since
   * the last reading.
   */
  take(task: CountedTask, script: Script | undefined, ageMs: number, elapsedMs: number): void {
    const listedStats = task.executing ? task.stats?.['node-stats'] : undefined;
    const nodes: NodeStats = new Map(Object.entries(listedStats ?? {}));
    this.#isInDoubt = false;
    if (nodes.size === 0) {
      this.#last = null;
      return this.history.sample(null, elapsedMs);
    }

    const now = { enabled: task['last-enabled'], total: sum(nodes, 'collected') + sum(nodes, 'errors') };
    // A server's restart sets the counters back, but not the time.
    if (this.#last?.enabled !== now.enabled || now.total < this.#last.total) {
      this.#runs++;
      this.#emptyAnswers.clear();
    }

    const isFirst = this.#last === null && this.#runs === 1;
    this.#last = now;
    const counters = this.#toTaskCounters(nodes, script, ageMs);
    if (isFirst) this.history.adopt(counters, ageMs);
    else this.history.sample(counters, elapsedMs);

    const groupCounts = Array.from(nodes.values(), (counts) => counts['working_cardinality'] ?? 0);
    this.#noteGroups(Math.max(...groupCounts));
  }

  /** Whether a node on the way to an alert has just had errors, and the counters don't show on how many of its points. */
  get isInDoubt(): boolean {
    return this.#isInDoubt;
  }

  /**
   * The numbers of groups, if they keep growing. The app watches for minutes, and not for days like a member, so it
   * takes less for growth.
   */
  growth(): { readonly from: number; readonly to: number } | undefined {
    const { from, to, rises } = this.#groups;
    const hasGrown = rises >= growing.rises && to - from >= Math.max(growing.groups, growing.share * from);
    return this.#last !== null && hasGrown ? { from, to } : undefined;
  }

  #noteGroups(groups: number): void {
    const { to, rises, firstMs, lastMs } = this.#groups;
    const nowMs = this.history.memory.ranMs;
    if (groups > to) {
      this.#groups = { ...this.#groups, to: groups, rises: rises + 1, lastMs: nowMs };
      return;
    }

    const hasLevelledOff = nowMs - lastMs > Math.max(120_000, lastMs - firstMs);
    if (groups < to || hasLevelledOff)
      this.#groups = { from: groups, to: groups, rises: 0, firstMs: nowMs, lastMs: nowMs };
  }

  #toTaskCounters(nodes: NodeStats, script: Script | undefined, ageMs: number): TaskCounters {
    // An original goes on running the old script until somebody reloads the task.
    const runsScript = script?.outline?.nodes.every(({ name }) => nodes.has(name)) === true;
    const outline = runsScript ? script.outline : null;
    const count = (name: string, statistic: string): number => nodes.get(name)?.[statistic] ?? 0;
    const reading = { count, outline, digest: script?.digest ?? '', ageMs };

    const names = [...nodes.keys()];
    const erring = names.filter((name) => count(name, 'errors') > 0 && findNode(outline, name)?.isQuiet !== true);
    const besideAlerts = outline?.nodes.filter(({ feedsAlert }) => !feedsAlert).map(({ name }) => name) ?? [];
    const erringBeforeAlerts = erring.filter((name) => !besideAlerts.includes(name));
    this.#noteDoubts(erringBeforeAlerts, reading);

    const alerts = outline?.alerts ?? [];
    return {
      run: this.#runs,
      expectedMs: outline?.expectedMs ?? null,
      arrived: count('stream0', 'collected'),
      input: inputFlow(names, reading),
      alerts: alerts.filter(({ isDeadman }) => !isDeadman).map((alert) => this.#alertFlow(alert, reading)),
      erring: erring.map((name) => this.#erringNode(name, reading)),
      besideAlerts: alerts.length === 0 ? [] : besideAlerts,
      query: null,
      pointSeconds: null,
    };
  }

  #noteDoubts(erring: readonly string[], reading: Reading): void {
    const { count } = reading;
    const unproven = erring.filter((name) => this.#nodeCounts(name, reading) === null);

    this.#isInDoubt = unproven.some((name) => count(name, 'errors') > (this.#unproven.get(name) ?? Infinity));
    this.#unproven = new Map(unproven.map((name) => [name, count(name, 'errors')]));
  }

  #alertFlow({ node, periodMs }: OutlinedAlert, reading: Reading): Flow {
    const { count, digest } = reading;
    const collected = count(node, 'collected');
    const raised = count(node, 'alerts_triggered') - count(node, 'oks_triggered');

    const counts = this.#nodeCounts(node, reading);
    const points = counts === null ? collected : counts.received - counts.failed;
    return { lineage: `${digest} ${node}`, points, calm: collected - raised, periodMs };
  }

  #erringNode(name: string, reading: Reading): ErringNode {
    // Without a proof, the node counts as working between its errors.
    const errors = reading.count(name, 'errors');
    const counts = this.#nodeCounts(name, reading) ?? { received: 0, emitted: errors, failed: errors };

    return { name, ...counts, error: '' };
  }

  /** What a node has received, passed on and failed on. Null if its statistics don't show that. */
  #nodeCounts(name: string, reading: Reading): Counts | null {
    if (!isQuery(name)) return comparableCounts(name, reading);

    const { count, outline, ageMs } = reading;
    const failed = count(name, 'errors');
    const everyMs = queryIntervalMs(outline, name);
    const runsWithoutError = everyMs === 0 ? 0 : ageMs / everyMs - failed;
    const emptyAnswers = this.#inferEmptyAnswers(name, runsWithoutError);
    return { received: 0, emitted: count(name, 'emitted') + emptyAnswers, failed };
  }

  /** No counter shows an empty answer, so it is inferred from the runs that have had no error. Two may be under way. */
  #inferEmptyAnswers(node: string, runsWithoutError: number): number {
    const count = Math.max(this.#emptyAnswers.get(node) ?? 0, Math.floor(runsWithoutError / 3));
    this.#emptyAnswers.set(node, count);
    return count;
  }
}

function sum(nodes: NodeStats, statistic: string): number {
  return [...nodes.values()].reduce((total, counts) => total + (counts[statistic] ?? 0), 0);
}

function findNode(outline: KnownOutline | null, name: string | undefined): OutlinedNode | undefined {
  return outline?.nodes.find((node) => node.name === name);
}

/** How often a node queries. 0 for a stream, and if that is unknown. */
export function queryIntervalMs(outline: KnownOutline | null, name: string): number {
  return outline?.sources.find(({ node }) => node === name)?.everyMs ?? 0;
}

function inputFlow(nodeNames: readonly string[], { count, outline, digest }: Reading): Flow {
  const inputs = nodeNames.filter((name) => kindOf(name) === 'from' || isQuery(name));
  const points = inputs.reduce((total, name) => total + count(name, 'emitted'), 0);
  const periodMs = Math.max(0, ...inputs.map((name) => queryIntervalMs(outline, name)));
  return { lineage: `${digest} input`, points, calm: points, periodMs };
}

/**
 * A node's counts in one unit. Errors are counted by the point, and what a node gets by the point or by the batch.
 * Null if they can't be compared.
 */
function comparableCounts(name: string, { count, outline }: Reading): Counts | null {
  if (kindOf(name) === 'influxdb_out')
    return { received: 0, emitted: count(name, 'points_written'), failed: count(name, 'write_errors') };

  const node = findNode(outline, name);
  if (outline === null || node === undefined) return null;

  // An alert node counts one error for each condition.
  const alert = outline.alerts.find((candidate) => candidate.node === name);
  const conditions = alert?.levels.filter((level) => level !== 'OK').length ?? 1;
  const failed = Math.ceil(count(name, 'errors') / Math.max(1, conditions));

  // An original sends OK when a condition fails, so only the other levels show that an alert node works.
  const emitted = alert === undefined ? count(name, 'emitted') : 0;
  const raised = count(name, 'alerts_triggered') - count(name, 'oks_triggered');

  // An `httpPost` fails once for a whole batch.
  if (node.unit === 'points' || node.kind === 'http_post')
    return { received: count(name, 'collected'), emitted: emitted + raised, failed };

  let above = findNode(outline, node.parents[0]);
  while (above !== undefined && keepingPoints.has(above.kind)) above = findNode(outline, above.parents[0]);
  if (above !== undefined && isQuery(above.name) && node.parents.length === 1)
    return { received: count(above.name, 'points_queried'), emitted: raised, failed };

  // One that makes a point from each batch, such as `mean`, has failed with all of them if it has made none.
  const reduces = outline.nodes.some(({ parents, unit }) => unit === 'points' && parents.includes(name));
  return node.unit === 'batches' && reduces ? { received: 0, emitted, failed } : null;
}
