/**
 * Turns problems into the points that `problems.tick` reads. A member writes points only for the problems that it has
 * had itself, so that it never ends one that only another member can see.
 */
import { crc32 } from 'node:zlib';
import { grouped } from '../base/values/grouped.ts';
import { codeOfSentence } from '../health/warnings/older-warnings.ts';
import type { Statistic } from '../io/metrics/statistics.ts';
import { isSameOutage, lacksEvidence, type Evidence } from './problem-evidence.ts';
import type { Problem } from './problems.ts';

/** A problem is over once it has been missing from this many writes, so that one that comes and goes is one alert. */
const quietWrites = 6;
/** While a member writes the end, another one that is a few writes behind can't raise the alert again (rule D33). */
const endingWrites = 6;
/** An alert about more subjects than this doesn't list them. */
const mostListed = 100;

export interface RaisedAlert {
  readonly name: string;
  /** Those of the point that has raised it. Before 0.6.0, they had neither `code` nor `subjects`. */
  readonly tags: Readonly<Record<string, string>>;
  readonly text: string;
  readonly isCritical: boolean;
}

interface Open {
  /** Null for an alert from before this member's start, until its problem has been seen again. */
  subjects: readonly string[] | null;
  /** The checksums of its subjects, by which it finds them again after a restart. Empty if they are unknown. */
  readonly checksums: string;
  problem: Pick<Problem, 'text' | 'ending' | 'isCritical'> & { readonly code: string };
  missing: number;
  /** When the problem was last seen, in the member's running time. */
  seenMs: number;
  readonly raisedMs: number;
}

export class OpenProblems {
  /** By the ID of the alert, which is a shared one or else the first of the subjects that began together. */
  readonly #open = new Map<string, Open>();
  #lastSeen: ReadonlySet<string> = new Set();

  /** `alerts` are those that this member had raised before it started. */
  constructor(alerts: readonly RaisedAlert[]) {
    for (const { name, tags, text, isCritical } of alerts)
      this.#open.set(name, {
        subjects: null,
        checksums: tags['subjects'] ?? '',
        problem: {
          code: tags['code'] ?? codeOfSentence(text) ?? '',
          text,
          ending: `this is over: ${name}`,
          isCritical,
        },
        missing: 0,
        seenMs: 0,
        raisedMs: 0,
      });
  }

  /** Call this once for each write of the statistics. */
  statistics(problems: readonly Problem[], evidence: Evidence): readonly Statistic[] {
    const bySubject = new Map(problems.flatMap((problem) => problem.subjects.map((one) => [one, problem] as const)));
    for (const [name, open] of this.#open) this.#follow(name, open, bySubject, evidence);
    const told = new Set([...this.#open].flatMap(([name, { subjects }]) => subjects ?? [name]));
    const news = problems.filter(
      ({ isDue, subjects, cause }) => isDue && cause === undefined && subjects.some((subject) => !told.has(subject)),
    );
    for (const alike of grouped(news, (problem) => problem.sharedId ?? problem).values()) {
      const fresh = alike.flatMap(({ subjects }) => subjects.filter((subject) => !told.has(subject))).sort();
      // Waiting one write lets a passing problem go by, and lets the subjects of one cause gather.
      if (!fresh.every((subject) => this.#lastSeen.has(subject))) continue;
      const effects = problems.flatMap(({ cause = '', subjects }) => (fresh.includes(cause) ? subjects : []));
      this.#raise([...fresh, ...effects.filter((subject) => !told.has(subject))], alike, evidence.upMs);
    }
    this.#lastSeen = new Set(problems.flatMap(({ subjects, isDue }) => (isDue ? subjects : [])));
    return [nothingWrong, ...Array.from(this.#open, ([name, open]) => pointOf(name, open))];
  }

  #raise(fresh: readonly string[], alike: readonly Problem[], upMs: number): void {
    const problem = worstOf(alike);
    if (problem === undefined || fresh[0] === undefined) return;
    const { sharedId } = problem;
    const name = sharedId === undefined || this.#open.has(sharedId) ? fresh[0] : sharedId;
    const subjects = [...(this.#open.get(name)?.subjects ?? []), ...fresh];
    const checksums = subjects.length > mostListed ? '' : subjects.map(checksumOf).join('.');
    this.#open.set(name, { subjects, checksums, problem, missing: 0, seenMs: upMs, raisedMs: upMs });
  }

  #isHeld(subject: string): boolean {
    return [...this.#open].some(([name, { subjects }]) => (subjects ?? [name]).includes(subject));
  }

  #follow(name: string, open: Open, bySubject: ReadonlyMap<string, Problem>, evidence: Evidence): void {
    const facts = {
      code: open.problem.code,
      isInherited: open.subjects === null,
      missingMs: evidence.upMs - open.seenMs,
    };
    const mayLast = (subject: string): boolean =>
      bySubject.has(subject) || lacksEvidence({ ...facts, subject }, evidence);
    const own = open.subjects ?? inheritedSubjects(name, open, bySubject);
    const joining = [...bySubject].flatMap(([subject, { cause = '' }]) => {
      const belongs = own.includes(cause) || isSameOutage(facts.code, subject, open.raisedMs, evidence);
      return belongs && !this.#isHeld(subject) ? subject : [];
    });
    const lasting = [...new Set([...own, ...joining])].filter(mayLast);
    const problem = worstOf(lasting.flatMap((subject) => bySubject.get(subject) ?? []));
    const hasEnded = open.missing >= quietWrites;
    if (problem !== undefined && (problem.isDue || !hasEnded))
      Object.assign(open, { subjects: lasting, problem, missing: 0, seenMs: evidence.upMs });
    else if (lasting.length > 0 && !hasEnded) open.missing = 0;
    else if (++open.missing >= quietWrites + endingWrites) this.#open.delete(name);
  }
}

const worstOf = (all: readonly Problem[]): Problem | undefined => all.find(({ isCritical }) => isCritical) ?? all[0];

const checksumOf = (subject: string): string => crc32(subject).toString(36);

/** A subject that has come with the restart is left out, so that it raises its own alert. */
function inheritedSubjects(
  name: string,
  { checksums }: Open,
  bySubject: ReadonlyMap<string, Problem>,
): readonly string[] {
  const listed = new Set(checksums.split('.'));
  const own = [...bySubject].filter(([subject, problem]) =>
    checksums === '' ? problem.sharedId === name || problem === bySubject.get(name) : listed.has(checksumOf(subject)),
  );
  return own.length === 0 ? [name] : own.map(([subject]) => subject);
}

/** Without it, the task of a healthy member would look as if it got no data. */
const nothingWrong: Statistic = {
  name: 'problems',
  tags: { problem: 'none' },
  values: { severity: 0 },
  texts: { text: '' },
};

function pointOf(name: string, { problem: { code, text, ending, isCritical }, checksums, missing }: Open): Statistic {
  const isOver = missing >= quietWrites;
  const severity = isOver ? 0 : isCritical ? 2 : 1;
  const tags = { problem: name, code, subjects: checksums };
  return { name: 'problems', tags, values: { severity }, texts: { text: isOver ? ending : text } };
}
