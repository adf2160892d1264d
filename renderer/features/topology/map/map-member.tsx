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
  readonly rank: number | null;
  readonly topic: string | null;
  readonly owner: Owner | undefined;
  readonly isSender: boolean;
  readonly hasRankInName: boolean;
  readonly isSelected: boolean;
  readonly isStale?: boolean;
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
