/**
 * Draws one member on the map: a status ring, the member's number and rank, a badge for its last fault, and countdown
 * arcs.
 */
import { CircleX, Snowflake, Square, Zap, type LucideIcon } from 'lucide-react';
import {
  useRef,
  type FocusEventHandler,
  type KeyboardEventHandler,
  type MouseEventHandler,
  type PointerEventHandler,
  type ReactElement,
} from 'react';
import { isOutOfReach, type Badge, type MemberFacts } from '../../state/selectors/members.ts';
import type { Point } from '../../state/layout/map-geometry.ts';
import { Icon } from '../../ui/icon.tsx';
import { useRunOut } from './use-run-out.ts';
import { rankWord } from '../../state/selectors/words.ts';

export interface RingHandlers {
  readonly onClick?: MouseEventHandler<SVGGElement>;
  readonly onDoubleClick?: MouseEventHandler<SVGGElement>;
  readonly onContextMenu?: MouseEventHandler<SVGGElement>;
  readonly onKeyDown?: KeyboardEventHandler<SVGGElement>;
  readonly onPointerDown?: PointerEventHandler<SVGGElement>;
  readonly onPointerEnter?: PointerEventHandler<SVGGElement>;
  readonly onPointerLeave?: PointerEventHandler<SVGGElement>;
  readonly onFocus?: FocusEventHandler<SVGGElement>;
}

interface WaitArc {
  readonly from: number;
  readonly until: number;
}

interface MemberRingProps extends RingHandlers {
  readonly facts: MemberFacts;
  readonly at: Point;
  readonly radius: number;
  readonly label: string;
  readonly rank: number | null;
  readonly isSelected?: boolean;
  readonly isStale?: boolean;
  readonly wait?: WaitArc | null;
  /**
   * Whether to add a second, outer ring. It marks a member that has just taken over an alert's delivery, or that
   * delivers the alerts on its side of a split cluster.
   */
  readonly isSender?: boolean;
  readonly tabIndex?: number;
  readonly patternId: string;
  /** Whether the user is dragging the member. If so, it follows the pointer immediately instead of gliding. */
  readonly isHeld?: boolean;
}

export function MemberRing(props: MemberRingProps): ReactElement {
  const {
    facts,
    at,
    radius,
    label,
    rank,
    isSelected = false,
    isStale = false,
    wait = null,
    isSender = false,
    tabIndex = -1,
    patternId,
    isHeld = false,
    ...handlers
  } = props;
  const around = aroundRing(radius);
  const outer = wait === null && !isSender ? radius : around.radius;
  const place = { transform: `translate(${at.x}px, ${at.y}px)` };
  return (
    <g className={isHeld ? undefined : 'map-member'} style={place}>
      <g
        role="button"
        aria-label={label}
        aria-current={isSelected || undefined}
        tabIndex={tabIndex}
        data-member={facts.name}
        className="map-focusable"
        {...handlers}
      >
        <circle r={radius + 12} fill="transparent" />
        {isSelected && (
          <circle
            r={Math.max(outer + 7, facts.status === 'suspect' ? radius * 1.25 + 4 : 0)}
            fill="none"
            stroke="var(--kl-focus)"
            strokeWidth="1.5"
          />
        )}
        <circle className="focus-mark" r={outer + 7} fill="none" stroke="var(--kl-focus)" strokeWidth="2" />
        {isStale || isOutOfReach(facts) ? <OldRing radius={radius} /> : <Ring facts={facts} radius={radius} />}
        {wait !== null && <WaitingArc {...around} wait={wait} />}
        {wait === null && isSender && (
          <circle
            className="appear-slowly"
            r={around.radius}
            fill="none"
            stroke="var(--kl-ink-1)"
            strokeWidth={around.strokeWidth}
          />
        )}
      </g>
      <g aria-hidden="true" pointerEvents="none" textAnchor="middle">
        <Figures facts={facts} radius={radius} rank={rank} isQuiet={isStale || isQuiet(facts)} />
        {facts.badge !== null && (
          <BadgeMark
            badge={facts.badge}
            byFault={facts.byFault}
            radius={radius > 50 ? 17 : radius >= 40 ? 13 : 10}
            at={{ x: -radius * 0.74, y: -radius * 0.74 }}
            patternId={patternId}
          />
        )}
      </g>
    </g>
  );
}

interface Around {
  readonly radius: number;
  readonly strokeWidth: number;
}

/**
 * The size of the outer arc (for a waiting owner) or outer ring (for an owner that has delivered). A radius above 50 px
 * means presenter mode, which gets a thicker line.
 */
function aroundRing(radius: number): Around {
  return radius > 50 ? { radius: radius + 11, strokeWidth: 4 } : { radius: radius + 8, strokeWidth: 3 };
}

/** Each entry is [minimum ring radius, font size for the member's number, font size for its rank]. */
const figureSizes: readonly (readonly [number, number, number])[] = [
  [61, 46, 18],
  [51, 36, 16],
  [40, 28, 14],
  [32, 22, 12],
  [28, 20, 11],
  [26, 17, 11],
  [0, 14, 11],
];

interface FiguresProps {
  readonly facts: MemberFacts;
  readonly radius: number;
  readonly rank: number | null;
  readonly isQuiet: boolean;
}

function isQuiet({ status, badge }: MemberFacts): boolean {
  return badge !== null || (status !== 'alive' && status !== 'left' && status !== 'starting');
}

/** Number and rank. A small ring has the rank on its edge. Hidden from screen readers: the ring has an accessible name. */
function Figures({ facts, radius, rank, isQuiet }: FiguresProps): ReactElement {
  const [, usual, small] = figureSizes.find(([least]) => radius >= least) ?? [0, 14, 11];
  // A remote member's name might not contain a number. In that case, the whole name must fit inside the ring.
  const size = Math.min(usual, (radius * 2.7) / facts.number.length);
  const hasRank = rank !== null && radius >= 28;
  const rankY = radius > 60 ? 36 : radius > 50 ? 29 : radius >= 40 ? 25 : Math.min(19, radius - 12);
  return (
    <>
      <text
        y={hasRank ? size * 0.125 : size * 0.36}
        fontSize={size}
        fontWeight="600"
        letterSpacing={radius > 30 ? '-.5' : '-.2'}
        fill={isQuiet ? 'var(--kl-ink-3)' : 'var(--kl-ink-1)'}
      >
        {facts.number}
      </text>
      {hasRank && (
        <text y={rankY} fontSize={small} fontWeight="500" fill="var(--kl-ink-2)">
          {rankWord(rank)}
        </text>
      )}
      {rank !== null && !hasRank && (
        <g transform={`translate(0 ${radius - 1})`}>
          <rect x="-15" y="-7.5" width="30" height="15" rx="7.5" fill="var(--kl-ink-1)" />
          <text y="4" fontSize={small} fontWeight="600" fill="var(--kl-canvas)">
            {rankWord(rank)}
          </text>
        </g>
      )}
    </>
  );
}

/** A neutral ring without a status colour, drawn while the host or a remote cluster is not responding. */
function OldRing({ radius }: { readonly radius: number }): ReactElement {
  return <circle r={radius} fill="var(--kl-canvas)" stroke="var(--kl-line-ctl)" strokeWidth={ringWidth(radius)} />;
}

function ringWidth(radius: number): number {
  return radius >= 40 ? 3.5 : radius >= 28 ? 3 : 2.5;
}

function Ring({ facts, radius }: { readonly facts: MemberFacts; readonly radius: number }): ReactElement {
  const base = { r: radius, className: 'ring' };
  const width = ringWidth(radius);
  switch (facts.status) {
    case 'alive':
      return <circle {...base} fill="var(--kl-raised)" stroke="var(--kl-alive)" strokeWidth={width} />;
    case 'suspect':
      return <SuspectRing facts={facts} radius={radius} />;
    case 'dead':
      return (
        <>
          <circle r={radius} fill="var(--kl-canvas)" />
          <circle
            {...base}
            fill="var(--kl-dead-soft)"
            stroke="var(--kl-dead)"
            strokeWidth={width}
            strokeDasharray={radius < 34 ? '6 5' : '9 7'}
          />
        </>
      );
    case 'left':
      return <circle {...base} fill="var(--kl-raised)" stroke="var(--kl-left)" strokeWidth="2" strokeDasharray="6 6" />;
    case 'starting':
      return (
        <>
          <circle {...base} fill="var(--kl-raised)" stroke="var(--kl-line-2)" strokeWidth={width} />
          <circle
            className="spin"
            r={radius}
            fill="none"
            stroke="var(--kl-starting)"
            strokeWidth={width}
            strokeLinecap="round"
            strokeDasharray={`${radius * 1.38} ${radius * 6.3}`}
          />
        </>
      );
    case 'ghost':
    case 'unknown':
      return (
        <circle
          {...base}
          fill="var(--kl-canvas)"
          stroke={facts.status === 'ghost' ? 'var(--kl-line-3)' : 'var(--kl-line-ctl)'}
          strokeWidth="1.5"
          strokeDasharray="4 5"
        />
      );
  }
}

function SuspectRing({ facts, radius }: { readonly facts: MemberFacts; readonly radius: number }): ReactElement {
  return (
    <>
      <circle r={radius * 1.25} fill="var(--kl-canvas)" />
      <circle r={radius * 1.25} fill="var(--kl-suspect-soft)" />
      <circle r={radius} fill="var(--kl-raised)" stroke="var(--kl-line-2)" strokeWidth={ringWidth(radius) + 1.5} />
      {facts.deadAt !== null && facts.suspectSince !== null && (
        <SuspicionArc radius={radius} from={facts.suspectSince} until={facts.deadAt} />
      )}
    </>
  );
}

function SuspicionArc({
  radius,
  from,
  until,
}: {
  readonly radius: number;
  readonly from: number;
  readonly until: number;
}): ReactElement {
  const arc = useRef<SVGCircleElement>(null);
  useRunOut(arc, radius, from, until);
  return (
    <circle
      ref={arc}
      r={radius}
      fill="none"
      stroke="var(--kl-suspect-fill)"
      strokeWidth={ringWidth(radius) + 1.5}
      transform="rotate(-90)"
    />
  );
}

function WaitingArc({ radius, strokeWidth, wait }: Around & { readonly wait: WaitArc }): ReactElement {
  const arc = useRef<SVGCircleElement>(null);
  useRunOut(arc, radius, wait.from, wait.until);
  return (
    <>
      <circle r={radius} fill="none" stroke="var(--kl-line-2)" strokeWidth={strokeWidth} />
      <circle
        ref={arc}
        r={radius}
        fill="none"
        stroke="var(--kl-ink-1)"
        strokeWidth={strokeWidth}
        transform="rotate(-90)"
      />
    </>
  );
}

export const badgeIcons: Readonly<Record<Badge, LucideIcon>> = {
  crashed: Zap,
  frozen: Snowflake,
  stopped: Square,
  failed: CircleX,
};

function BadgeMark({
  badge,
  byFault,
  at,
  radius,
  patternId,
}: {
  readonly badge: Badge;
  readonly radius: number;
  readonly byFault: boolean;
  readonly at: Point;
  readonly patternId: string;
}): ReactElement {
  const ink = byFault ? 'var(--kl-fault)' : 'var(--kl-dead)';
  const icon = radius > 13 ? 17 : radius > 10 ? 13 : 11;
  return (
    <g transform={`translate(${at.x} ${at.y})`} style={{ color: ink }}>
      <circle r={radius} fill="var(--kl-canvas)" />
      <circle
        r={radius - 1}
        fill={byFault ? `url(#${patternId}-hatch)` : 'var(--kl-dead-soft)'}
        stroke={ink}
        strokeWidth="1.5"
      />
      <g transform={`translate(${-icon / 2} ${-icon / 2})`}>
        <Icon of={badgeIcons[badge]} size={icon} />
      </g>
    </g>
  );
}
