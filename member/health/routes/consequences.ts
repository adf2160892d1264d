/**
 * What a change of tasks and handlers does to the open alerts. Every way to change a rule asks `consequenceFinder`, so
 * all name the same alerts for the same reasons. This module has no side effects.
 */
import { inlineTopicName, taskOfTopic } from '../../base/rules/script-topic.ts';
import { fitsPieces } from '../../base/text/text-search.ts';
import { alertsIn, topicsIn, type IdPart, type Outline, type OutlinedTask } from './outline.ts';

type Outlined = Pick<OutlinedTask, 'id' | 'outline'>;

/** What stops running, and what runs afterwards. */
export interface Turnover {
  readonly gone: readonly OutlinedTask[];
  readonly running: readonly OutlinedTask[];
  /** Whether handlers pass one topic's alerts on to another one afterwards. */
  readonly feeds?: (from: string, to: string) => boolean;
  /** The ID of a topic's handler that may have sent this alert, and gets another address. */
  readonly movedHandlerOf?: (alert: OpenAlert) => string | undefined;
}

export interface Consequence {
  /**
   * - `left`: no task can end the alert.
   * - `maybe-left`: the alert's tags don't tell whether one can.
   * - `receiver-lost`: the script loses the handler that has sent it, so even a clear would miss that receiver.
   * - `old-address`: it ends, and its OK goes to a handler's new address.
   */
  readonly kind: 'left' | 'maybe-left' | 'receiver-lost' | 'old-address';
  /** The task whose change causes it. For `old-address`, the handler. */
  readonly by: string;
  /** Such as `the rule no longer watches /export`. */
  readonly why: string;
}

/** Returns a function that says what the change does to an open alert. That is null if the alert ends as usual. */
export function consequenceFinder(turnover: Turnover): (alert: OpenAlert) => Consequence | null {
  return (alert) => {
    const ofTasks = consequenceOfTasks(alert, turnover);
    const handler = ofTasks === null ? turnover.movedHandlerOf?.(alert) : undefined;
    return handler === undefined
      ? ofTasks
      : { kind: 'old-address', by: handler, why: `${handler} gets another address` };
  };
}

/** False if this edit can have no consequence, as with a new threshold, or if the new script doesn't compile. */
export function mayHaveConsequences(before: OutlinedTask, after: OutlinedTask): boolean {
  if (after.outline.known === 'nothing') return false;

  const outlets = ({ outline }: Outlined): string =>
    JSON.stringify(alertsIn(outline).map(({ topic, id, handlers }) => [topic, id, handlers.length > 0]));
  const isSameOutput = outlets(before) === outlets(after) && lostScriptReceiver(before, after) === undefined;
  return !isSameOutput || !stillWatches(before, after, {});
}

function consequenceOfTasks(alert: OpenAlert, turnover: Turnover): Consequence | null {
  const found = findEnders(alert, turnover);
  if (found === undefined) return null;

  const { raiser, raisingIds, enders } = found;
  const by = raiser.id;
  const next = turnover.running.find(({ id }) => id === by);
  const isOfScript = taskOfTopic(alert.topic) !== undefined;

  if (enders.length === 0) {
    const leavesTopic = next !== undefined && !isOfScript && !topicsIn(next.outline).includes(alert.topic);
    const why = leavesTopic ? `the rule leaves the topic ${alert.topic}` : `the rule no longer raises ${alert.id}`;
    return { kind: 'left', by, why };
  }

  const lost = next !== undefined && isOfScript ? lostScriptReceiver(raiser, next) : undefined;
  if (lost !== undefined) return { kind: 'receiver-lost', by, why: `the script no longer sends to ${lost}` };

  const tags = lastingTags(alert, raisingIds);
  if (enders.some((ender) => stillWatches(raiser, ender, tags))) return null;

  // If the old filters reject these tags too, the script has changed them on the way, and they prove nothing.
  const isRejected = (task: OutlinedTask): boolean => task.selection()?.mayAlertOn(tags) === false;
  const subject = alertSubject({ id: alert.id, tags });
  return enders.every(isRejected) && !isRejected(raiser)
    ? { kind: 'left', by, why: `the rule no longer watches ${subject}` }
    : { kind: 'maybe-left', by, why: `the rule may no longer watch ${subject}` };
}

/** Whether the points with these tags that `before` has got certainly reach `after`. An unknown script counts as unchanged. */
function stillWatches(before: OutlinedTask, after: OutlinedTask, tags: Readonly<Record<string, string>>): boolean {
  const [old, next] = [before.selection(), after.selection()];
  if (old === undefined || next === undefined) return true;

  const passes = [...next.filters].every(([text, test]) => old.filters.has(text) || test(tags) === true);
  return passes && old.input === next.input;
}

/** What tells an alert from the others of its rule: its tag values, or else its ID. */
export function alertSubject({ id, tags = {} }: Pick<OpenAlert, 'id' | 'tags'>): string {
  const named = Object.values(tags).filter((value) => value !== '' && id.includes(value));
  return named.join(' ') || id;
}

/**
 * The tags that the alert's ID is made of, so that all its points have them. Its other tags can change with each event,
 * even if their values happen to be in the ID, as `/` and `1` often are.
 */
function lastingTags({ id, tags = {} }: OpenAlert, templates: readonly IdTemplate[]): Record<string, string> {
  const isLasting = ([name, value]: readonly [string, string]): boolean => {
    // `.Group` may have tags that the script doesn't name.
    const names = ({ kind, text }: IdPart): boolean =>
      kind === 'tag' ? text === name : kind === 'other' && id.includes(`${name}=${value}`);
    return templates.length > 0 && templates.every((template) => template.some(names));
  };
  return Object.fromEntries(Object.entries(tags).filter(isLasting));
}

/** How an alert node makes its IDs: from fixed texts, tags and other parts. */
type IdTemplate = readonly IdPart[];

/** An alert that is not OK. An original doesn't say which task has raised it. */
export interface OpenAlert {
  readonly topic: string;
  readonly id: string;
  readonly task?: string | undefined;
  readonly tags?: Record<string, string> | undefined;
}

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
  'args',
  'workspace',
  'channel',
  'room',
  'chat-id',
  'to',
  'to-templates',
  'to-field',
  'teams-list',
  'recipients-list',
  'routing-key',
  'service-key',
  'user-key',
  'app-key',
  'token',
  'cluster',
  'broker-name',
  'topic',
]);

interface Receiver {
  readonly kind: string;
  readonly options?: Readonly<Record<string, unknown>> | null | undefined;
}

/** Whether both handlers send to the same place, whatever their other options. */
export function isSameAddress(a: Receiver, b: Receiver | null | undefined): boolean {
  return b !== null && b !== undefined && addressOf(a) === addressOf(b);
}

function addressOf({ kind, options }: Receiver): string {
  const isSet = (value: unknown): boolean => (Array.isArray(value) ? value.length > 0 : (value ?? '') !== '');
  const address = Object.entries(options ?? {}).filter(([name, value]) => addressOptions.has(name) && isSet(value));
  return JSON.stringify([kind, address.toSorted(([a], [b]) => (a < b ? -1 : 1))]);
}

/** Names a receiver in the old script that the new script no longer reaches. Undefined if there is none. */
function lostScriptReceiver(before: Outlined, after: Outlined): string | undefined {
  const handlersIn = ({ outline }: Outlined) => alertsIn(outline).flatMap(({ handlers }) => handlers);
  const kept = handlersIn(after);
  const lost = handlersIn(before).find((old) => !kept.some((next) => isSameAddress(next, old)));
  if (lost === undefined || after.outline.known === 'nothing') return undefined;

  return kept.some(({ kind }) => kind === lost.kind) ? `its old ${lost.kind} address` : lost.kind;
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

interface Enders<Task> {
  readonly raiser: Task;
  /** The templates that may have made the alert's ID. */
  readonly raisingIds: readonly IdTemplate[];
  readonly enders: readonly Task[];
}

/**
 * The gone task that has raised this alert, and the running ones that make its ID in its topic. Undefined if no gone task
 * has raised it. A renamed task takes over the alerts whose IDs it makes in the same way.
 */
function findEnders<Task extends Outlined>(
  alert: OpenAlert,
  turnover: Pick<Turnover, 'feeds'> & { readonly gone: readonly Task[]; readonly running: readonly Task[] },
): Enders<Task> | undefined {
  const { gone, running, feeds = () => false } = turnover;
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

  const enders = running.filter(canEnd);

  // An alert that a handler has forwarded ends when the one in the rule's own topic does.
  const ownTopics = raisers.flatMap(({ outline }) => topicsIn(outline));
  const isForwarded = oldIds.length === 0 && ownTopics.length > 0 && taskOfTopic(alert.topic) === undefined;
  if (enders.length > 0 || !isForwarded) return { raiser, raisingIds, enders };

  // If the rule has moved to a topic that feeds this one too, a clear here would end the alert in its new topic.
  const nodesIn = (tasks: readonly Outlined[]) => tasks.flatMap(({ outline }) => alertsIn(outline));
  const ownIds = nodesIn(raisers).flatMap(({ id }) => (fits(id) ? [id] : []));
  const forwardedIds = new Set(ownIds.map((id) => JSON.stringify(id)));
  const feeders = running.filter((task) =>
    nodesIn([task]).some(({ id, topic }) => forwardedIds.has(JSON.stringify(id)) && feeds(topic, alert.topic)),
  );
  if (feeders.length > 0) return { raiser, raisingIds: ownIds, enders: feeders };

  const inOwnTopics = ownTopics.flatMap((topic) => findEnders({ ...alert, topic }, { gone, running }) ?? []);
  if (inOwnTopics.length === 0) return undefined;
  const isLeft = inOwnTopics.some((found) => found.enders.length === 0);
  return { raiser, raisingIds: ownIds, enders: isLeft ? [] : inOwnTopics.flatMap((found) => found.enders) };
}

/** Whether the task's script makes such IDs in the alert's topic. An original doesn't say which task has raised an alert. */
export function mayHaveRaised(task: Outlined, alert: OpenAlert): boolean {
  return findEnders(alert, { gone: [task], running: [] }) !== undefined;
}

/** Whether a script may make this alert's ID in another topic, or for handlers of its own. */
export function mayRaiseElsewhere(outline: Outline, alert: OpenAlert): boolean {
  const elsewhere = alertsIn(outline).filter(({ topic, handlers }) => topic !== alert.topic || handlers.length > 0);
  return outline.known === 'nothing' || elsewhere.some(({ id }) => fitsPieces(alert.id, knownPieces(id, alert)));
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
