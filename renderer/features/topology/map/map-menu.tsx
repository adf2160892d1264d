/** What a right click or F does on the map. A lab shows its fault switches, and a connection a member’s menu. */
import { useState, type MouseEvent, type ReactElement } from 'react';
import { useCanBreak, useIsLab } from '../../../shared/app/lab-context.tsx';
import { openFaults, select, type Selection } from '../../../shared/app/session.ts';
import type { MenuPoint } from '../../../ui/menu.tsx';
import { OutlookMenu } from '../failover/outlook-menu.tsx';

export type MapItem = Exclude<Selection, { kind: 'cluster' }>;
export type OpenAtPointer = (item: MapItem, event: MouseEvent<SVGGElement>) => void;

interface Opened {
  readonly name: string;
  readonly at: MenuPoint;
  readonly returnFocus: SVGElement;
}

export interface MapMenu {
  /** The open menu, for the map to render. */
  readonly element: ReactElement | null;
  /** `from` gets the focus back when the menu closes. */
  readonly openFromKeyboard: (item: MapItem, at: MenuPoint, from: SVGElement) => void;
  readonly openAtPointer: OpenAtPointer;
}

export function useMapMenu(): MapMenu {
  const [opened, setOpened] = useState<Opened | null>(null);
  const canBreak = useCanBreak();
  const isLab = useIsLab();

  const open: MapMenu['openFromKeyboard'] = (item, at, returnFocus) => {
    if (canBreak) {
      select(item);
      openFaults(item.kind);
    } else if (!isLab && item.kind === 'member') {
      setOpened({ name: item.name, at, returnFocus });
    }
  };

  const openAtPointer: OpenAtPointer = (item, event) => {
    event.preventDefault();
    open(item, { x: event.clientX, y: event.clientY }, event.currentTarget);
  };

  const element = opened && <OutlookMenu {...opened} onClose={() => setOpened(null)} />;
  return { element, openFromKeyboard: open, openAtPointer };
}
