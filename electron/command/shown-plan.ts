/** What `plan` and `apply` show of a plan. It has no secrets. Has no side effects. */
import { grouped } from '../../member/base/grouped.ts';
import { error, type Change } from '../deploy/change.ts';
import { asSent } from '../deploy/definition.ts';
import type { Plan } from '../deploy/plan.ts';
import { shownChange } from '../deploy/review.ts';
import type { SilencePlan } from '../deploy/silences/silence-plan.ts';
import type { ShownPlan } from './plan-text.ts';

export function shownPlan(plan: Plan, silences: SilencePlan): ShownPlan {
  const { members, changes, extras, remarks, left, uncompared, sideload } = plan;
  return {
    members: members.map(({ name }) => name),
    remarks,
    left: [...left, ...sideload.left],
    uncompared,
    caveats: [...silences.idle, ...sideload.unchecked],
    changes: [
      ...changes
        .map((change) => shownChange(withoutTemplateText(change)))
        .map(({ kind, id, topic, state, risk, diffs, checks }) => ({ kind, id, topic, state, risk, diffs, checks })),
      ...silenceChanges(silences),
    ],
    extras: [
      ...extras.map(({ held, ...extra }) => ({ ...extra, members: held.map(({ member }) => member) })),
      ...silences.extras.map(({ name, ...extra }) => ({ kind: 'silence' as const, id: name, topic: null, ...extra })),
    ],
  };
}

/** A task that is added or deleted is shown without its template's script, which may be that of a thousand others. */
function withoutTemplateText(change: Change): Change {
  const steps = change.steps.map((step) =>
    step.had === null || step.wanted === null ? { ...step, had: asSent(step.had), wanted: asSent(step.wanted) } : step,
  );
  return { ...change, steps };
}

function silenceChanges({ steps }: SilencePlan): ShownPlan['changes'] {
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
      checks: [...new Set(own.flatMap(({ refusal }) => refusal ?? []))].map(error),
    }),
  );
}
