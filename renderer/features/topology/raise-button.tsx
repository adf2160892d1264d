/** Raises an alert on the topic that the map shows, and ends it. */
import { BellOff, BellRing } from 'lucide-react';
import type { ReactElement } from 'react';
import { useMemberApi } from '../../shared/api/member-api.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { useHost, useIsLab, useIsPast } from '../../shared/app/lab-context.tsx';
import { useSession } from '../../shared/app/session.ts';
import { useActions } from '../../shared/app/use-actions.tsx';
import { readTasks, useTaskIncidents } from '../../shared/rules/use-task-incidents.ts';
import { shownTopic } from '../../state/selectors/topics.ts';
import { Button } from '../../ui/button.tsx';
import { sampleIncident, tasksOf } from './topic-trigger.ts';

/** The host that the lessons and the manual use too. */
const usualHost = 'web-03';

export function RaiseButton({ isLarge = false }: { readonly isLarge?: boolean }): ReactElement | null {
  const sampleHosts = useHost((host) => host.data.hosts);
  const isLab = useIsLab();
  const isPast = useIsPast();
  const actions = useActions();

  // An alert comes from an incident: on a sample host, or in a series that is made up for a task (`incidents`).
  const incidents = useTaskIncidents();
  const raise = useRaise(incidents);

  // A lab that follows production gets its data from there.
  const hasData = sampleHosts.length > 0 || incidents.isFollowing;
  if (!isLab || isPast || !hasData) return null;

  const hostsWithIncident = sampleHosts.filter(({ incident }) => incident !== null);
  const openCount = hostsWithIncident.length + incidents.open.length;

  const endAll = async (): Promise<void> => {
    const endingHosts = hostsWithIncident.map(({ host }) => actions.incident(host, null));
    const endingSeries = incidents.open.map(incidents.end);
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
function useRaise(incidents: ReturnType<typeof useTaskIncidents>): () => Promise<void> {
  const wanted = useSession((state) => state.topic);
  const topic = useHost((host) => shownTopic(host, wanted)?.topic);
  const isExercise = useHost((host) => host.exercise !== undefined);
  const members = useAnswering();
  const actions = useActions();
  const api = useMemberApi();

  return async () => {
    const [member] = members;
    // An exercise is about a busy host, even if no task would notice it.
    if (topic === undefined || member === undefined || isExercise) return actions.incident(usualHost, 'hot');

    const tasks = await readTasks(api, members);
    const topicTasks = tasksOf(topic, tasks);

    // `hot` is a busy CPU. The incident is undefined if nothing on a sample host would make these tasks fire.
    const incident = tasks.length === 0 ? 'hot' : sampleIncident(topicTasks);

    // In a lab that follows production, a rule is meant for those hosts, even if it reads what the samples report too.
    if (incident !== undefined && !incidents.isFollowing) return actions.incident(usualHost, incident);

    const wasRaised = await incidents.raise(topicTasks, tasks);
    if (!wasRaised) await actions.testAlert(topic, member);
  };
}
