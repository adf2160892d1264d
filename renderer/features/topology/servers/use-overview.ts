/** Reads what the map of all topics counts. */
import { use, useMemo } from 'react';
import { isEnabled } from '../../../../electron/contract/survey.ts';
import type { Problem } from '../../../../electron/contract/verdict/problem.ts';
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
  const member = useLastAnswering();
  const source = areOriginals || surveys.length > 0 ? null : member;

  const { value: catalog, error } = useSlowCatalog(source);
  const handlers = useAllHandlers(source);
  const tasks = useMemo((): readonly OverviewTask[] => {
    if (catalog === null) return surveys.flatMap((survey) => survey.tasks).filter(isEnabled);

    const byTopic = new Map(handlers);
    const wiring: Wiring = {
      handlersOf: (topic) => (byTopic.has(topic) ? (byTopic.get(topic) ?? null) : []),
      services: null,
    };
    return catalog.tasks.filter(({ status }) => status === 'enabled').map((task) => overviewTask(task, wiring));
  }, [catalog, surveys, handlers]);

  const verdict = useVerdict((shown) => shown);
  const listed = use(ShownReceivers)?.receivers ?? [];
  const troubles = new Map(listed.map(({ kind }) => [kind, '']));
  for (const { kind, usable } of listed) {
    if (!usable) troubles.set(kind, 'Can’t send');
  }
  for (const { topic, handler, label } of handlerProblems(verdict.problems).toReversed()) {
    const defined = handlers.find(([name]) => name === topic)?.[1]?.find(({ id }) => id === handler);
    const receiver = defined ?? listed.find((other) => other.topic === topic && other.handler === handler);
    if (receiver !== undefined && !passesOn(receiver)) troubles.set(receiver.kind, label);
  }

  const isRead = catalog !== null || surveys.length > 0;
  const unreadText = error === null ? 'Not read yet' : 'The tasks can’t be read.';
  return {
    databases: databaseEntries(tasks, verdict),
    receivers: receiverEntries(tasks, troubles),
    outages: verdict.problems.filter(({ code }) => code === 'influxdb-unreachable'),
    emptyText: isRead ? 'None is known.' : unreadText,
  };
}
