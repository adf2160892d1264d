/** Says where the alerts of the tasks on screen go, and keeps the handlers of their topics read. */
import { useEffect, useMemo } from 'react';
import type { Wiring } from '../../../../member/handlers/routes/routes.ts';
import { useAsked } from '../../../shared/api/use-live.ts';
import { useValues } from '../../../shared/api/use-source.ts';
import { useHost, useLab } from '../../../shared/app/lab-context.tsx';
import { hurry } from '../../../shared/query/query-client.ts';
import { useStable } from '../../../ui/use-stable.ts';
import type { HealthRow } from './health-rows.ts';
import { memberHandlers, outdateHandlers, shownTopics, type ReadHandlers } from './member-handlers.ts';
import { describeReported, findSending, type Sending } from './task-receivers.ts';

export type Wirings = ReadonlyMap<string, ReadHandlers>;

/**
 * The handlers, by member. A cluster shares them, so one member is enough, unless the members are not one cluster.
 */
export function useWirings(): Wirings {
  const asked = useAsked();
  const areApart = useHost((host) => host.members.some(({ clusterState }) => clusterState !== 'initialized'));

  // Another number of handlers shows that somebody has changed them.
  const handlerCount = useHost((host) => host.topics.reduce((sum, { handlers }) => sum + handlers, 0));
  useEffect(outdateHandlers, [handlerCount]);

  return useValues(memberHandlers, areApart ? asked : asked.slice(0, 1));
}

interface Sender extends Pick<HealthRow, 'holders' | 'enabledOn' | 'reportedReceivers'> {
  readonly facts: Pick<HealthRow['facts'], 'outline'>;
}

/** Where a task's alerts go. While it is mounted, the task's topics are kept read. */
export function useSending({ facts, holders, enabledOn, reportedReceivers }: Sender, wirings: Wirings): Sending {
  const { bridge } = useLab();
  const inbox = useHost(({ lab }) => (lab.inbox === null ? null : new URL(lab.inbox).host));

  // The handlers are preferably those of a member that runs the task.
  const member = [...enabledOn, ...holders, ...wirings.keys()].find((name) => wirings.has(name));
  const read = wirings.get(member ?? '');

  const { outline } = facts;
  const sending = useMemo(
    () =>
      reportedReceivers === null ? findSending(outline, toWiring(read), inbox) : describeReported(reportedReceivers),
    [outline, read, inbox, reportedReceivers],
  );

  const topics = useStable(sending.topics);

  useEffect(() => {
    shownTopics.add(topics);
    // The read waits until the other new rows have added their topics too.
    queueMicrotask(() => hurry(bridge, memberHandlers.name));
    return () => void shownTopics.delete(topics);
  }, [bridge, topics]);

  return sending;
}

/** For a script that no member has yet. */
export function useDraftSending(outline: Sender['facts']['outline']): Sending {
  return useSending({ facts: { outline }, holders: [], enabledOn: [], reportedReceivers: null }, useWirings());
}

function toWiring(read: ReadHandlers | undefined): Wiring {
  return {
    handlersOf: (topic) => read?.topics.get(topic)?.handlers ?? null,
    services: read?.globals ? { globals: read.globals, obstacle: () => null } : null,
  };
}
