/**
 * `/cluster/intended`: says that what some tasks lack is meant to be missing (verdict.md#routes-for-the-app).
 *
 * `tasks` names the tasks whose present lack of data or handlers is meant. `losses` lowers what is expected of single
 * alert nodes: each has a `task`, and the `key`, `role` and `count` that are `left`. The answer lists the `unknown`
 * tasks. A client must tell each member.
 */
import { basePath, intendedPath } from '../../api/paths.ts';
import type { Sent } from '../../api/routes/route.ts';
import type { intentionAnswer, Intention } from '../../api/task-health.ts';
import { isObject } from '../../base/values/shape.ts';
import { plainJson } from '../../base/values/wire-value.ts';
import { isReach } from '../../health/tasks/route-memory.ts';
import { failure, json } from '../exchange.ts';
import { readJson } from '../json-body.ts';
import type { Route } from '../router.ts';

/** `accept` returns the tasks that the member lacks. */
export function intendedRoute(accept: (intended: Intention) => readonly string[]): Route {
  return {
    method: 'POST',
    pattern: basePath + intendedPath,
    async handle(exchange) {
      const body = await readJson(exchange);
      if (!body.ok) return failure(400, `invalid JSON: ${body.error}`);
      const data = plainJson(body.value);
      if (!isIntention(data))
        return failure(400, 'give "tasks", which is a list of IDs, or "losses", each with a "task" and what is "left"');
      return json({ unknown: accept(data) } satisfies Sent<typeof intentionAnswer>);
    },
  };
}

const isLoss = (one: unknown): boolean => isObject(one) && typeof one['task'] === 'string' && isReach(one['left']);

function isIntention(body: unknown): body is Intention {
  const isValid = ([key, value]: [string, unknown]): boolean => {
    if (key === 'tasks') return Array.isArray(value) && value.every((id) => typeof id === 'string');
    return key === 'losses' && Array.isArray(value) && value.every(isLoss);
  };
  return isObject(body) && Object.keys(body).length > 0 && Object.entries(body).every(isValid);
}
