/** The member's statistics. `debug/vars` shows them, and `[stats]` writes them as points that tasks can read. */
import { grouped } from '../../base/values/grouped.ts';
import { remembered } from '../../base/values/remembered.ts';
import { onOneLine } from '../../base/commands/terminal-text.ts';
import type { Warning } from '../../health/warnings/warning.ts';
import type { WriteBody } from '../../influx/block.ts';
import { noPoints } from '../../influx/line-protocol/bad-lines.ts';
import type { LineProtocolParser } from '../../influx/line-protocol/parse.ts';
import type { EdgeStats, RunStats } from '../../pipeline/run.ts';
import type { TaskRunner } from '../../tasks/task-runner.ts';
import type { Task } from '../../tasks/task.ts';
import type { Intake, IntakeWay } from '../intake/intake.ts';
import { turnTaker } from '../clock/in-turns.ts';

/** One statistic. The `[stats]` service writes the same values as points. */
export interface Statistic {
  readonly name: string;
  readonly tags: Readonly<Record<string, string>>;
  readonly values: Readonly<Record<string, number>>;
  /** Set if it stands for this many, which nobody reads. */
  readonly count?: number;
  /** String fields, which only `[stats]` writes. */
  readonly texts?: Readonly<Record<string, string>>;
}

/** The member's current metrics. */
export interface MemberFigures {
  readonly enabledTasks: number;
  readonly tasks: number;
  readonly subscriptions: number;
  readonly uptimeSeconds: number;
  /** Memory usage in bytes. */
  readonly memory: {
    readonly rss: number;
    readonly heapUsed: number;
    readonly heapTotal: number;
    readonly external: number;
  };
}

export interface StatisticsSource {
  readonly runner: Pick<TaskRunner, 'ingress' | 'executingIds' | 'stats' | 'outline'>;
  readonly taskOf: (id: string) => Task | undefined;
  readonly topics: () => readonly { readonly id: string; readonly collected: number }[];
  /** The number of points from each source. */
  readonly arrivals: () => readonly { readonly way: IntakeWay; readonly points: number }[];
  /** How many times the `[load]` folder has failed to load. */
  readonly loadErrors: () => number;
}

/** Whether some task or recording reads the statistics with this name. The others need only be counted. */
export type IsWanted = (name: string) => boolean;

/** Names, tags and values are the same as in 1.5.4. Each task's are read together, when the caller gets to them. */
export function* statisticsOf(source: StatisticsSource, isWanted: IsWanted = () => true): Iterable<Statistic> {
  const { runner } = source;
  for (const { db, rp, measurement, points } of runner.ingress())
    yield {
      name: 'ingress',
      tags: { task_master: 'main', database: db, retention_policy: rp, measurement },
      values: { points_received: points },
    };
  for (const { way, points } of source.arrivals()) {
    yield {
      name: 'edges',
      tags: { task: 'task_master:main', parent: way, child: 'stream', type: 'stream' },
      values: { collected: points, emitted: points },
    };
  }
  const areTasksWanted = isWanted('nodes') || isWanted('edges');
  const unread = { nodes: 0, edges: 0 };
  for (const id of runner.executingIds()) {
    if (!areTasksWanted) {
      for (const { kind, parents } of runner.outline(id)?.nodes ?? []) {
        unread.nodes++;
        unread.edges += kind === 'stream' ? 1 : parents.length;
      }
      continue;
    }
    const stats = runner.stats(id);
    const type = source.taskOf(id)?.type ?? 'stream';
    if (stats === undefined) continue;
    for (const node of stats.nodes) {
      yield {
        name: 'nodes',
        tags: { task: id, node: node.name, type, kind: node.kind },
        values: node.values,
      };
    }
    for (const edge of edgesOf(stats)) {
      yield {
        name: 'edges',
        tags: { task: id, parent: edge.parent, child: edge.child, type: edge.type },
        values: { collected: edge.collected, emitted: edge.emitted },
      };
    }
  }
  for (const [name, count] of Object.entries(unread)) if (count > 0) yield { name, tags: {}, values: {}, count };
  for (const topic of source.topics()) {
    yield { name: 'topics', tags: { id: topic.id }, values: { collected: topic.collected } };
  }
  yield { name: 'load', tags: {}, values: { errors: source.loadErrors() } };
}

/**
 * Converts the member-wide figures (the top-level keys in `debug/vars`) into the `kapacitor` and `runtime` statistics
 * that `[stats]` writes. `runtime` contains only values that exist in both Go and Node.
 */
export function memberStatistics(figures: MemberFigures): readonly Statistic[] {
  const { enabledTasks, tasks, subscriptions, uptimeSeconds, memory } = figures;
  const { rss, heapUsed, heapTotal } = memory;
  return [
    {
      name: 'kapacitor',
      tags: {},
      values: {
        num_enabled_tasks: enabledTasks,
        num_subscriptions: subscriptions,
        num_tasks: tasks,
        uptime: uptimeSeconds,
      },
    },
    {
      name: 'runtime',
      tags: {},
      values: {
        Alloc: heapUsed,
        HeapAlloc: heapUsed,
        HeapIdle: heapTotal - heapUsed,
        HeapInUse: heapUsed,
        HeapSys: heapTotal,
        Sys: rss,
      },
    },
  ];
}

/** Counts the subjects of each code. They are no tags, because there may be thousands. */
export function warningStatistics(warnings: readonly Warning[]): readonly Statistic[] {
  return Array.from(
    grouped(warnings, ({ code }) => code),
    ([code, own]) => ({
      name: 'warning',
      tags: { code },
      values: { subjects: own.reduce((sum, { subjects }) => sum + Math.max(subjects.length, 1), 0) },
    }),
  );
}

/** `counts` says how many tasks the judge has found in each state. */
export function taskStateStatistics(counts: Readonly<Record<string, number>>): readonly Statistic[] {
  return Object.entries(counts).map(([state, tasks]) => ({ name: 'task_states', tags: { state }, values: { tasks } }));
}

/**
 * Returns a run's edges, including the edge into the task: from `stream` to `stream0`, or from `batch` to its queries.
 */
function edgesOf({ nodes, edges }: RunStats): readonly EdgeStats[] {
  const source = nodes[0];
  if (source?.kind === 'stream') {
    const collected = source.values['collected'] ?? 0;
    return [{ parent: 'stream', child: source.name, type: 'stream', collected, emitted: collected }, ...edges];
  }
  let queries = 0;
  return edges.map((edge) =>
    edge.parent === source?.name ? { ...edge, parent: 'batch', child: `batch${queries++}` } : edge,
  );
}

export interface StatsWriterOptions {
  readonly intervalMs: number;
  readonly database: string;
  readonly retentionPolicy: string;
  readonly statistics: (isWanted: IsWanted) => readonly Statistic[];
  readonly isRead: IsWanted;
  readonly identity: () => Readonly<Record<string, string>>;
  readonly parser: LineProtocolParser;
  readonly intake: Intake;
  readonly nowNs: () => bigint;
}

/** Thousands of tasks have tens of thousands, which would hold the thread if they were one write. */
const statisticsPerWrite = 2_000;

/** Periodically writes the statistics as points, which the member sends to itself. */
export function startStatsWriter(options: StatsWriterOptions): { dispose(): void } {
  const { database, retentionPolicy } = options;
  const write = async (): Promise<void> => {
    const [nowNs, identity, giveWay] = [options.nowNs(), options.identity(), turnTaker()];
    const [read, unread] = [new Array<Statistic>(), new Map<string, number>()];
    const known = new Map<string, boolean>();
    const isRead = (name: string): boolean => remembered(known, name, () => options.isRead(name));
    for (const one of options.statistics(isRead))
      if (isRead(one.name)) read.push(one);
      else unread.set(one.name, (unread.get(one.name) ?? 0) + (one.count ?? 1));
    const accept = (body: WriteBody) => options.intake.accept(body, database, retentionPolicy, 'stats');
    const skipped = Array.from(unread, ([name, length]) => ({ name, length }));
    void accept({ ...noPoints, skipped, rowCount: skipped.reduce((sum, { length }) => sum + length, 0) });
    for (let from = 0; from < read.length; from += statisticsPerWrite) {
      const lines = statsLines(read.slice(from, from + statisticsPerWrite), identity, nowNs);
      const body = options.parser.parse(Buffer.from(lines), { database, retentionPolicy, precision: 'n', nowNs });
      if (body.ok) void accept(body.value);
      await giveWay();
    }
  };
  const timer = setInterval(() => void write(), options.intervalMs);
  return { dispose: () => clearInterval(timer) };
}

function statsLines(
  statistics: readonly Statistic[],
  identity: Readonly<Record<string, string>>,
  nowNs: bigint,
): string {
  let lines = '';
  for (const { name, tags, values, texts = {} } of statistics) {
    const fields = Object.entries(values).map(([key, value]) => `${escape(key)}=${fieldText(key, value)}`);
    for (const [key, text] of Object.entries(texts))
      fields.push(`${escape(key)}="${onOneLine(text).replace(/["\\]/g, '\\$&')}"`);
    if (fields.length === 0) continue;
    const labels = Object.entries({ ...tags, ...identity })
      .filter(([, value]) => value !== '')
      .map(([key, value]) => `,${escape(key)}=${escape(value)}`);
    lines += `${escape(name)}${labels.join('')} ${fields.join(',')} ${nowNs}\n`;
  }
  return lines;
}

/** Formats a field value for line protocol. Averages and the uptime are floats, and counters are integers. */
function fieldText(key: string, value: number): string {
  const isFloat = key === 'uptime' || key.startsWith('avg_');
  return Number.isInteger(value) && !isFloat ? `${value}i` : String(value);
}

function escape(text: string): string {
  // Nearly all names are plain, and an idle member with many tasks spends much of its time here.
  return /[\s,=\\]/.test(text) ? onOneLine(text).replace(/[,= \\]/g, '\\$&') : text;
}
