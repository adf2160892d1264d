/**
 * Records the points that a run gets while it waits for a copy (rule D49). The copy replaces the run's own state, and
 * may end before the newest of these points. `take-copy.ts` then asks which ones it lacks, and replays them.
 */
import { remembered } from '../../../base/values/remembered.ts';
import { isBeyond, type InputGate } from './input-gate.ts';
import type { Arrival, CopyBoundary } from './copy-boundary.ts';

/** One point, and the gate through which it came. */
export interface JournalEntry {
  readonly gate: InputGate;
  readonly arrival: Arrival;
}

/** Thousands of tasks may be waiting, but only a few take pages at once. A full journal starts again. */
const mostWhileWaiting = 200;
const mostWhileTaking = 20_000;

export class Journal {
  /**
   * Where the wait for a copy stands.
   * - `waiting`: no page has come yet.
   * - `paused`: the journal has run full while waiting. An overloaded member may never get a copy, so nothing is
   *   recorded until the first pass.
   * - `taking`: the pages of a pass are arriving.
   * - `between passes`: a pass has ended, and some groups may still be missing.
   */
  phase: 'waiting' | 'paused' | 'taking' | 'between passes' = 'waiting';
  /** Each group's points, in the order of their arrival. */
  private readonly byGroup = new Map<number, JournalEntry[]>();
  /** Always the number of entries in `byGroup`. */
  private size = 0;

  add(group: number, entry: JournalEntry): void {
    if (this.size >= (this.phase === 'taking' ? mostWhileTaking : mostWhileWaiting)) {
      this.byGroup.clear();
      this.size = 0;
      if (this.phase === 'waiting') this.phase = 'paused';
    }
    if (this.phase === 'paused') return;

    remembered(this.byGroup, group, (): JournalEntry[] => []).push(entry);
    this.size++;
  }

  /** Drops the group's points, because it has been copied or deleted. */
  forget(group: number): void {
    this.size -= this.byGroup.get(group)?.length ?? 0;
    this.byGroup.delete(group);
  }

  /** The group's points that a copy lacks, in order. Undefined unless they certainly follow it without a hole. */
  findUncovered(group: number, boundaries: ReadonlyMap<InputGate, CopyBoundary>): readonly JournalEntry[] | undefined {
    const uncovered: JournalEntry[] = [];
    // The gates on which the journal begins inside the copy. A new point before any covered one may follow a hole,
    // which a later covered point would hide.
    const overlapping = new Set<InputGate>();

    for (const entry of this.byGroup.get(group) ?? []) {
      const coverage = boundaries.get(entry.gate)?.judge(entry.arrival);
      if (coverage === 'covered') overlapping.add(entry.gate);
      else if (coverage === 'new' && overlapping.has(entry.gate)) uncovered.push(entry);
      else return undefined;
    }

    // On any other gate, this member's own points must not have passed the copy's end.
    for (const [gate, boundary] of boundaries) {
      if (overlapping.has(gate)) continue;

      const own = gate.watermark(group);
      if (isBeyond(own, boundary.watermark)) return undefined;
      if (gate.hasSeenSinceGap(group)) boundary.noteEarlierPoints(own);
    }

    return uncovered;
  }
}
