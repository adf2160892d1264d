/** What `plan` and `apply` show of a plan. It has no secrets. Has no side effects. */
import { grouped } from '../../../member/base/values/grouped.ts';
import { ruleNameOf, withRuleNames } from '../../../member/base/rules/rule-name.ts';
import { onOneLine } from '../../../member/base/commands/terminal-text.ts';
import { errorCheck, type Change } from '../../deploy/change.ts';
import { asSent, isTask } from '../../deploy/definition.ts';
import type { Plan } from '../../deploy/plan.ts';
import { shownChange } from '../../deploy/review.ts';
import { uncomparedEntries } from '../../deploy/server/unreadable.ts';
import type { SilencePlan, SilenceStep } from '../../deploy/silences/silence-plan.ts';
import { everythingIn, lastingText } from '../../deploy/silences/silence-reach.ts';
import type { WindowChecks } from '../../deploy/silences/window-checks.ts';
import type { ShownPlan } from './plan-text.ts';

/** Combines the plans for definitions and for silences into the one plan that the user sees. */
export function shownPlan(plan: Plan, silences: SilencePlan, windows: WindowChecks): ShownPlan {
  const warnings = [...silences.warnings, ...unchangedSilenceWarnings(silences, windows)].map(
    (text) => `Warning: ${text}`,
  );
  const { members, changes, extras, remarks, left, uncompared, sideload } = plan;
  const leftOut = uncomparedEntries(members);

  return {
    members: members.map(({ name }) => name),
    remarks: [...new Set(silences.steps.flatMap(wideSilence)), ...warnings, ...remarks],
    left: [...left, ...sideload.left],
    uncompared,
    caveats: [...silences.idle, ...sideload.unchecked],
    ...(leftOut.length > 0 && { leftOut }),
    changes: [...shownChanges(changes), ...silenceChanges(silences, windows)],
    unchanged: plan.unchanged,
    extras: [
      ...extras.map(({ held, ...extra }) => ({ ...extra, members: held.map(({ member }) => member) })),
      ...silences.extras.map(({ name, ...extra }) => ({ kind: 'silence' as const, id: name, topic: null, ...extra })),
    ],
  };
}

/** The warnings about silences that don't change. The others are shown with their changes. */
function unchangedSilenceWarnings({ steps }: SilencePlan, windows: WindowChecks): readonly string[] {
  const warnings: string[] = [];

  for (const [name, checks] of windows) {
    if (steps.some((step) => step.name === name)) continue;
    for (const { isWarning, text } of checks) if (isWarning) warnings.push(`silence ${name}: ${text}`);
  }
  return warnings;
}

/** Where the rules' names come from: the tasks that the members have, and those that they will get. */
interface KnownScripts {
  readonly members: readonly Pick<Plan['members'][number], 'before'>[];
  readonly changes: readonly Change[];
}

/** Returns a function that puts the names of Chronograf's rules into a text, in place of their IDs. */
export function ruleNamer({ members, changes }: KnownScripts): (text: string) => string {
  const deployed = members.flatMap(({ before }) => before.tasks);
  const planned = changes.map((change) => change.authored).filter(isTask);
  const tasks = [...deployed, ...planned];
  const names = new Map(tasks.map(({ id, script }) => [id, onOneLine(ruleNameOf(id, script))]));

  return (text) => withRuleNames(text, (id) => names.get(id));
}

/** Adds the rules' names to a plan. A title keeps the ID, because files, `prune` and the paths in findings go by it. */
export function withNames(plan: ShownPlan, named: (text: string) => string): ShownPlan {
  const titled = <T extends { readonly id: string }>(item: T): T =>
    named(item.id) === item.id ? item : { ...item, id: `${named(item.id)} (${item.id})` };

  const changes = plan.changes.map((change) => ({
    ...titled(change),
    checks: change.checks.map((check) => (check.of === 'merge' ? { ...check, text: named(check.text) } : check)),
  }));
  return { ...plan, changes, unchanged: plan.unchanged?.map(titled), extras: plan.extras.map(titled) };
}

/** Reduces changes to what is shown of them: their names, diffs and checks, without secrets. */
export function shownChanges(changes: readonly Change[]): ShownPlan['changes'] {
  return changes
    .map((change) => shownChange(withoutTemplateText(change)))
    .map(({ kind, id, topic, state, risk, diffs, checks }) => ({ kind, id, topic, state, risk, diffs, checks }));
}

/** A task that is added or deleted is shown without its template's script, which may be that of a thousand others. */
function withoutTemplateText(change: Change): Change {
  const steps = change.steps.map((step) =>
    step.had === null || step.wanted === null ? { ...step, had: asSent(step.had), wanted: asSent(step.wanted) } : step,
  );
  return { ...change, steps };
}

function silenceChanges({ steps }: SilencePlan, windows: WindowChecks): ShownPlan['changes'] {
  const stepsByName = grouped(steps, ({ name }) => name);
  return Array.from(stepsByName, ([name, silenceSteps]) => silenceChange(name, silenceSteps, windows));
}

/** Shows the steps that one silence needs on different members as one change. */
function silenceChange(id: string, steps: readonly SilenceStep[], windows: WindowChecks): ShownPlan['changes'][number] {
  const refusals = new Set(steps.flatMap(({ refusal }) => refusal ?? []));
  const lengths = new Set(steps.flatMap(silenceLength));
  const notes = [...lengths].map((text) => ({ of: 'file', result: 'note', text }) as const);

  return {
    kind: 'silence',
    id,
    topic: null,
    state: silenceState(steps),
    risk: null,
    diffs: steps.map(({ members, before, after }) => ({ members: [...members], before, after, commands: [] })),
    checks: [...[...refusals].map(errorCheck), ...notes, ...(windows.get(id) ?? [])],
  };
}

function silenceState(steps: readonly SilenceStep[]): 'new' | 'removed' | 'changed' {
  if (steps.every(({ before }) => before === '')) return 'new';
  if (steps.every(({ after }) => after === '')) return 'removed';
  return 'changed';
}

function silenceLength({ had: [had], wanted }: SilenceStep): readonly string[] {
  if (wanted === null) return [];

  const before = lastingText(had ?? wanted);
  const after = lastingText(wanted);
  if (before === after) return [`It holds alerts back ${after}.`];
  return [`It holds alerts back ${after}, instead of ${before}.`];
}

/** A remark about a silence that matches everything in some scope. None for a narrower one. */
function wideSilence({ name, wanted }: SilenceStep): readonly string[] {
  if (wanted === null) return [];

  const scope = everythingIn(wanted.match);
  return scope === undefined ? [] : [`The silence ${name} holds back ${scope}, ${lastingText(wanted)}.`];
}
