/** Runs a batch rule's own queries for its view: the newest first, and each only once. */
import { answerQuery } from '../backtest/data-pieces.ts';
import { tokensOf } from '../../../../member/influx/influxql/tokens.ts';
import type { QueriedBatch } from '../../../../member/influx/queried-batch.ts';
import type { PipelineDefinition } from '../../../../member/pipeline/definition.ts';
import { QueryNode } from '../../../../member/pipeline/nodes/query/query.ts';
import type { PreparedScript } from '../../backtest/script-run.ts';
import { leadInMs } from '../../rule-view/rule-reading.ts';
import { msOf } from '../../rule-view/spells.ts';
import { nsOf, type Asked, type TimeRange } from '../backtest/data-pieces.ts';
import { emptyQueryReason } from '../backtest/empty-query.ts';
import type { InfluxReader } from '../backtest/influx-reader.ts';
import { QueryRejected } from '../backtest/influx-reader.ts';
import { RecentPoints } from '../backtest/recent-points.ts';
import type { Holder, Supplied } from './holder.ts';
import { ruleBudget } from '../../../../member/base/rules/rule-view.ts';
import type { ViewJob } from '../../../contract/jobs/rule-view.ts';

const longestReadMs = 5_000;
/** More runs than the budget has queries are never read. */
const mostRuns = 500;

export class BatchView implements Holder {
  /** By statement. */
  readonly #answers = new Map<string, readonly QueriedBatch[]>();
  #toMs: number | undefined;
  #emptyReason: string | undefined;

  async supply(job: ViewJob, scripts: readonly PreparedScript[], influx: InfluxReader): Promise<Supplied> {
    const toMs = job.reads === 'newest' || !job.isLive ? job.toMs : (this.#toMs ?? job.toMs);
    const neededMs = Math.max(...scripts.map(({ definition }) => leadInMs(definition, 0)));
    const range = { fromMs: toMs - job.lengthMs - neededMs, toMs };
    const due = scripts.flatMap((script) => dueQueries(script, range)).sort((a, b) => Number(b.atNs - a.atNs));

    const consent = JSON.stringify([...new Set(scripts.flatMap(queryShapes))]);
    if (job.agreed !== 'all' && !job.agreed.includes(consent)) {
      const newest = new Map(
        due.toReversed().map(({ script, query, text }) => [`${scripts.indexOf(script)} ${query}`, text]),
      );
      return { kind: 'asking', why: 'batch', statements: [...new Set(newest.values())], consent };
    }

    const isFirst =
      due.every(({ text }) => !this.#answers.has(text)) || scripts.some((script) => this.#lacksAll(script, due));
    if (job.reads !== 'nothing') await this.#read(influx, due, isFirst);
    this.#toMs = toMs;

    // Only an unbroken run of the latest answers can be replayed.
    const gapNs = due.find(({ text }) => !this.#answers.has(text))?.atNs;
    const answered = due.filter(({ atNs }) => gapNs === undefined || atNs > gapNs).reverse();
    if (answered.length === 0 && due.length > 0)
      return { kind: 'failed', cause: 'unread', message: 'nothing has been read' };

    const rowsOf = ({ text }: Due): number => countRows(this.#answers.get(text) ?? []);
    const [draft] = scripts;
    const newest = answered.findLast(({ script }) => script === draft);
    if (newest === undefined || rowsOf(newest) > 0) this.#emptyReason = undefined;
    else if (isFirst && job.isLive && job.reads !== 'nothing')
      this.#emptyReason = await emptyQueryReason(newest.script, new RecentPoints(influx, toMs, 0));

    const startMs = gapNs === undefined ? range.fromMs : msOf(gapNs);
    const lacksLeadIn = startMs + neededMs >= toMs;
    const points = answered.reduce((sum, one) => sum + rowsOf(one), 0);
    return {
      kind: 'supplied',
      startMs,
      range: { fromMs: lacksLeadIn ? startMs : startMs + neededMs, toMs },
      hasPoints: true,
      lacksLeadIn,
      known: { places: [], measurements: [], fields: [] },
      emptyReason: this.#emptyReason,
      read: { statements: newest === undefined ? [] : [newest.text], points, isShortened: gapNs !== undefined },
      feed: (run, script) => {
        for (const { query, atNs, stopNs, text } of answered.filter((one) => one.script === script)) {
          run.advanceTo(atNs);
          for (const batch of this.#answers.get(text) ?? []) run.collect(query, batch, stopNs);
        }
      },
    };
  }

  #lacksAll(script: PreparedScript, due: readonly Due[]): boolean {
    return due.every((one) => one.script !== script || !this.#answers.has(one.text));
  }

  /** After the first read, only the queries that have become due since are sent. */
  async #read(influx: InfluxReader, due: readonly Due[], isFirst: boolean): Promise<void> {
    const wanted = new Set(due.map(({ text }) => text));
    for (const text of this.#answers.keys()) if (!wanted.has(text)) this.#answers.delete(text);

    const newestKeptNs = isFirst ? undefined : due.find(({ text }) => this.#answers.has(text))?.atNs;
    const startedMs = performance.now();
    let rows = 0;

    for (const one of due) {
      const isOver =
        rows >= ruleBudget.points || influx.remainingQueries <= 8 || performance.now() - startedMs > longestReadMs;
      if (isOver || (newestKeptNs !== undefined && one.atNs < newestKeptNs)) return;
      if (this.#answers.has(one.text)) continue;

      const batches = await answerQuery(influx, one, one.script.dbrps[0]?.db ?? '', 80 * ruleBudget.points);
      this.#answers.set(one.text, batches);
      rows += countRows(batches);
    }
  }
}

interface Due extends Asked {
  readonly script: PreparedScript;
  readonly text: string;
  /** When the schedule runs it. */
  readonly atNs: bigint;
}

const countRows = (batches: readonly QueriedBatch[]): number =>
  batches.reduce((sum, { timesNs }) => sum + timesNs.length, 0);

/** What the user agrees to: each query for a fixed time, and how often it runs. */
function queryShapes({ definition }: PreparedScript): readonly string[] {
  return queriesOf(definition).map((node) => {
    const settings = node.settings();
    return JSON.stringify([settings.ok && settings.value.queryFor(0n, true), String(node.everyNs), node.cron]);
  });
}

const queriesOf = ({ nodes }: PipelineDefinition): readonly QueryNode[] =>
  nodes.filter((node) => node instanceof QueryNode);

/** @throws if a query is not valid, or is no plain read. */
function dueQueries(script: PreparedScript, { fromMs, toMs }: TimeRange): readonly Due[] {
  const { definition, dbrps } = script;

  return queriesOf(definition).flatMap((node, query) => {
    // The schedule begins at a multiple of its interval, so that every question has the same statements.
    const everyMs = Math.max(1, msOf(node.everyNs));
    const earliestMs = node.cron === '' ? Math.max(fromMs, toMs - mostRuns * everyMs) : fromMs;
    const startNs = nsOf((Math.floor(earliestMs / everyMs) - 1) * everyMs);

    const plans = definition.planQueries({ dbrps, startNs, stopNs: nsOf(toMs), nowNs: nsOf(toMs), isLive: true });
    if (!plans.ok) throw new QueryRejected(plans.error);

    const plan = plans.value[query];
    if (plan === undefined) return [];

    const due = [...plan.ranges].slice(-mostRuns).map((range) => {
      const text = typeof range.statement === 'string' ? range.statement : '';
      return { ...range, plan, query, script, text, atNs: range.stopNs + node.offsetNs };
    });
    if (due.slice(0, 1).some(({ text }) => !onlyReads(text))) throw new QueryRejected('its query does more than read');
    return due.filter(({ atNs }) => atNs <= nsOf(toMs));
  });
}

function onlyReads(statement: string): boolean {
  const keywords = tokensOf(statement).flatMap(({ kind, text }) => (kind === 'keyword' || text === ';' ? [text] : []));
  return keywords[0] === 'SELECT' && !keywords.includes('INTO') && !keywords.includes(';');
}
