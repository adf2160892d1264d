import type { ReactElement } from 'react';
import { MemberRing, type RingHandlers } from '../../shared/map/member-ring.tsx';
import type { Owner } from '../../state/selectors/deliveries.ts';
import type { Point } from '../../state/layout/map-geometry.ts';
import { ownerLabel, statusWord } from '../../state/selectors/member-words.ts';
import type { MemberFacts } from '../../state/selectors/members.ts';
import { useNow } from '../../ui/use-now.ts';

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
  const now = useNow(ring.facts.deadAt === null && owner?.role !== 'waits' ? 1000 : 100);
  const label =
    ring.isStale === true
      ? `${ring.facts.name}, was ${statusWord(ring.facts)}`
      : ownerLabel(ring.facts, owner, hasRankInName ? topic : null, now);
  return <MemberRing {...ring} wait={owner?.wait ?? null} label={label} patternId="map" />;
}
