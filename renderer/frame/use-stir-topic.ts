import { useEffect } from 'react';
import { stirTopic } from '../../electron/contract/stir.ts';
import { useHost } from '../shared/app/lab-context.tsx';
import { session } from '../shared/app/session.ts';

/** Shows the topic of a stir or a scenario while there is one, also one from the command line, and then the topic from before. */
export function useStirTopic(): void {
  const startedAt = useHost((host) => host.stir?.startedAt ?? null);
  const taught = useHost((host) => host.scenario?.topic ?? null);
  useEffect(() => {
    const topic = taught ?? (startedAt === null ? null : stirTopic);
    if (topic === null) return undefined;
    const { topic: before, cluster } = session.getState();
    session.setState({ topic });
    return () => {
      const now = session.getState();
      if (now.cluster === cluster && now.topic === topic)
        session.setState({ topic: before === stirTopic ? null : before });
    };
  }, [startedAt, taught]);
}
