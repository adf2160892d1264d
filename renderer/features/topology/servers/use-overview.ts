/** Reads what the map of all topics counts. Scripts and handlers rarely change, so they are read slowly. */
import { use, useEffect, useMemo, useState } from 'react';
import { isEnabled } from '../../../../electron/contract/survey.ts';
import type { Problem } from '../../../../electron/contract/verdict/problem.ts';
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import { taskOfTopic } from '../../../../member/base/script-topic.ts';
import { passesOn, type Wiring } from '../../../../member/handlers/routes/routes.ts';
import { catalogs, type Catalog } from '../../../shared/api/catalog.ts';
import { nothingYet } from '../../../shared/api/poll.ts';
import { useHandlers } from '../../../shared/api/topics.ts';
import { useAnswering, type Live } from '../../../shared/api/use-live.ts';
import { usePicked } from '../../../shared/api/use-source.ts';
import { useAreOriginals, useLab, useWorldParts } from '../../../shared/app/lab-context.tsx';
import { handlerProblems } from '../../../shared/verdict/handler-problems.ts';
import { useVerdict } from '../../../shared/verdict/use-verdict.ts';
import { useStable } from '../../../ui/use-stable.ts';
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

const everyMs = { catalog: 60_000, eachTopic: 10_000 };
/** The handlers of more topics are read one by one, within the member's budget. */
const mostReadAtOnce = 8;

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

/** Stays with one member for as long as no other responds instead, so that its last readings remain on the map. */
function useLastAnswering(): string | null {
  const answering = useAnswering();
  const [member, setMember] = useState<string | null>(null);

  const [first] = answering;
  if (first !== undefined && !answering.includes(member ?? '')) setMember(first);
  return member;
}

function useSlowCatalog(member: string | null): Live<Catalog> {
  const { bridge } = useLab();
  useEffect(() => {
    if (member === null) return undefined;
    return catalogs.of(bridge).follow(member, '', { everyMs: everyMs.catalog, isBackground: true });
  }, [bridge, member]);

  const [live] = usePicked(catalogs, (lives) => [lives.get(member ?? '')]);
  return live ?? nothingYet;
}

/** Each topic that has handlers, with those. They are null until they have been read. */
function useAllHandlers(member: string | null): readonly (readonly [string, readonly HandlerSpec[] | null])[] {
  const topics = useWorldParts(
    ({ host }) =>
      host?.topics
        .filter(({ topic, handlers }) => handlers > 0 && taskOfTopic(topic) === undefined)
        .map(({ topic }) => topic) ?? [],
  );
  const pace = topics.length > mostReadAtOnce ? { urgent: [] } : {};
  const read = useHandlers(member, topics, { everyMs: topics.length * everyMs.eachTopic, ...pace });

  return useStable(Array.from(read, ([topic, { handlers }]) => [topic, handlers] as const));
}
