/** Puts a handler into the scripts of a plan (rule D13). */
import { Dice } from '../dice.ts';
import type { Delivery } from '../sim-receiver.ts';
import { drawFleetPlan } from './fleet.ts';
import { storm, type Plan } from './plan.ts';

export interface ScriptHandlers {
  /** The members that have `share-script-handlers`. */
  readonly sharing: readonly number[];
  /** A member that has the option from its next start on, as after an upgrade. */
  readonly upgraded?: number;
  /** The members whose scripts have the handler. The good member is among them. */
  readonly on: readonly number[];
  /** Whether the scripts have a `.topic()` too. */
  readonly hasTopic: boolean;
  /** An edit of every task on one member. It shifts the number of the alert node, or replaces the handler. */
  readonly edit: { readonly at: number; readonly member: number; readonly of: 'nodes' | 'handler' } | null;
}

/** What the judge calls the handler in the scripts. */
export const scriptHandler = 'script/post';

const draws = ['shared', 'unshared', 'option-on-some', 'handler-on-some', 'edited'] as const;

/** From this seed on, two draws play what the option's default means for an upgrade, and for a standalone member. */
export const firstDefaultSeed = 2_000_000;

/** Fifteen seeds in a row have each draw at each fault level. */
export function drawScriptPlan(seed: number): Plan {
  const plan = drawClusterPlan(seed);
  if (seed < firstDefaultSeed) return plan;

  const draw = draws[seed % draws.length];
  if (draw === 'unshared') return asStandalone(plan, seed);
  return draw === 'option-on-some' ? withUpgrade(plan) : plan;
}

/** A standalone member with the option must tell what one without it tells. */
function asStandalone(plan: Plan, seed: number): Plan {
  const scripts = { sharing: [0], on: [0], hasTopic: seed % 2 === 0, edit: null };
  return { ...plan, scripts, members: [0], good: 0, faults: [], timeouts: [], isStarved: false };
}

/** The first member that restarts has lacked the option until then. */
function withUpgrade(plan: Plan): Plan {
  const { members, good, faults, scripts } = plan;
  const restart = faults.find(({ kind, member }) => member !== good && (kind === 'stop' || kind === 'crash'));
  if (restart === undefined || scripts === undefined) return plan;

  const sharing = members.filter((member) => member !== restart.member);
  return { ...plan, scripts: { ...scripts, sharing, upgraded: restart.member } };
}

function drawClusterPlan(seed: number): Plan {
  const plan = drawFleetPlan(seed);
  const { members, good, faultLevel } = plan;
  // A machine that runs such scripts before it is added sends for itself. Like a pod that is cut off, that is among the worst faults.
  const faults = plan.faults.map((one) =>
    one.disk === 'installed' && faultLevel !== 'any-fault' ? { ...one, disk: 'empty' as const } : one,
  );
  const dice = new Dice(seed + 29 * 2 ** 24);
  const draw = draws[seed % draws.length];
  const other = dice.pick(members.filter((member) => member !== good));
  const rest = members.filter((member) => member !== other);
  const edit = { at: dice.between(storm.from, storm.to), member: other, of: dice.pick(['nodes', 'handler'] as const) };
  const scripts: ScriptHandlers = {
    sharing: draw === 'unshared' ? [] : draw === 'option-on-some' ? rest : members,
    on: draw === 'handler-on-some' ? rest : members,
    hasTopic: draw === 'unshared' || dice.chance(0.4),
    edit: draw === 'edited' ? edit : null,
  };
  return {
    ...plan,
    scripts,
    // Each task has its own script topic, so two tasks share no ID there.
    tasks: plan.tasks.filter((task) => !task.startsWith('twin')),
    taskTopic: 'alerts',
    quietTopic: 'alerts',
    hasAggregate: false,
    hasGroup: false,
    // Without the option, nobody stands in for the good member.
    faults: draw === 'unshared' && faultLevel === 'any-fault' ? faults.filter(({ member }) => member !== good) : faults,
  };
}

/** The script as this member has it in this second. `script` ends with its alert node's `.topic()`. */
export function withHandler(
  script: string,
  { on, hasTopic, edit }: ScriptHandlers,
  member: number,
  second: number,
): string {
  const edited = edit?.member === member && second >= edit.at ? edit.of : null;
  const bare = hasTopic ? script : script.replace(/\.topic\('\w+'\)$/, '');
  const shifted = edited === 'nodes' ? bare.replace('|alert()', '|default()|alert()') : bare;
  if (!on.includes(member)) return shifted;
  return shifted + (edited === 'handler' ? `.tcp('other:1')` : `.post('http://pager')`);
}

/** The members that share speak with one voice. If none does, the good member's own handler is judged. */
export function isJudgedScript({ handler, member }: Delivery, { scripts, good }: Plan): boolean {
  if (!handler.endsWith('/post-0')) return false;
  return scripts?.sharing.length === 0 ? member === `m${good}` : handler.startsWith('script:');
}
