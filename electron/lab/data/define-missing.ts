/** Defines the lab's own tasks and handlers, and leaves alone those that exist already, because the user may have edited them. */
import type { ApiClient } from '../../../member/api/client.ts';
import { createTask, getTask, scriptFields } from '../../../member/api/routes/tasks.ts';
import { createHandler, getHandler } from '../../../member/api/routes/topics.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';

export interface NewTask {
  readonly id: string;
  readonly type: 'stream';
  readonly dbrps: readonly { readonly db: string; readonly rp: string }[];
  readonly script: string;
  readonly status: 'enabled' | 'disabled';
  readonly vars?: Readonly<Record<string, { readonly type: string; readonly value: unknown }>>;
}

export interface NewHandler {
  readonly id: string;
  readonly kind: string;
  readonly options: Readonly<Record<string, unknown>>;
}

export async function defineMissingTask(api: ApiClient, task: NewTask): Promise<Result<void, string>> {
  const existing = await api.send(getTask(task.id, []));
  if (existing.ok) return ok(undefined);

  // This is safe after any failed read, because creating never replaces a task.
  const created = await api.send(createTask({ ...scriptFields(task.script), ...task }));
  return created.ok ? ok(undefined) : err(`task ${task.id}: ${created.error.message}`);
}

export async function defineMissingHandler(
  api: ApiClient,
  topic: string,
  handler: NewHandler,
): Promise<Result<void, string>> {
  const existing = await api.send(getHandler(topic, handler.id));
  if (existing.ok) return ok(undefined);

  const created = await api.send(createHandler(topic, { match: '', ...handler }));
  return created.ok ? ok(undefined) : err(`handler ${handler.id} of ${topic}: ${created.error.message}`);
}
