/** What `plan` and `apply` show of a plan. It has no secrets. Has no side effects. */
import { grouped } from '../../member/base/grouped.ts';
import { ruleNameOf, withRuleNames } from '../../member/base/rule-name.ts';
import { onOneLine } from '../../member/base/terminal-text.ts';
import { errorCheck, type Change } from '../deploy/change.ts';
import { asSent, isTask } from '../deploy/definition.ts';
import type { Plan } from '../deploy/plan.ts';
import { shownChange } from '../deploy/review.ts';
import type { SilencePlan, SilenceStep } from '../deploy/silences/silence-plan.ts';
import { everythingIn, lastingText } from '../deploy/silences/silence-reach.ts';
import type { WindowChecks } from '../deploy/silences/window-checks.ts';
import type { ShownPlan } from './plan-text.ts';

export function shownPlan(plan: Plan, silences: SilencePlan, windows: WindowChecks): ShownPlan {
  const ofUnchanged = [...windows]
    .filter(([name]) => !silences.steps.some((step) => step.name === name))
    .flatMap(([name, checks]) =>
      checks.filter(({ isWarning }) => isWarning).map(({ text }) => `silence ${name}: ${text}`),
    );
  const warnings = [...silences.warnings, ...ofUnchanged].map((text) => `Warning: ${text}`);
  const { members, changes, extras, remarks, left, uncompared, sideload } = plan;
  return {
    members: members.map(({ name }) => name),
    remarks: [...new Set(silences.steps.flatMap(wideSilence)), ...warnings, ...remarks],
    left: [...left, ...sideload.left],
    uncompared,
    caveats: [...silences.idle, ...sideload.unchecked],
    changes: [...shownChanges(changes), ...silenceChanges(silences, windows)],
    extras: [
      ...extras.map(({ held, ...extra }) => ({ ...extra, members: held.map(({ member }) => member) })),
      ...silences.extras.map(({ name, ...extra }) => ({ kind: 'silence' as const, id: name, topic: null, ...extra })),
    ],
  };
}

/** Returns a function that puts the names of Chronograf's rules into a text, in place of their IDs. */
export function ruleNamer({ members, changes }: Pick<Plan, 'members' | 'changes'>): (text: string) => string {
  const tasks = [...members.flatMap(({ before }) => before.tasks), ...changes.map(({ own }) => own).filter(isTask)];
  const names = new Map(tasks.map(({ id, script }) => [id, onOneLine(ruleNameOf(id, script))]));
  return (text) => withRuleNames(text, (id) => names.get(id));
}

/** The plan for people. A title keeps the ID, because files and `prune` go by it, and so do the paths in findings. */
export function withNames(plan: ShownPlan, named: (text: string) => string): ShownPlan {
  const titled = <T extends { readonly id: string }>(one: T): T =>
    named(one.id) === one.id ? one : { ...one, id: `${named(one.id)} (${one.id})` };
  const changes = plan.changes.map((change) => ({
    ...titled(change),
    checks: change.checks.map((check) => (check.of === 'merge' ? { ...check, text: named(check.text) } : check)),
  }));
  return { ...plan, changes, extras: plan.extras.map(titled) };
}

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
  return Array.from(
    grouped(steps, ({ name }) => name),
    ([id, own]) => ({
      kind: 'silence',
      id,
      topic: null,
      state: own.every(({ before }) => before === '')
        ? 'new'
        : own.every(({ after }) => after === '')
          ? 'removed'
          : 'changed',
      risk: null,
      diffs: own.map(({ members, before, after }) => ({ members: [...members], before, after, commands: [] })),
      checks: [
        ...[...new Set(own.flatMap(({ refusal }) => refusal ?? []))].map(errorCheck),
        ...[...new Set(own.flatMap(silenceLength))].map((text) => ({ of: 'file', result: 'note', text }) as const),
        ...(windows.get(id) ?? []),
      ],
    }),
  );
}

function silenceLength({ had: [had], wanted }: SilenceStep): readonly string[] {
  if (wanted === null) return [];
  const [before, after] = [lastingText(had ?? wanted), lastingText(wanted)];
  return [`It holds alerts back ${after}${before === after ? '' : `, instead of ${before}`}.`];
}

function wideSilence({ name, wanted }: SilenceStep): readonly string[] {
  const all = wanted === null ? undefined : everythingIn(wanted.match);
  return wanted === null || all === undefined ? [] : [`The silence ${name} holds back ${all}, ${lastingText(wanted)}.`];
}
