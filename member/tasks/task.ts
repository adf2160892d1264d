/** Tasks and templates as the member stores them. */
import { isPattern } from '../base/cluster/placement.ts';
import { isObject } from '../base/values/shape.ts';
import type { JsonValue } from '../base/cores/store.ts';
import type { Dbrp, TaskType } from '../pipeline/task-types.ts';
import { rowOfVars, varsOfRow, type TaskVars } from './task-vars.ts';
import { isWireObject } from '../base/values/wire-value.ts';

export type TaskStatus = 'enabled' | 'disabled';

/** Who makes a change. */
export interface Saver {
  /** The login. Empty if the member has no logins. */
  readonly user: string;
  /** The program that has sent the request, or the `[load]` folder. Empty if that is unknown. */
  readonly client: string;
}

/** The save that has given a task its present script, template, databases and vars. */
export interface Save extends Saver {
  /** The version's number. A task's first one is 1. */
  readonly number: number;
  readonly timeNs: bigint;
}

export interface Task {
  readonly id: string;
  /** Empty if the task does not use a template. */
  readonly templateId: string;
  readonly type: TaskType;
  readonly script: string;
  readonly dbrps: readonly Dbrp[];
  readonly vars: TaskVars;
  /** Patterns for the members on which the task is meant to run (rule D41). Empty means all. */
  readonly members: readonly string[];
  readonly status: TaskStatus;
  /** The last failure. Cleared when the task starts. */
  readonly error: string;
  /** These times are nanoseconds since 1970. `lastEnabledNs` is null if the task was never enabled. */
  readonly createdNs: bigint;
  readonly modifiedNs: bigint;
  readonly lastEnabledNs: bigint | null;
  /** Releases before 1.0.0 don't store it. Read it with `saveOf`. */
  readonly save?: Save;
}

export interface Template {
  readonly id: string;
  readonly type: TaskType;
  readonly script: string;
  readonly createdNs: bigint;
  readonly modifiedNs: bigint;
}

export const taskTable = 'tasks';
export const templateTable = 'templates';
/** The saved state of each running task's nodes, by task ID. */
export const snapshotTable = 'snapshots';

const idPattern = /^[-._\p{L}0-9]+$/u;

/** Maximum length of a task or template ID. IDs are also used as store keys, which are limited to 1024 bytes. */
const idLimit = 255;

export function isValidId(id: string): boolean {
  return idPattern.test(id) && id.length <= idLimit;
}

export function rowOfTask(task: Task): JsonValue {
  return {
    id: task.id,
    templateId: task.templateId,
    type: task.type,
    script: task.script,
    dbrps: task.dbrps.map(({ db, rp }) => ({ db, rp })),
    vars: rowOfVars(task.vars),
    ...(task.members.length === 0 ? {} : { members: task.members }),
    status: task.status,
    error: task.error,
    created: task.createdNs.toString(),
    modified: task.modifiedNs.toString(),
    lastEnabled: task.lastEnabledNs === null ? null : task.lastEnabledNs.toString(),
    ...(task.save === undefined ? {} : { save: rowOfSave(task.save) }),
  };
}

function rowOfSave({ number, timeNs, user, client }: Save): JsonValue {
  return { number, time: timeNs.toString(), user, client };
}

function saveOfRow(row: unknown): Save | undefined {
  const { number, time, user, client } = isObject(row) ? row : {};
  const timeNs = nsOfRow(time);
  const isValid = typeof number === 'number' && typeof user === 'string' && typeof client === 'string';
  return isValid && timeNs !== null ? { number, timeNs, user, client } : undefined;
}

/**
 * Parses a stored row. Returns undefined if it is invalid, in which case the caller must report it and leave the row
 * unchanged.
 */
export function taskOfRow(row: JsonValue): Task | undefined {
  if (!isWireObject(row)) return undefined;
  const { id, templateId, type, script, dbrps, vars, members, status, error, created, modified, lastEnabled } = row;
  const readVars = varsOfRow(vars);
  const save = saveOfRow(row['save']);
  if (typeof id !== 'string' || typeof script !== 'string' || readVars === undefined) return undefined;
  if (type !== 'stream' && type !== 'batch') return undefined;
  if (status !== 'enabled' && status !== 'disabled') return undefined;
  return {
    id,
    templateId: typeof templateId === 'string' ? templateId : '',
    type,
    script,
    dbrps: dbrpsOfRow(dbrps),
    vars: readVars,
    members: Array.isArray(members) ? members.filter(isPattern) : [],
    status,
    error: typeof error === 'string' ? error : '',
    createdNs: nsOfRow(created) ?? 0n,
    modifiedNs: nsOfRow(modified) ?? 0n,
    lastEnabledNs: nsOfRow(lastEnabled),
    ...(save !== undefined && { save }),
  };
}

export function rowOfTemplate(template: Template): JsonValue {
  return {
    id: template.id,
    type: template.type,
    script: template.script,
    created: template.createdNs.toString(),
    modified: template.modifiedNs.toString(),
  };
}

export function templateOfRow(row: JsonValue): Template | undefined {
  if (!isWireObject(row)) return undefined;
  const { id, type, script, created, modified } = row;
  if (typeof id !== 'string' || typeof script !== 'string' || (type !== 'stream' && type !== 'batch')) return undefined;
  return { id, type, script, createdNs: nsOfRow(created) ?? 0n, modifiedNs: nsOfRow(modified) ?? 0n };
}

function dbrpsOfRow(row: unknown): readonly Dbrp[] {
  if (!Array.isArray(row)) return [];
  return row.map((item: unknown) => {
    const { db, rp } = isObject(item) ? item : {};
    return { db: typeof db === 'string' ? db : '', rp: typeof rp === 'string' ? rp : '' };
  });
}

function nsOfRow(row: unknown): bigint | null {
  return typeof row === 'string' && /^-?\d+$/.test(row) ? BigInt(row) : null;
}
