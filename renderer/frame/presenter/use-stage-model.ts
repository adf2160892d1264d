/** Gathers and lays out what the map in presenter mode draws. */
import { useMemo } from 'react';
import { useHost, useWorld } from '../../shared/app/lab-context.tsx';
import { useSession } from '../../shared/app/session.ts';
import { useTopicScene } from '../../shared/map/use-topic-scene.ts';
import { midpoint, type Point } from '../../state/layout/map-geometry.ts';
import { placeStage } from '../../state/layout/map-places.ts';
import { mapGroups } from '../../state/layout/split-places.ts';
import { allLinks, type LinkFacts } from '../../state/selectors/links.ts';
import { allMembers } from '../../state/selectors/members.ts';
import { clusterSides } from '../../state/selectors/sides.ts';
import { ranksOf, shownTopic } from '../../state/selectors/topics.ts';
import type { Size } from '../../ui/use-size.ts';
import { useStable } from '../../ui/use-stable.ts';

export type StageModel = ReturnType<typeof useStageModel>;

export function useStageModel(size: Size, isSmall: boolean) {
  const host = useHost((state) => state);
  const facts = useWorld((world) => world.facts);
  const chosenTopic = useSession((state) => state.topic);
  const scene = useTopicScene();
  const members = useMemo(() => allMembers(host), [host]);

  // The links lose their labels, which would be too small to read from a distance.
  const links = useMemo(() => allLinks(host, facts).map((link) => ({ ...link, label: null })), [host, facts]);

  const topic = shownTopic(host, chosenTopic);
  const ranks = ranksOf(host, topic);
  const groups = useStable(mapGroups(members, clusterSides(host).sides, ranks));
  const places = useMemo(() => placeStage(groups, size, isSmall), [groups, size, isSmall]);

  return {
    members,
    links,
    scene,
    places,
    spots: places.spots,
    topic: topic?.topic ?? null,
    ranks,
    host,
    middleOf: ({ a, b }: LinkFacts): Point =>
      midpoint(places.spots.get(a) ?? places.center, places.spots.get(b) ?? places.center),
  };
}
