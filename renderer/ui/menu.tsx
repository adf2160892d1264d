/**
 * Menus: lists of actions with icons and shortcut letters. A menu opens from a button or at given coordinates, as a
 * context menu does. Radix handles focus and keyboard input.
 */
import { Check, type LucideIcon } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import { Fragment, useState, type KeyboardEvent, type ReactElement, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { SwitchTrack } from './button.tsx';
import { classes } from './class-names.ts';
import { copyText } from './clipboard.ts';
import { Kbd } from './chip.tsx';
import { Icon } from './icon.tsx';
import { useOverlayPlace } from './overlays.tsx';
import { useRefusal, type Need } from './refusals.ts';
import { longestWhole, VisibleRows, type RowPlace } from './visible-rows.tsx';

export interface MenuItem {
  /** Only needed if several items may have the same name. */
  readonly id?: string;
  readonly name: string;
  readonly icon?: LucideIcon;
  /** The letter or key that runs the item while the menu is open. */
  readonly key?: string;
  readonly detail?: string;
  readonly isOff?: boolean;
  /** If the user's login may not do this, the item is disabled and says why. */
  readonly needs?: Need;
  readonly isFault?: boolean;
  readonly isChecked?: boolean;
  /** Makes the item a switch, with `hint` below its name. */
  readonly isOn?: boolean;
  readonly hint?: string;
  /** The equivalent command line, which Ctrl C copies while the item is highlighted. */
  readonly command?: string;
  readonly run: () => void;
}

export interface MenuPoint {
  readonly x: number;
  readonly y: number;
}

interface MenuProps {
  readonly label: string;
  readonly groups: readonly (readonly MenuItem[])[];
  readonly head?: ReactNode;
  readonly width?: number;
  /** True if the menu may have more items than fit in the window. It then scrolls. */
  readonly isLong?: boolean;
  /** The element to focus when the menu closes. Defaults to the trigger. */
  readonly returnFocus?: HTMLElement | SVGElement | null;
}

export const menuPanel =
  'rezoomed appear z-50 overflow-y-auto rounded-md bg-overlay p-[5px] text-sm shadow-menu outline-none';
/**
 * The menu's maximum height. Radix reports it in unzoomed pixels, but the menu is zoomed to match the text size
 * setting, so divide by the zoom factor.
 */
export const menuHeight = 'calc(var(--radix-dropdown-menu-content-available-height) / var(--zoom, 1))';

/** A context menu at a given point on the page. The map opens one on a right-click or when the user presses F. */
export function PointMenu({
  at,
  onClose,
  ...menu
}: MenuProps & { readonly at: MenuPoint | null; readonly onClose: () => void }): ReactElement {
  return (
    <DropdownMenu.Root modal={false} open={at !== null} onOpenChange={(isOpen) => !isOpen && onClose()}>
      <DropdownMenu.Trigger asChild>
        <span
          aria-hidden="true"
          className="unzoomed pointer-events-none fixed size-0"
          style={{ left: at?.x ?? 0, top: at?.y ?? 0 }}
        />
      </DropdownMenu.Trigger>
      {/* Beside the point, the menu can move up or down as far as it needs to. */}
      <MenuContent {...menu} side="right" onClose={onClose} />
    </DropdownMenu.Root>
  );
}

/** A menu that opens below its button. */
export function ButtonMenu({
  trigger,
  isOpen,
  onOpenChange,
  ...menu
}: MenuProps & {
  readonly trigger: ReactElement;
  readonly isOpen?: boolean;
  readonly onOpenChange?: (isOpen: boolean) => void;
}): ReactElement {
  const control = isOpen === undefined || onOpenChange === undefined ? {} : { open: isOpen, onOpenChange };
  return (
    <DropdownMenu.Root modal={false} {...control}>
      <DropdownMenu.Trigger asChild>{trigger}</DropdownMenu.Trigger>
      <MenuContent {...menu} onClose={() => onOpenChange?.(false)} />
    </DropdownMenu.Root>
  );
}

function MenuContent({
  label,
  groups: all,
  head,
  width = 216,
  isLong = false,
  returnFocus,
  side = 'bottom',
  onClose,
}: MenuProps & { readonly side?: 'bottom' | 'right'; readonly onClose: () => void }): ReactElement {
  const place = useOverlayPlace();
  const { groups, search } = useSearch(all);
  const byKey = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const item = groups.flat().find((candidate) => candidate.key?.toLowerCase() === event.key.toLowerCase());
    if (item === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    if (item.isOff === true) return;
    onClose();
    item.run();
  };
  const giveBack = (event: Event): void => {
    search?.clear();
    if (returnFocus === undefined || returnFocus === null) return;
    event.preventDefault();
    returnFocus.focus({ preventScroll: true });
  };
  return (
    <DropdownMenu.Portal container={place}>
      <DropdownMenu.Content
        aria-label={label}
        aria-labelledby={undefined}
        side={side}
        align="start"
        sideOffset={4}
        collisionPadding={8}
        loop
        onKeyDown={byKey}
        onKeyDownCapture={search?.onKey}
        onCloseAutoFocus={giveBack}
        className={menuPanel}
        style={{
          width: search === null ? width : Math.max(width, 320),
          maxHeight: isLong || search !== null ? `min(320px, ${menuHeight})` : menuHeight,
        }}
      >
        {head !== undefined && (
          <>
            <div className="px-2 pt-1 pb-[7px]">{head}</div>
            <Line />
          </>
        )}
        {search !== null && (
          <DropdownMenu.Label
            aria-live="polite"
            className="sticky -top-[5px] z-10 truncate bg-overlay px-2 py-1.5 text-xs text-ink-2"
          >
            {search.words}
          </DropdownMenu.Label>
        )}
        <MenuList groups={groups} />
      </DropdownMenu.Content>
    </DropdownMenu.Portal>
  );
}

/** In a long menu, typing leaves only the items that contain the text. `search` is null for any other menu. */
function useSearch(all: MenuProps['groups']) {
  const [text, setText] = useState('');
  const count = all.flat().length;
  if (count <= longestWhole) return { groups: all, search: null };
  const groups = all
    .map((group) => group.filter(({ name }) => name.toLowerCase().includes(text.toLowerCase())))
    .filter((group) => group.length > 0);
  const onKey = (event: KeyboardEvent<HTMLElement>): void => {
    const { key, currentTarget: menu } = event;
    if (key === 'Enter' && event.target === menu && text !== '')
      menu.querySelector<HTMLElement>('[role=menuitem]')?.click();
    const isText = key.length === 1 && (key !== ' ' || text !== '') && !event.ctrlKey && !event.metaKey;
    if (!isText && key !== 'Backspace') return;
    event.preventDefault();
    event.stopPropagation();
    flushSync(() => setText(isText ? text + key : text.slice(0, -1)));
    // The item that had the focus may be gone.
    menu.scrollTop = 0;
    menu.focus();
  };
  const words = text === '' ? `Type to search ${count} items` : `${groups.flat().length} of ${count} contain “${text}”`;
  return { groups, search: { words, onKey, clear: () => setText('') } };
}

function MenuList({ groups: all }: Pick<MenuProps, 'groups'>): ReactElement {
  // An enlarged menu fits on a projector only without its disabled items and its hint.
  const isEnlarged = useOverlayPlace()?.hasAttribute('data-enlarged') === true;
  const groups = isEnlarged
    ? all.map((group) => group.filter(({ isOff }) => isOff !== true)).filter((group) => group.length > 0)
    : all;
  const [isCopied, setCopied] = useState(false);
  return (
    <>
      {groups.map((group, index) => (
        <Fragment key={group[0]?.name ?? index}>
          {index > 0 && <Line />}
          <VisibleRows rows={group} keyOf={({ id, name }) => id ?? name} rowPx={28}>
            {(item, place) => <Item item={item} place={place} onCopied={setCopied} />}
          </VisibleRows>
        </Fragment>
      ))}
      {!isEnlarged && groups.flat().some(({ command }) => command !== undefined) && (
        <>
          <Line />
          <DropdownMenu.Label className="px-2 py-0.5 text-2xs text-ink-3">
            {isCopied ? 'Copied.' : `${/mac/i.test(navigator.userAgent) ? '⌘' : 'Ctrl'} C copies it as a command.`}
          </DropdownMenu.Label>
        </>
      )}
    </>
  );
}

export const menuRow =
  'flex h-7 w-full scroll-mt-8 items-center gap-[9px] rounded-sm px-2 whitespace-nowrap outline-none data-[disabled]:opacity-55 [&_svg]:text-ink-2';

function Item({
  item,
  place,
  onCopied,
}: {
  readonly item: MenuItem;
  readonly place: RowPlace;
  readonly onCopied: (isCopied: boolean) => void;
}): ReactElement {
  const refusal = useRefusal(item.needs);
  const look =
    item.isFault === true
      ? 'data-[highlighted]:bg-fault-soft data-[highlighted]:text-fault data-[highlighted]:[&_svg]:text-fault'
      : 'data-[highlighted]:bg-press';
  if (item.isOn !== undefined)
    return (
      <DropdownMenu.CheckboxItem
        {...place}
        checked={item.isOn}
        onSelect={() => item.run()}
        className={classes(menuRow, look, 'h-12!')}
      >
        <span className="min-w-0 flex-1">
          {item.name} <span className="block truncate text-xs text-ink-2">{item.hint}</span>
        </span>
        <SwitchTrack position={item.isOn ? 'on' : 'off'} fill="bg-focus" />
      </DropdownMenu.CheckboxItem>
    );
  return (
    <DropdownMenu.Item
      {...place}
      disabled={item.isOff === true || refusal !== undefined}
      title={refusal}
      onSelect={() => item.run()}
      onBlur={() => onCopied(false)}
      onKeyDown={({ key, ctrlKey, metaKey }) => {
        if ((ctrlKey || metaKey) && key === 'c' && item.command !== undefined)
          void copyText(item.command).then(onCopied);
      }}
      className={classes(menuRow, look)}
    >
      {item.icon !== undefined && <Icon of={item.icon} />}
      <span className="overflow-hidden text-ellipsis">{item.name}</span>
      <span aria-hidden="true" className="ml-auto flex items-center gap-2 pl-3">
        {item.detail !== undefined && <span className="text-xs text-ink-3">{item.detail}</span>}
        {item.isChecked === true && <Icon of={Check} size={14} />}
        {item.key !== undefined && <Kbd isHint>{item.key.toUpperCase()}</Kbd>}
      </span>
    </DropdownMenu.Item>
  );
}

function Line(): ReactElement {
  return <DropdownMenu.Separator className="-mx-[5px] my-[5px] border-t border-line-2" />;
}
