/** Decides which open alerts an edited task may never end. This module has no side effects. */
import { lostScriptReceiver, strandedBy, type OpenAlert } from '../../../../electron/contract/stranded.ts';
import { taskOfTopic } from '../../../../member/base/rules/script-topic.ts';
import { alertsIn, topicsIn } from '../../../../member/health/routes/outline.ts';
import { readParameters } from '../../../../member/pipeline/graph/parameters.ts';
import { ScheduledQueryNode } from '../../../../member/pipeline/nodes/query/scheduled-query.ts';
import { defineWithStandIns } from '../../../../member/pipeline/outline/stand-ins.ts';
import { outlineOfTask } from '../../../../member/tasks/outline-task.ts';
import type { Node } from '../../../../member/tick/syntax/node.ts';
import { placesOf, type PlacedScript } from '../../../shared/tasks/script-sources.ts';
import { varsOf } from '../../../shared/tickscript/script-vars.ts';
import { conditionsIn, conditionText, mayReach, testTags } from './tag-filters.ts';

export type TaskVersion = PlacedScript & { readonly id: string };

export interface LeftBehind {
  /** False if the alert's tags can't decide it. */
  readonly isCertain: boolean;
  /** Such as `the rule no longer watches /export`. */
  readonly why: string;
  /** The script loses the handler that has sent the alert, so a clear after the save would miss that receiver. */
  readonly losesReceiver?: true;
}

export type LeftBehindJudge = (alert: OpenAlert) => LeftBehind | null;

/** What tells an alert from the others of its rule: its tag values, or else its ID. */
export function alertSubject({ id, tags = {} }: Pick<OpenAlert, 'id' | 'tags'>): string {
  return Object.values(namingTags(id, tags)).join(' ') || id;
}

/** The tags whose values are in the alert's ID. An alert may have other tags too, which can change with each event. */
function namingTags(id: string, tags: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(Object.entries(tags).filter(([, value]) => value !== '' && id.includes(value)));
}

/**
 * What decides which alerts a task raises. The two keys are texts to compare between versions: `inputKey` for what
 * it reads and how it groups that, and `alertsKey` for its alerts' topics and IDs.
 */
function readSelection(task: TaskVersion) {
  const outline = outlineOfTask(task);
  const { defined } = defineWithStandIns(task.script, { vars: varsOf(task.vars) });
  const nodes = defined.ok ? defined.value.nodes : [];

  const sources =
    outline.known === 'nothing' ? [] : outline.sources.map(({ db, rp, measurement }) => [db, rp, measurement]);
  const queries = nodes.flatMap((node) => (node instanceof ScheduledQueryNode ? node.query : []));
  const grouping = readParameters(nodes.flatMap((node) => node.grouping())).hash;
  const places = placesOf(task).map(({ db, rp }) => [db, rp]);
  const outlets = alertsIn(outline).map(({ topic, id, handlers }) => [topic, id, handlers.length > 0]);

  return {
    id: task.id,
    outline,
    nodes,
    handlerKinds: alertsIn(outline).flatMap(({ handlers }) => handlers.map(({ kind }) => kind)),
    inputKey: JSON.stringify([places, sources, queries, grouping]),
    alertsKey: JSON.stringify(outlets),
  };
}

/**
 * Returns a test of whether the edit leaves an open alert behind. Null if it can't leave any, as with a new threshold,
 * or if the new script doesn't compile.
 */
export function judgeEdit(before: TaskVersion, after: TaskVersion): LeftBehindJudge | null {
  const edit = compareVersions(before, after);
  if (edit.next.outline.known === 'nothing') return null;

  const isHarmless = edit.addedConditions.length === 0 && edit.readsSameData && edit.raisesSameAlerts;
  if (isHarmless) return null;

  return (alert) => {
    if (!mayRaise(edit.old, alert)) return null;
    return judgeId(alert, edit) ?? judgeReceiver(alert, edit) ?? judgeFilters(alert, edit);
  };
}

type Selection = ReturnType<typeof readSelection>;
type Edit = ReturnType<typeof compareVersions>;

function compareVersions(before: TaskVersion, after: TaskVersion) {
  const old = readSelection(before);
  const next = readSelection(after);
  const oldConditions = new Set(old.nodes.flatMap(conditionsIn).map(conditionText));
  const isAdded = (condition: Node): boolean => !oldConditions.has(conditionText(condition));

  // The kind of a handler in the script whose receiver the edit drops, if there is one.
  const lostKind = lostScriptReceiver(old.outline, next.outline);

  return {
    old,
    next,
    lostKind,
    addedConditions: next.nodes.flatMap(conditionsIn).filter(isAdded),
    readsSameData: old.inputKey === next.inputKey,
    raisesSameAlerts: old.alertsKey === next.alertsKey && lostKind === undefined,
  };
}

/** Whether this version makes such an ID in the alert's topic. The alert would then be stranded without it. */
function mayRaise(version: Selection, alert: OpenAlert): boolean {
  return strandedBy(alert, [version], []) !== undefined;
}

const isFromScriptHandler = ({ topic }: OpenAlert): boolean => taskOfTopic(topic) !== undefined;

/** Null if the new version still makes the alert's ID, in its topic. */
function judgeId(alert: OpenAlert, { old, next }: Edit): LeftBehind | null {
  const isStranded = strandedBy(alert, [old], [next]) !== undefined;
  if (!isStranded) return null;

  const keepsTopic = topicsIn(next.outline).includes(alert.topic) || isFromScriptHandler(alert);
  const why = keepsTopic ? `the rule no longer raises ${alert.id}` : `the rule leaves the topic ${alert.topic}`;
  return { isCertain: true, why };
}

/** Null unless the script has sent the alert itself, and loses a receiver. */
function judgeReceiver(alert: OpenAlert, { next, lostKind }: Edit): LeftBehind | null {
  if (lostKind === undefined || !isFromScriptHandler(alert)) return null;

  const receiver = next.handlerKinds.includes(lostKind) ? `its old ${lostKind} address` : lostKind;
  return { isCertain: true, why: `the script no longer sends to ${receiver}`, losesReceiver: true };
}

/** Null if points with the alert's tags certainly still get through to an alert node. */
function judgeFilters(alert: OpenAlert, { next, readsSameData, addedConditions }: Edit): LeftBehind | null {
  const tags = namingTags(alert.id, alert.tags ?? {});
  const isReached = next.nodes.some((node) => node.kind === 'alert' && mayReach(node, tags));
  if (!isReached) return { isCertain: true, why: `the rule no longer watches ${alertSubject(alert)}` };

  const isStillWatched = readsSameData && addedConditions.every((condition) => testTags(condition, tags) === true);
  return isStillWatched ? null : { isCertain: false, why: `the rule may no longer watch ${alertSubject(alert)}` };
}
