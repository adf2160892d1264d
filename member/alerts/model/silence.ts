/**
 * The records of silences and acknowledgements (rule D36). A *silence* holds back the alerts that it matches. An
 * *acknowledgement* holds back the repeats of one alert.
 *
 * A record never changes, except that it can be ended. So any member can make or end one without asking the others, and
 * copies merge in any order. Records are stored and sent. Their times are in milliseconds since 1970.
 */
import type { PackedMatch } from '../matchers/packed-match.ts';
import type { Level } from './publication.ts';
import type { Schedule } from './schedule.ts';

export type Silence = Schedule & { readonly match: PackedMatch; readonly reason: string };

/** Holds back the repeats of one alert while it stays on this level. `timeNs` is the place of its event at the time. */
export type Acknowledgement = {
  readonly topic: string;
  readonly event: string;
  readonly level: Level;
  readonly timeNs: string;
  /** When it expires. The rows of 0.3.0 lack it. */
  readonly untilMs?: number | null;
};

/** Either `silence` or `acknowledgement` is set. */
export type SilenceRecord = {
  readonly id: string;
  /** Whatever name the caller has given. It is not checked. */
  readonly author: string;
  /** The login that made it. Missing or empty without logins, and from earlier versions. */
  readonly login?: string;
  readonly createdMs: number;
  /** When it was ended early. It then no longer applies, whatever this member's clock says. */
  readonly endedMs: number | null;
  /** Who ended it, as `personText` names them. */
  readonly endedBy?: string;
  readonly silence: Silence | null;
  readonly acknowledgement: Acknowledgement | null;
};

/** When the record stopped applying, or will. Infinite if it has no end. */
export function overMs({ endedMs, silence }: SilenceRecord): number {
  return Math.min(endedMs ?? Infinity, silence?.endMs ?? Infinity);
}
