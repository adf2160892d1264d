/** Decides which open alerts no task can end any more after a change. This module has no side effects. */
import type { FiringAlert } from '../../member/api/firing.ts';
import { inlineTopicName, taskOfTopic } from '../../member/base/rules/script-topic.ts';
import { fitsPieces } from '../../member/base/text/text-search.ts';
import { alertsIn, topicsIn, type IdPart, type Outline } from '../../member/health/routes/outline.ts';

export interface Outlined {
  readonly id: string;
  readonly outline: Outline;
}

/** How an alert node makes its IDs: from fixed texts, tags and other parts. */
type IdTemplate = readonly IdPart[];

/** An alert that is not OK. An original doesn't say which task has raised it. */
export type OpenAlert = Pick<FiringAlert, 'topic' | 'id' | 'task' | 'tags'>;

/**
 * The topics in which a task has its alerts, including those of its script's own handlers. With `hasGlobals`, the
 * configuration gives every alert node such a handler.
 */
export function alertTopicsOf({ id, outline }: Outlined, hasGlobals = false): readonly string[] {
  const inScript = alertsIn(outline).filter(({ handlers }) => hasGlobals || handlers.length > 0);
  return [...topicsIn(outline), ...inScript.map(({ node }) => inlineTopicName(id, node))];
}

/** The options that say where a handler sends. The others only shape its message. */
const addressOptions: ReadonlySet<string> = new Set([
  'url',
  'channel-url',
  'endpoint',
  'address',
  'addr',
  'path',
  'prog',
  'workspace',
  'channel',
  'room',
  'chat-id',
  'to',
  'to-templates',
  'teams-list',
  'recipients-list',
  'routing-key',
  'service-key',
  'user-key',
  'token',
  'cluster',
  'broker-name',
  'topic',
]);

/** The kind of a handler in the old script whose receiver the new script no longer reaches. Undefined if there is none. */
export function lostScriptReceiver(before: Outline, after: Outline): string | undefined {
  const receiversIn = (outline: Outline) =>
    alertsIn(outline)
      .flatMap(({ handlers }) => handlers)
      .map(({ kind, options }) => {
        const address = Object.entries(options).filter(([name]) => addressOptions.has(name));
        return { kind, key: JSON.stringify([kind, address]) };
      });

  const kept = new Set(receiversIn(after).map(({ key }) => key));
  return after.known === 'nothing' ? undefined : receiversIn(before).find(({ key }) => !kept.has(key))?.kind;
}

/** Why an alert that a change has left behind is cleared. Its OK says so, because the fault may last. */
export const clearReasons = {
  edited: (task: string) => `the rule ${task} was changed, and may no longer watch this`,
  renamed: (task: string, name: string) => `the rule ${task} was renamed to ${name}`,
  deleted: (task: string) => `the rule ${task} was deleted`,
  disabled: (task: string) => `the rule ${task} was disabled`,
  /** In a project, a rename is a removal and a new task. */
  gone: (task: string) => `the rule ${task} was renamed, disabled or deleted`,
  rolledBack: (task: string) => `a change of the rule ${task} was rolled back`,
};

/**
 * The ID of the task that leaves this alert behind, or undefined if none does. `gone` has the versions that stop running,
 * and `running` every task that runs afterwards. A renamed task takes over the alerts whose IDs it makes in the same way.
 * `feeds` says whether handlers pass a topic's alerts on to another one afterwards.
 */
export function strandedBy(
  alert: OpenAlert,
  gone: readonly Outlined[],
  running: readonly Outlined[],
  feeds: (from: string, to: string) => boolean = () => false,
): string | undefined {
  const idsInTopic = idTemplateFinder(alert.topic, gone);
  const fits = (id: IdTemplate): boolean => fitsPieces(alert.id, knownPieces(id, alert));

  // After a rename, an alert keeps the old task's name until its next event.
  const named = gone.filter(({ id }) => id === alert.task);
  const raisers = named.length > 0 ? named : gone.filter((task) => idsInTopic(task).some(fits));
  const [raiser] = raisers;
  if (raiser === undefined) return undefined;

  const oldIds = raisers.flatMap(idsInTopic);
  const raisingIds = oldIds.some(fits) ? oldIds.filter(fits) : oldIds;

  const canEnd = (task: Outlined): boolean => {
    const isSameTask = task.id === raiser.id;
    if (isSameTask && task.outline.known === 'nothing') return true;

    const isOldVersionUnread = isSameTask && raiser.outline.known === 'nothing';
    return idsInTopic(task).some((id) => {
      if (raisingIds.some((old) => JSON.stringify(old) === JSON.stringify(id))) return true;

      const isExact = id.every((part) => partValue(part, alert) !== undefined);
      return fits(id) && (isExact || isOldVersionUnread);
    });
  };

  if (running.some(canEnd)) return undefined;

  // An alert that a handler has forwarded ends when the one in the rule's own topic does.
  const ownTopics = raisers.flatMap(({ outline }) => topicsIn(outline));
  const isForwarded = oldIds.length === 0 && ownTopics.length > 0 && taskOfTopic(alert.topic) === undefined;
  if (!isForwarded) return raiser.id;

  // If the rule has moved to a topic that feeds this one too, a clear here would end the alert in its new topic.
  const nodesIn = (tasks: readonly Outlined[]) => tasks.flatMap(({ outline }) => alertsIn(outline));
  const forwardedIds = new Set(nodesIn(raisers).flatMap(({ id }) => (fits(id) ? JSON.stringify(id) : [])));
  const isFedAgain = nodesIn(running).some(
    ({ id, topic }) => forwardedIds.has(JSON.stringify(id)) && feeds(topic, alert.topic),
  );
  if (isFedAgain) return undefined;

  const isLeft = ownTopics.some((topic) => strandedBy({ ...alert, topic }, gone, running) !== undefined);
  return isLeft ? raiser.id : undefined;
}

/** Whether a script may make this alert's ID, in whatever topic. */
export function mayRaise(outline: Outline, alert: OpenAlert): boolean {
  return (
    outline.known === 'nothing' || alertsIn(outline).some(({ id }) => fitsPieces(alert.id, knownPieces(id, alert)))
  );
}

/** Returns a function that lists the ID templates with which a task raises alerts in this topic. */
function idTemplateFinder(topic: string, gone: readonly Outlined[]): (task: Outlined) => readonly IdTemplate[] {
  const topicTask = taskOfTopic(topic);

  // A script without handlers has a topic of its own for those that the configuration adds to every alert node.
  const isGlobal = gone.some(
    ({ id, outline }) => id === topicTask && alertsIn(outline).every(({ handlers }) => handlers.length === 0),
  );

  return (task) => {
    const nodes = alertsIn(task.outline).filter((node) => {
      if (topicTask === undefined) return node.topic === topic;
      return task.id === topicTask && (isGlobal || node.handlers.length > 0);
    });
    return nodes.map(({ id }) => id);
  };
}

/** What one part of an ID template gives for this alert. Undefined if that is unknown. */
function partValue({ kind, text }: IdPart, { tags }: OpenAlert): string | undefined {
  if (kind === 'text') return text;
  return kind === 'tag' ? tags?.[text] : undefined;
}

/** What a template gives for this alert's tags, split where a part is unknown. */
function knownPieces(id: IdTemplate, alert: OpenAlert): readonly string[] {
  const pieces: string[] = [];
  let piece = '';

  for (const part of id) {
    const value = partValue(part, alert);
    if (value === undefined) pieces.push(piece);
    piece = value === undefined ? '' : piece + value;
  }

  return [...pieces, piece];
}
