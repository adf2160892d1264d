/**
 * The definitions that a lab has received from a cluster, or has rolled out to it. Comparing the lab with this record
 * later shows its own changes. Contains no secrets.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { isSameName } from '../../contract/connections.ts';
import {
  handlerSchema,
  readDefinitions,
  taskSchema,
  templateSchema,
  type Definitions,
} from '../../lab/import/definitions.ts';
import type { KapacitorApi } from '../../lab/import/kapacitor-api.ts';
import { writeWhole } from '../../lab/folder/lab-files.ts';
import { cleaned, definitionsOf, isSame, isTask, listOf, named, nameOf, type Definition } from './definition.ts';
import type { Change } from './merge.ts';
import { hostsWithLogin } from './placeholders.ts';

const handler = z.object({ ...handlerSchema.shape, topic: z.string() });
const recordSchema = z.object({
  connection: z.string(),
  templates: z.array(templateSchema),
  tasks: z.array(taskSchema),
  handlers: z.array(handler),
  // Files from earlier versions don't have these two.
  unrelated: z.array(z.union([taskSchema, templateSchema, handler])).default([]),
  logins: z.array(z.string()).default([]),
});

export interface CopyRecord {
  readonly copied: readonly Definition[];
  /** The lab's own definitions that only share their name with one in the cluster. */
  readonly unrelated: readonly Definition[];
  /** The hosts whose URLs had a login. */
  readonly logins: readonly string[];
}

const fileOf = (dir: string): string => join(dir, 'copied-from.json');

async function write(dir: string, connection: string, { copied, unrelated, logins }: CopyRecord): Promise<void> {
  const { templates, tasks, handlers } = definitionsOf(copied.map(cleaned));
  const record = { connection, templates, tasks, handlers, unrelated: unrelated.map(cleaned), logins };
  await writeWhole(fileOf(dir), `${JSON.stringify(record)}\n`);
}

/** Asks the lab which of the definitions have arrived, and adds only those to the record. */
export async function recordCopy(
  dir: string,
  connection: string,
  sent: Definitions,
  lab: KapacitorApi,
): Promise<Result<void, string>> {
  const read = await readDefinitions(lab, AbortSignal.timeout(60_000));
  if (!read.ok) return read;
  const earlier = await readCopy(dir, connection);
  const old: CopyRecord = earlier.ok ? earlier.value : { copied: [], unrelated: [], logins: [] };
  const [offered, inLab] = [listOf(sent), listOf(read.value)];
  const isOther = (one: Definition): boolean => named(offered, nameOf(one)) === null;
  const [copied, unrelated] = [old.copied.filter(isOther), old.unrelated.filter(isOther)];
  for (const one of offered) {
    const has = named(inLab, nameOf(one));
    if (has === null) continue;
    // A task that the lab already had keeps its status. That only counts as a change if it was one before this copy.
    const isCopy = isSame(has, cleaned(isTask(has) ? { ...one, status: has.status } : one));
    const before = named(old.copied, nameOf(one));
    if (isCopy) copied.push(isTask(before) && isTask(one) && one.status === before.status ? one : has);
    else if (before !== null) copied.push(before);
    else unrelated.push(has);
  }
  const logins = [...new Set([...old.logins, ...hostsWithLogin(offered)])];
  return ok(await write(dir, connection, { copied, unrelated, logins }));
}

/** Makes the lab's versions of these changes the starting point for the next comparison. */
export async function recordRollout(
  dir: string,
  connection: string,
  changes: readonly Change[],
): Promise<Result<void, string>> {
  const record = await readCopy(dir, connection);
  if (!record.ok) return record;
  const rolledOut = changes.flatMap(({ inLab }) => inLab ?? []);
  const scripts = new Map(definitionsOf(rolledOut).templates.map(({ id, script }) => [id, script]));
  const kept = record.value.copied
    .filter((one) => !changes.some((change) => isSameName(change, nameOf(one))))
    .map((one) => (isTask(one) ? { ...one, script: scripts.get(one['template-id']) ?? one.script } : one));
  return ok(await write(dir, connection, { ...record.value, copied: [...kept, ...rolledOut] }));
}

export async function readCopy(dir: string, connection: string): Promise<Result<CopyRecord, string>> {
  const text = await readFile(fileOf(dir), 'utf8').catch(() => null);
  if (text === null) return err('this lab was not copied from a cluster');
  const read = recordSchema.safeParse(parsed(text));
  if (!read.success) return err(`${fileOf(dir)} can't be read`);
  const { connection: from, unrelated, logins } = read.data;
  return from === connection
    ? ok({ copied: listOf(read.data), unrelated, logins })
    : err(`this lab was copied from ${from}`);
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    // The caller reports the damaged file.
    return null;
  }
}
