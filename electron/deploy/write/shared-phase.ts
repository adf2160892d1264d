/** The part of a rollout that changes all members at once, because they share their tasks. */
import { changeName } from '../../contract/connections.ts';
import { nameOfStep, type Change, type Step } from '../change.ts';
import { isSameDefinition, isTask, type Definition } from '../definition.ts';
import type { ReachedMember } from '../server/reached-member.ts';
import type { KapacitorApi } from '../server/kapacitor-api.ts';
import { failureText, fetchDefinition, type Undone, type Writer } from './writer.ts';

export interface SharedPhase {
  /** What is sent: one write for each shared task and template, and the steps that can't wait for their member's turn. */
  readonly writes: readonly Step[];
  /** For each of those, the members' steps that it carries out. */
  readonly covered: ReadonlyMap<Step, readonly Step[]>;
  /** For each of those, the members that get it. */
  readonly reach: ReadonlyMap<Step, readonly string[]>;
  /** See `SharedWrite`. */
  readonly joining: readonly Step[];
}

/** A task that stays local changes together with its shared template, because it may not run with only one of the two. */
export function sharedPhase(changes: readonly Change[]): SharedPhase {
  const templates = new Map(
    changes.flatMap(({ kind, id, shared }) => (kind === 'template' && shared ? [[id, shared]] : [])),
  );
  const isTied = ({ member, had, wanted }: Step): boolean =>
    [had, wanted].some((one) => isTask(one) && templates.get(one['template-id'])?.members.includes(member) === true);
  const [covered, reach] = [new Map<Step, readonly Step[]>(), new Map<Step, readonly string[]>()];
  for (const { shared, steps } of changes) {
    const own = steps.filter(({ member }) => shared?.members.includes(member) === true);
    const joining = shared?.joining ?? [];
    if (shared !== undefined) {
      covered.set(
        shared.step,
        own.filter((step) => !joining.includes(step)),
      );
      reach.set(
        shared.step,
        shared.members.filter((name) => joining.every(({ member }) => member !== name)),
      );
    }
    for (const step of [...joining, ...steps.filter((one) => !own.includes(one) && isTied(one))]) {
      covered.set(step, [step]);
      reach.set(step, [step.member]);
    }
  }
  return {
    writes: [...covered.keys()],
    covered,
    reach,
    joining: changes.flatMap(({ shared }) => shared?.joining ?? []),
  };
}

/**
 * Takes the writes back. Any member that shares a task can do that, because the one that got the write may have failed
 * since. The tasks that were local become so again first, because deleting a shared task spares only those.
 */
export async function undoShared(
  { joining, reach }: SharedPhase,
  writer: Writer,
  apiOf: (member: string) => KapacitorApi,
  silent: readonly string[],
): Promise<Undone> {
  const first = await writer.undo({ steps: joining });
  const unsafe = new Set([...first.stuck, ...first.kept].map((step) => nameOfStep(step).id));
  const rest = writer.steps.filter((step) => !joining.includes(step));
  const spared = rest.filter((step) => step.had === null && isTask(step.wanted) && unsafe.has(step.wanted.id));
  const second = await writer.undo({
    steps: rest.filter((step) => !spared.includes(step)),
    apiOf: (step) =>
      apiOf([step.member, ...(reach.get(step) ?? [])].find((name) => !silent.includes(name)) ?? step.member),
  });
  return {
    kept: [...first.kept, ...second.kept],
    stuck: [...first.stuck, ...spared, ...second.stuck],
    errors: [...first.errors, ...second.errors],
  };
}

/** A member that has missed 2,000 saves needs about half of this to catch up. */
const arrivalLimitMs = 60_000;
const lookEveryMs = 250;

interface Waiting {
  readonly now: () => number;
  readonly wait: (ms: number) => Promise<void>;
  readonly isCancelled: () => boolean;
}

/** Waits until the member has these versions. Returns why it has not, or null. */
export async function awaitArrival(
  { name, api }: ReachedMember,
  versions: readonly { readonly step: Step; readonly stored: Definition | null }[],
  { now, wait, isCancelled }: Waiting,
): Promise<string | null> {
  for (const { step, stored } of versions)
    for (const deadline = now() + arrivalLimitMs; !isCancelled(); await wait(lookEveryMs)) {
      const held = await fetchDefinition(api, nameOfStep(step));
      if (held.ok && isSameDefinition(held.value, stored)) break;
      const cause = held.ok ? '' : `: ${failureText(held.error)}`;
      if (now() >= deadline)
        return `${name} has not got the change of the ${changeName(nameOfStep(step))} within ${arrivalLimitMs / 1_000} s${cause}.`;
    }
  return null;
}
