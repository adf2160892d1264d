/** Writes a plan for a terminal, or as Markdown for a pull request. It has no secrets. Has no side effects. */
import { structuredPatch } from 'diff';
import { onOneLine } from '../../../member/base/commands/terminal-text.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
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
import { Models, sharedFindings } from './plan-folding.ts';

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

/**
 * Formats a plan: the summary, the findings, and then the diffs. Markdown that is too long for GitHub loses its diffs, and lists the worst changes first.
 */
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
  const checked = [...plan.changes, ...unchanged];
  const summary = summaryLine(plan);
  const totals = [...untriedLines(checked), ...evidenceTotals(checked)];
  const sections = [
    ...findingSections(checked, style),
    ...diffSections(plan, style),
    ...listSection('Only in the cluster, and left as it is:', extras, style),
    ...listSection("This login can't compare secrets:", plan.uncompared, style),
    ...listSection('Left to do:', plan.left, style),
  ];
  const body = [
    ...[...totals, ...introduction].map(style.line),
    ...sections.flatMap(({ heading, lines }, at) =>
      heading === sections[at - 1]?.heading ? lines : [style.heading(heading), ...lines],
    ),
  ];

  if (isMarkdown) return [`## ${summary}\n`, ...body].join('\n');
  // A terminal shows the end, and the question whether to apply comes next.
  return [...(sections.length === 0 ? [] : [summary]), ...body, '', summary].join('\n');
}

interface Section {
  readonly heading: string;
  readonly lines: readonly string[];
}

function listSection(heading: string, items: readonly string[], style: Style): readonly Section[] {
  return items.length === 0 ? [] : [{ heading, lines: items.map(style.item) }];
}

function titleOf(one: ShownChange | CheckedName): string {
  return 'diffs' in one ? `${one.state} ${changeName(one)}${riskNote(one)}` : `unchanged ${changeName(one)}`;
}

/** The worst come first. A change that is risky or blocked is listed even if it has no finding. */
function findingSections(checked: readonly (ShownChange | CheckedName)[], style: Style): readonly Section[] {
  const isRisky = (one: ShownChange | CheckedName): boolean => 'diffs' in one && riskNote(one) !== '';
  const silent = checked.filter((one) => isRisky(one) && findingLines(one).length === 0);
  const groups = [...sharedFindings(checked, findingLines), ...silent.map((one) => ({ owners: [one], findings: [] }))];

  const ranked = groups.map(({ owners, findings }) => {
    const has = (label: string): boolean => findings.some((finding) => finding.startsWith(label));
    const rank = [has('Error: '), owners.every(isRisky), has('Warning: '), owners.some(isRisky), true].indexOf(true);
    return { rank, heading: owners.map(titleOf).join(', '), lines: findings.map(style.item) };
  });
  return ranked.sort((a, b) => a.rank - b.rank);
}

/** Changes with the same diffs share a section. */
function diffSections(plan: ShownPlan, style: Style): readonly Section[] {
  const shown = plan.changes
    .filter((change) => change.diffs.length > 0 || (findingLines(change).length === 0 && riskNote(change) === ''))
    .map((change) => {
      const diffs = change.diffs.map(({ members, before, after }) => {
        const place = `${before === '' ? 'Missing on' : 'On'} ${membersText(members, plan)}`;
        return { place, before, after, lines: diffLines(change, before, after) };
      });
      return { change, diffs };
    });
  const alike = grouped(shown, ({ diffs }) => JSON.stringify(diffs.map(({ place, lines }) => [place, lines])));

  const models = new Models();
  return Array.from(alike.values(), (all) => ({
    heading: all.map(({ change }) => titleOf(change)).join(', '),
    lines: all.slice(0, 1).flatMap(({ change, diffs }) =>
      diffs.map(({ place, before, after, lines }) => {
        // Only a text that is added or deleted is shown whole.
        const text = before === '' || after === '' ? before + after : undefined;
        const model = text === undefined ? undefined : models.closestTo(text);
        const rest = model && text !== undefined ? hunksOf(model.text, text, 0).flat() : lines;
        if (model && 2 * rest.length < lines.length)
          return style.diff(`${place}, and like ${model.name}${rest.length === 0 ? '.' : ' except for:'}`, rest);

        if (text !== undefined && diffs.length === 1) models.add({ name: changeName(change), text });
        return style.diff(`${place}:`, lines);
      }),
    ),
  }));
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

  const hunks = hunksOf(before, after, 2);
  if (hunks.length === 0) return ['  Only the last line break differs.'];
  return hunks.flatMap((lines, index) => (index === 0 ? lines : [' …', ...lines]));
}

function hunksOf(before: string, after: string, context: number): readonly (readonly string[])[] {
  const withLineEnd = (text: string): string => (text === '' || text.endsWith('\n') ? text : `${text}\n`);
  const { hunks } = structuredPatch('', '', withLineEnd(before), withLineEnd(after), '', '', { context });
  return hunks.map(({ lines }) => lines);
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
