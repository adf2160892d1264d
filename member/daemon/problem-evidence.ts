/**
 * A restart or a reload makes a member forget why it has raised a problem. That it no longer sees the problem then says
 * nothing, so the alert stays open until the member could have seen it again.
 */

export interface Evidence {
  /** How long this member has been running. */
  readonly upMs: number;
  /** False while some member's tasks and services are unknown. */
  readonly isCompared: boolean;
  /** Which of a task's nodes have shown that they work. Undefined if it doesn't run. */
  readonly working: (task: string) => 'all' | 'some' | 'unknown' | undefined;
}

export interface MissingProblem {
  readonly subject: string;
  readonly text: string;
  /** True if its alert is from before this member's start, and the member has not seen it since. */
  readonly isInherited: boolean;
  readonly missingMs: number;
}

const hourMs = 3_600_000;

/** How long after a start a problem may take to show again, or would have lasted. */
const memories: readonly (readonly [text: RegExp, ms: number])[] = [
  [/has given up on|points are dated in the future/, hourMs],
  [/no task reads/, 300_000],
  [/the clock of this member|the RPC service at|the address .* belongs to|is too old/, 60_000],
];
const ofComparison = /differs? (in|between)|on fewer members|can lose the alerts/;

export function lacksEvidence(problem: MissingProblem, { upMs, isCompared, working }: Evidence): boolean {
  const { subject, text, isInherited, missingMs } = problem;
  const task = /^failing on every point: (.*)/s.exec(subject)?.[1];
  if (task !== undefined) {
    const nodes = working(task);
    // A filter may keep all points from a node for ever.
    return nodes === 'unknown' || (nodes === 'some' && missingMs < hourMs);
  }
  if (!isInherited) return false;
  return (!isCompared && ofComparison.test(text)) || memories.some(([words, ms]) => upMs < ms && words.test(text));
}
