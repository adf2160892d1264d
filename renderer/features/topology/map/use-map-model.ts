/** Gathers all that the map draws from the lab’s state, and lays it out. */
import { use, useMemo } from 'react';
import type { ListedReceivers } from '../../../../member/api/receivers.ts';
import { useIsLab, useWorld } from '../../../shared/app/lab-context.tsx';
import { useSession } from '../../../shared/app/session.ts';
import { useTopicScene } from '../../../shared/map/use-topic-scene.ts';
import { deliveryRoutes, signPlace, topicLines, type DeliveryRoute } from '../../../state/layout/delivery-routes.ts';
import { midpoint, type Point, type Spot } from '../../../state/layout/map-geometry.ts';
import { placeMap, type MapPlaces } from '../../../state/layout/map-places.ts';
import { mapGroups, type Group } from '../../../state/layout/split-places.ts';
import type { Owner, TopicScene } from '../../../state/selectors/deliveries.ts';
import type { LinkFacts } from '../../../state/selectors/links.ts';
import type { MemberFacts } from '../../../state/selectors/members.ts';
import { clusterSides } from '../../../state/selectors/sides.ts';
import { ranksOf, shownTopic, type Ranks } from '../../../state/selectors/topics.ts';
import type { Size } from '../../../ui/use-size.ts';
import { useStable } from '../../../ui/use-stable.ts';
import { sceneWithout, useShownOutlook } from '../failover/shown-outlook.ts';
import { bypassesInbox, drawnReceivers, placeText, ShownReceivers } from '../shown-receivers.ts';
import { useTopic } from '../use-topic.ts';
import { useMembersAndLinks } from './use-members-and-links.ts';

/** Everything the map draws, recomputed once each time the lab's state changes. */
export interface MapModel {
  readonly members: readonly MemberFacts[];
  readonly links: readonly LinkFacts[];
  readonly topic: string | null;
  /** The receivers that get a card at the map's right end. Null if they are unknown, or the inbox's card is there. */
  readonly receivers: ListedReceivers | null;
  readonly ranks: Ranks;
  /** What the topic's owners are doing. */
  readonly scene: TopicScene;
  /** The layout of the whole map. */
  readonly places: MapPlaces;
  /** Each member's position, by its name. */
  readonly spots: ReadonlyMap<string, Spot>;
  readonly routes: readonly DeliveryRoute[];
  readonly ownerOf: (name: string) => Owner | undefined;
  /**
   * Whether to draw a second ring around the member to show that it delivers the alert. It is drawn if the member took
   * over from another owner, or if the map has no delivery lines to show the sender.
   */
  readonly isSender: (name: string) => boolean;
  /** True if the lab is not responding. The map is then frozen at the last known state. */
  readonly isLost: boolean;
  /** Where a link's fault icon or label is drawn. */
  readonly middleOf: (link: LinkFacts) => Point;
}

export function useMapModel(size: Size): MapModel {
  const host = useWorld((world) => world.host);
  const chosenTopic = useSession((state) => state.topic);
  const isLab = useIsLab();
  const { members, links, isLost } = useMembersAndLinks();

  const topic = useTopic();
  const ranks = useMemo(() => (host === null ? {} : ranksOf(host, shownTopic(host, chosenTopic))), [host, chosenTopic]);
  const receivers = drawnReceivers(use(ShownReceivers), topic, isLab);
  const scene = useShownScene(topic, receivers, isLost);

  const groups = useMemo(
    () => (host === null ? [] : mapGroups(members, clusterSides(host).sides, ranks)),
    [host, members, ranks],
  );

  const hasCardFoot = receivers !== null && placeText(receivers, isLab) !== null;
  const places = usePlaces(groups, size, hasCardFoot);
  const routes = useMemo(() => deliveryRoutes(places, scene.owners, scene.inlineSenders), [places, scene]);

  return useMemo(
    () => ({ members, links, topic, receivers, ranks, scene, places, routes, isLost, ...lookups(places, scene) }),
    [members, links, topic, receivers, ranks, scene, places, routes, isLost],
  );
}

/** What the topic's owners are doing, or would do in the answer to *What if it fails?*. */
function useShownScene(topic: string | null, receivers: ListedReceivers | null, isLost: boolean): TopicScene {
  const scene = useTopicScene(bypassesInbox(receivers));
  const outlook = useShownOutlook();

  return useMemo(() => {
    if (isLost) return withSilentOwners(scene);
    return outlook === null ? scene : sceneWithout(scene, topic, outlook);
  }, [isLost, scene, outlook, topic]);
}

/** The parts of the model that answer questions about one member or link. */
function lookups(
  places: MapPlaces,
  { owners }: TopicScene,
): Pick<MapModel, 'spots' | 'ownerOf' | 'isSender' | 'middleOf'> {
  const { spots, center, kind } = places;
  // These two layouts are too crowded for lines from the owners to the receivers.
  const hasDeliveryLines = kind !== 'blocks' && kind !== 'rows';
  const linesToAvoid = kind === 'circle' ? topicLines(places, owners) : [];

  const ownerOf = (name: string): Owner | undefined => owners.find((owner) => owner.name === name);

  const isSender = (name: string): boolean => {
    const owner = ownerOf(name);
    return owner?.role === 'delivers' && (owner.tookOver !== null || !hasDeliveryLines);
  };

  const middleOf = ({ a, b }: LinkFacts): Point => {
    const from = spots.get(a) ?? center;
    const to = spots.get(b) ?? center;
    return linesToAvoid.length === 0 ? midpoint(from, to) : signPlace(from, to, linesToAvoid);
  };

  return { spots, ownerOf, isSender, middleOf };
}

function withSilentOwners(scene: TopicScene): TopicScene {
  const owners = scene.owners.map((owner): Owner => ({ ...owner, role: 'silent', wait: null, tookOver: null }));
  return { ...scene, owners, arrival: null, inlineSenders: [] };
}

/** The height of the line at the foot of the receivers' card, which says where the alerts end up. */
const cardFootPx = 28;

/** Returns the same object until a member joins, leaves or changes sides, to avoid unnecessary re-renders. */
function usePlaces(groups: readonly Group[], { width, height }: Size, hasCardFoot: boolean): MapPlaces {
  const stableGroups = useStable(groups);
  return useMemo(() => {
    const places = placeMap(stableGroups, { width, height });
    return hasCardFoot ? { ...places, card: { ...places.card, height: places.card.height + cardFootPx } } : places;
  }, [stableGroups, width, height, hasCardFoot]);
}
