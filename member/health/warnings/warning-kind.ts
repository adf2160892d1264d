/** A row of the table in `warnings.ts`. */

/**
 * What a warning does to alerts. `stops`: some don't get through. `member`: the same if every member has it, and otherwise
 * the others stand in. `risks`: some may be late, doubled or lost. `unknown`: evidence is missing, if every member has it.
 */
export const impacts = ['stops', 'member', 'risks', 'unknown', 'none'] as const;
export type Impact = (typeof impacts)[number];

/** What all warnings with one code have in common. */
export interface WarningKind {
  readonly meaning: string;
  /** The ID of its alert in `problems.tick`. Never reword one: an upgrade would end the open alert, and page again. */
  readonly id: (...parts: readonly string[]) => string;
  readonly impact: Impact;
  readonly effect: string;
  readonly remedy: string;
  /** The level of its alert, which is otherwise WARNING. With `none`, it raises no alert. */
  readonly severity?: 'critical' | 'none';
  /**
   * All members that have it raise one alert together. Otherwise, each raises its own. With `outage`, a member also keeps the
   * alert of its own that it has raised before 0.8.0.
   */
  readonly scope?: 'cluster' | 'outage';
  /** Its summary doesn't name its subjects, so readers get them after it. */
  readonly listsSubjects?: true;
  /** See `quiet`. */
  readonly isQuiet?: true;
  readonly failsHealth?: true;
  /** How long after a start it may take to show again, or would have lasted. */
  readonly returnsWithinMs?: number;
  /** After a start, it shows again only once all members have been compared. */
  readonly needsComparison?: true;
}

/**
 * The settings of a warning about something that is often normal for a while. It raises no alert, and `/health`
 * doesn't list it.
 */
export const quiet = { isQuiet: true, severity: 'none', id: (subject: string) => subject } as const;

/** What a warning's summary says that its code and its subjects don't, so that the app need not read the sentence. */
export interface WarningFacts {
  /** The database whose data has stopped. */
  readonly source?: string;
  /** `query` if the tasks fail on their queries, and not on points. */
  readonly unit?: string;
}
