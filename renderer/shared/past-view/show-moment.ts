import { Link2Off } from 'lucide-react';
import type { Replay } from '../../state/replay/replay.ts';
import { showNote } from '../../ui/toasts.tsx';

/** Shows the lab at the given time. If that time is outside the film, a toast tells the user. */
export function showMoment(replay: Replay, cluster: string, at: number): void {
  replay.goTo(at);
  const check = (): void => {
    const { at: shown, isReading } = replay.moment.getState();
    if (isReading) return;
    stop();
    if (shown !== null && Math.abs(shown - at) < 1_000) return;
    if (!replay.isFilm) replay.leave();
    showNote({
      title: `${cluster} has no record of that moment.`,
      text: 'A lab keeps only the last hour of history. For anything earlier, open a saved history file.',
      icon: Link2Off,
      tone: 'bad',
    });
  };
  const stop = replay.moment.subscribe(check);
  check();
}
