/**
 * Copies definitions into a lab's members, or into a single remote member. Existing definitions are kept unless the
 * user asks to replace them, so an interrupted copy can be completed by running it again.
 */
import type { ApiClient } from '../../../member/api/client.ts';
import { listTopics } from '../../../member/api/routes/topics.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { nameOfStep, type Member, type Step } from '../change.ts';
import { compareDefinition, type MemberVersion, type Policy, type Wanted } from '../compare.ts';
import {
  enabledTasks,
  groupDefinitions,
  isHandler,
  isSameDefinition,
  isTask,
  nameOfDefinition,
  type Definition,
} from '../definition.ts';
import { hiddenRefusal, type Definitions, type ItemName } from '../server/definitions.ts';
import { withTaskSharing } from '../server/task-sharing.ts';
import { spreads, withSharedWrite } from '../shared-writes.ts';
import { fetchDefinition, probeReplacement, Writer } from './writer.ts';

export interface CopyTarget {
  readonly name: string;
  readonly api: ApiClient;
}

export interface CopyOptions {
  /**
   * Each target receives the templates and tasks. Only the first one receives the handlers, because the members of a
   * cluster share them.
   */
  readonly targets: readonly [CopyTarget, ...CopyTarget[]];
  readonly replaces: boolean;
  /**
   * Whether the targets belong to a lab. A lab sends all alerts to its own inbox, so a task that is enabled at the
   * source is enabled in the lab too. Any other target would send real alerts, duplicating those from the source. On
   * such a target, tasks start disabled and no handlers are added to topics that are in use.
   */
  readonly isLab: boolean;
  readonly signal: AbortSignal;
  readonly onItem: (item: CopiedItem) => void;
}

/** `unchanged`: the target already has the same definition. */
export type CopyOutcome = 'copied' | 'replaced' | 'unchanged' | 'failed';

export interface Copied {
  readonly outcome: CopyOutcome;
  /** Why the copy failed, or null if it did not fail. */
  readonly reason: string | null;
}

export type CopiedItem = ItemName & Copied;
type Sharer = CopyTarget & Pick<Member, 'sharing'>;
type CopyAt = Copied & { readonly target: string };

/** Copies the definitions, and passes each outcome to `onItem`. Returns an error if copying had to stop early. */
export async function copyDefinitions(definitions: Definitions, options: CopyOptions): Promise<Result<void, string>> {
  const { isLab, signal, onItem } = options;
  const [first] = options.targets;

  const refusal = hiddenRefusal(definitions);
  if (refusal !== null) return err(refusal);

  const busyTopics = isLab ? ok(new Set<string>()) : await fetchBusyTopics(first.api);
  if (!busyTopics.ok) return busyTopics;

  const targets = options.targets.length === 1 ? ok([first]) : await withTaskSharing(options.targets);
  if (!targets.ok) return targets;

  for (const { reason, ...name } of definitions.unreadable) onItem({ ...name, outcome: 'failed', reason });

  // Handlers come before tasks, so that they already exist when a task sends its first alert.
  const policy = copyPolicy(options, busyTopics.value);
  for (const definition of [...definitions.templates, ...definitions.handlers, ...definitions.tasks]) {
    if (signal.aborted) return err('interrupted');

    const copied = await copyToTargets(definition, isHandler(definition) ? [first] : targets.value, policy);
    if (!copied.ok) return copied;

    onItem({ ...nameOfDefinition(definition), ...copied.value });
  }

  return ok(undefined);
}

const topicInUse = (): string =>
  'this topic already receives alerts, and they would go to this handler too; define it by hand if you want that';
const nameTaken = (): string => 'the target has a different one with this name; use --replace to replace it';

function copyPolicy({ replaces, isLab }: CopyOptions, busyTopics: ReadonlySet<string | null>): Policy<Wanted> {
  return {
    repairs: false,
    resolve({ name, authored: source }, { had }, versions) {
      if (had === null && busyTopics.has(name.topic)) return err(topicInUse);
      if (replaces && isLab) return ok(source);
      if (had !== null && isSameButForStatus(had, source)) return ok(had);
      if (had !== null && !replaces) return err(nameTaken);

      // Among members that share it, a disabled copy would switch off the task that already runs on one of them.
      const equal = versions.map((version) => version.had).filter((other) => isSameButForStatus(other, source));
      const existing = enabledTasks(equal)[0] ?? equal[0];
      if (existing) return ok(existing);

      return ok(isTask(source) && !isLab ? { ...source, status: 'disabled' as const } : source);
    },
  };
}

function isSameButForStatus(a: Definition | null, b: Definition | null): boolean {
  return isSameDefinition(a, isTask(a) && isTask(b) ? { ...b, status: a.status } : b);
}

/** Lists the target's topics that have already received events. */
async function fetchBusyTopics(api: ApiClient): Promise<Result<ReadonlySet<string>, string>> {
  const list = await api.send(listTopics);
  if (list.ok) {
    const busy = list.value.topics.filter(({ collected }) => collected > 0);
    return ok(new Set(busy.map(({ id }) => id)));
  }

  const { code, message } = list.error;
  if (code === 'unreachable') return err(message);
  if (code === 'malformed') return err(`${api.shown} does not respond like a Kapacitor server`);
  return err(`${api.shown} refused to list its topics: ${message}`);
}

/**
 * Combines all members' results into one. If any member failed, the result is a failure. Its reason names the first
 * member that failed, unless all members failed in the same way.
 */
export function combineCopies(copies: readonly CopyAt[]): Copied {
  const failure = copies.find(({ outcome }) => outcome === 'failed');
  if (failure !== undefined) {
    const isEverywhere = copies.every(({ outcome, reason }) => outcome === 'failed' && reason === failure.reason);
    return { outcome: 'failed', reason: isEverywhere ? failure.reason : `${failure.target}: ${failure.reason}` };
  }

  const changed = copies.find(({ outcome }) => outcome !== 'unchanged');
  return { outcome: changed?.outcome ?? 'unchanged', reason: null };
}

export const failedCopy = (reason: string): Copied => ({ outcome: 'failed', reason });

async function copyToTargets(
  definition: Definition,
  targets: readonly Sharer[],
  policy: Policy<Wanted>,
): Promise<Result<Copied, string>> {
  // Members that share it get one write between them, because their writes and undos would overwrite each other.
  const sharers = targets.filter((target) => spreads(definition, target));
  const groups = targets.filter((target) => !sharers.includes(target)).map((target) => [target]);
  if (sharers.length > 0) groups.unshift(sharers);

  const results = await Promise.all(
    groups.map(async (group) => ({ group, copied: await copyToGroup(definition, group, policy) })),
  );

  const copies: CopyAt[] = [];
  for (const { group, copied } of results) {
    if (!copied.ok) return copied;
    for (const { name } of group) copies.push({ ...copied.value, target: name });
  }
  return ok(combineCopies(copies));
}

/**
 * Copies to one target, or to several that share tasks. Connection problems are returned as errors. A rejection by a
 * target is returned as a normal outcome.
 */
async function copyToGroup(
  definition: Definition,
  group: readonly Sharer[],
  policy: Policy<Wanted>,
): Promise<Result<Copied, string>> {
  const name = nameOfDefinition(definition);

  const versions: MemberVersion[] = [];
  for (const { api, ...member } of group) {
    const had = await fetchDefinition(api, name);
    if (!had.ok) return had.error.refused === undefined ? err(had.error.text) : ok(failedCopy(had.error.text));

    versions.push({ member: { ...member, before: groupDefinitions([]) }, had: had.value });
  }

  const change = compareDefinition({ name, authored: definition }, versions, policy);
  if (change === null) return ok({ outcome: 'unchanged', reason: null });

  const { steps, shared, checks } = withSharedWrite(change, versions);
  const conflict = checks.find(({ result }) => result === 'error');
  if (conflict !== undefined) return ok(failedCopy(conflict.text));

  const sharedSteps = shared === undefined ? [] : [shared.step, ...shared.joining];
  const localSteps = steps.filter(({ member }) => shared?.members.includes(member) !== true);
  for (const step of new Set([...sharedSteps, ...localSteps])) {
    const target = group.find((member) => member.name === step.member);
    if (target === undefined) continue;

    const refusal = await writeStep(target.api, step);
    if (!refusal.ok) return refusal;
    if (refusal.value !== null) return ok(failedCopy(refusal.value));
  }

  const isNew = steps.every(({ had }) => had === null);
  return ok({ outcome: isNew ? 'copied' : 'replaced', reason: null });
}

/** Writes one step, and takes it back if the target refuses it. Returns the reason for that refusal, or null. */
async function writeStep(api: ApiClient, step: Step): Promise<Result<string | null, string>> {
  const probed = await probeReplacement(api, step);
  if (!probed.ok) return probed;

  const writer = new Writer(() => api);
  const written = await writer.write([probed.value]);
  if (written.ok) return ok(null);

  const { text, refused, isStored, isNotCreated } = written.error;
  if (refused === undefined) return err(text);
  if (isStored === true) return ok(`copied, but it does not run: ${text}`);

  // A lab gives a project's files to each member, and another member may have shared this one a moment ago.
  if (isNotCreated === true) {
    const current = await fetchDefinition(api, nameOfStep(step));
    if (current.ok && isSameDefinition(current.value, step.wanted)) return ok(null);
  }

  const { stuck } = await writer.undo();
  return ok(stuck.length === 0 ? text : `${text}; the old one could not be restored`);
}
