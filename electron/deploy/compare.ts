/**
 * The one comparison: what a source wants, what each member has, and a policy give the steps. The policies are
 * `folder/project-changes.ts` (the files win), `lab/merge.ts` (edits are merged) and `write/copy.ts` (nothing is lost).
 * This module has no side effects.
 */
import type { Result } from '../../member/base/result.ts';
import { isSameName, type DefinitionName } from '../contract/connections.ts';
import { errorCheck, type Change, type Member, type Step } from './change.ts';
import {
  isSameDefinition,
  isTask,
  keyOfName,
  flattenDefinitions,
  findDefinition,
  nameOfDefinition,
  type Definition,
} from './definition.ts';
import type { Definitions } from './server/definitions.ts';
import { withTemplates } from './templates.ts';

export interface Wanted {
  readonly name: DefinitionName;
  /** The source's version. Null if the source wants it deleted. */
  readonly own: Definition | null;
}

/** A member, and its version of one definition. */
export interface MemberVersion<M = Member> {
  readonly member: M;
  readonly had: Definition | null;
}

/** Says why a change is blocked. `where` names the members. */
export type Conflict = (where: string) => string;

export interface Policy<W, M = Member> {
  /** What the member should have. To leave it alone, return `had`. */
  readonly resolve: (
    wanted: W,
    place: MemberVersion<M>,
    all: readonly MemberVersion<M>[],
  ) => Result<Definition | null, Conflict>;
  /** Adds what the user should know. It also gets a change without steps, which is dropped unless it has a check. */
  readonly explain?: (
    change: Change,
    wanted: W,
    all: readonly MemberVersion<M>[],
    conflicts: readonly Conflict[],
  ) => Change;
  /** Whether a task that no longer matches its template is defined again. Otherwise it blocks the template's change. */
  readonly repairs: boolean;
}

export function compare<W extends Wanted, M extends Member>(
  all: readonly W[],
  members: readonly M[],
  policy: Policy<W, M>,
): readonly Change[] {
  const indexed = members.map((member) => ({
    member,
    held: new Map(flattenDefinitions(member.before).map((one) => [keyOfName(nameOfDefinition(one)), one])),
  }));
  const changes = all.flatMap((wanted) => {
    const places = indexed.map(({ member, held }) => ({ member, had: held.get(keyOfName(wanted.name)) ?? null }));
    return compareDefinition(wanted, places, policy) ?? [];
  });
  return withTemplates(changes, members, policy.repairs);
}

/** Compares one definition. Null if there is nothing to do. */
export function compareDefinition<W extends Wanted, M extends Member>(
  wanted: W,
  places: readonly MemberVersion<M>[],
  { resolve, explain, repairs }: Policy<W, M>,
): Change | null {
  const { name, own } = wanted;
  const steps: Step[] = [];
  const conflicts = new Map<Conflict, string[]>();
  for (const place of places) {
    const { member, had } = place;
    const next = resolve(wanted, place, places);
    const isUnread = had === null && isUnreadable(member.before, name);
    if (next.ok && isSameDefinition(had, next.value) && !(repairs && next.value !== had && isStray(had, member)))
      continue;
    const conflict = isUnread ? unreadableConflict : next.ok ? null : next.error;
    if (conflict !== null) conflicts.set(conflict, [...(conflicts.get(conflict) ?? []), member.name]);
    if (!isUnread) steps.push({ member: member.name, had, wanted: next.ok ? next.value : own });
  }
  const state = own === null ? 'removed' : places.every(({ had }) => had === null) ? 'new' : 'changed';
  const checks = [...conflicts].map(([conflict, where]) => errorCheck(conflict(where.join(', '))));
  const found: Change = { ...name, state, own, steps, needs: [], checks, isAlsoChangedThere: false };
  const change = explain?.(found, wanted, places, [...conflicts.keys()]) ?? found;
  return change.steps.length + change.checks.length === 0 ? null : change;
}

export const unreadableConflict: Conflict = (where) => `It can't be read from ${where}. Repair it there first.`;

/**
 * Whether the named definition is one that could not be read. For an unreadable handler only the topic is known, not
 * the ID. So if a topic has an unreadable handler, any handler missing from that topic's list counts as unreadable.
 */
export function isUnreadable(all: Definitions, name: DefinitionName): boolean {
  const mayBe = (one: DefinitionName) => isSameName(one.kind === 'handler' ? { ...one, id: name.id } : one, name);
  return all.unreadable.some(mayBe) && findDefinition(flattenDefinitions(all), name) === null;
}

/** A task runs its own copy of its template's script. A failed update of the template leaves the two apart. */
function isStray(had: Definition | null, { before }: Member): boolean {
  if (!isTask(had) || had['template-id'] === '') return false;
  return before.templates.find(({ id }) => id === had['template-id'])?.script !== had.script;
}
