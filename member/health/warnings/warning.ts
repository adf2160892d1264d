/** A member's warning. Its code and subjects identify it, so its words may change. `warnings.ts` says what each code means. */
import { fewNames } from '../../base/text/few-names.ts';
import type { Impact, WarningFacts } from './warning-kind.ts';
import { warningKinds, type WarningCode } from './warnings.ts';

export interface Warning {
  readonly code: WarningCode;
  /** The files, tasks, handlers or members that it is about. One that is added later raises another alert. */
  readonly subjects: readonly string[];
  /** What is wrong, in a clause. Every reader sees this, so it quotes no error (rule D27). */
  readonly summary: string;
  /** The whole sentence, which may quote an error and so a secret. Empty if `/health` doesn't list it. */
  readonly text: string;
  /** What the ID of its alert names, if that is not just the subject. */
  readonly idParts?: readonly string[];
  /** What people call the subjects, if that differs. */
  readonly names?: readonly string[];
  readonly facts?: WarningFacts;
  /** These replace those of its code, if its cause needs that. */
  readonly impact?: Impact;
  readonly effect?: string;
  readonly remedy?: string;
  /** A warning with a severity of its own goes straight to `problems.tick`. `/health` and the count of warnings leave it out. */
  readonly severity?: 'none' | 'warning' | 'critical';
  /** The warning that explains this one, if the member has it too. Both then share one alert. */
  readonly cause?: { readonly code: WarningCode; readonly name?: string };
  /** The warnings under which the verdict may fold this one. Unlike `cause`, this changes no alert. */
  readonly explainedBy?: readonly CauseName[];
}

/** Names a warning as the cause of another. Without `name`, any warning with the code is meant. */
export interface CauseName {
  readonly code: string;
  readonly name?: string;
}

/** The codes of the warnings that an outage of InfluxDB can cause. */
export const influxConsequences: ReadonlySet<string> = new Set<WarningCode>([
  'no-data',
  'data-awaited',
  'data-overdue',
  'task-failing',
  'query-unanswered',
  'output-lost',
]);

/**
 * Whether `candidate` explains the other warning. The cause's `name` is one of the candidate's subjects, or the
 * first part of its ID.
 */
export function isCauseOf(
  candidate: Pick<Warning, 'subjects' | 'idParts'> & { readonly code: string },
  { cause }: { readonly cause?: CauseName },
): boolean {
  if (cause?.code !== candidate.code) return false;
  return cause.name === undefined || candidate.subjects.includes(cause.name) || candidate.idParts?.[0] === cause.name;
}

/** Makes a warning that `/health` lists. `rest` continues the summary, and begins with its own punctuation. */
export function warning(code: WarningCode, subjects: readonly string[], summary: string, rest = ''): Warning {
  return { code, subjects, summary, text: summary + rest };
}

/**
 * A warning whose words end in an error. The summary and the ID leave out the error's cause, which follows a colon or stands
 * in brackets, and may hold a secret.
 */
export function quoting(code: WarningCode, subjects: readonly string[], lead: string, error: string): Warning {
  const head = error.replace(/(: |:\/\/|; | \().*/s, '');
  const idParts = [...subjects, head.replace(/(?<=^| )\d+(?= )/g, 'N')];

  // Of an example URL, only the scheme is left.
  const summary = lead + head.replace(/ such as https$/, '');
  return { code, subjects, summary, text: lead + error, idParts };
}

/** A warning that `/health` doesn't list. */
export function finding(code: WarningCode, subjects: readonly string[], summary: string): Warning {
  return { code, subjects, summary, text: '' };
}

/** The summary, followed by the subjects if it doesn't name them itself. Files are named without their folder. */
export function namedSummary({ code, subjects, names, summary }: Warning): string {
  if (warningKinds[code].listsSubjects !== true) return summary;

  const shownNames = names ?? subjects.map((subject) => subject.replace(/^.*[/\\]/, ''));
  return `${summary}: ${fewNames(shownNames)}`;
}

/** The part of a handler's error that can't hold a secret. */
export function harmlessCause(error: string | null | undefined): string | undefined {
  const statusOrNetworkError =
    /\b(?:status|code):? [1-5]\d\d\b|\bE(?:CONN(?:REFUSED|RESET)|NOTFOUND|TIMEDOUT|HOSTUNREACH)\b|connection refused|no such host|timeout|timed out/;
  return statusOrNetworkError.exec(error ?? '')?.[0];
}

/** The sentences that `/health` lists. */
export function warningTexts(warnings: readonly Warning[]): readonly string[] {
  return warnings.map(({ text }) => text).filter((text) => text !== '');
}

/**
 * The keys that identify a warning: one for each subject, and the same on every member. They don't change while the
 * warning lasts.
 */
export function warningKeys({ code, subjects, idParts }: Warning): readonly string[] {
  const { id } = warningKinds[code];
  if (idParts !== undefined) return [id(...idParts)];
  if (subjects.length === 0) return [id()];

  if (hasSharedId(code)) return subjects.map((subject) => `${id()}: ${subject}`);
  return subjects.map((subject) => id(subject));
}

/** Whether the ID of this code's alert is the same for all subjects. */
export function hasSharedId(code: WarningCode): boolean {
  const { id } = warningKinds[code];
  return id('a') === id('b');
}
