/**
 * The sample tasks and handlers that a lab defines when it starts. Existing ones are not overwritten, because the user
 * may have changed them.
 */
import fs from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';
import type { ApiClient } from '../../../member/api/client.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { readTextFile } from '../../../member/base/files/text-file.ts';
import { defineMissingHandler, defineMissingTask, type NewHandler, type NewTask } from './define-missing.ts';

const samplesFile = z.strictObject({
  tasks: z.array(
    z.strictObject({
      id: z.string(),
      script: z.string(),
      dbrps: z.array(z.strictObject({ db: z.string(), rp: z.string() })),
      enabled: z.boolean(),
      vars: z.record(z.string(), z.strictObject({ type: z.string(), value: z.string() })).optional(),
    }),
  ),
  handlers: z.array(
    z.strictObject({ topic: z.string(), id: z.string(), kind: z.string(), options: z.record(z.string(), z.string()) }),
  ),
});

export interface Samples {
  readonly tasks: readonly NewTask[];
  readonly handlers: readonly (NewHandler & { readonly topic: string })[];
}

/** `inbox` is the base URL that handlers post to. */
export async function readSamples(resources: string, inbox: string): Promise<Samples> {
  const folder = join(resources, 'samples');
  const file = samplesFile.parse(parse(readTextFile(fs, join(folder, 'samples.yml')).text));
  const withInbox = (text: string): string => text.replaceAll('{inbox}', inbox);

  const tasks = file.tasks.map(({ id, script, dbrps, enabled, vars }): NewTask => ({
    id,
    type: 'stream',
    dbrps,
    script: readTextFile(fs, join(folder, script)).text,
    status: enabled ? 'enabled' : 'disabled',
    ...(vars === undefined ? {} : { vars: mapValues(vars, (one) => ({ ...one, value: withInbox(one.value) })) }),
  }));

  const handlers = file.handlers.map((handler) => ({ ...handler, options: mapValues(handler.options, withInbox) }));
  return { tasks, handlers };
}

/** Each member has its own tasks, so call this for every member. */
export async function defineTasks(samples: Samples, client: ApiClient): Promise<Result<void, string>> {
  for (const task of samples.tasks) {
    const defined = await defineMissingTask(client, task);
    if (!defined.ok) return err(defined.error);
  }
  return ok(undefined);
}

/** All members of a cluster share their handlers, so call this for only one member. */
export async function defineHandlers(samples: Samples, client: ApiClient): Promise<Result<void, string>> {
  for (const { topic, ...handler } of samples.handlers) {
    const defined = await defineMissingHandler(client, topic, handler);
    if (!defined.ok) return err(defined.error);
  }
  return ok(undefined);
}

function mapValues<A, B>(record: Readonly<Record<string, A>>, change: (value: A) => B): Record<string, B> {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, change(value)]));
}
