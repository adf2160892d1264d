/** The members' warnings, from their table. Their effects are left out, because the app shows them with each warning. */
import type { WarningKind } from '../../member/health/warnings/warning-kind.ts';
import { warningKinds } from '../../member/health/warnings/warnings.ts';
import { code, prose, table } from './markdown.ts';

const levels = { critical: 'CRITICAL', warning: 'WARNING', none: '' } as const;

function rowOf([name, kind]: readonly [string, WarningKind]): readonly string[] {
  const meaning = kind.failsHealth === true ? `${kind.meaning} \`/health\` fails.` : kind.meaning;
  return [code(name), prose(meaning), prose(kind.remedy), levels[kind.severity ?? 'warning']];
}

export function warningsText(): string {
  const rows = Object.entries(warningKinds).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return table(['Code', 'Meaning', 'What to do', 'Alert'], rows.map(rowOf));
}
