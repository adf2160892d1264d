/**
 * Records the definitions that were copied from a cluster into a lab, or rolled out from the lab to the cluster.
 * Comparing the lab with this record shows what the user has changed since. Contains no secrets.
 */
import { join } from 'node:path';
import { z } from 'zod';
import type { ApiClient } from '../../../member/api/client.ts';
import { handlerSchema, taskSchema, templateSchema } from '../../../member/api/routes/definitions.ts';
import { formatVersions } from '../../../member/base/files/format-version.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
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

const recordPath = (dir: string): string => join(dir, 'copied-from.json');
/** The record holds every script of a cluster, so it has no size limit. */
const readRecordFile = (dir: string) => savedJson(recordPath(dir), 'copyRecord', Infinity);

async function writeRecord(dir: string, connection: string, { copied, unrelated, logins }: CopyRecord): Promise<void> {
  const { templates, tasks, handlers } = groupDefinitions(copied.map(redactDefinition));
  const record = { connection, templates, tasks, handlers, unrelated: unrelated.map(redactDefinition), logins };
  await writeWhole(recordPath(dir), `${JSON.stringify({ version: formatVersions.copyRecord, ...record })}\n`);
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

  const saved = readRecordFile(dir);
  if (!saved.ok && saved.error.kind === 'newer') return err(saved.error.message);

  const earlier = await readCopy(dir, connection);
  const old: CopyRecord = earlier.ok ? earlier.value : { copied: [], unrelated: [], logins: [] };

  await writeRecord(dir, connection, withCopy(old, flattenDefinitions(sent), flattenDefinitions(read.value)));
  return ok(undefined);
}

/** The record after a copy. `offered` is what was sent to the lab, and `inLab` what the lab has now. */
function withCopy(old: CopyRecord, offered: readonly Definition[], inLab: readonly Definition[]): CopyRecord {
  const wasNotOffered = (definition: Definition): boolean =>
    findDefinition(offered, nameOfDefinition(definition)) === null;
  const copied = old.copied.filter(wasNotOffered);
  const unrelated = old.unrelated.filter(wasNotOffered);

  for (const original of offered) {
    const name = nameOfDefinition(original);
    const labVersion = findDefinition(inLab, name);
    if (labVersion === null) continue;

    // Copying doesn't enable or disable a task that is already in the lab, so the two statuses can differ.
    const expected = isTask(labVersion) ? { ...original, status: labVersion.status } : original;
    const hasArrived = isSameDefinition(labVersion, redactDefinition(expected));
    const recorded = findDefinition(old.copied, name);

    if (hasArrived) {
      // If the cluster's status has changed since the last copy, record the lab's status. That keeps the difference from
      // looking like a user edit. Otherwise record the cluster's status, so that a real edit still shows.
      const hasSameStatus = isTask(recorded) && isTask(original) && original.status === recorded.status;
      copied.push(hasSameStatus ? original : labVersion);
    } else if (recorded !== null) {
      copied.push(recorded);
    } else {
      unrelated.push(labVersion);
    }
  }

  const logins = new Set([...old.logins, ...hostsWithLogin(offered)]);
  return { copied, unrelated, logins: [...logins] };
}

/** Records the definitions that were just rolled out, so that they no longer count as changes made in the lab. */
export async function recordRollout(
  dir: string,
  connection: string,
  changes: readonly Pick<Change, 'kind' | 'id' | 'topic' | 'authored'>[],
): Promise<Result<void, string>> {
  const record = await readCopy(dir, connection);
  if (!record.ok) return record;

  const rolledOut = changes.flatMap(({ authored }) => authored ?? []);
  const scripts = new Map(groupDefinitions(rolledOut).templates.map(({ id, script }) => [id, script]));
  const kept = record.value.copied
    .filter((one) => !changes.some((change) => isSameName(change, nameOfDefinition(one))))
    .map((one) => (isTask(one) ? { ...one, script: scripts.get(one['template-id']) ?? one.script } : one));

  await writeRecord(dir, connection, { ...record.value, copied: [...kept, ...rolledOut] });
  return ok(undefined);
}

/** The name of the connection that this lab was copied from. Null if that is not known. */
export function readCopySource(dir: string): string | null {
  const json = readRecordFile(dir);
  return json.ok ? (recordSchema.safeParse(json.value).data?.connection ?? null) : null;
}

/** Reads a lab's record. Fails unless the lab was copied from this connection. */
export async function readCopy(dir: string, connection: string): Promise<Result<CopyRecord, string>> {
  const json = readRecordFile(dir);
  if (!json.ok) return err(json.error.message);
  if (json.value === undefined) return err('this lab was not copied from a cluster');

  const read = recordSchema.safeParse(json.value);
  if (!read.success) return err(`${recordPath(dir)} can't be read`);

  const { connection: from, unrelated, logins } = read.data;
  if (from !== connection) return err(`this lab was copied from ${from}`);

  return ok({ copied: flattenDefinitions(read.data), unrelated, logins });
}
