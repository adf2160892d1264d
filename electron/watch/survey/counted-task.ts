/** Turns the counters that a server lists for one task into its history. Has no side effects. */
import { maskedText } from '../../../member/base/find-secrets.ts';
import type { KnownOutline } from '../../../member/health/routes/outline.ts';
import { TaskHistory } from '../../../member/health/tasks/task-history.ts';
import type { ErringNode, Flow, TaskCounters } from '../../../member/health/tasks/task-counters.ts';
import type { CountedTask } from './answers.ts';
import type { Definition } from './definitions.ts';

type Counters = ReadonlyMap<string, Readonly<Record<string, number | undefined>>>;
type Counts = Omit<ErringNode, 'name' | 'error'>;
type Script = Pick<Definition, 'outline' | 'digest'>;

/** After these, a batch has at most the points that its query has returned. */
const keepingPoints: ReadonlySet<string> = new Set(['eval', 'default']);
/** A node's name is its kind and a number. */
const kindOf = (name: string): string => name.replace(/\d+$/, '');
const isQuery = (name: string): boolean => /^query_?(flux)?$/i.test(kindOf(name));
/** Groups keep growing if they have risen in this many readings, by this much, and have not fallen. */
const growing = { rises: 3, groups: 50, share: 0.1 };

export class CountedHistory {
  readonly history = new TaskHistory();
  #last: { readonly enabled: string; readonly total: number } | null = null;
  #runs = 0;
  #isInDoubt = false;
  /** The errors of the nodes whose counts prove nothing, at the last reading. */
  #unproven = new Map<string, number>();
  readonly #emptyAnswers = new Map<string, number>();
  #groups = { from: Infinity, to: Infinity, rises: 0, firstMs: 0, lastMs: 0 };

  /** `ageMs` is how long the task has been running, and `elapsedMs` the time since the last reading. */
  take(task: CountedTask, script: Script | undefined, ageMs: number, elapsedMs: number): void {
    const nodes: Counters = new Map(Object.entries((task.executing && task.stats?.['node-stats']) || {}));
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
    const counters = this.#countersOf(task, nodes, script, ageMs);
    if (isFirst) this.history.adopt(counters, ageMs);
    else this.history.sample(counters, elapsedMs);
    this.#noteGroups(Math.max(...Array.from(nodes.values(), (counts) => counts['working_cardinality'] ?? 0)));
  }

  /** Whether a node on the way to an alert has just had errors, and the counters don't show on how many of its points. */
  get isInDoubt(): boolean {
    return this.#isInDoubt;
  }

  /** The app watches for minutes, and not for days like a member, so it takes less for growth. */
  growth(): { readonly from: number; readonly to: number } | undefined {
    const { from, to, rises } = this.#groups;
    const hasGrown = rises >= growing.rises && to - from >= Math.max(growing.groups, growing.share * from);
    return this.#last !== null && hasGrown ? { from, to } : undefined;
  }

  #noteGroups(groups: number): void {
    const { to, rises, firstMs, lastMs } = this.#groups;
    const nowMs = this.history.memory.ranMs;
    if (groups > to) Object.assign(this.#groups, { to: groups, rises: rises + 1, lastMs: nowMs });
    else if (groups < to || nowMs - lastMs > Math.max(120_000, lastMs - firstMs))
      this.#groups = { from: groups, to: groups, rises: 0, firstMs: nowMs, lastMs: nowMs };
  }

  #countersOf(task: CountedTask, nodes: Counters, script: Script | undefined, ageMs: number): TaskCounters {
    // An original goes on running the old script until somebody reloads the task.
    const outline = script?.outline?.nodes.every(({ name }) => nodes.has(name)) === true ? script.outline : null;
    const count = (name: string, key: string): number => nodes.get(name)?.[key] ?? 0;
    const everyMsOf = (name: string): number => outline?.sources.find(({ node }) => node === name)?.everyMs ?? 0;
    const flow = (name: string, points: number, periodMs: number): Flow => ({
      lineage: `${script?.digest ?? ''} ${name}`,
      points,
      calm: points,
      periodMs,
    });
    const countsOf = (name: string): Counts | null => {
      if (!isQuery(name)) return comparableCounts(name, count, outline);
      const [failed, everyMs] = [count(name, 'errors'), everyMsOf(name)];
      const empty = this.#emptyAnswersOf(name, everyMs && ageMs / everyMs - failed);
      return { received: 0, emitted: count(name, 'emitted') + empty, failed };
    };
    const names = [...nodes.keys()];
    const inputs = names.filter((name) => kindOf(name) === 'from' || isQuery(name));
    const isQuiet = (name: string): boolean => outline?.nodes.find((node) => node.name === name)?.isQuiet === true;
    const erring = names.filter((name) => count(name, 'errors') > 0 && !isQuiet(name));
    const idle = outline?.nodes.flatMap(({ name, feedsAlert }) => (feedsAlert ? [] : name)) ?? [];
    const unproven = erring.filter((name) => countsOf(name) === null && !idle.includes(name));
    this.#isInDoubt = unproven.some((name) => count(name, 'errors') > (this.#unproven.get(name) ?? Infinity));
    this.#unproven = new Map(unproven.map((name) => [name, count(name, 'errors')]));
    return {
      run: this.#runs,
      expectedMs: outline?.expectedMs ?? null,
      arrived: count('stream0', 'collected'),
      input: flow(
        'input',
        inputs.reduce((all, name) => all + count(name, 'emitted'), 0),
        Math.max(0, ...inputs.map(everyMsOf)),
      ),
      alerts: (outline?.alerts ?? [])
        .filter(({ isDeadman }) => !isDeadman)
        .map(({ node, periodMs }) => {
          const { received = count(node, 'collected'), failed = 0 } = countsOf(node) ?? {};
          const raised = count(node, 'alerts_triggered') - count(node, 'oks_triggered');
          return { ...flow(node, received - failed, periodMs), calm: count(node, 'collected') - raised };
        }),
      erring: erring.map((name) => ({
        name,
        // Without a proof, the node counts as working between its errors.
        ...(countsOf(name) ?? { received: 0, emitted: count(name, 'errors'), failed: count(name, 'errors') }),
        error: maskedText(task['last-errors']?.[name]?.error ?? ''),
      })),
      besideAlerts: outline === null || outline.alerts.length === 0 ? [] : idle,
      query: null,
      pointSeconds: null,
    };
  }

  /** No counter shows an empty answer, so it is inferred from the runs that have had no error. Two may be under way. */
  #emptyAnswersOf(node: string, runsWithoutError: number): number {
    const count = Math.max(this.#emptyAnswers.get(node) ?? 0, Math.floor(runsWithoutError / 3));
    this.#emptyAnswers.set(node, count);
    return count;
  }
}

const sum = (nodes: Counters, key: string): number =>
  [...nodes.values()].reduce((all, counts) => all + (counts[key] ?? 0), 0);

/** Errors are counted by the point, and what a node gets by the point or by the batch. Null if they can't be compared. */
function comparableCounts(
  name: string,
  count: (name: string, key: string) => number,
  outline: KnownOutline | null,
): Counts | null {
  if (kindOf(name) === 'influxdb_out')
    return { received: 0, emitted: count(name, 'points_written'), failed: count(name, 'write_errors') };
  const nodeOf = (wanted: string | undefined) => outline?.nodes.find((one) => one.name === wanted);
  const [node, alert] = [nodeOf(name), outline?.alerts.find((one) => one.node === name)];
  if (outline === null || node === undefined) return null;
  // An alert node counts one error for each condition.
  const conditions = alert?.levels.filter((level) => level !== 'OK').length ?? 1;
  const failed = Math.ceil(count(name, 'errors') / Math.max(1, conditions));
  const [emitted, raised] = [count(name, 'emitted'), count(name, 'alerts_triggered')];
  // An `httpPost` fails once for a whole batch.
  if (node.unit === 'points' || node.kind === 'http_post')
    return { received: count(name, 'collected'), emitted: emitted + raised, failed };
  let above = nodeOf(node.parents[0]);
  while (above !== undefined && keepingPoints.has(above.kind)) above = nodeOf(above.parents[0]);
  if (above !== undefined && isQuery(above.name) && node.parents.length === 1)
    return { received: count(above.name, 'points_queried'), emitted: raised, failed };
  // One that makes a point from each batch, such as `mean`, has failed with all of them if it has made none.
  const reduces = outline.nodes.some(({ parents, unit }) => unit === 'points' && parents.includes(name));
  return node.unit === 'batches' && reduces ? { received: 0, emitted, failed } : null;
}
