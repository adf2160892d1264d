import type { LabBridge } from '../../../electron/contract/bridge.ts';
import { requests } from '../../../electron/contract/requests.ts';

/**
 * Screens are read-only during playback. This bridge rejects any changes that are requested anyway, for example by a
 * shortcut.
 */
export function presentOnly(bridge: LabBridge, isPast: () => boolean): LabBridge {
  return {
    subscribe: (stream, parameter, listener) => bridge.subscribe(stream, parameter, listener),
    request: async (name, input) => {
      // Two kinds of change are allowed during playback: terminal requests, because terminals stay open, and adding a
      // mark to the timeline.
      const isAllowed = !requests[name].changes || name.startsWith('terminal.') || name === 'lab.mark';
      if (!isPast() || isAllowed) return bridge.request(name, input);
      const message = 'History is read-only. Return to the live view first.';
      return { ok: false, error: { code: 'wrong-state', message, details: null } };
    },
  };
}
