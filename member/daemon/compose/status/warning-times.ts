/** Knows since when each warning has lasted, also across a restart, and says when one has begun or ended. */
import type { Millis } from '../../../base/deadline.ts';
import { isObject } from '../../../base/shape.ts';
import type { JsonValue } from '../../../base/store.ts';
import { namedSummary, type Warning } from '../../../health/warnings/warning.ts';
import { isWarningCode, warningKinds, type WarningCode } from '../../../health/warnings/warnings.ts';

export interface WarningChange {
  readonly kind: 'warning-began' | 'warning-ended';
  readonly code: WarningCode;
  readonly summary: string;
  readonly atMs: Millis;
  /** It raises no alert, and doesn't affect the verdict. */
  readonly isNote: boolean;
}

/** The subjects of one warning that have begun together. It lasts while any of them does. */
interface Spell {
  readonly code: WarningCode;
  readonly subjects: readonly string[];
  readonly summary: string;
  readonly sinceMs: Millis;
  readonly isNote: boolean;
  isTold: boolean;
  missingSinceMs: Millis | null;
  /** After a start, a member needs time to see a warning again. */
  endsNotBeforeMs: Millis;
}

/** A warning that comes and goes faster than this would fill the history. */
const [beginsAfterMs, endsAfterMs] = [5_000, 10_000];
const startMs = 60_000;

const subjectsOf = ({ subjects }: Warning): readonly string[] => (subjects.length === 0 ? [''] : subjects);
const isOnlyNote = ({ code, impact = warningKinds[code].impact }: Pick<Warning, 'code' | 'impact'>): boolean =>
  impact === 'none' && warningKinds[code].severity === 'none';
/** A note that turns into a problem begins anew. */
const keyOf = (code: string, isNote: boolean, subject: string): string => `${code} ${isNote} ${subject}`;

export class WarningTimes {
  readonly #spells = new Map<string, Spell>();

  /** `offsetMs` turns the time of the monotonic clock into that of the wall clock. */
  constructor(saved: JsonValue | undefined, nowMs: Millis, offsetMs: number) {
    for (const row of Array.isArray(saved) ? saved : []) {
      const { code, subjects, summary, wallMs, isNote } = isObject(row) ? row : {};
      if (typeof code !== 'string' || !isWarningCode(code) || !Array.isArray(subjects)) continue;
      const endsNotBeforeMs = nowMs + (warningKinds[code].returnsWithinMs ?? startMs);
      const times = { sinceMs: Number(wallMs) - offsetMs, missingSinceMs: null, endsNotBeforeMs };
      this.#add({
        code,
        subjects: subjects.map(String),
        summary: String(summary),
        isNote: isNote === true || isOnlyNote({ code }),
        isTold: true,
        ...times,
      });
    }
  }

  saved(offsetMs: number): JsonValue {
    return [...new Set(this.#spells.values())]
      .filter(({ isTold }) => isTold)
      .map(({ code, subjects, summary, isNote, sinceMs }) => ({
        code,
        subjects,
        summary,
        isNote,
        wallMs: sinceMs + offsetMs,
      }));
  }

  update(warnings: readonly Warning[], nowMs: Millis): readonly WarningChange[] {
    const present = new Set<Spell | undefined>();
    for (const warning of warnings) {
      const [{ code }, isNote] = [warning, isOnlyNote(warning)];
      const subjects = subjectsOf(warning).filter((subject) => !this.#spells.has(keyOf(code, isNote, subject)));
      const times = { sinceMs: nowMs, missingSinceMs: null, endsNotBeforeMs: 0 };
      this.#add({ code, subjects, summary: namedSummary(warning), isNote, isTold: false, ...times });
      for (const subject of subjectsOf(warning)) present.add(this.#spells.get(keyOf(code, isNote, subject)));
    }
    return [...new Set(this.#spells.values())].flatMap((spell) =>
      present.has(spell) ? this.#seen(spell, nowMs) : this.#missed(spell, nowMs),
    );
  }

  /** For a warning of the last update. */
  lastedMs(warning: Warning, nowMs: Millis): Millis {
    const sinceOf = (subject: string): Millis =>
      this.#spells.get(keyOf(warning.code, isOnlyNote(warning), subject))?.sinceMs ?? nowMs;
    return subjectsOf(warning).reduce((most, subject) => Math.max(most, nowMs - sinceOf(subject)), 0);
  }

  #add(spell: Spell): void {
    for (const subject of spell.subjects) this.#spells.set(keyOf(spell.code, spell.isNote, subject), spell);
  }

  #seen(spell: Spell, nowMs: Millis): readonly WarningChange[] {
    const { code, summary, sinceMs, isNote, isTold } = spell;
    spell.missingSinceMs = null;
    spell.endsNotBeforeMs = 0;
    if (isTold || nowMs - sinceMs < beginsAfterMs) return [];
    spell.isTold = true;
    return [{ kind: 'warning-began', code, summary, isNote, atMs: sinceMs }];
  }

  #missed(spell: Spell, nowMs: Millis): readonly WarningChange[] {
    const { code, subjects, summary, isNote, isTold, endsNotBeforeMs } = spell;
    const atMs = (spell.missingSinceMs ??= nowMs);
    if (isTold && nowMs < Math.max(atMs + endsAfterMs, endsNotBeforeMs)) return [];
    for (const subject of subjects) this.#spells.delete(keyOf(code, isNote, subject));
    return isTold ? [{ kind: 'warning-ended', code, summary, isNote, atMs }] : [];
  }
}
