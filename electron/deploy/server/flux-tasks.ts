/** Finds the Flux tasks of Kapacitor 1.6 to 1.8, which list them under a route of their own. */
import type { ApiClient } from '../../../member/api/client.ts';
import { listFluxTasks } from '../../../member/api/routes/tasks.ts';
import { declined } from '../../../member/base/rules/declined.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { Definitions } from './definitions.ts';

const pageSize = 100;

/** Adds the source's Flux tasks to what can't be copied. */
export async function withFluxTasks(
  read: Result<Definitions, string>,
  source: ApiClient,
): Promise<Result<Definitions, string>> {
  if (!read.ok) return read;

  const unreadable = [...read.value.unreadable];
  const leaveBehind = (id: string, reason: string) => unreadable.push({ kind: 'task', id, topic: null, reason });

  let lastId: string | undefined;
  for (;;) {
    const page = await source.send(listFluxTasks(pageSize, lastId));
    if (!page.ok) {
      const { code, message } = page.error;
      if (code === 'unreachable') return err(message);

      // A server without Flux tasks doesn't have the route.
      if (code !== 'not-found') leaveBehind('Flux tasks', `they could not be listed: ${message}`);
      break;
    }

    const { tasks } = page.value;
    for (const { name } of tasks) leaveBehind(`${name} (Flux)`, declined.fluxTasks);
    if (tasks.length < pageSize) break;

    lastId = tasks.at(-1)?.id;
  }

  return ok({ ...read.value, unreadable });
}
