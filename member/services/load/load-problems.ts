/** What can go wrong while the `[load]` folder is read, and the warnings about it. */
import { quoting, type Warning } from '../../health/warnings/warning.ts';

export interface LoadProblem {
  readonly error: string;
  /** Missing if the error is not about one file or template. */
  readonly about?: {
    readonly code: 'task-file-broken' | 'file-broken' | 'template-unusable';
    readonly subject: string;
  };
}

const mostListed = 5;

export function loadWarnings(problems: readonly LoadProblem[]): readonly Warning[] {
  const warnings = problems.map(warningOf).map((one, index) => (index < mostListed ? one : { ...one, text: '' }));
  const rest = problems.length - mostListed;
  if (rest <= 0) return warnings;
  return [...warnings, quoting('load-failed', [], '[load] ', `has ${rest} more problems; see the log`)];
}

function warningOf({ error, about }: LoadProblem): Warning {
  const plain = quoting('load-failed', [], '[load] ', `${error}; correct it and reload`);
  if (about === undefined) return plain;
  return { code: about.code, subjects: [about.subject], summary: plain.summary, text: plain.text };
}
