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
  const wanted = useSession((state) => state.topic);
  const host = useHost((state) => state);
  const [actions, api, members] = [useActions(), useMemberApi(), useAnswering()];
  const [isLab, isPast] = [useIsLab(), useIsPast()];
  const incidents = useTaskIncidents();
  const topic = shownTopic(host, wanted)?.topic;
  if (!isLab || isPast || (host.data.hosts.length === 0 && !incidents.isFollowing)) return null;
  const hosts = host.data.hosts.filter(({ incident }) => incident !== null);
  const count = hosts.length + incidents.open.length;
  const raise = async (): Promise<unknown> => {
    const [member] = members;
    // An exercise is about a busy host, even if no task would notice it.
    if (topic === undefined || member === undefined || host.exercise !== undefined)
      return actions.incident(usualHost, 'hot');
    const tasks = await readTasks(api, members);
    const own = tasksOf(topic, tasks);
    const incident = tasks.length === 0 ? 'hot' : sampleIncident(own);
    // A copied rule is meant for production's hosts, even if it reads what the sample hosts report too.
    if ((incident === undefined || incidents.isFollowing) && (await incidents.raise(own, tasks))) return null;
    return incident === undefined || incidents.isFollowing
      ? actions.testAlert(topic, member)
      : actions.incident(usualHost, incident);
  };
  const end = (): Promise<unknown> =>
    Promise.all([...hosts.map((one) => actions.incident(one.host, null)), ...incidents.open.map(incidents.end)]);
  return (
    <Button
      look={isLarge ? 'plain' : 'primary'}
      large={isLarge}
      icon={count === 0 ? BellRing : BellOff}
      onClick={async () => void (await (count === 0 ? raise() : end()))}
    >
      {count === 0 ? 'Raise an alert' : count === 1 ? 'End the alert' : 'End the alerts'}
    </Button>
  );
}
