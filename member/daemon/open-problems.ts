/**
 * Turns problems into the points that `problems.tick` reads. A member writes points only for the problems that it has
 * had itself, so that it never ends one that only another member can see.
 */
import type { Statistic } from '../shell/statistics/statistics.ts';
import { lacksEvidence, type Evidence } from './problem-evidence.ts';
import type { Problem } from './problems.ts';

/** A problem is over once it has been missing from this many writes, so that one that comes and goes is one alert. */
const quietWrites = 6;
/** While a member writes the end, another one that is a few writes behind can't raise the alert again (rule D33). */
const endingWrites = 6;

interface Open {
  /** Null for an alert from before this member's start, until its problem has been seen again. */
  subjects: readonly string[] | null;
  problem: Pick<Problem, 'text' | 'ending' | 'isCritical'>;
  missing: number;
  /** When the problem was last seen, in the member's running time. */
  seenMs: number;
}

export class OpenProblems {
  /** By the ID of the alert, which is the first of the subjects that began together. */
  readonly #open = new Map<string, Open>();
  #lastSeen: ReadonlySet<string> = new Set();

  /** `alerts` are those that this member had raised before it started. */
  constructor(alerts: readonly { readonly name: string; readonly text: string; readonly isCritical: boolean }[]) {
    for (const { name, text, isCritical } of alerts)
      this.#open.set(name, {
        subjects: null,
        problem: { text, ending: `this is over: ${name}`, isCritical },
        missing: 0,
        seenMs: 0,
      });
  }

  /** Call this once for each write of the statistics. */
  statistics(problems: readonly Problem[], evidence: Evidence): readonly Statistic[] {
    const bySubject = new Map(problems.flatMap((problem) => problem.subjects.map((one) => [one, problem] as const)));
    for (const [name, open] of this.#open) this.#follow(name, open, bySubject, evidence);
    const told = new Set([...this.#open].flatMap(([name, { subjects }]) => subjects ?? [name]));
    for (const problem of problems.filter(({ isDue }) => isDue)) {
      const fresh = problem.subjects.filter((subject) => !told.has(subject)).sort();
      // Waiting one write lets a passing problem go by, and lets the subjects of one cause gather.
      if (fresh[0] === undefined || !fresh.every((subject) => this.#lastSeen.has(subject))) continue;
      const earlier = this.#open.get(fresh[0])?.subjects ?? [];
      this.#open.set(fresh[0], { subjects: [...earlier, ...fresh], problem, missing: 0, seenMs: evidence.upMs });
    }
    this.#lastSeen = new Set(problems.flatMap(({ subjects, isDue }) => (isDue ? subjects : [])));
    return [nothingWrong, ...Array.from(this.#open, ([name, open]) => pointOf(name, open))];
  }

  #follow(name: string, open: Open, bySubject: ReadonlyMap<string, Problem>, evidence: Evidence): void {
    const facts = {
      text: open.problem.text,
      isInherited: open.subjects === null,
      missingMs: evidence.upMs - open.seenMs,
    };
    const mayLast = (subject: string): boolean =>
      bySubject.has(subject) || lacksEvidence({ ...facts, subject }, evidence);
    const lasting = (open.subjects ?? bySubject.get(name)?.subjects ?? [name]).filter(mayLast);
    const [problem] = lasting.flatMap((subject) => bySubject.get(subject) ?? []);
    const hasEnded = open.missing >= quietWrites;
    if (problem !== undefined && (problem.isDue || !hasEnded))
      Object.assign(open, { subjects: lasting, problem, missing: 0, seenMs: evidence.upMs });
    else if (lasting.length > 0 && !hasEnded) open.missing = 0;
    else if (++open.missing >= quietWrites + endingWrites) this.#open.delete(name);
  }
}

/** Without it, the task of a healthy member would look as if it got no data. */
const nothingWrong: Statistic = {
  name: 'problems',
  tags: { problem: 'none' },
  values: { severity: 0 },
  texts: { text: '' },
};

function pointOf(name: string, { problem: { text, ending, isCritical }, missing }: Open): Statistic {
  const isOver = missing >= quietWrites;
  const severity = isOver ? 0 : isCritical ? 2 : 1;
  return { name: 'problems', tags: { problem: name }, values: { severity }, texts: { text: isOver ? ending : text } };
}
