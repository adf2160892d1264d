/** The part of a rollout that changes all members at once, because they share their tasks. */
import type { ApiClient } from '../../../member/api/client.ts';
import { changeName, type DefinitionName } from '../../contract/connections.ts';
import { nameOfStep, type Change, type Step } from '../change.ts';
import { isSameDefinition, isTask, type Definition } from '../definition.ts';
import type { ReachedMember } from '../server/reached-member.ts';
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

/** Picks from the changes what is written for all members at once. */
export function sharedPhase(changes: readonly Change[]): SharedPhase {
  const sharersByTemplate = new Map<string, readonly string[]>();
  for (const { kind, id, shared } of changes) {
    if (kind === 'template' && shared !== undefined) sharersByTemplate.set(id, shared.members);
  }

  // A task that stays local changes together with its shared template, because it may not run with only one of the two.
  const usesSharedTemplate = ({ member, had, wanted }: Step): boolean =>
    [had, wanted].filter(isTask).some((task) => sharersByTemplate.get(task['template-id'])?.includes(member));

  const covered = new Map<Step, readonly Step[]>();
  const reach = new Map<Step, readonly string[]>();

  for (const { shared, steps } of changes) {
    const { members: sharers = [], joining = [] } = shared ?? {};

    if (shared !== undefined) {
      const replacedSteps = steps.filter((step) => sharers.includes(step.member) && !joining.includes(step));
      const receivers = sharers.filter((name) => joining.every(({ member }) => member !== name));
      covered.set(shared.step, replacedSteps);
      reach.set(shared.step, receivers);
    }

    const tied = steps.filter((step) => !sharers.includes(step.member) && usesSharedTemplate(step));
    for (const step of [...joining, ...tied]) {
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
  clientNamed: (member: string) => ApiClient,
  silent: readonly string[],
): Promise<Undone> {
  const local = await writer.undo({ steps: joining });

  const stillShared = new Set([...local.stuck, ...local.kept].map((step) => nameOfStep(step).id));
  const rest = writer.steps.filter((step) => !joining.includes(step));
  const spared = rest.filter(({ had, wanted }) => had === null && isTask(wanted) && stillShared.has(wanted.id));

  const clientFor = (step: Step): ApiClient => {
    const candidates = [step.member, ...(reach.get(step) ?? [])];
    const responding = candidates.find((name) => !silent.includes(name));
    return clientNamed(responding ?? step.member);
  };
  const shared = await writer.undo({ steps: rest.filter((step) => !spared.includes(step)), clientFor });

  return {
    kept: [...local.kept, ...shared.kept],
    unread: [...local.unread, ...shared.unread],
    stuck: [...local.stuck, ...spared, ...shared.stuck],
    errors: [...local.errors, ...shared.errors],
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
  versions: readonly { readonly name: DefinitionName; readonly stored: Definition | null }[],
  { now, wait, isCancelled }: Waiting,
): Promise<string | null> {
  for (const { name: definitionName, stored } of versions) {
    const deadline = now() + arrivalLimitMs;

    while (!isCancelled()) {
      const current = await fetchDefinition(api, definitionName);
      if (current.ok && isSameDefinition(current.value, stored)) break;

      if (now() >= deadline) {
        const cause = current.ok ? '' : `: ${failureText(current.error)}`;
        return `${name} has not got the change of the ${changeName(definitionName)} within ${arrivalLimitMs / 1_000} s${cause}.`;
      }

      await wait(lookEveryMs);
    }
  }

  return null;
}
