/** Raises an alert on the topic that the map shows, and ends it. */
import { BellOff, BellRing } from 'lucide-react';
import type { ReactElement } from 'react';
import { useMemberApi } from '../../shared/api/member-api.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { useHost, useIsLab, useIsPast } from '../../shared/app/lab-context.tsx';
import { useSession } from '../../shared/app/session.ts';
import { useActions } from '../../shared/app/use-actions.tsx';
import { readTasks, useTaskIncidents } from '../../shared/make-it-fire/use-task-incidents.ts';
import { shownTopic } from '../../state/selectors/topics.ts';
import { Button } from '../../ui/button.tsx';
import { sampleIncident, tasksOf } from './topic-trigger.ts';

/** The host that the lessons and the manual use too. */
const usualHost = 'web-03';
const busyCpu = 'hot';

export function RaiseButton({ isLarge = false }: { readonly isLarge?: boolean }): ReactElement | null {
  const sampleHosts = useHost((host) => host.data.hosts);
  const isLab = useIsLab();
  const isPast = useIsPast();
  const actions = useActions();

  // An alert comes from an incident, either on a sample host or in a series that is made up for a task.
  const madeUp = useTaskIncidents();
  const raise = useRaise(madeUp);

  // A lab that follows production gets its data from there.
  const hasData = sampleHosts.length > 0 || madeUp.isFollowing;
  if (!isLab || isPast || !hasData) return null;

  const hostsWithIncident = sampleHosts.filter(({ incident }) => incident !== null);
  const openCount = hostsWithIncident.length + madeUp.open.length;

  const endAll = async (): Promise<void> => {
    const endingHosts = hostsWithIncident.map(({ host }) => actions.incident(host, null));
    const endingSeries = madeUp.open.map(madeUp.end);
    await Promise.all([...endingHosts, ...endingSeries]);
  };

  return (
    <Button
      look={isLarge ? 'plain' : 'primary'}
      large={isLarge}
      icon={openCount === 0 ? BellRing : BellOff}
      onClick={openCount === 0 ? raise : endAll}
    >
      {buttonLabel(openCount)}
    </Button>
  );
}

function buttonLabel(openCount: number): string {
  if (openCount === 0) return 'Raise an alert';
  return openCount === 1 ? 'End the alert' : 'End the alerts';
}

/**
 * Returns the function that raises the alert. It takes the first way that works: an incident on a sample host, data
 * that is made up for the topic's tasks, or a test alert.
 */
function useRaise(madeUp: ReturnType<typeof useTaskIncidents>): () => Promise<void> {
  const wanted = useSession((state) => state.topic);
  const topic = useHost((host) => shownTopic(host, wanted)?.topic);
  const isExercise = useHost((host) => host.exercise !== undefined);
  const members = useAnswering();
  const actions = useActions();
  const api = useMemberApi();

  return async () => {
    const [member] = members;
    // An exercise is about a busy host, even if no task would notice it.
    if (topic === undefined || member === undefined || isExercise) return actions.incident(usualHost, busyCpu);

    const tasks = await readTasks(api, members);
    const topicTasks = tasksOf(topic, tasks);

    // This is undefined if nothing on a sample host would make the topic's tasks fire.
    const hostIncident = tasks.length === 0 ? busyCpu : sampleIncident(topicTasks);

    // A lab that follows production uses no sample host, because its rules are meant for production's hosts.
    if (hostIncident !== undefined && !madeUp.isFollowing) return actions.incident(usualHost, hostIncident);

    const wasRaised = await madeUp.raise(topicTasks, tasks);
    if (!wasRaised) await actions.testAlert(topic, member);
  };
}
