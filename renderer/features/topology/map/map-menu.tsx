/** What a right click or F does on the map. A lab shows its fault switches, and a connection a member’s menu. */
import { useState, type MouseEvent, type ReactElement } from 'react';
import { useCanBreak, useIsLab } from '../../../shared/app/lab-context.tsx';
import { openFaults, select, type Selection } from '../../../shared/app/session.ts';
import type { MenuPoint } from '../../../ui/menu.tsx';
import { OutlookMenu } from '../failover/outlook-menu.tsx';

export type MapItem = Exclude<Selection, { kind: 'cluster' }>;
export type OpenAt = (item: MapItem, event: MouseEvent<SVGGElement>) => void;

interface Opened {
  readonly name: string;
  readonly at: MenuPoint;
  readonly returnFocus: SVGElement;
}

export interface MapMenu {
  /** The open menu, for the map to render. */
  readonly menu: ReactElement | null;
  /** For the keyboard. `from` gets the focus back when the menu closes. */
  readonly openMenu: (item: MapItem, at: MenuPoint, from: SVGElement) => void;
  /** For the mouse. The menu opens at the pointer. */
  readonly openAt: OpenAt;
}

export function useMapMenu(): MapMenu {
  const [opened, setOpened] = useState<Opened | null>(null);
  const canBreak = useCanBreak();
  const isLab = useIsLab();

  const openMenu: MapMenu['openMenu'] = (item, at, returnFocus) => {
    if (canBreak) {
      select(item);
      openFaults(item.kind);
    } else if (!isLab && item.kind === 'member') setOpened({ name: item.name, at, returnFocus });
  };

  const openAt: OpenAt = (item, event) => {
    event.preventDefault();
    openMenu(item, { x: event.clientX, y: event.clientY }, event.currentTarget);
  };

  return { menu: opened && <OutlookMenu {...opened} onClose={() => setOpened(null)} />, openMenu, openAt };
}
