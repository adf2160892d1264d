/**
 * A member's name and state, beside the ring that represents it on the map. Hidden from screen readers, because the
 * ring's accessible name includes both.
 */
import { Check } from 'lucide-react';
import type { ReactElement } from 'react';
import type { Waiting } from '../../../electron/contract/alert-turns.ts';
import type { LabelLook, Spot } from '../../state/layout/map-geometry.ts';
import type { Owner } from '../../state/selectors/deliveries.ts';
import { faultWords, memberWord, statusWord } from '../../state/selectors/member-words.ts';
import { isOutOfReach, shownStatus, type MemberFacts } from '../../state/selectors/members.ts';
import { shortEvent } from '../../state/selectors/topics.ts';
import { age, countdown } from '../../state/selectors/words.ts';
import { classes } from '../../ui/class-names.ts';
import { SeverityGlyph, StatusGlyph, statusInk } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { useNow } from '../../ui/use-now.ts';
import { badgeIcons } from './member-ring.tsx';

/** The label size: for the regular map, or for presenter mode on a large or small screen. */
export type LabelScale = 'map' | 'stage' | 'small-stage';

interface ScaleLook {
  readonly name: string;
  readonly state: string;
  readonly chip: string;
  readonly icon: number;
}

const scales: Readonly<Record<LabelScale, ScaleLook>> = {
  map: {
    name: 'text-md font-semibold tracking-[-.01em]',
    state: 'text-xs',
    chip: 'h-6 gap-1.5 rounded-sm pr-[9px] pl-[7px] text-xs',
    icon: 12,
  },
  stage: {
    name: 'text-[22px] leading-7 font-semibold tracking-[-.01em]',
    state: 'text-[17px] leading-6 font-[550]',
    chip: 'h-9 gap-[9px] rounded-md pr-3.5 pl-[11px] text-[18px]',
    icon: 18,
  },
  'small-stage': {
    name: 'text-[18px] leading-6 font-semibold tracking-[-.01em]',
    state: 'text-[15px] leading-5 font-[550]',
    chip: 'h-[30px] gap-2 rounded-md pr-[11px] pl-[9px] text-[15px]',
    icon: 15,
  },
};

interface MapLabelProps {
  readonly facts: MemberFacts;
  /** Shown instead of a name that doesn't fit. */
  readonly name?: string;
  /** Undefined until the member has a position on the map. */
  readonly spot: Spot | undefined;
  readonly radius: number;
  readonly look: LabelLook;
  readonly owner?: Owner | undefined;
  readonly isLit?: boolean;
  /** True if an extra ring or arc is drawn around the member's ring, so the label needs more clearance. */
  readonly hasArc?: boolean;
  /** How long ago this member last reported what it knows about the other members. Null if that was recent. */
  readonly staleMs?: number | null;
  /** True if the lab is not responding. The label then shows the last known state. */
  readonly isPast?: boolean;
  readonly scale?: LabelScale;
  /**
   * During a network split, what this member believes about the other side, such as `thinks 2 is dead`. Shown instead
   * of its status.
   */
  readonly belief?: string | null;
}

/**
 * How far to shift a label along one axis, so that it extends away from its ring: 0 centres it, and ±1 puts it entirely
 * on one side. `part` is the x or y component of the direction from the ring to the label. The factor 1.6 makes the
 * horizontal shift reach ±1 once that direction is about 40° off vertical.
 */
const grow = (part: number): number => Math.max(-1, Math.min(1, 1.6 * part));

export function MapLabel(props: MapLabelProps): ReactElement | null {
  const { facts, spot, radius, look, owner, isLit = false, hasArc = false, scale = 'map', name = facts.name } = props;
  if (spot === undefined || (look.lines === 0 && !isLit)) return null;
  const { x, y } = spot.text;
  const isFaulty = facts.badge !== null || faultWords(facts).length > 0;
  const hasNews = shownStatus(facts) !== 'alive' || isFaulty || owner?.role === 'waits' || isTaker(owner);
  const gap = radius + (facts.status === 'suspect' || hasArc ? 16 : 8) + (scale === 'map' ? 0 : 4);
  const side = `translate(${50 * grow(x) - 50}%, ${50 * grow(y) - 50}%)`;
  return (
    <div
      aria-hidden="true"
      className={classes(
        'map-label pointer-events-none absolute top-0 left-0 flex flex-col whitespace-nowrap',
        look.isLow && Math.abs(x) < 0.05 && '*:nth-2:absolute *:nth-2:left-full *:nth-2:ml-2',
        x > 0.5 ? 'items-start' : x < -0.5 ? 'items-end' : 'items-center',
        look.lines === 0 && 'z-10 rounded-sm bg-overlay px-2 py-0.5 shadow-line',
      )}
      style={{ transform: `translate(${spot.x + x * gap}px, ${spot.y + y * gap}px) ${side}` }}
    >
      <span className={classes(nameLook(look, scale, isLit || hasNews), facts.status === 'ghost' && 'text-ink-2')}>
        {name}
      </span>
      {(look.lines === 2 || hasNews || (look.isLow && typeof props.staleMs === 'number')) && <State {...props} />}
    </div>
  );
}

function isTaker(owner: Owner | undefined): boolean {
  return owner !== undefined && owner.tookOver !== null;
}

function nameLook({ size, isStrong }: LabelLook, scale: LabelScale, isMarked: boolean): string {
  if (size === 15) return scales[scale].name;
  const ink = isMarked || isStrong ? 'font-semibold text-ink-1' : 'font-medium text-ink-2';
  return `${size === 12 ? 'text-xs' : 'text-2xs leading-[14px]'} ${ink}`;
}

/**
 * Shows the member's status. If the member is an owner that is waiting on an event or has taken it over, shows that
 * instead, because there is no room for both beside the ring.
 */
function State(props: MapLabelProps): ReactElement | null {
  const { facts, owner, look, staleMs = null, isPast = false, scale = 'map' } = props;
  const type = scales[scale];
  const isShort = look.size !== 15 || look.isCrowded === true;
  if (facts.status === 'ghost') return null;
  if (isPast) return <span className="text-xs text-ink-3">was {statusWord(facts)}</span>;
  if (owner?.role === 'waits' && owner.wait !== null) return <Holds wait={owner.wait} isShort={isShort} type={type} />;
  if (owner !== undefined && owner.tookOver !== null)
    return <TookOver event={owner.tookOver} isShort={isShort} type={type} />;
  if (props.belief !== undefined && props.belief !== null)
    return <span className={classes(type.state, 'text-suspect')}>{props.belief}</span>;
  if (facts.isProtected) return <span className="text-xs text-ink-3">{statusWord(facts)}</span>;
  if (staleMs !== null && isOutOfReach(facts))
    return <span className="text-xs text-ink-3">{isShort ? 'no response' : `no response for ${age(staleMs)}`}</span>;
  // If the other members consider this one suspect or dead, show that status instead of "as of … ago". The status comes
  // from them, so it is current even though this member's own data is old.
  const hasVerdict = facts.status === 'suspect' || facts.status === 'dead';
  if (staleMs !== null && !hasVerdict) return <span className="text-xs text-ink-3">as of {age(staleMs)} ago</span>;
  const faults = facts.status === 'alive' && facts.badge === null ? faultWords(facts) : [];
  if (faults.length > 0)
    return <span className={classes(type.state, 'font-[550] text-fault')}>{faults.join(', ')}</span>;
  return <Word facts={facts} type={type} isLoud={scale !== 'map'} />;
}

interface WordProps {
  readonly facts: MemberFacts;
  readonly type: ScaleLook;
  readonly isLoud: boolean;
}

function Word({ facts, type, isLoud }: WordProps): ReactElement {
  const now = useNow(facts.deadAt === null ? 1000 : 100);
  if (facts.status === 'unknown' && facts.badge !== null) {
    return (
      <span className={classes('flex items-center gap-[5px]', type.state, facts.byFault ? 'text-fault' : 'text-dead')}>
        <Icon of={badgeIcons[facts.badge]} size={type.icon - 1} />
        {facts.badge}
      </span>
    );
  }
  const hasInk = isLoud || facts.status === 'suspect' || facts.status === 'dead';
  return (
    <span
      className={classes(
        'num flex items-center gap-[5px]',
        type.state,
        hasInk ? statusInk(shownStatus(facts)) : 'text-ink-2',
      )}
    >
      {!isLoud && <StatusGlyph of={shownStatus(facts)} size={10} />}
      {memberWord(facts, now)}
    </span>
  );
}

interface ChipProps {
  readonly type: ScaleLook;
  /** Whether to show just one word, because a map with many members has no room for more. */
  readonly isShort: boolean;
}

const chip = 'mt-1 inline-flex items-center font-[550] whitespace-nowrap';

function Holds({ wait, isShort, type }: ChipProps & { readonly wait: Waiting }): ReactElement {
  const now = useNow(100);
  const left = <b className="num font-semibold">{countdown(wait.until - now)}</b>;
  if (isShort) return <span className={classes(type.state, 'text-ink-1')}>in {left}</span>;
  return (
    <span className={classes(chip, type.chip, 'bg-(--halo,var(--kl-canvas)) text-ink-1 shadow-line-ctl')}>
      <SeverityGlyph of={wait.level} size={type.icon} />
      <span>
        delivers {shortEvent(wait.event)} in {left}
      </span>
    </span>
  );
}

function TookOver({ event, isShort, type }: ChipProps & { readonly event: string }): ReactElement {
  if (isShort) return <span className={classes(type.state, 'font-semibold text-ink-1')}>took over</span>;
  return (
    <span className={classes(chip, type.chip, 'appear-slowly bg-solid text-ink-inv')}>
      <Icon of={Check} size={type.icon + 2} />
      <span>
        took over <b className="font-semibold">{event}</b>
      </span>
    </span>
  );
}
