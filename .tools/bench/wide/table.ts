/** Turns the figures of the wide suite into a table, with the worst ratios first. */

export interface Figures {
  readonly cpuMs: number;
  readonly peakMiB: number;
}

/** The figures are for the usual size, and for ten times that. */
export interface Outcome {
  readonly name: string;
  readonly ours: readonly Figures[];
  /** Empty if the original lacks the feature. */
  readonly original: readonly Figures[];
  readonly problem?: string;
}

const mostGrowth = 12;

function ratiosOf({ ours, original }: Outcome): number[] {
  return original.map(({ cpuMs }, size) => (ours[size]?.cpuMs ?? Number.NaN) / cpuMs);
}

const worstOf = (outcome: Outcome): number => Math.max(0, ...ratiosOf(outcome));

function growthOf({ ours: [usual, large] }: Outcome, figure: keyof Figures): number {
  return (large?.[figure] ?? Number.NaN) / (usual?.[figure] ?? Number.NaN);
}

export function rowOf(outcome: Outcome): string {
  const [usual, large] = ratiosOf(outcome).map((ratio) => ratio.toFixed(2));
  const times = outcome.ours.map(({ cpuMs }) => cpuMs.toFixed(0)).join(', ');
  const growth = [growthOf(outcome, 'cpuMs'), growthOf(outcome, 'peakMiB')].map((one) => one.toFixed(1));
  const name = outcome.problem === undefined ? outcome.name : `${outcome.name} (FAILED: ${outcome.problem})`;
  return `| ${[name, usual ?? '–', large ?? '–', times, ...growth].join(' | ')} |`;
}

export function tableOf(outcomes: readonly Outcome[]): string {
  const head = [
    '| case | ours ÷ original | at ten times the size | our CPU ms | growth of time | growth of memory |',
    '| --- | --: | --: | --: | --: | --: |',
  ];
  const rows = outcomes.toSorted((a, b) => worstOf(b) - worstOf(a)).map(rowOf);

  // A command's time is mostly Node's own start.
  const compared = outcomes.filter(({ name, original }) => original.length > 0 && !name.startsWith('command'));
  const slower = compared.filter((one) => worstOf(one) > 1);
  const quick = compared.filter((one) => worstOf(one) <= 0.5);
  const growing = outcomes.filter((one) => Math.max(growthOf(one, 'cpuMs'), growthOf(one, 'peakMiB')) > mostGrowth);
  const failed = outcomes.filter(({ problem }) => problem !== undefined);
  const summary =
    `Of ${compared.length} cases on a running member, ${quick.length} cost half of the original's time or less at both sizes, and ${slower.length} cost more than it at one. ` +
    `${growing.length} of all ${outcomes.length} grow more than ${mostGrowth} times, and ${failed.length} have failed.`;
  return [...head, ...rows, '', summary].join('\n');
}
