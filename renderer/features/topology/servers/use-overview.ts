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

  // The app's survey of an original or an older member has the tasks already. Otherwise they are read from one
  // member, the `source`. With a null source, nothing is read, and `catalog` stays null.
  const member = useLastAnswering();
  const source = areOriginals || surveys.length > 0 ? null : member;
  const { value: catalog, error } = useSlowCatalog(source);
  const handlers = useAllHandlers(source);

  const tasks = useMemo((): readonly OverviewTask[] => {
    if (catalog === null) return surveys.flatMap((survey) => survey.tasks).filter(isEnabled);

    const wiring = wiringFrom(handlers);
    const enabled = catalog.tasks.filter(({ status }) => status === 'enabled');
    return enabled.map((task) => overviewTask(task, wiring));
  }, [catalog, surveys, handlers]);

  const isRead = catalog !== null || surveys.length > 0;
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

  // The worst problem comes last, so that its label stays.
  const byTopic = new Map(handlers);

  for (const { topic, handler, label } of handlerProblems(problems).toReversed()) {
    const defined = byTopic.get(topic)?.find(({ id }) => id === handler);
    const receiver = defined ?? receivers.find((other) => other.topic === topic && other.handler === handler);

    // A handler that only passes alerts on to another topic is no receiver.
    if (receiver !== undefined && !passesOn(receiver)) troubles.set(receiver.kind, label);
  }

  return troubles;
}
