import { use, useMemo } from 'react';
import { areOriginals } from '../../../electron/contract/originals.ts';
import type { ListedReceivers } from '../../../member/api/receivers.ts';
import { useIsLab, useMemberNames, useWorld } from '../../shared/app/lab-context.tsx';
import { useSession } from '../../shared/app/session.ts';
import { noScene, useTopicScene } from '../../shared/map/use-topic-scene.ts';
import { deliveryRoutes, signPlace, topicLines, type DeliveryRoute } from '../../state/layout/delivery-routes.ts';
import { midpoint, type Point, type Spot } from '../../state/layout/map-geometry.ts';
import { placeMap, placeMemberCard, type MapPlaces } from '../../state/layout/map-places.ts';
import { mapGroups, type Group } from '../../state/layout/split-places.ts';
import type { Owner, TopicScene } from '../../state/selectors/deliveries.ts';
import { allLinks, type LinkFacts } from '../../state/selectors/links.ts';
import { allMembers, type MemberFacts } from '../../state/selectors/members.ts';
import { clusterSides } from '../../state/selectors/sides.ts';
import { ranksOf, shownTopic, type Ranks } from '../../state/selectors/topics.ts';
import type { Size } from '../../ui/use-size.ts';
import { useStable } from '../../ui/use-stable.ts';
import { sceneWithout, useShownOutlook } from './failover/shown-outlook.ts';
import { bypassesInbox, drawnReceivers, placeText, ShownReceivers } from './shown-receivers.ts';

/** Everything the map draws, recomputed once each time the lab's state changes. */
export interface MapModel {
  readonly members: readonly MemberFacts[];
  readonly links: readonly LinkFacts[];
  readonly topic: string | null;
  /** Null if the last card is the inbox's, or if they are unknown. */
  readonly receivers: ListedReceivers | null;
  readonly ranks: Ranks;
  readonly scene: TopicScene;
  readonly places: MapPlaces;
  readonly spots: ReadonlyMap<string, Spot>;
  readonly routes: readonly DeliveryRoute[];
  readonly ownerOf: (name: string) => Owner | undefined;
  /**
   * Whether to draw a second ring around the member to show that it delivers the alert. It is drawn if the member took
   * over from another owner, or if the map has no delivery lines to show the sender.
   */
  readonly isSender: (name: string) => boolean;
  /** True if the lab is not responding. The map is then frozen at the last known state. */
  readonly isPast: boolean;
  /** Where a link's fault icon or label is drawn. */
  readonly middleOf: (link: LinkFacts) => Point;
}

export function useMapModel({ width, height }: Size): MapModel {
  const host = useWorld((world) => world.host);

  const wanted = useSession((state) => state.topic);
  const { members, links, isPast } = useMembersAndLinks();
  const topic = host === null ? null : shownTopic(host, wanted);
  const ranks = useMemo(() => (host === null ? {} : ranksOf(host, topic)), [host, topic]);
  const isLab = useIsLab();
  const receivers = drawnReceivers(use(ShownReceivers), topic?.topic ?? null, isLab);
  const now = useTopicScene(bypassesInbox(receivers));
  const [outlook, shown] = [useShownOutlook(), topic?.topic ?? null];
  const scene = useMemo(
    () => (isPast ? silenced(now) : outlook === null ? now : sceneWithout(now, shown, outlook)),
    [isPast, now, outlook, shown],
  );
  const places = usePlaces(
    useMemo(() => (host === null ? [] : mapGroups(members, clusterSides(host).sides, ranks)), [host, members, ranks]),
    { width, height },
    receivers !== null && placeText(receivers, isLab) !== null,
  );
  const routes = useMemo(() => deliveryRoutes(places, scene.owners, scene.inlineSenders), [places, scene]);
  return useMemo(() => {
    const { spots, center } = places;
    const ownerOf = (name: string): Owner | undefined => scene.owners.find((owner) => owner.name === name);
    const hasNoLines = places.kind === 'blocks' || places.kind === 'rows';
    const avoid = places.kind === 'circle' ? topicLines(places, scene.owners) : [];
    return {
      members,
      links,
      topic: topic?.topic ?? null,
      receivers,
      ranks,
      scene,
      places,
      spots,
      routes,
      isPast,
      ownerOf,
      isSender: (name) => {
        const owner = ownerOf(name);
        return owner?.role === 'delivers' && (owner.tookOver !== null || hasNoLines);
      },
      middleOf: ({ a, b }) => {
        const [from, to] = [spots.get(a) ?? center, spots.get(b) ?? center];
        return avoid.length === 0 ? midpoint(from, to) : signPlace(from, to, avoid);
      },
    };
  }, [members, links, topic, receivers, ranks, scene, places, routes, isPast]);
}

/** The members and their links, without a topic. */
export function useMemberCardModel({ width, height }: Size): MapModel {
  const { members, links, isPast } = useMembersAndLinks();
  const names = useMemberNames();
  const places = useMemo(() => placeMemberCard(names, { width, height }), [names, width, height]);
  const { spots, center } = places;

  return {
    members,
    links,
    isPast,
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

function useMembersAndLinks(): Pick<MapModel, 'members' | 'links' | 'isPast'> {
  const host = useWorld((world) => world.host);
  const facts = useWorld((world) => world.facts);
  const members = useMemo(() => (host === null ? [] : allMembers(host)), [host]);
  const isPast = useWorld((world) => world.connection === 'lost');
  const links = useMemo(() => {
    // Draw no links if the remote cluster's API provides no member list, because its servers may not know about each
    // other.
    const all =
      host === null || areOriginals(host) || host.connection?.lacks.includes('members') === true
        ? []
        : allLinks(host, facts);
    return isPast ? all.map(stilled) : all;
  }, [host, facts, isPast]);

  return { members, links, isPast };
}

function stilled(link: LinkFacts): LinkFacts {
  const rest = { state: 'down', fault: null, isUnanswered: false } as const;
  const [there, back] = [
    { ...link.there, ...rest },
    { ...link.back, ...rest },
  ];
  return { ...link, there, back, sign: null, label: null, words: 'state unknown', hasFault: false };
}

function silenced(scene: TopicScene): TopicScene {
  const owners = scene.owners.map((owner): Owner => ({ ...owner, role: 'silent', wait: null, tookOver: null }));
  return { ...scene, owners, arrival: null, inlineSenders: [] };
}

/** The receivers' card is so much higher with its last line. */
const footPx = 28;

/** Returns the same object until a member joins, leaves or changes sides, to avoid unnecessary re-renders. */
function usePlaces(groups: readonly Group[], { width, height }: Size, hasFoot: boolean): MapPlaces {
  const same = useStable(groups);
  return useMemo(() => {
    const places = placeMap(same, { width, height });
    return hasFoot ? { ...places, card: { ...places.card, height: places.card.height + footPx } } : places;
  }, [same, width, height, hasFoot]);
}
