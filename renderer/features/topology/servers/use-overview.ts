/** Reads the tasks, handlers and problems that a connection’s map of all topics shows. */
import { use, useMemo } from 'react';
import { isEnabled } from '../../../../electron/contract/survey.ts';
import type { Problem } from '../../../../electron/contract/verdict/problem.ts';
import type { ListedReceiver } from '../../../../member/api/receivers.ts';
import { passesOn, type Wiring } from '../../../../member/handlers/routes/routes.ts';
import { useAllHandlers, useLastAnswering, useSlowCatalog } from '../../../shared/api/slow-readings.ts';
import { useAreOriginals, useWorldParts } from '../../../shared/app/lab-context.tsx';
import { handlerProblems } from '../../../shared/verdict/handler-problems.ts';
import { useVerdict } from '../../../shared/verdict/use-verdict.ts';
import { ShownReceivers } from '../shown-receivers.ts';
import { databaseEntries, overviewTask, receiverEntries, type OverviewEntry, type OverviewTask } from './overview.ts';

export interface Overview {
  readonly databases: readonly OverviewEntry[];
  readonly receivers: readonly OverviewEntry[];
  /** The InfluxDBs that can't be reached. */
  readonly outages: readonly Problem[];
  /** What an empty column says. */
  readonly emptyText: string;
}

export function useOverview(): Overview {
  const surveys = useWorldParts(({ host }) => host?.members.flatMap(({ survey }) => survey ?? []) ?? []);
  const areOriginals = useAreOriginals();
  const verdict = useVerdict((shown) => shown);
  const receivers = use(ShownReceivers)?.receivers ?? [];

  // The app surveys originals and older members, which gives it their tasks. Only otherwise are the tasks and handlers
  // read here. Nothing is read from a null member, and `catalog` then stays null.
  const respondingMember = useLastAnswering();
  const isSurveyed = areOriginals || surveys.length > 0;
  const memberToRead = isSurveyed ? null : respondingMember;
  const { value: catalog, error } = useSlowCatalog(memberToRead);
  const handlers = useAllHandlers(memberToRead);

  const tasks = useMemo((): readonly OverviewTask[] => {
    if (catalog === null) return surveys.flatMap((survey) => survey.tasks).filter(isEnabled);

    const wiring = wiringFrom(handlers);
    const enabled = catalog.tasks.filter(({ status }) => status === 'enabled');
    return enabled.map((task) => overviewTask(task, wiring));
  }, [catalog, surveys, handlers]);

  const hasAllHandlers = handlers.every(([, ofTopic]) => ofTopic !== null);
  const isRead = surveys.length > 0 || (catalog !== null && hasAllHandlers);
  const unreadText = error === null ? 'Not read yet' : 'The tasks can’t be read.';

  return {
    databases: databaseEntries(tasks, verdict),
    receivers: receiverEntries(tasks, troublesByKind(receivers, handlers, verdict.problems)),
    outages: verdict.problems.filter(({ code }) => code === 'influxdb-unreachable'),
    emptyText: isRead ? 'None is known.' : unreadText,
  };
}

/** Each topic with its handlers, which are null until they have been read. */
type TopicHandlers = ReturnType<typeof useAllHandlers>;

/** What `overviewTask` needs to follow an alert. A topic that isn't listed has no handlers, and null means unread. */
function wiringFrom(handlers: TopicHandlers): Wiring {
  const byTopic = new Map(handlers);
  return {
    handlersOf: (topic) => (byTopic.has(topic) ? (byTopic.get(topic) ?? null) : []),
    services: null,
  };
}

/** What is wrong with each kind of receiver that is in use. The text is empty for a kind that works. */
function troublesByKind(
  receivers: readonly ListedReceiver[],
  handlers: TopicHandlers,
  problems: readonly Problem[],
): ReadonlyMap<string, string> {
  const troubles = new Map(receivers.map(({ kind }) => [kind, '']));

  for (const { kind, usable } of receivers) {
    if (!usable) troubles.set(kind, 'Can’t send');
  }

  const byTopic = new Map(handlers);

  // A later label replaces an earlier one, so the worst problem of each kind must come last.
  const worstLast = handlerProblems(problems).toReversed();

  for (const { topic, handler, label } of worstLast) {
    // The handler's kind comes from its definition if that has been read, and otherwise from the list of receivers.
    const defined = byTopic.get(topic)?.find(({ id }) => id === handler);
    const receiver = defined ?? receivers.find((other) => other.topic === topic && other.handler === handler);

    // A handler that only passes alerts on to another topic is no receiver.
    if (receiver !== undefined && !passesOn(receiver)) troubles.set(receiver.kind, label);
  }

  return troubles;
}
