import { useEffect } from 'react';
import { stirTopic } from '../../electron/contract/stir.ts';
import { useHost } from '../shared/app/lab-context.tsx';
import { session } from '../shared/app/session.ts';

/**
 * Puts the topic of a scenario or a chaos test on the map while it runs, even if the command line has started it.
 * Afterwards the previous topic returns, unless the user has chosen another.
 */
export function useDemonstratedTopic(): void {
  // The host calls a chaos test a *stir*.
  const chaosStartedAt = useHost((host) => host.stir?.startedAt ?? null);
  const scenarioTopic = useHost((host) => host.scenario?.topic ?? null);

  useEffect(() => {
    const chaosTopic = chaosStartedAt === null ? null : stirTopic;
    const topic = scenarioTopic ?? chaosTopic;
    if (topic === null) return undefined;

    const before = session.getState();
    session.setState({ topic });

    return () => {
      const after = session.getState();
      const isUnchanged = after.cluster === before.cluster && after.topic === topic;
      if (!isUnchanged) return;

      // The topic of an earlier chaos test is not worth returning to. Null lets the map choose its default.
      session.setState({ topic: before.topic === stirTopic ? null : before.topic });
    };
  }, [chaosStartedAt, scenarioTopic]);
}
