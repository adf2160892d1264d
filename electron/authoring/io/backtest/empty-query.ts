/** Runs a batch script's queries as its schedule would now. Points that arrive late are in the history, but never in an answer. */
import { seriesIn } from '../../../../member/influx/select-answer.ts';
import { QueryNode } from '../../../../member/pipeline/nodes/query/query.ts';
import type { QuerySettings } from '../../../../member/pipeline/nodes/query/scheduled-query.ts';
import { parseLambda } from '../../../../member/tick/syntax/parser.ts';
import type { ScriptRun } from '../../backtest/script-run.ts';
import { nsOf } from './data-pieces.ts';
import { passingSeries } from './empty-filter.ts';
import { plainQueries, selectedFields, tagLambda, type PlainQuery } from './plain-queries.ts';
import type { RecentPoints } from './recent-points.ts';

const dayNs = 86_400_000_000_000n;
const mostCronRuns = 2_000;

/** Says why a query gets no rows now, as in "its query gets no rows now: …". Undefined if all get some. */
export async function emptyQueryReason(
  run: Pick<ScriptRun, 'definition' | 'dbrps'>,
  recent: RecentPoints,
): Promise<string | undefined> {
  for (const node of run.definition.nodes.filter((one) => one instanceof QueryNode)) {
    const settings = node.settings();
    if (!settings.ok) continue;

    const nowNs = nsOf(recent.toMs);
    const atNs = node.cron === '' ? nowNs : lastRunNs(settings.value, nowNs);
    const statement = atNs === undefined ? undefined : settings.value.queryFor(atNs - node.offsetNs, true);
    if (typeof statement !== 'string') continue;

    const { body } = await recent.influx.query(statement, run.dbrps[0]?.db ?? '', false);
    if ([...seriesIn(body.toString())].length > 0) continue;

    const plain = plainQueries(run).find((query) => query.node === node);
    const newestMs = plain === undefined ? undefined : await newestPointMs(plain, recent);
    if (newestMs === undefined) return 'its query gets no rows now';
    if (newestMs === null) return 'its query gets no rows now: it has had no points for a day';
    return `its query gets no rows now: ${ageText(node, Math.max(0, recent.toMs - newestMs))}`;
  }

  return undefined;
}

/** Undefined if the schedule has not run in the last day. */
function lastRunNs({ schedule }: QuerySettings, nowNs: bigint): bigint | undefined {
  let lastNs: bigint | undefined;

  for (let count = 0; count < mostCronRuns; count++) {
    const nextNs = schedule.next(lastNs ?? nowNs - dayNs);
    if (nextNs === undefined || nextNs > nowNs) return lastNs;
    lastNs = nextNs;
  }

  return nowNs;
}

/** Looks at the series that meet the query's conditions on tags. Null if they have no point in the last day. */
async function newestPointMs({ select, place, name }: PlainQuery, recent: RecentPoints): Promise<number | null> {
  let newestMs: number | null = null;

  for (const stored of await recent.described(place, name)) {
    const { seconds, tagIds, tagTable } = await recent.newest(stored, selectedFields(select, stored));
    const empty = Object.fromEntries(stored.tags.map((tag) => [tag, '']));
    const series = Array.from(tagIds, (id) => ({ ...empty, ...tagTable.at(id).toRecord() }));

    const condition = parseLambda((select.condition && tagLambda(select.condition, stored.tags)) ?? 'TRUE');
    const fields = new Set(stored.fields.keys());
    const selected = new Set(condition.ok ? passingSeries(condition.value, { series, fields }) : series);
    for (const [row, tags] of series.entries()) {
      if (selected.has(tags)) newestMs = Math.max(newestMs ?? 0, 1_000 * (seconds[row] ?? 0));
    }
  }

  return newestMs;
}

function ageText({ periodNs, offsetNs, cron }: QueryNode, ageMs: number): string {
  const minutes = Math.ceil(ageMs / 60_000);
  const age = ageMs < 120_000 ? `${Math.round(ageMs / 1_000)} s` : `${Math.round(ageMs / 60_000)} min`;
  const text = `the newest point is ${age} old`;

  // A point that is far older than the period has more likely been the last one.
  const periodMs = Number(periodNs / 1_000_000n);
  const isBeforePeriod = ageMs > periodMs + Number(offsetNs / 1_000_000n);
  const mayBeLate = cron === '' && isBeforePeriod && ageMs <= Math.max(3_600_000, 3 * periodMs);
  return mayBeLate ? `${text}. If the points always arrive that late, use .offset(${minutes}m)` : text;
}
