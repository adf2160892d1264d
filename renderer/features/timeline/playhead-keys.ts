import type { KeyboardEvent } from 'react';
import type { Replay } from '../../state/replay/replay.ts';

/** Handles keyboard navigation through the film, whichever part of the timeline has focus. */
export function movePlayhead(replay: Replay, event: KeyboardEvent): void {
  if (!replay.isPast || event.ctrlKey || event.altKey || event.metaKey) return;
  const { shiftKey } = event;
  const moves: Readonly<Record<string, () => void>> = {
    ArrowLeft: () => (shiftKey ? replay.moveBy(-1000) : replay.step(-1)),
    ArrowRight: () => (shiftKey ? replay.moveBy(1000) : replay.step(1)),
    PageDown: () => replay.moveBy(-60_000),
    PageUp: () => replay.moveBy(60_000),
    Home: () => replay.goTo(replay.range().from),
    End: () => replay.leave(),
    ' ': () => (replay.moment.getState().isPlaying ? replay.pause() : replay.play()),
  };
  const move = moves[event.key];
  if (move === undefined) return;
  event.preventDefault();
  move();
}
