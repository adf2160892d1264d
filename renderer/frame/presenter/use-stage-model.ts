/** Gathers and lays out what the map in presenter mode draws. */
import { useMemo } from 'react';
import type { HostState } from '../../../electron/contract/state.ts';
import { useHost, useWorld } from '../../shared/app/lab-context.tsx';
import { useSession } from '../../shared/app/session.ts';
import { useTopicScene } from '../../shared/map/use-topic-scene.ts';
import { signPlace, topicLines } from '../../state/layout/delivery-routes.ts';
import type { Point } from '../../state/layout/map-geometry.ts';
import { placeStage } from '../../state/layout/map-places.ts';
import { mapGroups } from '../../state/layout/split-places.ts';
import { allLinks, type LinkFacts } from '../../state/selectors/links.ts';
import { allMembers } from '../../state/selectors/members.ts';
import { clusterSides } from '../../state/selectors/sides.ts';
import { ranksOf, shownTopic } from '../../state/selectors/topics.ts';
import type { Size } from '../../ui/use-size.ts';
import { useStable } from '../../ui/use-stable.ts';

export type StageModel = ReturnType<typeof useStageModel>;

function withShownMembers(host: HostState): HostState {
  const shown = host.scenario?.shownMembers;
  return shown === undefined ? host : { ...host, members: host.members.filter(({ name }) => shown.includes(name)) };
}

export function useStageModel(size: Size, isSmall: boolean) {
  const whole = useHost((state) => state);
  const host = useMemo(() => withShownMembers(whole), [whole]);
  const facts = useWorld((world) => world.facts);
  const chosenTopic = useSession((state) => state.topic);
  const scene = useTopicScene();
  const members = useMemo(() => allMembers(host), [host]);

  // The links lose their labels, which would be too small to read from a distance. Separate clusters have none.
  const links = useMemo(() => {
    const clusterOf = (name: string) => host.members.find((member) => member.name === name)?.clusterId;
    const joined = allLinks(host, facts).filter(({ a, b, hasFault }) => hasFault || clusterOf(a) === clusterOf(b));
    return joined.map((link) => ({ ...link, label: null }));
  }, [host, facts]);

  const topic = shownTopic(host, chosenTopic);
  const ranks = ranksOf(host, topic);
  const groups = useStable(mapGroups(members, clusterSides(host).sides, ranks));
  const places = useMemo(() => placeStage(groups, size, isSmall), [groups, size, isSmall]);
  const linesToAvoid = places.kind === 'circle' ? topicLines(places, scene.owners) : [];

  return {
    members,
    links,
    scene: { ...scene, owners: scene.owners.filter(({ name }) => places.spots.has(name)) },
    places,
    spots: places.spots,
    topic: topic?.topic ?? null,
    ranks,
    host,
    middleOf: ({ a, b }: LinkFacts): Point =>
      signPlace(places.spots.get(a) ?? places.center, places.spots.get(b) ?? places.center, linesToAvoid),
  };
}
