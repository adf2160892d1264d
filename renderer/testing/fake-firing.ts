/** What the members say is firing, for tests and demo scenes. It follows from the newest event of each alert. */
import type { HostState } from '../../electron/contract/state.ts';
import type { FiringAlert } from '../../member/api/firing.ts';
import type { FakeAnswers } from './fake-api.ts';

export function fakeFiring({ alerts }: HostState): FakeAnswers {
  const firing = (): readonly FiringAlert[] =>
    [...new Map(alerts.toReversed().map((alert) => [`${alert.topic} ${alert.event}`, alert])).values()].flatMap(
      ({ topic, event: id, level, at, task, facts }) =>
        level === 'OK'
          ? []
          : {
              topic,
              id,
              level,
              message: `${id} is ${level}`,
              since: new Date(at).toISOString(),
              task,
              tags: facts?.tags ?? {},
              delivery: 'delivered',
            },
    );
  return {
    'GET /alerts/firing': () => ({ alerts: firing() }),
    'GET /alerts/silences': () => ({ silences: [], warnings: [] }),
  };
}
