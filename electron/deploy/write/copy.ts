/**
 * Copies definitions into a lab's members, or into a single remote member. Existing definitions are kept unless the
 * user asks to replace them, so an interrupted copy can be completed by running it again.
 */
import { z } from 'zod';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { nameOfStep, type Member, type Step } from '../change.ts';
import { compareDefinition, type MemberVersion, type Policy, type Wanted } from '../compare.ts';
import {
  groupDefinitions,
  isHandler,
  isSameDefinition,
  isTask,
  nameOfDefinition,
  type Definition,
} from '../definition.ts';
import { hiddenRefusal, type Definitions, type ItemName } from '../server/definitions.ts';
import type { KapacitorApi } from '../server/kapacitor-api.ts';
import { withTaskSharing } from '../server/task-sharing.ts';
import { spreads, withSharedWrite } from '../shared-writes.ts';
import { fetchDefinition, withReplacement, Writer } from './writer.ts';

export interface CopyTarget {
  readonly name: string;
  readonly api: KapacitorApi;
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

/** Returns an error if copying had to stop early. By then, every item processed so far has been passed to `onItem`. */
export async function copyDefinitions(definitions: Definitions, options: CopyOptions): Promise<Result<void, string>> {
  const { isLab, signal, onItem } = options;
  const [first] = options.targets;
  const refusal = hiddenRefusal(definitions);
  if (refusal !== null) return err(refusal);
  const busy = isLab ? ok(new Set<string>()) : await busyTopics(first.api);
  if (!busy.ok) return busy;
  const targets = options.targets.length === 1 ? ok([first]) : await withTaskSharing(options.targets);
  if (!targets.ok) return targets;
  for (const { reason, ...name } of definitions.unreadable) onItem({ ...name, outcome: 'failed', reason });
  const policy = copyPolicy(options, busy.value);
  // Handlers come before tasks, so that they already exist when a task sends its first alert.
  for (const one of [...definitions.templates, ...definitions.handlers, ...definitions.tasks]) {
    if (signal.aborted) return err('interrupted');
    const where: readonly Sharer[] = isHandler(one) ? [first] : targets.value;
    // Members that share it get one write between them, because their writes and undos would overwrite each other.
    const sharers = where.filter((target) => spreads(one, target));
    const groups = [sharers, ...where.filter((target) => !sharers.includes(target)).map((target) => [target])];
    const copies = await Promise.all(
      groups.filter(({ length }) => length > 0).map((group) => copyOne(one, group, policy)),
    );
    const copied: CopyAt[] = [];
    for (const copy of copies) {
      if (!copy.ok) return copy;
      copied.push(...copy.value);
    }
    onItem({ ...nameOfDefinition(one), ...combineCopies(copied) });
  }
  return ok(undefined);
}

const inUse = (): string =>
  'this topic already receives alerts, and they would go to this handler too; define it by hand if you want that';
const taken = (): string => 'the target has a different one with this name; use --replace to replace it';

function copyPolicy({ replaces, isLab }: CopyOptions, busy: ReadonlySet<string | null>): Policy<Wanted> {
  return {
    repairs: false,
    resolve({ name, own }, { had }, all) {
      const isEqual = (one: Definition | null): boolean =>
        isSameDefinition(one, isTask(one) && isTask(own) ? { ...own, status: one.status } : own);
      // Among members that share it, a disabled copy would switch off the task that already runs on one of them.
      const equal = all.map((place) => place.had).filter(isEqual);
      const kept =
        replaces && isLab ? undefined : (equal.find((one) => isTask(one) && one.status === 'enabled') ?? equal[0]);
      const wanted = kept ?? (isTask(own) && !isLab ? { ...own, status: 'disabled' as const } : own);
      if (had === null) return busy.has(name.topic) ? err(inUse) : ok(wanted);
      if (replaces && isLab) return ok(wanted);
      if (isEqual(had)) return ok(had);
      return replaces ? ok(wanted) : err(taken);
    },
  };
}

/** The topics on the destination Kapacitor that have already received events. */
async function busyTopics(api: KapacitorApi): Promise<Result<ReadonlySet<string>, string>> {
  const answer = await api.call('GET', '/alerts/topics');
  if (!answer.ok) return answer;
  const { body } = answer.value;
  if (!body.ok) return err(`${api.shown} refused to list its topics: ${body.error}`);
  const listed = z
    .object({ topics: z.array(z.object({ id: z.string(), collected: z.number() })) })
    .safeParse(body.value);
  if (!listed.success) return err(`${api.shown} does not respond like a Kapacitor server`);
  return ok(new Set(listed.data.topics.filter(({ collected }) => collected > 0).map(({ id }) => id)));
}

/**
 * Combines all members' results into one. If any member failed, the result is a failure. Its reason names the first
 * member that failed, unless all members failed in the same way.
 */
export function combineCopies(copies: readonly CopyAt[]): Copied {
  const failed = copies.filter(({ outcome }) => outcome === 'failed');
  const [worst] = failed;
  if (worst !== undefined) {
    const isEverywhere = failed.length === copies.length && failed.every(({ reason }) => reason === worst.reason);
    return { outcome: 'failed', reason: isEverywhere ? worst.reason : `${worst.target}: ${worst.reason}` };
  }
  const outcome = copies.find((copy) => copy.outcome !== 'unchanged')?.outcome ?? 'unchanged';
  return { outcome, reason: null };
}

export const failedCopy = (reason: string): Copied => ({ outcome: 'failed', reason });

/**
 * Copies to one target, or to several that share tasks. Connection problems are returned as errors. A rejection by a
 * target is returned as a normal outcome.
 */
async function copyOne(
  own: Definition,
  group: readonly Sharer[],
  policy: Policy<Wanted>,
): Promise<Result<readonly CopyAt[], string>> {
  const onAll = (copied: Copied) => ok(group.map(({ name }) => ({ ...copied, target: name })));
  const places: MemberVersion[] = [];
  for (const { api, ...member } of group) {
    const had = await fetchDefinition(api, nameOfDefinition(own));
    if (!had.ok) return had.error.refused === undefined ? err(had.error.text) : onAll(failedCopy(had.error.text));
    places.push({ member: { ...member, before: groupDefinitions([]) }, had: had.value });
  }
  const found = compareDefinition({ name: nameOfDefinition(own), own }, places, policy);
  if (found === null) return onAll({ outcome: 'unchanged', reason: null });
  const { steps, shared, checks } = withSharedWrite(found, places);
  const conflict = checks.find(({ result }) => result === 'error');
  if (conflict !== undefined) return onAll(failedCopy(conflict.text));
  const rest = steps.filter(({ member }) => shared?.members.includes(member) !== true);
  for (const step of shared === undefined ? rest : new Set([shared.step, ...shared.joining, ...rest])) {
    const target = group.find(({ name }) => name === step.member);
    const refusal = target === undefined ? ok(null) : await write(target.api, step);
    if (!refusal.ok) return refusal;
    if (refusal.value !== null) return onAll(failedCopy(refusal.value));
  }
  return onAll({ outcome: steps.every(({ had }) => had === null) ? 'copied' : 'replaced', reason: null });
}

/** Returns why the target has refused the step, or null. */
async function write(api: KapacitorApi, step: Step): Promise<Result<string | null, string>> {
  const writer = new Writer(() => api);
  const written = await writer.write([await withReplacement(api, step)]);
  if (written.ok) return ok(null);
  const { text, refused, isStored, isNotCreated } = written.error;
  if (refused === undefined) return err(text);
  if (isStored === true) return ok(`copied, but it does not run: ${text}`);
  // A lab gives a project's files to each member, and another member may have shared this one a moment ago.
  const now = isNotCreated === true ? await fetchDefinition(api, nameOfStep(step)) : null;
  if (now?.ok === true && isSameDefinition(now.value, step.wanted)) return ok(null);
  const { stuck } = await writer.undo();
  return ok(stuck.length === 0 ? text : `${text}; the old one could not be restored`);
}
