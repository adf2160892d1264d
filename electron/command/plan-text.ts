/** Writes a plan for a terminal, or as Markdown for a pull request. It has no secrets. Has no side effects. */
import { structuredPatch } from 'diff';
import {
  canRollOut,
  changeName,
  effectOf,
  namesOf,
  type RolloutChange,
  type ShownName,
} from '../contract/connections.ts';
import { escaped, fenced, fitsSummary, withinSummary } from './markdown.ts';

export interface ShownPlan {
  readonly members: readonly string[];
  readonly remarks: readonly string[];
  /** How the cluster will still differ from the files afterwards. */
  readonly left: readonly string[];
  readonly uncompared: readonly string[];
  /** The files of which it is unknown whether they are in force, or that are rightly not. */
  readonly caveats: readonly string[];
  readonly changes: readonly (ShownName & Pick<RolloutChange, 'state' | 'risk' | 'diffs' | 'checks'>)[];
  /** `spared` says why `--prune` leaves it alone, and is null if it doesn't. */
  readonly extras: readonly (ShownName & {
    readonly members: readonly string[];
    readonly spared: string | null;
  })[];
}

type ShownChange = ShownPlan['changes'][number];

interface Style {
  readonly heading: (text: string) => string;
  readonly line: (text: string) => string;
  readonly item: (text: string) => string;
  readonly diff: (members: string, lines: readonly string[]) => string;
}

const plain: Style = {
  heading: (text) => `\n${text}`,
  line: (text) => text,
  item: (text) => `  ${text}`,
  diff: (members, lines) => [`  ${members}`, ...lines.map((line) => `    ${line}`.trimEnd())].join('\n'),
};

const markdown: Style = {
  heading: (text) => `\n### ${escaped(text)}\n`,
  line: (text) => `${escaped(text)}\n`,
  item: (text) => `- ${escaped(text)}`,
  diff: (members, lines) => `\n${escaped(members)}\n\n${fenced('diff', lines.join('\n'))}`,
};

export function planText(plan: ShownPlan, isMarkdown: boolean): string {
  const whole = textOf(plan, isMarkdown);
  if (!isMarkdown || fitsSummary(whole)) return whole;
  const weightOf = (change: ShownChange): number =>
    canRollOut(change) ? Number(change.checks.some(({ isWarning }) => isWarning)) : 2;
  const changes = plan.changes.map((change) => ({ ...change, diffs: [] })).sort((a, b) => weightOf(b) - weightOf(a));
  const remarks = ['The diffs are too long for GitHub. Plan without --markdown to see them.', ...plan.remarks];
  return withinSummary(textOf({ ...plan, changes, remarks }, true));
}

function textOf(plan: ShownPlan, isMarkdown: boolean): string {
  const style = isMarkdown ? markdown : plain;
  const { members, remarks, changes, extras, left, uncompared } = plan;
  const where = (some: readonly string[]): string =>
    some.length === members.length && some.length > 1 ? `all ${some.length} members` : some.join(', ');
  const changeLines = (change: ShownChange): readonly string[] => [
    style.heading(titleOf(change)),
    ...change.checks.filter(({ result }) => result !== 'good').map((check) => style.item(checkText(check))),
    ...change.diffs.map(({ members: some, before, after }) =>
      style.diff(`${before === '' ? 'Missing on' : 'On'} ${where(some)}:`, diffLines(change, before, after)),
    ),
  ];
  const extraLines = extras.map((extra) => {
    const fate = extra.spared === null ? '--prune would delete it' : `--prune spares it: ${extra.spared}`;
    return style.item(`${changeName(extra)}, on ${where(extra.members)} (${fate})`);
  });
  const [summary, untried] = [summaryOf(plan), untriedLines(changes)];
  return [
    ...(isMarkdown ? [`## ${summary}\n`, ...untried.map(style.line)] : []),
    ...[`Members: ${members.join(', ')}`, ...remarks, ...plan.caveats].map(style.line),
    ...changes.flatMap(changeLines),
    ...(extras.length === 0 ? [] : [style.heading('Only in the cluster, and left as it is:'), ...extraLines]),
    ...(uncompared.length === 0
      ? []
      : [style.heading("This login can't compare secrets:"), ...uncompared.map(style.item)]),
    ...(left.length === 0 ? [] : [style.heading('Left to do:'), ...left.map(style.item)]),
    ...(isMarkdown ? [] : ['', ...untried, summary]),
  ].join('\n');
}

/** One line for each cause. */
function untriedLines(changes: readonly ShownChange[]): readonly string[] {
  const byReason = new Map<string, ShownChange[]>();
  for (const change of changes)
    for (const { cause, remedy } of change.checks.flatMap(({ skipped }) => skipped ?? [])) {
      const reason = `${cause}. ${remedy}`;
      byReason.set(reason, [...(byReason.get(reason) ?? []), change]);
    }
  return Array.from(byReason, ([reason, own]) => `Not tried on real data: ${namesOf(own)}, because ${reason}`);
}

function titleOf(change: ShownChange): string {
  const effect = !canRollOut(change) ? ' (blocked)' : change.risk === null ? '' : ` (${effectOf(change)})`;
  return `${change.state} ${changeName(change)}${effect}`;
}

function checkText({ result, text, isWarning }: ShownChange['checks'][number]): string {
  return `${result === 'error' ? 'Error' : isWarning === true ? 'Warning' : 'Note'}: ${text}`;
}

function diffLines({ kind }: ShownChange, before: string, after: string): readonly string[] {
  if (before === after && kind === 'silence') return ["  It only gets the project's id."];
  if (before === after)
    return [kind === 'task' ? "  Only a secret, or a var's type or description, differs." : '  Only a secret differs.'];
  const ended = (text: string): string => (text === '' || text.endsWith('\n') ? text : `${text}\n`);
  const { hunks } = structuredPatch('', '', ended(before), ended(after), '', '', { context: 2 });
  if (hunks.length === 0) return ['  Only the last line break differs.'];
  return hunks.flatMap(({ lines }, index) => (index === 0 ? lines : [' …', ...lines]));
}

function summaryOf({ changes, left, uncompared, caveats }: ShownPlan): string {
  if (changes.length === 0 && left.length > 0) return 'Plan: nothing to apply. The steps under "Left to do" remain.';
  if (changes.length === 0 && uncompared.length > 0) return 'No changes in what was compared.';
  if (changes.length === 0 && caveats.length > 0)
    return 'No changes. Some files were not compared, or are not in force.';
  if (changes.length === 0) return 'No changes. Every member has what the files define.';
  const count = (wanted: ShownChange['state']): number => changes.filter(({ state }) => state === wanted).length;
  const blocked = changes.filter((change) => !canRollOut(change)).length;
  const counts = `Plan: ${count('new')} to add, ${count('changed')} to change, ${count('removed')} to delete.`;
  return blocked === 0 ? counts : `${counts} ${blocked} blocked, so nothing can be applied.`;
}
