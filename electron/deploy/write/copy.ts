/**
 * Copies definitions into a lab's members, or into a single remote member. Existing definitions are kept unless the
 * user asks to replace them, so an interrupted copy can be completed by running it again.
 */
import { z } from 'zod';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { changeOf, type Policy, type Wanted } from '../compare.ts';
import { definitionsOf, isHandler, isSame, isTask, nameOf, type Definition } from '../definition.ts';
import { hiddenRefusal, type Definitions, type ItemName } from '../server/definitions.ts';
import type { KapacitorApi } from '../server/kapacitor-api.ts';
import { lookAt, withReplacement, Writer } from './writer.ts';

export interface Target {
  readonly name: string;
  readonly api: KapacitorApi;
}

export interface CopyOptions {
  /**
   * Each target receives the templates and tasks. Only the first one receives the handlers, because the members of a
   * cluster share them.
   */
  readonly targets: readonly [Target, ...Target[]];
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
type CopyAt = Copied & { readonly target: string };

/** Returns an error if copying had to stop early. By then, every item processed so far has been passed to `onItem`. */
export async function copyDefinitions(definitions: Definitions, options: CopyOptions): Promise<Result<void, string>> {
  const { targets, isLab, signal, onItem } = options;
  const [first] = targets;
  const refusal = hiddenRefusal(definitions);
  if (refusal !== null) return err(refusal);
  const busy = isLab ? ok(new Set<string>()) : await busyTopics(first.api);
  if (!busy.ok) return busy;
  for (const { reason, ...name } of definitions.unreadable) onItem({ ...name, outcome: 'failed', reason });
  const policy = copyPolicy(options, busy.value);
  // Handlers come before tasks, so that they already exist when a task sends its first alert.
  for (const one of [...definitions.templates, ...definitions.handlers, ...definitions.tasks]) {
    if (signal.aborted) return err('interrupted');
    const where = isHandler(one) ? [first] : targets;
    const copies = await Promise.all(where.map((target) => copyOne(one, target, policy)));
    const copied: CopyAt[] = [];
    for (const [i, copy] of copies.entries()) {
      if (!copy.ok) return copy;
      copied.push({ ...copy.value, target: where[i]?.name ?? '' });
    }
    onItem({ ...nameOf(one), ...together(copied) });
  }
  return ok(undefined);
}

const inUse = (): string =>
  'this topic already receives alerts, and they would go to this handler too; define it by hand if you want that';
const taken = (): string => 'the target has a different one with this name; use --replace to replace it';

function copyPolicy({ replaces, isLab }: CopyOptions, busy: ReadonlySet<string | null>): Policy<Wanted> {
  return {
    repairs: false,
    resolve({ name, own }, { had }) {
      const wanted = isTask(own) && !isLab ? { ...own, status: 'disabled' as const } : own;
      if (had === null) return busy.has(name.topic) ? err(inUse) : ok(wanted);
      if (replaces && isLab) return ok(wanted);
      if (isSame(had, isTask(had) && isTask(own) ? { ...own, status: had.status } : own)) return ok(had);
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
export function together(copies: readonly CopyAt[]): Copied {
  const failed = copies.filter(({ outcome }) => outcome === 'failed');
  const [worst] = failed;
  if (worst !== undefined) {
    const isEverywhere = failed.length === copies.length && failed.every(({ reason }) => reason === worst.reason);
    return { outcome: 'failed', reason: isEverywhere ? worst.reason : `${worst.target}: ${worst.reason}` };
  }
  const outcome = copies.find((copy) => copy.outcome !== 'unchanged')?.outcome ?? 'unchanged';
  return { outcome, reason: null };
}

export const failed = (reason: string): Copied => ({ outcome: 'failed', reason });

/** Connection problems are returned as errors. A rejection by the target is returned as a normal outcome. */
async function copyOne(own: Definition, target: Target, policy: Policy<Wanted>): Promise<Result<Copied, string>> {
  const { api } = target;
  const had = await lookAt(api, nameOf(own));
  if (!had.ok) return had.error.refused === undefined ? err(had.error.text) : ok(failed(had.error.text));
  const place = { member: { name: target.name, before: definitionsOf([]) }, had: had.value };
  const { steps: [step] = [], checks: [conflict] = [] } = changeOf({ name: nameOf(own), own }, [place], policy) ?? {};
  if (conflict !== undefined) return ok(failed(conflict.text));
  if (step === undefined) return ok({ outcome: 'unchanged', reason: null });
  const writer = new Writer(api);
  const written = await writer.write([await withReplacement(api, step)]);
  if (written.ok) return ok({ outcome: had.value === null ? 'copied' : 'replaced', reason: null });
  const { text, refused, isStored } = written.error;
  if (refused === undefined) return err(text);
  if (isStored === true) return ok(failed(`copied, but it does not run: ${text}`));
  const { stuck } = await writer.undo();
  return ok(failed(stuck.length === 0 ? text : `${text}; the old one could not be restored`));
}
