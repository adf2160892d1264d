/** Words what a lesson has measured, for the slide and for the handout. */
import type { Figure } from './state.ts';

const headings: Readonly<Record<Figure['of'], readonly [time: string, cost: string]>> = {
  page: ['Page came after', 'Copies'],
  news: ['News took', 'Packets/s per member'],
  syncs: ['Between syncs', 'Bytes/s per member'],
};

export interface FigureTable {
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** One table for each kind of figure. The first column has the labels. */
export function figureTables(figures: readonly Figure[]): readonly FigureTable[] {
  return [...new Set(figures.map(({ of }) => of))].map((kind) => ({
    head: ['Measured', ...headings[kind]],
    rows: figures
      .filter(({ of }) => of === kind)
      .map(({ label, values: { time, cost } }) => [
        label,
        time < 1_000 ? `${Math.round(time)} ms` : `${(time / 1_000).toFixed(1)} s`,
        kind === 'news' ? cost.toFixed(1) : String(Math.round(cost)),
      ]),
  }));
}
