/** What the map in a connection’s overview draws: the members and their links, without a topic. */
import { useMemo } from 'react';
import { useMemberNames } from '../../../shared/app/lab-context.tsx';
import { noScene } from '../../../shared/map/use-topic-scene.ts';
import { midpoint } from '../../../state/layout/map-geometry.ts';
import { placeMemberCard } from '../../../state/layout/map-places.ts';
import type { Size } from '../../../ui/use-size.ts';
import type { MapModel } from '../map/use-map-model.ts';
import { useMembersAndLinks } from '../map/use-members-and-links.ts';

export function useMemberCardModel({ width, height }: Size): MapModel {
  const { members, links, isLost } = useMembersAndLinks();
  const names = useMemberNames();
  const places = useMemo(() => placeMemberCard(names, { width, height }), [names, width, height]);
  const { spots, center } = places;

  return {
    members,
    links,
    isLost,
    places,
    spots,
    topic: null,
    receivers: null,
    ranks: {},
    scene: noScene,
    routes: [],
    ownerOf: () => undefined,
    isSender: () => false,
    middleOf: ({ a, b }) => midpoint(spots.get(a) ?? center, spots.get(b) ?? center),
  };
}
