/** Scripts and handlers rarely change, so the screens that only count them read them slowly. */
import { useState } from 'react';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import { useStable } from '../../ui/use-stable.ts';
import { useWorldParts } from '../app/lab-context.tsx';
import { nothingYet, type Live } from '../query/live.ts';
import { catalogs, type Catalog } from './catalog.ts';
import { useHandlers } from './topics.ts';
import { useAnswering, useAsked } from './use-live.ts';
import { useLives } from './use-source.ts';

const catalogMs = 60_000;
/** The handlers of more topics are read one by one, within the member's budget. */
const mostReadAtOnce = 8;

/** Stays with one member for as long as no other responds instead, so that its last readings remain on the map. */
export function useLastAnswering(): string | null {
  const answering = useAnswering();
  const [fallback = null] = useAsked();
  const [member, setMember] = useState<string | null>(null);

  const [first] = answering;
  if (first !== undefined && !answering.includes(member ?? '')) setMember(first);
  return member ?? fallback;
}

export function useSlowCatalog(member: string | null): Live<Catalog> {
  const lives = useLives(catalogs, member === null ? [] : [member], { everyMs: catalogMs, isBackground: true });
  return lives.get(member ?? '') ?? nothingYet;
}

/** Each topic that has handlers, with those. They are null until they have been read. */
export function useAllHandlers(
  member: string | null,
  eachTopicMs = 10_000,
): readonly (readonly [string, readonly HandlerSpec[] | null])[] {
  const topics = useWorldParts(
    ({ host }) =>
      host?.topics
        .filter(({ topic, handlers }) => handlers > 0 && taskOfTopic(topic) === undefined)
        .map(({ topic }) => topic) ?? [],
  );
  const pace = topics.length > mostReadAtOnce ? { urgent: [] } : {};
  const read = useHandlers(member, topics, { everyMs: topics.length * eachTopicMs, ...pace });

  return useStable(Array.from(read, ([topic, { handlers }]) => [topic, handlers] as const));
}
