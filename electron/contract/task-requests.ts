/**
 * The one way to give a member a new version of a task. The editor, projects, imports, aligning and rollouts all use it.
 * A task is never deleted while it runs, because that would end its open alerts, and they would page again.
 */
import type { ChangeRequest } from '../../member/api/routes/route.ts';
import { createTask, deleteTask, replaceTask, updateTask } from '../../member/api/routes/tasks.ts';

type Status = 'enabled' | 'disabled';

interface TaskOutline {
  readonly status: Status;
  readonly 'template-id': string;
  readonly vars?: object | null | undefined;
}

export interface TaskUpdate {
  readonly id: string;
  /** Null if the member has no such task. */
  readonly had: TaskOutline | null;
  readonly wanted: TaskOutline;
  /** The new script or template, databases and vars, as the API takes them. Null if they stay as they are. */
  readonly content: Readonly<Record<string, unknown>> | null;
  /** True if the member takes `replaceTask`. It matters only if `isBeyondPatch` is true. */
  readonly canReplace: boolean;
}

export interface TaskRequest extends ChangeRequest {
  readonly does: 'define' | 'replace' | 'enable' | 'disable' | 'delete';
}

/** A PATCH can't remove a task's template or its last var, and 1.5.4 loses track of a task that changes template. */
export function isBeyondPatch(had: TaskOutline, wanted: TaskOutline): boolean {
  const hasVars = ({ vars }: TaskOutline): boolean => Object.keys(vars ?? {}).length > 0;
  return (hasVars(had) && !hasVars(wanted)) || had['template-id'] !== wanted['template-id'];
}

export function switchRequest(id: string, status: Status): TaskRequest {
  const does = status === 'enabled' ? 'enable' : 'disable';
  return { does, ...updateTask(id, { status }) };
}

export function taskRequests({ id, had, wanted, content, canReplace }: TaskUpdate): readonly TaskRequest[] {
  const stop = had?.status === 'enabled' ? [switchRequest(id, 'disabled')] : [];
  const start = wanted.status === 'enabled' ? [switchRequest(id, 'enabled')] : [];
  const json = { id, ...content, status: 'disabled' };
  const create: TaskRequest = { does: 'define', ...createTask(json) };
  if (had === null) return [create, ...start];
  if (content === null) return [...stop, ...start];
  // A running task keeps its old script until it is restarted. It stops only once the member has taken the new one.
  if (!isBeyondPatch(had, wanted)) return [{ does: 'define', ...updateTask(id, content) }, ...stop, ...start];
  if (canReplace) return [{ does: 'replace', ...replaceTask(id, { ...content, status: wanted.status }) }];
  // Kapacitor keeps the alert levels of a task that is disabled before it is deleted.
  return [...stop, { does: 'delete', ...deleteTask(id) }, create, ...start];
}
