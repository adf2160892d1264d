import { z } from 'zod';
import { declined } from '../../../member/base/declined.ts';
import { ok, type Result } from '../../../member/base/result.ts';
import type { Definitions } from './definitions.ts';
import type { KapacitorApi } from './kapacitor-api.ts';

const page = z.object({ tasks: z.array(z.object({ id: z.string(), name: z.string() })) });
const pageSize = 100;

/** Adds the source's Flux tasks to what can't be copied. Kapacitor 1.6 to 1.8 list them under a route of their own. */
export async function withFluxTasks(
  read: Result<Definitions, string>,
  source: KapacitorApi,
): Promise<Result<Definitions, string>> {
  if (!read.ok) return read;
  const unreadable = [...read.value.unreadable];
  const leave = (id: string, reason: string) => unreadable.push({ kind: 'task', id, topic: null, reason });
  for (let after = {}; ;) {
    const answer = await source.call('GET', '/api/v2/tasks', { query: { limit: String(pageSize), ...after } });
    if (!answer.ok) return answer;
    const { status, body } = answer.value;
    // A server without Flux tasks doesn't have the route.
    if (!body.ok && status !== 404) leave('Flux tasks', `they could not be listed: ${body.error}`);
    const tasks = (body.ok ? page.safeParse(body.value).data?.tasks : undefined) ?? [];
    for (const { name } of tasks) leave(`${name} (Flux)`, declined.fluxTasks);
    if (tasks.length < pageSize) return ok({ ...read.value, unreadable });
    after = { after: tasks.at(-1)?.id };
  }
}
