/**
 * Copies definitions into a lab's members, or into a single remote member. Existing definitions are kept unless the
 * user asks to replace them, so an interrupted copy can be completed by running it again.
 */
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { taskSchema, type Definitions, type ItemName, type TaskDefinition } from '../server/definitions.ts';
import { handlerItem, taskItem, templateItem, type Body, type Item } from '../items.ts';
import type { ApiAnswer, KapacitorApi } from '../server/kapacitor-api.ts';
import { replacesWhole, updateRequests } from './task-update.ts';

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
  const busy = isLab ? ok(new Set<string>()) : await busyTopics(first.api);
  if (!busy.ok) return busy;
  for (const { reason, ...name } of definitions.unreadable) onItem({ ...name, outcome: 'failed', reason });
  const inUse = `this topic already receives alerts, and they would go to this handler too; define it by hand if you want that`;
  const steps: readonly (readonly [Item, readonly Target[]])[] = [
    ...definitions.templates.map((template) => [templateItem(template), targets] as const),
    // Handlers come before tasks, so that they already exist when a task sends its first alert.
    ...definitions.handlers.map(
      (handler) => [handlerItem(handler, busy.value.has(handler.topic) ? inUse : null), [first]] as const,
    ),
    ...definitions.tasks.map((task) => [taskItem(task, isLab), targets] as const),
  ];
  for (const [item, where] of steps) {
    if (signal.aborted) return err('interrupted');
    const copies = await Promise.all(where.map(({ api }) => copyItem(item, api, options)));
    const copied: CopyAt[] = [];
    for (const [i, copy] of copies.entries()) {
      if (!copy.ok) return copy;
      copied.push({ ...copy.value, target: where[i]?.name ?? '' });
    }
    onItem({ ...item.name, ...together(copied) });
  }
  return ok(undefined);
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
async function copyItem(
  item: Item,
  api: KapacitorApi,
  { replaces, isLab }: CopyOptions,
): Promise<Result<Copied, string>> {
  const found = await lookAt(item, api);
  if (!found.ok) return found;
  const { status, body } = found.value;
  if (status === 404) return item.refusal === null ? write(item, null, api) : ok(failed(item.refusal));
  if (!body.ok) return ok(failed(body.error));
  const old = item.read(body.value);
  if (old === null) return err(`${api.shown} does not respond like a Kapacitor server`);
  const setsStatus = replaces && isLab && old['status'] !== item.body['status'];
  if (isSame(old, item.body) && !setsStatus) return ok({ outcome: 'unchanged', reason: null });
  if (!replaces) return ok(failed('the target has a different one with this name; use --replace to replace it'));
  return write(item, body.value, api);
}

export function lookAt(item: Item, api: KapacitorApi): Promise<Result<ApiAnswer, string>> {
  return api.call('GET', item.path, { query: { 'script-format': 'raw' } });
}

/** `old` is the target's version, as it has returned it. Null if it has none. */
async function write(item: Item, old: unknown, api: KapacitorApi): Promise<Result<Copied, string>> {
  const done: Copied = { outcome: old === null ? 'copied' : 'replaced', reason: null };
  if (item.task !== undefined) {
    const refusal = await writeTask(taskSchema.safeParse(old).data ?? null, item.task, api);
    return refusal.ok ? ok(refusal.value === null ? done : failed(refusal.value)) : refusal;
  }
  const answer = await (old === null
    ? api.call('POST', item.collection, { json: item.body })
    : api.call(item.name.kind === 'handler' ? 'PUT' : 'PATCH', item.path, { json: item.body }));
  if (!answer.ok) return answer;
  return ok(answer.value.body.ok ? done : failed(answer.value.body.error));
}

/** Returns the target's refusal, or null. If the old version had to be deleted for a refused one, it is restored. */
async function writeTask(
  had: TaskDefinition | null,
  wanted: TaskDefinition,
  api: KapacitorApi,
): Promise<Result<string | null, string>> {
  let deleted: TaskDefinition | null = null;
  for (const { does, method, path, json } of updateRequests(had, wanted, await replacesWhole(api, had, wanted))) {
    const answer = await api.call(method, path, { json });
    if (!answer.ok) return answer;
    const { body } = answer.value;
    if (body.ok) {
      deleted = does === 'delete' ? had : null;
      continue;
    }
    if (does === 'enable') return ok(`copied, but it does not run: ${body.error}`);
    const restored = deleted === null ? ok(null) : await writeTask(null, deleted, api);
    if (!restored.ok) return restored;
    return ok(restored.value === null ? body.error : `${body.error}; the old one could not be restored`);
  }
  return ok(null);
}

/** Compares definitions. Whether a task is enabled does not matter. */
function isSame({ status: _a, ...a }: Body, { status: _b, ...b }: Body): boolean {
  return isDeepStrictEqual(a, b);
}
