/** Works out which alerts a project's rules could raise for the last day's series, whatever their values are. */
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import type { ScriptVersion } from '../../../contract/jobs/backtest.ts';
import type { ReachJob } from '../../../contract/jobs/trial.ts';
import { errorText } from '../../../../member/base/errors/error-text.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { ownOf } from '../../../../member/base/values/own-members.ts';
import { inlineTopicName } from '../../../../member/base/rules/script-topic.ts';
import type { WireValue } from '../../../../member/base/values/wire-value.ts';
import { anyAlert } from '../../../../member/handlers/check/match-outcome.ts';
import { optionOf } from '../../../../member/handlers/check/routes.ts';
import { listOf, textOf } from '../../../../member/handlers/json-parts.ts';
import { arrivalsFrom, wiringOf, type Wiring } from '../../../../member/handlers/routes/routes.ts';
import { hasKnownGroups, inputShapes } from '../../../../member/pipeline/check/shapes.ts';
import { definePipeline } from '../../../../member/pipeline/define.ts';
import { noNames } from '../../../../member/pipeline/editing/data-names.ts';
import type { PipelineNode } from '../../../../member/pipeline/graph/node.ts';
import { AlertNode } from '../../../../member/pipeline/nodes/alert/alert.ts';
import { DefaultNode } from '../../../../member/pipeline/nodes/default.ts';
import { DeleteNode } from '../../../../member/pipeline/nodes/delete.ts';
import { EvalNode } from '../../../../member/pipeline/nodes/eval.ts';
import { FromNode } from '../../../../member/pipeline/nodes/from.ts';
import { SideloadNode } from '../../../../member/pipeline/nodes/sideload/sideload.ts';
import { StatsNode } from '../../../../member/pipeline/nodes/stats.ts';
import { WhereNode } from '../../../../member/pipeline/nodes/where.ts';
import type { ScriptRun } from '../../backtest/script-run.ts';
import { sourcesIn } from '../../backtest/stream-query.ts';
import { jsonVars } from '../../../../member/tasks/json-vars.ts';
import { compileTemplate, renderTemplate } from '../../../../member/template/template.ts';
import { goStruct, stringMap } from '../../../../member/template/value.ts';
import type { LambdaNode } from '../../../../member/tick/syntax/node.ts';
import { parseLambda } from '../../../../member/tick/syntax/parser.ts';
import { namesIn, passingSeries } from './empty-filter.ts';
import { plainQueries, tagLambda } from './plain-queries.ts';
import { seriesText, type Tags } from '../../alert-drill/real-series.ts';
import type { RecentPoints } from './recent-points.ts';

/** Stands for a text that only a running task knows. */
export const unknownText = '\0';

interface Series {
  readonly name: string;
  readonly tags: Tags;
  /** True if it stands for the series of a rule that has no data. */
  readonly isStandIn: boolean;
  /** True if it may have any other tag too. */
  readonly isOpen: boolean;
}

/** Several series may lead to the same alert, and then each has an entry. */
export interface PossibleAlert extends Omit<Series, 'name'> {
  /** The task, or the handler that makes this alert of others. */
  readonly rule: string;
  /** Empty for a handler's alert. */
  readonly task: string;
  readonly topics: readonly string[];
  readonly id: string;
}

type Script = Pick<ScriptRun, 'definition' | 'dbrps'>;

const standIn: Series = { name: unknownText, tags: {}, isStandIn: true, isOpen: true };

/** `failure` says why some rule's series could not be read. */
export async function possibleAlerts(
  { rules, routes }: Pick<ReachJob, 'rules' | 'routes'>,
  recent: RecentPoints | undefined,
) {
  const raised: (readonly PossibleAlert[])[] = [];
  let failure = recent === undefined ? "InfluxDB's address is not known" : undefined;
  for (const rule of rules) {
    const script = scriptOf(rule);
    const read = await (script &&
      recent &&
      sourceSeries(script, recent).catch((error: unknown) => void (failure ??= errorText(error))));
    const { task } = rule;
    raised.push(
      script
        ? alertsOf(task, script, read)
        : [{ ...standIn, rule: task, task, topics: [unknownText], id: unknownText }],
    );
  }
  // The project's reader has checked these handlers.
  const wiring = wiringOf(routes as readonly HandlerSpec[]);
  return { alerts: raised.flat().flatMap((alert) => routed(alert, wiring)), failure };
}

/** Undefined if only a member can compile it, as with a user-defined function. */
function scriptOf({ script, vars, dbrps }: ScriptVersion): Script | undefined {
  const values = jsonVars(vars as WireValue);
  const defined = values.ok ? definePipeline(script, { vars: values.value }) : values;
  return defined.ok ? { definition: defined.value, dbrps } : undefined;
}

async function sourceSeries(
  script: Script,
  recent: RecentPoints,
): Promise<ReadonlyMap<PipelineNode, readonly Series[]>> {
  const { definition, dbrps } = script;
  const streams = dbrps.flatMap((place) =>
    sourcesIn({ nodes: definition.nodes, dbrps }, place).map((node) => ({
      node,
      place,
      name: node.measurement,
      select: undefined,
    })),
  );
  const found = new Map<PipelineNode, readonly Series[]>();
  for (const { node, place, name, select } of [...streams, ...plainQueries(script)])
    for (const stored of await recent.described(place, name)) {
      const all = (await recent.series(stored)).map((tags) => ({
        name: stored.name,
        tags,
        isStandIn: false,
        isOpen: false,
      }));
      const condition = parseLambda((select?.condition && tagLambda(select.condition, stored.tags)) ?? 'TRUE');
      if (all.length > 0)
        found.set(node, [...(found.get(node) ?? []), ...(condition.ok ? passing(condition.value, all) : all)]);
    }
  return found;
}

function alertsOf(
  task: string,
  { definition: { nodes } }: Script,
  read: ReadonlyMap<PipelineNode, readonly Series[]> | undefined,
): readonly PossibleAlert[] {
  const shapeOf = inputShapes(nodes, noNames);
  const emitted = new Map<PipelineNode, readonly Series[]>();
  return nodes.flatMap((node) => {
    const parents = node instanceof StatsNode ? [node.of] : node.parents;
    const given =
      read?.get(node) ?? (parents.length === 0 ? [standIn] : parents.flatMap((one) => emitted.get(one) ?? []));
    const { groups, isClosed } = shapeOf(node);
    const isGrouped = !groups.includes('*') && hasKnownGroups(node);
    // An alert for a whole batch has only the tags of its group.
    const dropsTags = isGrouped && (isClosed || (node instanceof AlertNode && node.wants === 'batch'));
    const series = changedBy(
      node,
      [...new Set(given)].map((one) => (dropsTags ? { ...one, ...groupOf(one, groups) } : one)),
    );
    emitted.set(node, series);
    if (!(node instanceof AlertNode)) return [];
    const topics = [
      node.topic,
      node.topic === '' || node.handlers.length > 0 ? inlineTopicName(task, node.name) : '',
    ].filter(Boolean);
    const template = compileTemplate(node.messageId, { name: 'id', html: false });
    return series.map((one) => {
      const group = isGrouped ? groupOf(one, groups).tags : one.tags;
      const facts = {
        Name: one.name,
        TaskName: task,
        Group: seriesText(group) || 'nil',
        Tags: stringMap({ ...group, ...one.tags }),
      };
      const id =
        template.ok && (isGrouped || !one.isOpen)
          ? renderTemplate(template.value, goStruct('kapacitor.idInfo', facts))
          : undefined;
      return {
        ...one,
        rule: task,
        task,
        topics,
        id: id?.ok === true ? id.value + (one.isOpen ? unknownText : '') : unknownText,
      };
    });
  });
}

function groupOf(
  { tags, isOpen }: Pick<Series, 'tags' | 'isOpen'>,
  by: readonly string[],
): Pick<Series, 'tags' | 'isOpen'> {
  return {
    tags: Object.fromEntries(by.map((tag) => [tag, ownOf(tags, tag) ?? (isOpen ? unknownText : '')])),
    isOpen: false,
  };
}

function changedBy(node: PipelineNode, series: readonly Series[]): readonly Series[] {
  if (node instanceof FromNode || node instanceof WhereNode)
    return node.condition ? passing(node.condition, series) : series;
  if (node instanceof StatsNode) return series.map((one) => ({ ...one, name: 'stats' }));
  if (node instanceof DeleteNode)
    return series.map((one) => ({
      ...one,
      tags: Object.fromEntries(Object.entries(one.tags).filter(([tag]) => !node.tags.has(tag))),
    }));
  if (node instanceof DefaultNode)
    return series.map((one) =>
      one.isOpen ? one : { ...one, tags: { ...Object.fromEntries(node.tags), ...one.tags } },
    );
  const made = node instanceof EvalNode ? node.tagNames : node instanceof SideloadNode ? [...node.tags.keys()] : [];
  const unknown = Object.fromEntries(made.map((tag) => [tag, unknownText]));
  return made.length === 0 ? series : series.map((one) => ({ ...one, tags: { ...one.tags, ...unknown } }));
}

/** A condition on anything but a known tag may be met some day. */
function passing(condition: LambdaNode, all: readonly Series[]): readonly Series[] {
  const series = all.map(({ tags }) => tags);
  const fields = namesIn(condition).filter((name) =>
    series.every((tags) => (ownOf(tags, name) ?? unknownText) === unknownText),
  );
  const passed = new Set(passingSeries(condition, { series, fields: new Set(fields) }));
  return all.filter(({ tags }) => passed.has(tags));
}

/** The alert in all topics to which it may be published, and the alerts that groups and summaries make of it. */
function routed(alert: PossibleAlert, wiring: Wiring): readonly PossibleAlert[] {
  const through = (route: HandlerSpec, source: typeof start): typeof start => {
    if (route.kind === 'publish') return source;
    const group = groupOf(source.alert, listOf(optionOf(route, 'by')).map(textOf));
    const pairs = Object.entries(group.tags).map((pair) => pair.join('='));
    const id = route.kind === 'group' ? [route.topic, route.id, pairs.join()].filter(Boolean).join(':') : unknownText;
    const rule = `${route.topic}/${route.id}`;
    return { ...source, from: `${rule} ${id}`, alert: { ...source.alert, ...group, rule, task: '', id } };
  };
  const start = { ...anyAlert, alert };
  const arrivals = alert.topics.flatMap((topic) => arrivalsFrom(topic, start, wiring, through));
  return [...grouped(arrivals, ({ source }) => source.from).values()].flatMap((own) =>
    own.slice(0, 1).map(({ source }) => ({ ...source.alert, topics: [...new Set(own.map(({ topic }) => topic))] })),
  );
}
