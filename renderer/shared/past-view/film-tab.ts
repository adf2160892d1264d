import { CircleX } from 'lucide-react';
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import { showNote } from '../../ui/toasts.tsx';

/** A saved film has no running lab behind it, so every request fails. */
export const filmBridge: LabBridge = {
  request: async () => ({
    ok: false,
    error: {
      code: 'wrong-state',
      message: 'Saved history does not include this data.',
      details: null,
    },
  }),
  subscribe: () => () => undefined,
};

export function noteFilmRefused(file: string, reason: string): void {
  const name = file.split(/[\\/]/).at(-1) ?? file;
  showNote({ title: `Could not open ${name}.`, text: reason, icon: CircleX, tone: 'bad', durationMs: 20_000 });
}
