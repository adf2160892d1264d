/** Separates the user's work from the samples that every lab has. */
import { isDeepStrictEqual } from 'node:util';
import type { Route } from '../../../member/health/routes/route.ts';
import type { Definitions } from '../../deploy/server/definitions.ts';
import { loadCompiler, loadRouting } from '../../watch/outlines.ts';
import type { Samples } from '../data/samples.ts';

type Task = Definitions['tasks'][number] | Samples['tasks'][number];

/**
 * The parts of a task that show whether it was edited. A member formats a script, and adds a description to each var.
 * A sample's first comment may be that of an earlier release.
 */
const comparedParts = ({ id, script, status, dbrps, vars = {} }: Task) => [
  id,
  script.replace(/^\/\/.*|\s/g, ''),
  status,
  dbrps,
  Object.entries(vars).map(([name, { value }]) => [name, value]),
];

/** A sample stays if it was changed, if its ID is in `tested`, or if the user's own definitions use its topic. */
export async function withoutUntouchedSamples<All extends Definitions>(
  definitions: All,
  samples: Samples,
  tested: readonly string[],
): Promise<All> {
  const [{ outlineOfTask }, { routesOf, topicRoutes, wiringOf }] = await Promise.all([loadCompiler(), loadRouting()]);
  const wiring = wiringOf(definitions.handlers as Parameters<typeof wiringOf>[0]);
  const topicsOfTask = (task: Definitions['tasks'][number]) => topicsOn(routesOf(outlineOfTask(task), wiring));

  const userHandlers = definitions.handlers.filter((handler) => !isSampleHandler(handler, samples));
  const userTopics = new Set(userHandlers.map(({ topic }) => topic));

  const tasks = definitions.tasks.filter((task) => {
    if (tested.includes(task.id) || !isSampleTask(task, samples)) return true;
    return topicsOfTask(task).some((topic) => userTopics.has(topic));
  });

  const usedTopics = new Set([
    ...tasks.flatMap(topicsOfTask),
    ...userHandlers.flatMap(({ topic }) => topicsOn(topicRoutes(topic, wiring))),
  ]);
  const handlers = definitions.handlers.filter(
    (handler) => userHandlers.includes(handler) || usedTopics.has(handler.topic),
  );
  return { ...definitions, tasks, handlers };
}

function isSampleTask(task: Task, samples: Samples): boolean {
  return samples.tasks.some((sample) => isDeepStrictEqual(comparedParts(sample), comparedParts(task)));
}

function isSampleHandler(
  { topic, id, kind, match, options }: Definitions['handlers'][number],
  samples: Samples,
): boolean {
  return match === '' && samples.handlers.some((sample) => isDeepStrictEqual(sample, { topic, id, kind, options }));
}

/** The topics that alerts pass through on these routes. */
function topicsOn(routes: readonly Route[]): readonly string[] {
  return routes.flatMap(({ via }) => via.map(({ topic }) => topic));
}
