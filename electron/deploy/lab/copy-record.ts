/**
 * Records the definitions that were copied from a cluster into a lab, or rolled out from the lab to the cluster.
 * Comparing the lab with this record shows what the user has changed since. Contains no secrets.
 */
import { join } from 'node:path';
import { z } from 'zod';
import type { ApiClient } from '../../../member/api/client.ts';
import { handlerSchema, taskSchema, templateSchema } from '../../../member/api/routes/definitions.ts';
import { formatVersions } from '../../../member/base/format-version.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { isSameName } from '../../contract/connections.ts';
import { savedJson } from '../../system/saved-file.ts';
import { writeWhole } from '../../system/write-whole.ts';
import type { Change } from '../change.ts';
import {
  redactDefinition,
  groupDefinitions,
  isSameDefinition,
  isTask,
  flattenDefinitions,
  findDefinition,
  nameOfDefinition,
  type Definition,
} from '../definition.ts';
import { readDefinitions, type Definitions } from '../server/definitions.ts';
import { hostsWithLogin } from './placeholders.ts';

const handler = z.object({ ...handlerSchema.shape, topic: z.string() });
export const definitionSchema = z.union([taskSchema, templateSchema, handler]);
const recordSchema = z.object({
  connection: z.string(),
  templates: z.array(templateSchema),
  tasks: z.array(taskSchema),
  handlers: z.array(handler),
  // Files saved by earlier versions don't have the next two fields.
  unrelated: z.array(definitionSchema).default([]),
  logins: z.array(z.string()).default([]),
});

export interface CopyRecord {
  readonly copied: readonly Definition[];
  /** Definitions that were not copied from the cluster, but happen to have the same name as one there. */
  readonly unrelated: readonly Definition[];
  /**
   * The hosts of URLs that contained `user:password@` in the cluster's definitions. The lab's copies omit that part.
   */
  readonly logins: readonly string[];
}

const fileOf = (dir: string): string => join(dir, 'copied-from.json');
/** The record holds every script of a cluster, so it has no size limit. */
const savedRecord = (dir: string) => savedJson(fileOf(dir), 'copyRecord', Infinity);

async function write(dir: string, connection: string, { copied, unrelated, logins }: CopyRecord): Promise<void> {
  const { templates, tasks, handlers } = groupDefinitions(copied.map(redactDefinition));
  const record = { connection, templates, tasks, handlers, unrelated: unrelated.map(redactDefinition), logins };
  await writeWhole(fileOf(dir), `${JSON.stringify({ version: formatVersions.copyRecord, ...record })}\n`);
}

/**
 * Reads the lab's definitions back to see which of those in `sent` actually arrived, and records only those as copied.
 */
export async function recordCopy(
  dir: string,
  connection: string,
  sent: Definitions,
  lab: ApiClient,
): Promise<Result<void, string>> {
  const read = await readDefinitions(lab);
  if (!read.ok) return read;
  const saved = savedRecord(dir);
  if (!saved.ok && saved.error.kind === 'newer') return err(saved.error.message);
  const earlier = await readCopy(dir, connection);
  const old: CopyRecord = earlier.ok ? earlier.value : { copied: [], unrelated: [], logins: [] };
  const [offered, inLab] = [flattenDefinitions(sent), flattenDefinitions(read.value)];
  const isOther = (one: Definition): boolean => findDefinition(offered, nameOfDefinition(one)) === null;
  const [copied, unrelated] = [old.copied.filter(isOther), old.unrelated.filter(isOther)];
  for (const one of offered) {
    const has = findDefinition(inLab, nameOfDefinition(one));
    if (has === null) continue;
    // Copying doesn't enable or disable a task that is already in the lab, so the two statuses can differ. If the
    // cluster's status has changed since the last copy, record the lab's status. That keeps the difference from looking
    // like a user edit. Otherwise record the cluster's status, so that a real edit still shows.
    const isCopy = isSameDefinition(has, redactDefinition(isTask(has) ? { ...one, status: has.status } : one));
    const before = findDefinition(old.copied, nameOfDefinition(one));
    if (isCopy) copied.push(isTask(before) && isTask(one) && one.status === before.status ? one : has);
    else if (before !== null) copied.push(before);
    else unrelated.push(has);
  }
  const logins = [...new Set([...old.logins, ...hostsWithLogin(offered)])];
  return ok(await write(dir, connection, { copied, unrelated, logins }));
}

/** Records the definitions that were just rolled out, so that they no longer count as changes made in the lab. */
export async function recordRollout(
  dir: string,
  connection: string,
  changes: readonly Pick<Change, 'kind' | 'id' | 'topic' | 'own'>[],
): Promise<Result<void, string>> {
  const record = await readCopy(dir, connection);
  if (!record.ok) return record;
  const rolledOut = changes.flatMap(({ own }) => own ?? []);
  const scripts = new Map(groupDefinitions(rolledOut).templates.map(({ id, script }) => [id, script]));
  const kept = record.value.copied
    .filter((one) => !changes.some((change) => isSameName(change, nameOfDefinition(one))))
    .map((one) => (isTask(one) ? { ...one, script: scripts.get(one['template-id']) ?? one.script } : one));
  return ok(await write(dir, connection, { ...record.value, copied: [...kept, ...rolledOut] }));
}

/** The name of the connection that this lab was copied from. Null if that is not known. */
export function readCopySource(dir: string): string | null {
  const json = savedRecord(dir);
  return json.ok ? (recordSchema.safeParse(json.value).data?.connection ?? null) : null;
}

export async function readCopy(dir: string, connection: string): Promise<Result<CopyRecord, string>> {
  const json = savedRecord(dir);
  if (!json.ok) return err(json.error.message);
  if (json.value === undefined) return err('this lab was not copied from a cluster');
  const read = recordSchema.safeParse(json.value);
  if (!read.success) return err(`${fileOf(dir)} can't be read`);
  const { connection: from, unrelated, logins } = read.data;
  return from === connection
    ? ok({ copied: flattenDefinitions(read.data), unrelated, logins })
    : err(`this lab was copied from ${from}`);
}
