/** The page about the members' warnings, from their table. */
import type { WarningKind } from '../../member/health/warnings/warning-kind.ts';
import { warningKinds } from '../../member/health/warnings/warnings.ts';
import { code, page, prose, table } from './markdown.ts';

const levels = { critical: 'CRITICAL', warning: 'WARNING', none: 'none' } as const;

function rowOf([name, kind]: readonly [string, WarningKind]): readonly string[] {
  const effect = kind.failsHealth === true ? `${kind.effect} \`/health\` fails.` : kind.effect;
  return [code(name), prose(kind.meaning), prose(effect), prose(kind.remedy), levels[kind.severity ?? 'warning']];
}

export function warningsPage(): string {
  return page(
    'Warnings',
    'A member reports these in the app, in `kapacitor-lab status`, in its API and as the metric `kapacitor_warning{code}`. ' +
      'The last column is the level of the alert that [`problems.tick`](../guides/monitoring.md) raises. ' +
      '[The health of a task](task-health.md) says exactly when the warnings about a task begin and end.',
    table(['code', 'meaning', 'effect', 'what to do', 'alert'], Object.entries(warningKinds).map(rowOf)),
  );
}
