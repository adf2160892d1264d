/** Records the fake cluster as a lab's journal would, so that the app can show the cluster's past. */
import { differenceOf } from '../../electron/contract/difference.ts';
import { filmLine, type FilmEntry } from '../../electron/contract/film.ts';
import type { HostState } from '../../electron/contract/state.ts';

export class FakeFilm {
  private readonly lines: string[] = [];
  private readonly listeners = new Set<(text: string) => void>();
  private state: HostState;

  constructor(state: HostState, at: number) {
    this.state = { ...state, commands: [] };
    this.lines.push(filmLine({ at, kind: 'state', state: this.state }));
  }

  /** Call this after each state change. */
  take(shown: HostState, at: number): void {
    const state = { ...shown, commands: [] };
    const change = differenceOf(this.state, state);
    this.state = state;
    if (change !== null) this.add({ at, kind: 'change', change });
  }

  add(entry: FilmEntry): void {
    const line = filmLine(entry);
    this.lines.push(line);
    for (const listener of this.listeners) listener(line);
  }

  follow(listener: (text: string) => void, at: number): () => void {
    this.listeners.add(listener);
    listener(filmLine({ at, kind: 'past' }) + this.lines.join('') + filmLine({ at, kind: 'now' }));
    return () => this.listeners.delete(listener);
  }
}
