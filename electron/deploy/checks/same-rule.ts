/** Tells a rule that runs under two names from two rules that share an alert ID. Only the first ends the other's alerts. */
import { topicRoutes, type Wiring } from '../../../member/handlers/routes/routes.ts';
import type { TaskDefinition } from '../server/definitions.ts';

const ruleKey = ({ script, vars, dbrps }: TaskDefinition): string => JSON.stringify([script, vars, dbrps]);

/** Whether `copy` is `task` under another name, and its OKs in this topic reach every handler that `task` has paged. */
export function standsInFor(copy: TaskDefinition, task: TaskDefinition, topic: string, wiring: Wiring): boolean {
  const routesOf = ({ id }: TaskDefinition): ReadonlySet<string> =>
    new Set(
      topicRoutes(topic, wiring, id).flatMap(({ via, levels }) => levels.map((level) => JSON.stringify([via, level]))),
    );

  return ruleKey(copy) === ruleKey(task) && routesOf(task).isSubsetOf(routesOf(copy));
}
