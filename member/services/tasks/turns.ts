import type { NextTurn } from '../../pipeline/environment.ts';

/** Runs one callback per turn of the event loop, however many nodes ask. Sockets and timers are served in between. */
export function createTurns(): NextTurn {
  const waiting: (() => void)[] = [];
  const take = (): void => {
    const work = waiting.shift();
    if (waiting.length > 0) setImmediate(take);
    work?.();
  };
  return (work) => {
    if (waiting.push(work) === 1) setImmediate(take);
  };
}
