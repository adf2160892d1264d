/** Reads from the nodes' counts whether a test's data has really tried a script. */

export interface NodeCounts {
  /** For people, such as `window2`. */
  readonly name: string;
  readonly kind: string;
  /** See `PreviewNode`. */
  readonly isBesideAlerts: boolean;
  readonly collected: number;
  readonly emitted: number;
  readonly errors: number;
  /** Null for a node with `quiet()`. */
  readonly lastError: string | null;
  /** The field or tag whose absence has caused `lastError`. */
  readonly missing: string | undefined;
}

export interface NodeProblem {
  readonly text: string;
  readonly missing: string | undefined;
}

/** These pass nothing on until enough time has gone by, or all their parents have data. */
const holding = new Set(['window', 'join', 'union', 'derivative']);

/** Real data often lacks a field in some of its points, so that alone is no cause for doubt. */
export function doubtfulErrors(nodes: readonly NodeCounts[]): readonly NodeProblem[] {
  return nodes.flatMap(({ name, errors, collected, lastError, missing, isBesideAlerts }) =>
    errors > 0 && !isBesideAlerts && lastError !== null && (collected === 1 || missing === undefined)
      ? [{ text: `${name} has failed for some of the data: ${lastError}`, missing }]
      : [],
  );
}

/** What a test of alerts only mentions. */
export function asideErrors(nodes: readonly NodeCounts[]): readonly string[] {
  return nodes.flatMap(({ name, errors, lastError, isBesideAlerts }) =>
    isBesideAlerts && errors > 0 && lastError !== null
      ? [`${name} has failed, but no alert depends on it: ${lastError}`]
      : [],
  );
}

/** `hasFired` is true if any alert was raised, or any point that the test looks at was written. */
export function nodeDoubts(nodes: readonly NodeCounts[], hasFired: boolean): readonly string[] {
  const isJudged = hasFired || nodes.some(({ kind, collected }) => kind === 'alert' && collected > 0);
  const stuck = nodes.find(({ kind, collected, emitted }) => holding.has(kind) && collected > 0 && emitted === 0);
  return [
    ...doubtfulErrors(nodes).map(({ text }) => text),
    ...(isJudged || stuck === undefined
      ? []
      : [`no point reaches an alert node, because ${stuck.name} has passed nothing on. The test needs more data`]),
  ];
}
