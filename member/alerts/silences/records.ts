/**
 * Silences and acknowledgements (rule D36). A record never changes, except that it can be ended. So any member can make
 * or end one without asking the others, and copies merge in any order.
 */
import type { Level, Publication } from '../model/publication.ts';
import type { MatchIndex } from '../matchers/matching.ts';
import type { PackedMatch } from '../matchers/packed-match.ts';
import type { Schedule, Window } from '../model/schedule.ts';

export type Silence = Schedule & { readonly match: PackedMatch; readonly reason: string };

/** Holds back the repeats of one alert while it stays on this level. `timeNs` is the place of its event at the time. */
export type Acknowledgement = {
  readonly topic: string;
  readonly event: string;
  readonly level: Level;
  readonly timeNs: string;
  /** When it expires. Members of 0.3.0 pass the record on without this. */
  readonly untilMs?: number | null;
};

/** Either `silence` or `acknowledgement` is set. */
export type SilenceRecord = {
  readonly id: string;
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

/** The silences that apply between two times on the wall clock. */
export interface ActiveSilences extends Window {
  readonly index: MatchIndex<{ readonly id: string; readonly untilMs: number }>;
}

export interface SilencesState {
  readonly records: Map<string, SilenceRecord>;
  /** The IDs of the acknowledgements that have not ended, by `alertKey`. */
  readonly acknowledged: Map<string, Set<string>>;
  /** When those that expire do so, by their ID. */
  readonly expiring: Map<string, number>;
  /** Null after a change. */
  active: ActiveSilences | null;
  /** The silences for which the held events were last checked. Null if they must be checked again. */
  checked: ActiveSilences | null;
  /** Whether the timer for that check is set. */
  isCheckDue: boolean;
  /** A member that has just joined doesn't know the cluster's silences yet. Until then, at most, it holds everything back. */
  unknownUntilMs: number;
  /** For an inline topic, the topic that its alert node also publishes to. Its silences and acknowledgements cover both. */
  readonly namedTopics: Map<string, string>;
}

export function noSilences(): SilencesState {
  return {
    records: new Map(),
    acknowledged: new Map(),
    expiring: new Map(),
    active: null,
    checked: null,
    isCheckDue: false,
    unknownUntilMs: 0,
    namedTopics: new Map(),
  };
}

export function alertKey({ topic, event }: Pick<Publication, 'topic' | 'event'>): string {
  return `${topic.length} ${topic}${event}`;
}

/** When the record stopped applying, or will. Infinite if it has no end. */
export function overMs({ endedMs, silence }: SilenceRecord): number {
  return Math.min(endedMs ?? Infinity, silence?.endMs ?? Infinity);
}
