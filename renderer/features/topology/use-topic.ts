/** Says what the map shows: the owners of one topic, or an overview of all topics. */
import { use, useEffect } from 'react';
import { useAreOriginals, useIsLab, useIsPast, useWorld } from '../../shared/app/lab-context.tsx';
import { session, useSession } from '../../shared/app/session.ts';
import { shownTopic } from '../../state/selectors/topics.ts';
import { ShownReceivers } from './shown-receivers.ts';

/** Whether the map shows all topics at once, instead of the owners of one topic. */
export function useIsOverview(): boolean {
  const isTopicOnMap = useSession((state) => state.isTopicOnMap);
  const hasOverview = useHasOverview();
  const areOriginals = useAreOriginals();

  // Originals have no owners, so the overview is their only map.
  if (areOriginals) return true;
  return hasOverview && !isTopicOnMap;
}

/** Only a connection offers the overview, and only live, because the past has no scripts and handlers. */
export function useHasOverview(): boolean {
  const isPast = useIsPast();
  const isLab = useIsLab();
  return !isLab && !isPast;
}

/** The topic that the map shows: the user’s choice, or else a default. */
export function useTopic(): string | null {
  const chosenTopic = useSession((state) => state.topic);
  return useWorld(({ host }) => (host === null ? null : (shownTopic(host, chosenTopic)?.topic ?? null)));
}

/**
 * An alert node with handlers in its script has a topic of its own, `main:TASK:NODE`, which no other member shares.
 */
export function useScriptTopics(): readonly string[] {
  return use(ShownReceivers)?.scripts ?? [];
}

/**
 * If the user has not chosen a topic, the map shows a default one. This hook stores it as the user's choice, so that
 * a topic that appears later can't replace it on the map.
 */
export function usePinDefaultTopic(): void {
  const chosenTopic = useSession((state) => state.topic);
  const [firstScriptTopic = null] = useScriptTopics();

  const topicToPin = useWorld(({ host }) => {
    if (host === null || chosenTopic !== null) return null;

    const hasSharedTopics = host.topics.length > 0;
    if (!hasSharedTopics) return firstScriptTopic;

    // A topic without handlers is not worth keeping on the map.
    const first = shownTopic(host, null);
    return first !== null && first.handlers > 0 ? first.topic : null;
  });

  useEffect(() => {
    if (topicToPin !== null) session.setState({ topic: topicToPin });
  }, [topicToPin]);
}
