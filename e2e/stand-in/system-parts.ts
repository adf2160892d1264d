/**
 * Fakes the UI that Electron shows outside its windows: menus, the tray icon and notifications. Tests see them as text.
 */
import { EventEmitter } from 'node:events';
import type { FromStandIn, ToStandIn } from './protocol.ts';
import { strict } from './strict.ts';

interface Item {
  readonly label?: string;
  readonly role?: string;
  readonly type?: string;
  readonly checked?: boolean;
  readonly submenu?: readonly Item[];
  readonly click?: (item: { readonly checked: boolean }) => void;
}

export interface SystemParts {
  readonly electron: Readonly<Record<string, unknown>>;
  order(message: ToStandIn): void;
}

export function systemParts(tell: (message: FromStandIn) => void): SystemParts {
  const chosen = { menu: new Map<string, Item>(), tray: new Map<string, Item>() };
  const show = (which: 'menu' | 'tray', items: readonly Item[] | null): void => {
    chosen[which] = new Map(items === null ? [] : entriesOf(items));
    tell({ kind: which, entries: items === null ? null : [...chosen[which].keys()] });
  };
  const notifications: EventEmitter[] = [];

  class Tray {
    setToolTip(): void {}

    setContextMenu(items: readonly Item[]): void {
      show('tray', items);
    }

    destroy(): void {
      show('tray', null);
    }
  }
  class Notification extends EventEmitter {
    private readonly text: { readonly title: string; readonly body: string };

    static isSupported(): boolean {
      return true;
    }

    constructor(text: { readonly title: string; readonly body: string }) {
      super();
      this.text = text;
      notifications.push(this);
    }

    show(): void {
      tell({ kind: 'notification', ...this.text });
    }
  }
  const display = { workArea: { x: 0, y: 0, width: 1920, height: 1040 } };
  return {
    electron: {
      Menu: strict('Menu', {
        buildFromTemplate: (items: readonly Item[]) => items,
        setApplicationMenu: (items: readonly Item[]) => show('menu', items),
      }),
      Tray,
      nativeImage: strict('nativeImage', { createFromBuffer: (bytes: Buffer) => bytes }),
      Notification,
      screen: strict('screen', { getPrimaryDisplay: () => display, getAllDisplays: () => [display] }),
    },
    order(message) {
      if (message.kind === 'menu' || message.kind === 'tray') {
        const item = chosen[message.kind].get(message.entry);
        if (item === undefined) throw new Error(`stand-in: the ${message.kind} has no entry ${message.entry}`);
        item.click?.({ checked: item.type === 'checkbox' && item.checked !== true });
      }
      if (message.kind === 'click-notification') notifications.at(-1)?.emit('click');
    },
  };
}

function entriesOf(items: readonly Item[], path = ''): readonly (readonly [string, Item])[] {
  return items.flatMap((item) => {
    const name = item.label ?? item.role;
    if (name === undefined) return [];
    return item.submenu === undefined ? [[path + name, item] as const] : entriesOf(item.submenu, `${path}${name}/`);
  });
}
