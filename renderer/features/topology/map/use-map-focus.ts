/**
 * Keyboard control of the map: arrows go to the nearest member or link, Enter opens Details, F goes to the fault
 * switches, and Escape deselects.
 */
import { useMemo, useState, type KeyboardEvent, type RefObject } from 'react';
import { openDetails, select, useSession, type Selection } from '../../../shared/app/session.ts';
import { nearestTowards, type Point } from '../../../state/layout/map-geometry.ts';
import { linkKey, type LinkFacts } from '../../../state/selectors/links.ts';
import type { MapItem, MapMenu } from './map-menu.tsx';
import type { MapModel } from './use-map-model.ts';

interface FocusOptions {
  readonly model: MapModel;
  /** The links that are drawn. */
  readonly links: readonly LinkFacts[];
  readonly stage: RefObject<HTMLElement | null>;
  readonly onMenu: MapMenu['openFromKeyboard'];
}

export interface MapFocus {
  /**
   * Whether the Tab key stops at this item. The map has one tab stop, or one per side if the cluster is split. Arrow
   * keys move from there to the nearest item.
   */
  readonly isTabStop: (key: string) => boolean;
  /** Notes which item has the focus. A key is `member:NAME` or `link:KEY`. */
  readonly noteFocus: (key: string) => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
}

/** A member or a link that can have the focus. Its key is `member:NAME` or `link:KEY`. */
interface FocusItem extends Point {
  readonly key: string;
  readonly selection: MapItem;
}

const memberKey = (name: string): string => `member:${name}`;

const menuShortcuts = ['f', 'F', 'ContextMenu'];

const arrows: Readonly<Record<string, Point>> = {
  ArrowLeft: { x: -1, y: 0 },
  ArrowRight: { x: 1, y: 0 },
  ArrowUp: { x: 0, y: -1 },
  ArrowDown: { x: 0, y: 1 },
};

export function useMapFocus({ model, links, stage, onMenu }: FocusOptions): MapFocus {
  const [lastFocused, noteFocus] = useState<string | null>(null);
  useFocusOnSelection(noteFocus);

  const items = useMemo(() => focusItems(model, links), [model, links]);
  const stops = useMemo(() => tabStops(items, model, lastFocused), [items, model, lastFocused]);

  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Escape') {
      select({ kind: 'cluster' });
      return;
    }

    const focused = event.target;
    if (!(focused instanceof SVGElement) || event.ctrlKey || event.metaKey || event.altKey) return;

    const item = items.find(({ key }) => key === elementKey(focused));
    if (item === undefined) return;

    const direction = arrows[event.key];

    if (direction !== undefined) {
      const others = items.filter((other) => other !== item);
      const next = nearestTowards(item, direction, others);
      if (next !== null) findElement(stage.current, next.key)?.focus();
    } else if (event.key === 'Enter') {
      openDetails(item.selection);
    } else if (event.key === ' ') {
      select(item.selection);
    } else if (menuShortcuts.includes(event.key)) {
      const box = focused.getBoundingClientRect();
      onMenu(item.selection, { x: box.left + box.width / 2, y: box.top + box.height / 2 }, focused);
    } else {
      return;
    }

    event.preventDefault();
  };

  return { isTabStop: (key) => stops.includes(key), noteFocus, onKeyDown };
}

/** An item that is selected elsewhere, such as in the sidebar, counts as focused, and so becomes the tab stop. */
function useFocusOnSelection(noteFocus: (key: string) => void): void {
  const selected = useSession(({ selection }) => selectionKey(selection));
  const [previous, setPrevious] = useState<string | null>(null);
  if (selected === previous) return;

  setPrevious(selected);
  if (selected !== null) noteFocus(selected);
}

function selectionKey(selection: Selection): string | null {
  if (selection.kind === 'member') return memberKey(selection.name);
  return selection.kind === 'link' ? `link:${linkKey(selection.a, selection.b)}` : null;
}

function focusItems({ members, spots, places, middleOf }: MapModel, links: readonly LinkFacts[]): readonly FocusItem[] {
  return [
    ...members.map((member) => ({
      key: memberKey(member.name),
      selection: { kind: 'member', name: member.name } as const,
      ...(spots.get(member.name) ?? places.center),
    })),
    ...links.map((link) => ({
      key: `link:${link.key}`,
      selection: { kind: 'link', a: link.a, b: link.b } as const,
      ...middleOf(link),
    })),
  ];
}

/**
 * Returns the tab stops: the most recently focused item and, if the cluster is split, the first member on
 * each of the other sides.
 */
function tabStops(items: readonly FocusItem[], { places }: MapModel, lastFocused: string | null): readonly string[] {
  const current = items.find((item) => item.key === lastFocused) ?? items[0];
  if (current === undefined) return [];

  const otherSides = places.areas.filter(({ side }) => !side.some((name) => memberKey(name) === current.key));
  const firstMembers = otherSides.flatMap(({ side }) => side.slice(0, 1));
  return [current.key, ...firstMembers.map(memberKey)];
}

function elementKey({ dataset }: SVGElement): string {
  const { member, link = '' } = dataset;
  return member === undefined ? `link:${link}` : memberKey(member);
}

function findElement(stage: HTMLElement | null, key: string): SVGElement | null {
  const focusable = stage?.querySelectorAll<SVGElement>('[data-member], [data-link]') ?? [];
  return [...focusable].find((element) => elementKey(element) === key) ?? null;
}
