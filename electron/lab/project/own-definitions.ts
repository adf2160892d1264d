/** Separates the user's work from the samples that every lab has. */
import { isDeepStrictEqual } from 'node:util';
import type { Route } from '../../../member/health/routes/route.ts';
import type { Definitions } from '../../deploy/server/definitions.ts';
import { loadCompiler, loadRouting } from '../../watch/outlines.ts';
import type { Samples } from '../data/samples.ts';

type Task = Definitions['tasks'][number] | Samples['tasks'][number];

/** A member formats a script, and adds a description to each var. */
const essenceOf = ({ id, script, status, dbrps, vars = {} }: Task) => [
  id,
  script.replace(/\s/g, ''),
  status,
  dbrps,
  Object.entries(vars).map(([name, { value }]) => [name, value]),
];

/** A sample stays if it was changed, if its ID is in `tested`, or if the user's own definitions use its topic. */
export async function withoutUntouchedSamples<All extends Definitions>(
  all: All,
  samples: Samples,
  tested: readonly string[],
): Promise<All> {
  const isOwnHandler = ({ topic, id, kind, match, options }: All['handlers'][number]): boolean =>
    match !== '' || !samples.handlers.some((sample) => isDeepStrictEqual(sample, { topic, id, kind, options }));
  const [{ outlineOfTask }, { routesOf, topicRoutes, wiringOf }] = await Promise.all([loadCompiler(), loadRouting()]);
  const [wiring, own] = [wiringOf(all.handlers as Parameters<typeof wiringOf>[0]), all.handlers.filter(isOwnHandler)];
  const topicsOn = (routes: readonly Route[]): readonly string[] =>
    routes.flatMap(({ via }) => via.map(({ topic }) => topic));
  const kept = all.tasks
    .map((task) => ({ task, topics: topicsOn(routesOf(outlineOfTask(task), wiring)) }))
    .filter(
      ({ task, topics }) =>
        tested.includes(task.id) ||
        own.some(({ topic }) => topics.includes(topic)) ||
        !samples.tasks.some((sample) => isDeepStrictEqual(essenceOf(sample), essenceOf(task))),
    );
  const used = new Set([
    ...kept.flatMap(({ topics }) => topics),
    ...own.flatMap(({ topic }) => topicsOn(topicRoutes(topic, wiring))),
  ]);
  const handlers = all.handlers.filter((one) => own.includes(one) || used.has(one.topic));
  return { ...all, tasks: kept.map(({ task }) => task), handlers };
}
