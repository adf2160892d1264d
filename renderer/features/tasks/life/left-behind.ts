/** Decides which open alerts an edited task may never end. This module has no side effects. */
import { lostScriptReceiver, strandedBy, type OpenAlert } from '../../../../electron/contract/stranded.ts';
import { taskOfTopic } from '../../../../member/base/script-topic.ts';
import { utc } from '../../../../member/base/time-zone.ts';
import { MatchOutcome } from '../../../../member/handlers/check/match-outcome.ts';
import { compileExpression } from '../../../../member/handlers/match.ts';
import { alertsIn, topicsIn } from '../../../../member/health/routes/outline.ts';
import type { PipelineNode } from '../../../../member/pipeline/graph/node.ts';
import { readParameters } from '../../../../member/pipeline/graph/parameters.ts';
import { FromNode } from '../../../../member/pipeline/nodes/from.ts';
import { ScheduledQueryNode } from '../../../../member/pipeline/nodes/query/scheduled-query.ts';
import { WhereNode } from '../../../../member/pipeline/nodes/where.ts';
import { defineWithStandIns } from '../../../../member/pipeline/outline/stand-ins.ts';
import { outlineOfTask } from '../../../../member/tasks/outline-task.ts';
import type { Node } from '../../../../member/tick/syntax/node.ts';
import { formatExpression } from '../../../../member/tick/syntax/printer.ts';
import { placesOf, type PlacedScript } from '../../../shared/tasks/script-sources.ts';
import { varsOf } from '../../../shared/tickscript/script-vars.ts';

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

/** An alert for a single point has all its tags. Only those in the ID are the same for each of its events. */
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
    const wasRaisedByOld = isRaisedOnlyBy(alert, edit.old, []);
    if (!wasRaisedByOld) return null;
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

/** Whether `version` makes such an ID in the alert's topic, and none of the `others` does. */
function isRaisedOnlyBy(alert: OpenAlert, version: Selection, others: readonly Selection[]): boolean {
  return strandedBy(alert, [version], others) !== undefined;
}

const isFromScriptHandler = ({ topic }: OpenAlert): boolean => taskOfTopic(topic) !== undefined;

/** Null if the new version still makes the alert's ID, in its topic. */
function judgeId(alert: OpenAlert, { old, next }: Edit): LeftBehind | null {
  if (!isRaisedOnlyBy(alert, old, [next])) return null;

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

/** The conditions that a point must all meet to pass this node. */
function conditionsIn(node: PipelineNode): readonly Node[] {
  const expression = node instanceof FromNode || node instanceof WhereNode ? node.condition?.expression : undefined;
  return expression === undefined ? [] : splitAtAnd(expression);
}

function splitAtAnd(node: Node): readonly Node[] {
  return node.kind === 'binary' && node.operator === 'AND' ? [node.left, node.right].flatMap(splitAtAnd) : [node];
}

const conditionText = (expression: Node): string =>
  formatExpression({ kind: 'lambda', position: expression.position, expression });

/** Whether a point with these tags may get from a source to this node. */
function mayReach(node: PipelineNode, tags: Record<string, string>): boolean {
  if (conditionsIn(node).some((condition) => testTags(condition, tags) === false)) return false;
  return node.parents.length === 0 || node.parents.some((parent) => mayReach(parent, tags));
}

const runtime = { nowMs: () => 0, wallNs: () => 0n, zone: utc, backEnd: 'closures' } as const;

/** Whether a point with these tags meets the condition. Undefined if that depends on more than the tags. */
function testTags(condition: Node, tags: Record<string, string>): boolean | undefined {
  const isKnownTag = (name: string): boolean => Object.hasOwn(tags, name);

  // Functions such as `strContains` depend only on their arguments. Others may depend on the time or on earlier points.
  const isStringFunction = (name: string): boolean => name.startsWith('str');

  const parts = new MatchOutcome(conditionText(condition)).conditions;
  const isDecided = parts.every(
    ({ references, calls }) => references.every(isKnownTag) && calls.every(isStringFunction),
  );

  const matcher = compileExpression(condition, runtime);
  if (!isDecided || !matcher.ok) return undefined;

  const result = matcher.value({ level: 0, changed: false, name: '', taskName: '', durationNs: 0n, tags, fields: {} });
  return result.ok ? result.value : undefined;
}
