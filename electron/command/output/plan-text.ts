/** Writes a plan for a terminal, or as Markdown for a pull request. It has no secrets. Has no side effects. */
import { structuredPatch } from 'diff';
import { onOneLine } from '../../../member/base/commands/terminal-text.ts';
import {
  canRollOut,
  changeName,
  effectOf,
  namesOf,
  type RolloutChange,
  type RolloutCheck,
  type ShownName,
} from '../../contract/connections.ts';
import { escapeMarkdown, fenced, fitsSummary, withinSummary } from './markdown.ts';

/** A plan as the user sees it, and as `--json` prints it. */
export interface ShownPlan {
  readonly members: readonly string[];
  readonly remarks: readonly string[];
  /** How the cluster will still differ from the files afterwards. */
  readonly left: readonly string[];
  /** The definitions whose secrets this login can't compare. */
  readonly uncompared: readonly string[];
  /** The files of which it is unknown whether they are in force, or that are rightly not. */
  readonly caveats: readonly string[];
  /** A sentence for each definition that a member can't show. */
  readonly leftOut?: readonly string[];
  readonly changes: readonly (ShownName & Pick<RolloutChange, 'state' | 'risk' | 'diffs' | 'checks'>)[];
  /** The tasks that `--try-all` has tried. */
  readonly unchanged?: readonly CheckedName[] | undefined;
  /** What only the cluster has. `spared` says why `--prune` leaves it alone, and is null if it doesn't. */
  readonly extras: readonly (ShownName & {
    readonly members: readonly string[];
    readonly spared: string | null;
  })[];
}

type CheckedName = ShownName & { readonly checks: readonly RolloutCheck[] };
type ShownChange = ShownPlan['changes'][number];

interface Style {
  readonly heading: (text: string) => string;
  readonly line: (text: string) => string;
  readonly item: (text: string) => string;
  readonly diff: (members: string, lines: readonly string[]) => string;
}

const plain: Style = {
  heading: (text) => `\n${onOneLine(text)}`,
  line: onOneLine,
  item: (text) => `  ${onOneLine(text)}`,
  diff: (members, lines) => [`  ${members}`, ...lines.map((line) => `    ${line}`.trimEnd())].join('\n'),
};

const markdown: Style = {
  heading: (text) => `\n### ${escapeMarkdown(text)}\n`,
  line: (text) => `${escapeMarkdown(text)}\n`,
  item: (text) => `- ${escapeMarkdown(text)}`,
  diff: (members, lines) => `\n${escapeMarkdown(members)}\n\n${fenced('diff', lines.join('\n'))}`,
};

/** Formats a plan. Markdown that is too long for GitHub loses its diffs, and lists the worst changes first. */
export function planText(plan: ShownPlan, isMarkdown: boolean): string {
  const whole = formatPlan(plan, isMarkdown);
  if (!isMarkdown || fitsSummary(whole)) return whole;

  const changes = plan.changes.map((change) => ({ ...change, diffs: [] }));
  changes.sort((a, b) => severity(b) - severity(a));
  const remarks = ['The diffs are too long for GitHub. Plan without --markdown to see them.', ...plan.remarks];
  return withinSummary(formatPlan({ ...plan, changes, remarks }, true));
}

function severity(change: ShownChange): number {
  if (!canRollOut(change)) return 2;
  return change.checks.some(({ isWarning }) => isWarning) ? 1 : 0;
}

function formatPlan(plan: ShownPlan, isMarkdown: boolean): string {
  const style = isMarkdown ? markdown : plain;
  const introduction = [
    `Members: ${plan.members.join(', ')}`,
    ...plan.remarks,
    ...plan.caveats,
    ...(plan.leftOut ?? []),
  ];
  const extras = plan.extras.map((extra) => extraText(extra, plan));
  const { unchanged = [] } = plan;
  const body = [
    ...introduction.map(style.line),
    ...plan.changes.flatMap((change) => changeLines(change, plan, style)),
    ...unchanged.flatMap((task) => listLines(`unchanged ${changeName(task)}`, findingLines(task), style)),
    ...listLines('Only in the cluster, and left as it is:', extras, style),
    ...listLines("This login can't compare secrets:", plan.uncompared, style),
    ...listLines('Left to do:', plan.left, style),
  ];

  // A pull request is read from the top, and a terminal from the bottom.
  const summary = summaryLine(plan);
  const checked = [...plan.changes, ...unchanged];
  const totals = [...untriedLines(checked), ...evidenceTotals(checked)];
  if (isMarkdown) return [`## ${summary}\n`, ...totals.map(style.line), ...body].join('\n');
  return [...body, '', ...totals.map(style.line), summary].join('\n');
}

function listLines(heading: string, items: readonly string[], style: Style): readonly string[] {
  return items.length === 0 ? [] : [style.heading(heading), ...items.map(style.item)];
}

function changeLines(change: ShownChange, plan: ShownPlan, style: Style): readonly string[] {
  const title = `${change.state} ${changeName(change)}${riskNote(change)}`;
  const findings = findingLines(change);
  const diffs = change.diffs.map(({ members, before, after }) => {
    const preposition = before === '' ? 'Missing on' : 'On';
    return style.diff(`${preposition} ${membersText(members, plan)}:`, diffLines(change, before, after));
  });

  return [style.heading(title), ...findings.map(style.item), ...diffs];
}

function extraText(extra: ShownPlan['extras'][number], plan: ShownPlan): string {
  const fate = extra.spared === null ? '--prune would delete it' : `--prune spares it: ${extra.spared}`;
  return `${changeName(extra)}, on ${membersText(extra.members, plan)} (${fate})`;
}

function membersText(members: readonly string[], plan: ShownPlan): string {
  const isEveryMember = members.length === plan.members.length && members.length > 1;
  return isEveryMember ? `all ${members.length} members` : members.join(', ');
}

/** Names the changes that were not tried on real data, in one line for each cause. */
function untriedLines(changes: readonly CheckedName[]): readonly string[] {
  const byReason = new Map<string, Set<CheckedName>>();
  for (const change of changes)
    for (const { cause, remedy } of change.checks.flatMap(({ skipped }) => skipped ?? [])) {
      const reason = `${cause}. ${remedy}`;
      const untried = byReason.get(reason) ?? new Set();
      byReason.set(reason, untried.add(change));
    }

  return Array.from(
    byReason,
    ([reason, untried]) => `Not tried on real data: ${namesOf([...untried])}, because ${reason}`,
  );
}

/** What follows a change's name if it is blocked or risky, with a leading space. Otherwise empty. */
export function riskNote(change: ShownChange): string {
  if (!canRollOut(change)) return ' (blocked)';
  return change.risk === null ? '' : ` (${effectOf(change)})`;
}

function evidenceTotals(checked: readonly CheckedName[]): readonly string[] {
  const alerts = checked.flatMap(({ checks }) => checks).filter(({ isShown }) => isShown !== undefined);
  const shown = alerts.filter(({ isShown }) => isShown).length;
  return alerts.length === 0 ? [] : [`Alerts: ${shown} shown to work, ${alerts.length - shown} not shown.`];
}

function findingLines({ checks }: CheckedName): readonly string[] {
  return checks.filter(({ result, isShown }) => result !== 'good' || isShown).map(checkText);
}

function checkText({ result, text, isWarning, isShown }: RolloutCheck): string {
  if (result === 'error') return `Error: ${text}`;
  if (isWarning === true) return `Warning: ${text}`;

  // Evidence has its own label.
  return isShown === undefined ? `Note: ${text}` : text;
}

function diffLines({ kind }: ShownChange, before: string, after: string): readonly string[] {
  if (before === after && kind === 'silence') return ["  It only gets the project's id."];
  if (before === after && kind === 'task') return ["  Only a secret, or a var's type or description, differs."];
  if (before === after) return ['  Only a secret differs, or the text around it.'];

  const withLineEnd = (text: string): string => (text === '' || text.endsWith('\n') ? text : `${text}\n`);
  const { hunks } = structuredPatch('', '', withLineEnd(before), withLineEnd(after), '', '', { context: 2 });
  if (hunks.length === 0) return ['  Only the last line break differs.'];
  return hunks.flatMap(({ lines }, index) => (index === 0 ? lines : [' …', ...lines]));
}

function summaryLine({ changes, left, uncompared, caveats, leftOut = [] }: ShownPlan): string {
  if (changes.length === 0 && left.length > 0) return 'Plan: nothing to apply. The steps under "Left to do" remain.';
  if (changes.length === 0 && uncompared.length + leftOut.length > 0) return 'No changes in what was compared.';
  if (changes.length === 0 && caveats.length > 0)
    return 'No changes. Some files were not compared, or are not in force.';
  if (changes.length === 0) return 'No changes. Every member has what the files define.';

  const count = (wanted: ShownChange['state']): number => changes.filter(({ state }) => state === wanted).length;
  const blocked = changes.filter((change) => !canRollOut(change)).length;
  const counts = `Plan: ${count('new')} to add, ${count('changed')} to change, ${count('removed')} to delete.`;
  return blocked === 0 ? counts : `${counts} ${blocked} blocked, so nothing can be applied.`;
}
