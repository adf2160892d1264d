/**
 * Reduces a block's notes to *steps*: the few numbers that a summary needs of each change. They are stored beside the
 * block, and are about a seventh of its size. So a summary of a million changes doesn't have to parse their messages
 * and tags. `Tally` reads them. This is a stored format.
 */
import { forwardingKinds } from '../../base/alerts/history-words.ts';
import { ownOf } from '../../base/values/own-members.ts';
import type { Change, Note } from '../model/notes.ts';

/** The bits that say what a step is. `opens` leaves OK, and `ends` returns to it. */
export const traits = { opens: 1, ends: 2, isCritical: 4, isHeld: 8, isSent: 16, isAcknowledgement: 32 } as const;

export const numbersPerStep = 6;

export type StoredSteps = {
  /** `member` is empty, unless that member keeps the alerts for itself. */
  readonly sources: readonly (readonly [task: string, topic: string, member: string])[];
  /** The alert of each step. */
  readonly ids: readonly string[];
  /**
   * For each step: the index of its source, its traits, its time, its place in milliseconds, the rest of its place in
   * nanoseconds, and how long the alert has lasted, or -1. Time and place are the differences to the step before.
   */
  readonly numbers: readonly number[];
  /** For each step, the value of the tag that a summary is by. These are never stored. */
  readonly values?: readonly string[];
};

/** What the stored steps don't have. A summary that asks for it reads the notes. */
export interface Focus {
  /** Only what the handlers with this ID have sent counts. */
  readonly handler?: string | undefined;
  /** The name of a tag. */
  readonly by?: string | undefined;
}

export function stepsOf(notes: readonly Note[], { handler, by }: Focus = {}): StoredSteps {
  const sources: [string, string, string][] = [];
  const sourceOf = (task: string, topic: string, member: string): number => {
    const at = sources.findLastIndex((one) => one[0] === task && one[1] === topic && one[2] === member);
    return at >= 0 ? at : sources.push([task, topic, member]) - 1;
  };

  const ids: string[] = [];
  const numbers: number[] = [];
  let lastMs = 0;
  let lastPlaceMs = 0;

  for (const note of notes) {
    if (note.kind === 'change') {
      const { task, topic, member, placeNs } = note;
      const placeMs = Number(placeNs.slice(0, -6)) || 0;
      const restNs = Number(placeNs.slice(-6));

      ids.push(note.event);
      numbers.push(sourceOf(task, topic, member), traitsOf(note, handler), note.ms - lastMs);
      numbers.push(placeMs - lastPlaceMs, restNs, note.lastedMs ?? -1);
      lastMs = note.ms;
      lastPlaceMs = placeMs;
    } else if (note.kind === 'acknowledged') {
      ids.push(note.match.id);
      numbers.push(
        sourceOf(note.match.task, note.match.topic, ''),
        traits.isAcknowledgement,
        note.ms - lastMs,
        0,
        0,
        -1,
      );

      lastMs = note.ms;
    }
  }

  if (by === undefined) return { sources, ids, numbers };

  const values = notes.flatMap((note) =>
    note.kind === 'change' || note.kind === 'acknowledged'
      ? (ownOf((note.kind === 'change' ? note : note.match).tags, by) ?? '')
      : [],
  );

  return { sources, ids, numbers, values };
}

function traitsOf({ level, previous, isHeld, results }: Change, only: string | undefined): number {
  const isSent = results.some(
    ({ outcome, kind, handler }) =>
      outcome === 'accepted' && !forwardingKinds.has(kind) && handler === (only ?? handler),
  );
  return (
    (level === 'OK' ? traits.ends : previous === 'OK' ? traits.opens : 0) |
    (level === 'CRITICAL' ? traits.isCritical : 0) |
    (isHeld ? traits.isHeld : 0) |
    (isSent ? traits.isSent : 0)
  );
}
