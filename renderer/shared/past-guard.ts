import type { LabBridge } from '../../electron/contract/bridge.ts';
import { requests } from '../../electron/contract/requests.ts';

/**
 * Screens are read-only in history view. This guard rejects any changes that are requested anyway, for example by a
 * shortcut.
 */
export function presentOnly(bridge: LabBridge, isPast: () => boolean): LabBridge {
  return {
    subscribe: (stream, parameter, listener) => bridge.subscribe(stream, parameter, listener),
    request: async (name, input) => {
      // Terminals stay open while the window shows the past, and a past moment can be marked.
      const isAllowed = !requests[name].changes || name.startsWith('terminal.') || name === 'lab.mark';
      if (!isPast() || isAllowed) return bridge.request(name, input);
      const message = 'History is read-only. Return to the live view first.';
      return { ok: false, error: { code: 'wrong-state', message, details: null } };
    },
  };
}
