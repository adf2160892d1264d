import type { ReactElement } from 'react';
import { MemberRing, type RingHandlers } from '../../../shared/map/member-ring.tsx';
import type { Point } from '../../../state/layout/map-geometry.ts';
import type { Owner } from '../../../state/selectors/deliveries.ts';
import { ownerLabel, statusWord } from '../../../state/selectors/member-words.ts';
import type { MemberFacts } from '../../../state/selectors/members.ts';
import { useNow } from '../../../ui/use-now.ts';

interface MapMemberProps extends RingHandlers {
  readonly facts: MemberFacts;
  readonly at: Point;
  readonly radius: number;
  /** The member's place among the owners of `topic`. Null if it is no owner. */
  readonly rank: number | null;
  readonly topic: string | null;
  readonly owner: Owner | undefined;
  /** Whether a second ring shows that it delivers the alert. */
  readonly isSender: boolean;
  /** Whether the accessible name says which owner of `topic` it is. */
  readonly hasRankInName: boolean;
  readonly isSelected: boolean;
  /** Whether the lab is not responding, so that `facts` are only the last known. */
  readonly isStale?: boolean;
  /** Whether the user is dragging it. */
  readonly isHeld?: boolean;
  readonly tabIndex: number;
}

/**
 * The ring that represents a member on the map. Its accessible name changes over time, because it includes countdowns
 * such as `dead in 2.2 s`.
 */
export function MapMember({ topic, owner, hasRankInName, ...ring }: MapMemberProps): ReactElement {
  const { facts, isStale } = ring;
  const hasCountdown = facts.deadAt !== null || owner?.role === 'waits';
  const now = useNow(hasCountdown ? 100 : 1000);

  const liveLabel = ownerLabel(facts, owner, hasRankInName ? topic : null, now);
  const label = isStale === true ? `${facts.name}, was ${statusWord(facts)}` : liveLabel;
  return <MemberRing {...ring} wait={owner?.wait ?? null} label={label} patternId="map" />;
}
