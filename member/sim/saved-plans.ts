/**
 * A failure must outlive its seed, which means another run as soon as the draws change. So a failing plan is shrunk and
 * saved in `testdata/plans`, where `saved-plans.system.test.ts` plays it.
 */
import { judgePlan } from './oracle/judge.ts';
import { planCuts, type Plan } from './oracle/plan.ts';
import { runPlan } from './random-run.ts';
import { runPlanCuts, type RunPlan } from './run-plan.ts';

export type AnyPlan =
  | { readonly kind: 'plain'; readonly plan: RunPlan }
  | { readonly kind: 'oracle'; readonly plan: Plan };

/** `about` says which fault the plan has shown. */
export type SavedPlan = AnyPlan & { readonly about: string };

/** A cut changes the small delays too, so a smaller plan gets this many rounds to fail again. */
const roundsPerCut = 3;

/** The same plan, this many rounds after its own. */
export function inRound<One extends AnyPlan>(saved: One, later: number): One {
  return { ...saved, plan: { ...saved.plan, round: (saved.plan.round ?? 0) + later } };
}

/** Plays the plan. Only a plain run has a trace. */
export async function violationsOf(saved: AnyPlan, onTrace?: (line: string) => void): Promise<readonly string[]> {
  if (saved.kind === 'oracle') return (await judgePlan(saved.plan)).violations;
  const { violations } = await runPlan(saved.plan, onTrace);
  return violations.map(({ invariant, atMs, text }) => `invariant ${invariant} at ${atMs} ms: ${text}`);
}

/** Leaves out whatever this violation doesn't need. `isOver` ends the search early. */
export async function shrink(saved: AnyPlan, violation: string, isOver: () => boolean): Promise<AnyPlan> {
  const fails = async (smaller: AnyPlan, later: number): Promise<boolean> =>
    (await violationsOf(inRound(smaller, later))).some((other) => sortOf(other) === sortOf(violation));
  async function cutDown<One extends RunPlan | Plan>(
    given: One,
    cuts: (current: () => One) => Iterable<Partial<One>>,
    wrap: (plan: One) => AnyPlan,
  ): Promise<AnyPlan> {
    let plan = given;
    for (const cut of cuts(() => plan)) {
      const smaller = { ...plan, ...cut };
      if (isOver()) break;
      if (textOf(smaller) === textOf(plan)) continue;
      let later = 0;
      while (later < roundsPerCut && !(await fails(wrap(smaller), later))) later++;
      if (later < roundsPerCut) plan = { ...smaller, round: (smaller.round ?? 0) + later };
    }
    return wrap(plan);
  }
  return saved.kind === 'plain'
    ? cutDown(saved.plan, runPlanCuts, (plan) => ({ kind: 'plain', plan }))
    : cutDown(saved.plan, planCuts, (plan) => ({ kind: 'oracle', plan }));
}

/** The first words of a violation, without its numbers, levels and details. */
function sortOf(violation: string): string {
  const words = violation.match(/(?<=^| )[a-z]+(?=[ ,]|$)/gm) ?? [];
  return words.slice(0, 7).join(' ');
}

function textOf(value: unknown): string {
  return JSON.stringify(value, (_key, one: unknown) => (one instanceof Map ? [...one] : one));
}

/** JSON with a line for each field of the plan, and for each entry of its long lists. */
export function formatPlan({ about, kind, plan }: SavedPlan): string {
  const fields = Object.entries(plan).flatMap(([name, value]: [string, unknown]) => {
    if (value === undefined) return [];

    const entries = Array.isArray(value) && name !== 'points' && typeof value[0] === 'object' ? value : undefined;
    const text =
      entries === undefined ? textOf(value) : `[\n${entries.map((one) => `      ${textOf(one)}`).join(',\n')}\n    ]`;
    return `    "${name}": ${text}`;
  });
  return `{\n  "about": ${textOf(about)},\n  "kind": "${kind}",\n  "plan": {\n${fields.join(',\n')}\n  }\n}\n`;
}

/** Only for files that `formatPlan` has written, so their contents are not checked. */
export function parsePlan(text: string): SavedPlan {
  const revive = (key: string, value: unknown): unknown =>
    key === 'actions' && Array.isArray(value) ? new Map(value) : value;
  return JSON.parse(text, revive) as SavedPlan;
}
