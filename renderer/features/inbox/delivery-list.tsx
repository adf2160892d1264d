import { useVirtualizer } from '@tanstack/react-virtual';
import { ArrowUp } from 'lucide-react';
import { useMemo, useRef, type KeyboardEvent, type ReactElement } from 'react';
import type { InboxDelivery } from '../../../electron/contract/inbox.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import { titleOf } from '../../shared/deliveries/message.ts';
import { handlerIcon } from '../../shared/icons/handler-icons.ts';
import { Time } from '../../shared/text/time.tsx';
import { nameOf } from '../../state/selectors/names.ts';
import { clock, dayAndTime, duration } from '../../state/selectors/words.ts';
import { Chip } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { copyText } from '../../ui/clipboard.ts';
import { wallNow } from '../../ui/clock.ts';
import { SeverityGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { Spoken } from '../../ui/spoken.tsx';
import { delayOf, type EventGroup } from './groups.ts';

const groupTime = (at: number): string => dayAndTime(at, wallNow(), 1);

const headPx = 32;
const rowPx = 36;

interface DeliveryListProps {
  readonly host: HostState;
  readonly groups: readonly EventGroup[];
  readonly chosen: InboxDelivery | null;
  readonly onChoose: (delivery: InboxDelivery) => void;
  readonly unseen: number;
  readonly onShowNew: () => void;
  readonly onScrolled: (isAtTop: boolean) => void;
  /** Called when the user presses Enter. It should move the focus to the delivery's body. */
  readonly onEnter: () => void;
}

type Line =
  | { readonly kind: 'group'; readonly group: EventGroup }
  | { readonly kind: 'delivery'; readonly delivery: InboxDelivery };

export function DeliveryList(props: DeliveryListProps): ReactElement {
  const { host, groups, chosen, onChoose, unseen, onShowNew, onScrolled, onEnter } = props;
  const box = useRef<HTMLDivElement>(null);
  const lines = useMemo(
    () =>
      groups.flatMap((group): Line[] => [
        { kind: 'group', group },
        ...group.deliveries.map((delivery) => ({ kind: 'delivery' as const, delivery })),
      ]),
    [groups],
  );
  const rows = useVirtualizer({
    count: lines.length,
    getScrollElement: () => box.current,
    estimateSize: (index) => (lines[index]?.kind === 'group' ? headPx : rowPx),
    overscan: 12,
    getItemKey: (index) => keyOf(lines[index]) ?? index,
    initialRect: { width: 372, height: 800 },
  });
  const move = (event: KeyboardEvent): void => {
    if (event.key === 'Enter') return onEnter();
    const isCopy = (event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'c';
    if (isCopy && chosen !== null && String(getSelection()) === '') return void copyText(chosen.body);
    const next = nextDelivery(event.key, groups, chosen);
    if (next === undefined) return;
    event.preventDefault();
    onChoose(next);
    rows.scrollToIndex(lines.findIndex((line) => line.kind === 'delivery' && line.delivery === next));
  };
  return (
    <div className="relative min-h-0 flex-1">
      {unseen > 0 && (
        <button
          type="button"
          onClick={() => {
            onShowNew();
            rows.scrollToIndex(0);
          }}
          className="absolute top-2 left-1/2 z-10 flex h-7 -translate-x-1/2 items-center gap-1.5 rounded-full bg-overlay px-3 text-xs font-medium shadow-menu"
        >
          <Icon of={ArrowUp} size={13} /> {unseen} new
        </button>
      )}
      <div
        ref={box}
        role="listbox"
        aria-label="Deliveries"
        tabIndex={0}
        aria-activedescendant={chosen === null ? undefined : `delivery-${chosen.seq}`}
        onKeyDown={move}
        onScroll={(event) => onScrolled(event.currentTarget.scrollTop < headPx)}
        className="h-full overflow-y-auto"
      >
        <div role="presentation" className="relative" style={{ height: rows.getTotalSize() }}>
          {rows.getVirtualItems().map((item) => {
            const line = lines[item.index];
            if (line === undefined) return null;
            const place = { transform: `translateY(${item.start}px)`, height: item.size };
            return line.kind === 'group' ? (
              <GroupHead key={item.key} group={line.group} place={place} />
            ) : (
              <Row
                key={item.key}
                delivery={line.delivery}
                host={host}
                place={place}
                isChosen={line.delivery.seq === chosen?.seq}
                onChoose={() => onChoose(line.delivery)}
              />
            );
          })}
        </div>
      </div>
    </div>
  );
}

function keyOf(line: Line | undefined): string | undefined {
  return line?.kind === 'group' ? line.group.key : line && String(line.delivery.seq);
}

/** Up and Down move between deliveries; Left and Right move between events. */
function nextDelivery(
  key: string,
  groups: readonly EventGroup[],
  chosen: InboxDelivery | null,
): InboxDelivery | undefined {
  const all = groups.flatMap(({ deliveries }) => deliveries);
  const at = all.findIndex(({ seq }) => seq === chosen?.seq);
  const group = groups.findIndex(({ deliveries }) => deliveries.some(({ seq }) => seq === chosen?.seq));
  switch (key) {
    case 'ArrowDown':
      return all[at + 1];
    case 'ArrowUp':
      return all[at - 1];
    case 'ArrowRight':
      return groups[group + 1]?.deliveries[0];
    case 'ArrowLeft':
      return groups[group - 1]?.deliveries[0];
    case 'Home':
      return all[0];
    case 'End':
      return all.at(-1);
    default:
      return undefined;
  }
}

interface Place {
  readonly transform: string;
  readonly height: number;
}

function GroupHead({ group, place }: { readonly group: EventGroup; readonly place: Place }): ReactElement {
  return (
    <div
      role="presentation"
      style={place}
      className="absolute inset-x-0 flex items-center gap-2 border-b border-line-1 bg-sunken pr-4 pl-5 text-xs"
    >
      <SeverityGlyph of={group.level} size={13} />
      <span className="overflow-hidden font-[550] text-ellipsis whitespace-nowrap">{group.event}</span>
      {group.repeated === 'twice' && <Chip tone="suspect">delivered twice</Chip>}
      {group.repeated === 'inline' && <Chip>sent by each member</Chip>}
      <Time at={group.at} format={groupTime} className="num ml-auto whitespace-nowrap text-ink-3" />
    </div>
  );
}

function Row({
  delivery,
  host,
  place,
  isChosen,
  onChoose,
}: {
  readonly delivery: InboxDelivery;
  readonly host: HostState;
  readonly place: Place;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
}): ReactElement {
  const title = titleOf(delivery);
  const sender = senderOf(delivery, host);
  const took = delayOf(delivery, host.alerts);
  return (
    <div
      role="option"
      id={`delivery-${delivery.seq}`}
      aria-selected={isChosen}
      onClick={onChoose}
      style={place}
      className={classes(
        'absolute inset-x-0 grid grid-cols-[22px_minmax(0,1fr)_auto] items-center border-b border-line-1 pr-4 pl-5',
        isChosen ? 'bg-focus-soft shadow-[inset_2px_0_0_var(--kl-focus)]' : 'hover:bg-hover',
      )}
    >
      <Spoken layout="through" name={`${title}, from ${sender}, ${clock(delivery.eventAt, 1)}`}>
        <Icon of={handlerIcon(delivery.kind)} size={14} className="text-ink-2" />
        <span className="overflow-hidden text-ellipsis whitespace-nowrap">{title}</span>
        <span className={classes('pl-2 text-xs whitespace-nowrap', isChosen ? 'text-ink-2' : 'text-ink-3')}>
          <span className="text-ink-2">{sender}</span> <span className="num">{duration(took)}</span>
        </span>
      </Spoken>
    </div>
  );
}

/**
 * The name of the member that sent the delivery. Falls back to "a member", because other Kapacitor implementations
 * don't identify the sender.
 */
export function senderOf({ member }: InboxDelivery, host: HostState): string {
  return member === null ? 'a member' : nameOf(host.members, member);
}
