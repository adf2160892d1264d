/** Puts warnings into a report. It is apart from the report's schema, because the member must not load zod. */
import { withRuleNames } from '../base/rules/rule-name.ts';
import { impacts } from '../health/warnings/warning-kind.ts';
import { namedSummary, type Warning } from '../health/warnings/warning.ts';
import { warningKinds } from '../health/warnings/warnings.ts';
import type { MemberReport, WarningRecord } from './member-report.ts';

/** The app reads the report every two seconds, so it must stay small. */
const [mostWarnings, mostSubjects, longestDetail] = [20, 100, 600];

/** A summary is for people, so it calls a rule by its name. The subjects keep the IDs. */
export function listedWarnings(
  warnings: readonly Warning[],
  lastedMs: (warning: Warning) => number,
  nameOf: (task: string) => string | undefined,
): Pick<MemberReport, 'warnings' | 'unlisted-warnings'> {
  const worst = warnings.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, mostWarnings);
  return {
    warnings: worst.map((one) => warningRecordOf(one, withRuleNames(namedSummary(one), nameOf), lastedMs(one))),
    'unlisted-warnings': warnings.length - worst.length,
  };
}

/** An unreachable InfluxDB comes first, or its many consequences could push it off the list. */
function rankOf({ code, impact }: Warning): number {
  return code === 'influxdb-unreachable' ? -1 : impacts.indexOf(impact ?? warningKinds[code].impact);
}

function warningRecordOf(warning: Warning, shown: string, lastedMs: number): WarningRecord {
  const { code, subjects, summary, text, facts, explainedBy } = warning;
  const { severity = 'warning', impact, effect, remedy } = { ...warningKinds[code], ...warning };
  return {
    code,
    subjects: subjects.slice(0, mostSubjects),
    'subject-count': subjects.length,
    summary: shown,
    ...(text !== '' && text !== summary && { detail: text.slice(0, longestDetail) }),
    'lasted-ms': Math.round(lastedMs),
    severity,
    impact,
    effect,
    remedy,
    ...(facts && { facts }),
    ...(explainedBy && { 'explained-by': [...explainedBy] }),
  };
}
