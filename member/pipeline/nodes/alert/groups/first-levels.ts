/**
 * Finds the level on which a group starts (rule D32). A group that the task remembers goes on from its saved state. Any
 * other starts on the level that its ID has in the node's topics, so an alert that goes on doesn't page again.
 *
 * A new group may take its level from an event that the same node has published on a faster member. The handlers in
 * this member's script then get that level with the group's first evaluation that confirms it.
 */
import { levelOfRank, levelRank } from '../../../../alerts/model/level.ts';
import type { EventOrigin, EventState } from '../../../../alerts/model/register.ts';
import { farNs } from '../../../../alerts/publishing/place.ts';
import { ownOf } from '../../../../base/values/own-members.ts';
import type { Group } from '../../../engine/groups.ts';
import type { AlertPort } from '../../../environment.ts';
import { sourceOf } from '../cluster/heads.ts';
import type { AlertScope } from '../definition/alert-scope.ts';
import type { LevelRank } from '../definition/levels.ts';
import { isOwnEvent } from '../definition/node-topics.ts';
import type { AlertState } from '../state/alert-state.ts';
import type { SavedAlert } from '../state/saved-alert.ts';

/** A topic's last event with some ID. Undefined if it has none. */
type StoredEvent = ReturnType<AlertPort['eventState']>;

/** The last event with this ID in the topic of the script's handlers, and then in the shared topic, as far as there are such topics. */
export function storedEvents({ context, topics }: AlertScope, id: string): readonly StoredEvent[] {
  const names = [topics.inlineTopic, topics.topic].filter((name) => name !== '');
  return names.map((name) => context.environment.alerts.eventState(name, id));
}

/** Gives a new state what the task's earlier run has saved. Returns the place of a clear that has come since, if there is one. */
export function resumeSaved(scope: AlertScope, state: AlertState, saved: SavedAlert): bigint | undefined {
  const { clock } = scope.context.environment;
  const { published } = state;
  const stored = storedEvents(scope, saved.id);
  state.resume({ ...saved, sent: sentSoFar(scope, saved, stored) }, scope.node, clock.monotonicMs());

  // Repeats are not saved, but the topic has the last one.
  const { level, placeNs = published.sentNs } = stored.at(-1) ?? {};
  if (level === levelOfRank(published.sent)) published.noteRepeat(placeNs);

  // Good data would never reach a repeat that has followed a wrong clock.
  if (published.sentNs > clock.wallNs() + farNs) published.usePlace(published.sentNs);

  const clears = ownEvents(scope, state, stored).flatMap((event) =>
    event?.origin?.isCleared === true ? (event.placeNs ?? event.timeNs) : [],
  );
  return clears.findLast((clearNs) => clearNs > published.placeNs);
}

/** Another task's last event must neither hide this node's clear, nor clear this node's open alert (rule D54). */
function ownEvents(scope: AlertScope, state: AlertState, stored: readonly StoredEvent[]): readonly StoredEvent[] {
  const { live, taskId } = scope.context.environment;
  const last = scope.topics.topic === '' ? undefined : stored.at(-1);
  if (!last?.origin || last.origin.task === taskId) return stored;

  const own = live?.topics.head({ ...sourceOf(scope, state), name: state.identity.name }, 0);
  const decides = own?.origin?.task === taskId && (own.level !== 'OK' || own.origin.isCleared);
  return decides ? [...stored.slice(0, -1), own] : stored;
}

/** The level that the handlers of the node's present topics have. If that is below the saved one, the alert is sent again. */
function sentSoFar({ node }: AlertScope, saved: SavedAlert, stored: readonly StoredEvent[]): LevelRank {
  // If its topics were deleted, nobody knows of the alert any more.
  const isKnown = stored.length === 0 || stored.some((event) => event !== undefined);
  if (!isKnown) return 0;

  const hasMoved = node.topic !== '' && saved.topic !== undefined && saved.topic !== node.topic;
  if (!hasMoved) return saved.sent;

  // The new topic may still have an OK from an earlier incident.
  return Math.min(levelRank(stored.at(-1)?.level ?? 'OK'), saved.sent);
}

/** Gives a group that has no past on this member the open alert that has its ID. */
export function adoptFromTopics(scope: AlertScope, state: AlertState): void {
  const { published } = state;
  const found = findStored(scope, state.identity.id);
  if (found === undefined || found.event.level === 'OK') return;

  const { topic, event } = found;
  if (scope.context.environment.live !== undefined) published.markAdopted();
  if (belongsElsewhere(scope, topic, event.origin, state.group)) return published.offer(event);

  state.adopt(event);
  published.inheritFrom(event.origin?.task);
  if (isFromOthers(scope, topic, event.origin) && scope.topics.inlineTopic !== '')
    published.owe(scriptTopicsWithout(scope, state.identity.id, event));
}

/** Call this after `adoptFromTopics`. In a shared ID's last event, the level may be another rule's (rule D54). */
export function findOwnLevel(scope: AlertScope, state: AlertState): void {
  if (!scope.traits.hasReset) return;

  const level = scope.context.environment.live?.topics.ownLevel(sourceOf(scope, state));
  if (level !== undefined) state.published.setOwnLevel(levelRank(level));
}

/** The topics of the script's handlers in which this alert has another level. */
function scriptTopicsWithout({ context, topics }: AlertScope, id: string, { level }: EventState): readonly string[] {
  const names = [topics.scriptTopic, topics.inlineTopic].filter((name) => name !== '');
  return names.filter((name) => context.environment.alerts.eventState(name, id)?.level !== level);
}

/** The topic of the script's handlers comes before the shared one. */
function findStored(scope: AlertScope, id: string) {
  const { alerts } = scope.context.environment;
  const { inlineTopic, topic } = scope.topics;
  const inline = inlineTopic === '' ? undefined : alerts.eventState(inlineTopic, id);
  const named = topic === '' ? undefined : alerts.eventState(topic, id);
  if (named !== undefined) alignTopics(scope, id, inline, named);

  if (inline !== undefined) return { topic: inlineTopic, event: inline };
  return named && { topic, event: named };
}

/** If the two topics have different levels, the one that comes first gives its event to the other. */
function alignTopics(scope: AlertScope, id: string, inline: StoredEvent, named: NonNullable<StoredEvent>): void {
  const { alerts } = scope.context.environment;
  const { inlineTopic, topic } = scope.topics;
  if (named.level === (inline?.level ?? 'OK')) return;

  if (inline !== undefined) alerts.updateEvent(topic, id, inline);
  else if (inlineTopic !== '' && !isFromOthers(scope, topic, named.origin)) alerts.updateEvent(inlineTopic, id, named);
}

/** Whether the same node on another member has published the event. This member's own handlers have not had it. */
function isFromOthers(scope: AlertScope, topic: string, origin: EventOrigin | null | undefined): boolean {
  const isShared = topic === scope.topics.topic && scope.context.environment.live?.cluster.isClustered() === true;
  return isShared && isOwnEvent(scope, topic, origin);
}

/**
 * Whether another group or node has raised the alert with this ID. A healthy group that took over its level would
 * send a false OK. But a new task does take over from an older one.
 */
function belongsElsewhere(
  scope: AlertScope,
  topic: string,
  origin: EventOrigin | null | undefined,
  group: Group,
): boolean {
  if (origin === null || origin === undefined) return false;

  const { environment, memory } = scope.context;
  const isRunning = origin.task === environment.taskId || environment.live?.member.isRunning(origin.task) === true;
  if (!isOwnEvent(scope, topic, origin)) return isRunning && memory?.lastRun === 'same';

  const { tagNames, byName } = group.dimensions;
  const pairs = tagNames.map((tag) => `${tag}=${ownOf(origin.tags, tag) ?? ''}`).join(',');
  const isGroupedAlike = origin.group === [byName ? origin.name : '', pairs].filter((part) => part !== '').join('\n');
  return isGroupedAlike && origin.group !== group.id;
}
