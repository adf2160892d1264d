/**
 * The member's end of the private channel to its lab. If the channel closes, the lab is no longer running, so the
 * member exits immediately. A member started manually has no channel, in which case this module does nothing.
 */
import type { AlertRedirect, FromMember, LinkFault, ToMember } from '../api/private-channel.ts';

export interface LabOrders {
  stop(): void;
  reload(): void;
  freeze(): void;
  linkFaults(faults: readonly LinkFault[]): void;
  redirectAlerts(redirect: AlertRedirect): void;
}

export interface LabChannel {
  readonly isOpen: boolean;
  tell(message: FromMember): void;
  /** Starts handling commands from the lab. */
  obey(orders: LabOrders): void;
  /** Closes the channel, which would otherwise keep the process alive. */
  close(): void;
}

export function openLabChannel(): LabChannel {
  if (process.send === undefined) {
    return { isOpen: false, tell: () => undefined, obey: () => undefined, close: () => undefined };
  }
  // If the lab dies, its members must exit too. Otherwise they would hold on to their ports.
  process.on('disconnect', () => process.exit(1));
  return {
    isOpen: true,
    tell(message) {
      if (process.connected) process.send?.(message, undefined, {}, () => undefined);
    },
    obey(orders) {
      process.on('message', (message: unknown) => {
        if (isOrder(message)) perform(message, orders);
      });
    },
    close() {
      process.removeAllListeners('disconnect');
      process.removeAllListeners('message');
      if (process.connected) process.disconnect();
    },
  };
}

function perform(message: ToMember, orders: LabOrders): void {
  switch (message.kind) {
    case 'stop':
      orders.stop();
      break;
    case 'reload':
      orders.reload();
      break;
    case 'freeze':
      orders.freeze();
      break;
    case 'link-faults':
      orders.linkFaults(message.faults);
      break;
    case 'redirect-alerts':
      orders.redirectAlerts(message);
      break;
    case 'thaw':
      // Nothing to do here. A frozen main thread receives no messages, so the lab thaws it by creating a file that a
      // helper thread polls for (see freeze.ts).
      break;
  }
}

const orderKinds: ReadonlySet<unknown> = new Set<ToMember['kind']>([
  'stop',
  'reload',
  'freeze',
  'thaw',
  'link-faults',
  'redirect-alerts',
]);

/** The lab is our own program and runs the same version, so only `kind` is checked. */
function isOrder(message: unknown): message is ToMember {
  return typeof message === 'object' && message !== null && orderKinds.has(Reflect.get(message, 'kind'));
}
