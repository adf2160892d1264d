/** The members' warnings, from their table. */
import type { WarningKind } from '../../member/health/warnings/warning-kind.ts';
import { warningKinds } from '../../member/health/warnings/warnings.ts';
import { code, prose, table } from './markdown.ts';

const levels = { critical: 'CRITICAL', warning: 'WARNING', none: '' } as const;

function rowOf([name, kind]: readonly [string, WarningKind]): readonly string[] {
  const effect = kind.failsHealth === true ? `${kind.effect} \`/health\` fails.` : kind.effect;
  return [code(name), prose(`${kind.meaning} ${effect}`), prose(kind.remedy), levels[kind.severity ?? 'warning']];
}

export function warningsText(): string {
  const rows = Object.entries(warningKinds).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return table(['Code', 'Meaning', 'What to do', 'Alert'], rows.map(rowOf));
}
