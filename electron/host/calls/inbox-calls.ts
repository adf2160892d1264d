import type { Lab } from '../../lab/lab.ts';
import type { CallGroup } from './call-group.ts';
import { valueOf } from '../host-failure.ts';

export function inboxCalls(lab: Lab): CallGroup<'inbox'> {
  return {
    'inbox.read': ({ after }) => Promise.resolve(lab.inbox.after(after)),
    'inbox.catch': async ({ isOn }) => {
      valueOf(await lab.inbox.redirectOutsideAlerts(isOn));
      return null;
    },
    'inbox.showAll': async () => {
      lab.inbox.showAll();
      return null;
    },
    'inbox.empty': async ({ isEmpty }) => {
      valueOf(await lab.inbox.empty(isEmpty));
      return null;
    },
  };
}
