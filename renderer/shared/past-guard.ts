import type { LabBridge } from '../../electron/contract/bridge.ts';
import { requests } from '../../electron/contract/requests.ts';

/** Screens don't offer changes in the past. This refuses requests that are made anyway, for example by a shortcut. */
export function presentOnly(bridge: LabBridge, isPast: () => boolean): LabBridge {
  return {
    subscribe: (stream, parameter, listener) => bridge.subscribe(stream, parameter, listener),
    request: async (name, input) => {
      // Terminals stay open while the window shows the past, and a past moment can be marked.
      const isAllowed = !requests[name].changes || name.startsWith('terminal.') || name === 'lab.mark';
      if (!isPast() || isAllowed) return bridge.request(name, input);
      const message = 'Nothing can be changed in the past. Return to live first.';
      return { ok: false, error: { code: 'wrong-state', message, details: null } };
    },
  };
}
