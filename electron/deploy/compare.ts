/**
 * The one comparison: what a source wants, what each member has, and a policy give the steps. The policies are
 * `folder/project-changes.ts` (the files win), `lab/merge.ts` (edits are merged) and `write/copy.ts` (nothing is lost).
 * This module has no side effects.
 */
import type { Result } from '../../member/base/errors/result.ts';
import type { DefinitionName } from '../contract/connections.ts';
import { errorCheck, type Change, type Member, type Step } from './change.ts';
import {
  findDefinition,
  flattenDefinitions,
  indexDefinitions,
  isSameDefinition,
  isTask,
  keyOfName,
  type Definition,
} from './definition.ts';
import type { Definitions } from './server/definitions.ts';
import { mayBe } from './server/unreadable.ts';
import { differsFromTemplate, withTemplates } from './templates.ts';

/** What a source wants of one definition. */
export interface Wanted {
  readonly name: DefinitionName;
  /** The source's version. Null if the source wants it deleted. */
  readonly authored: Definition | null;
}

/** A member, and its version of one definition. */
export interface MemberVersion<M = Member> {
  readonly member: M;
  readonly had: Definition | null;
}

/** Says why a change is blocked. `where` names the members. */
export type Conflict = (where: string) => string;

/** Decides between the source's version and a member's. */
export interface Policy<W, M = Member> {
  /** What the member should have. To leave it alone, return `had`. */
  readonly resolve: (
    wanted: W,
    version: MemberVersion<M>,
    versions: readonly MemberVersion<M>[],
  ) => Result<Definition | null, Conflict>;
  /** Adds what the user should know. It also gets a change without steps, which is dropped unless it has a check. */
  readonly explain?: (
    change: Change,
    wanted: W,
    versions: readonly MemberVersion<M>[],
    conflicts: readonly Conflict[],
  ) => Change;
  /** Whether a task that no longer matches its template is defined again. Otherwise it blocks the template's change. */
  readonly repairs: boolean;
}

/** Compares all that a source wants with what the members have, and returns the changes. */
export function compare<W extends Wanted, M extends Member>(
  wishes: readonly W[],
  members: readonly M[],
  policy: Policy<W, M>,
): readonly Change[] {
  const findVersions = versionFinder(members);
  const changes = wishes.flatMap((wanted) => compareDefinition(wanted, findVersions(wanted.name), policy) ?? []);

  return withTemplates(changes, members, policy.repairs);
}

/** Indexes the members' definitions, and returns a function that looks up each member's version of one. */
export function versionFinder<M extends Member>(members: readonly M[]): (name: DefinitionName) => MemberVersion<M>[] {
  const indexes = members.map((member) => ({ member, byKey: indexDefinitions(member.before) }));
  return (name) => indexes.map(({ member, byKey }) => ({ member, had: byKey.get(keyOfName(name)) ?? null }));
}

/** Compares one definition. Null if there is nothing to do. */
export function compareDefinition<W extends Wanted, M extends Member>(
  wanted: W,
  versions: readonly MemberVersion<M>[],
  { resolve, explain, repairs }: Policy<W, M>,
): Change | null {
  const { name, authored } = wanted;
  const steps: Step[] = [];
  const conflicts = new Map<Conflict, string[]>();

  for (const version of versions) {
    const { member, had } = version;
    const addConflict = (conflict: Conflict) =>
      conflicts.set(conflict, [...(conflicts.get(conflict) ?? []), member.name]);

    const resolved = resolve(wanted, version, versions);
    if (resolved.ok && isSameDefinition(had, resolved.value)) {
      const needsRepair = repairs && resolved.value !== had && isTask(had) && differsFromTemplate(had, member.before);
      if (!needsRepair) continue;
    }

    if (had === null && isUnreadable(member.before, name)) {
      addConflict(unreadableConflict);
      continue;
    }

    if (!resolved.ok) addConflict(resolved.error);
    steps.push({ member: member.name, had, wanted: resolved.ok ? resolved.value : authored });
  }

  const state = changeState(authored, versions);
  const checks = Array.from(conflicts, ([conflict, members]) => errorCheck(conflict(members.join(', '))));
  const bare: Change = { ...name, state, authored, steps, needs: [], checks, isAlsoChangedThere: false };

  const change = explain?.(bare, wanted, versions, [...conflicts.keys()]) ?? bare;
  return change.steps.length === 0 && change.checks.length === 0 ? null : change;
}

function changeState(authored: Definition | null, versions: readonly MemberVersion[]): Change['state'] {
  if (authored === null) return 'removed';
  return versions.every(({ had }) => had === null) ? 'new' : 'changed';
}

export const unreadableConflict: Conflict = (where) => `It can't be read from ${where}. Repair it there first.`;

/**
 * Whether the named definition is one that could not be read. For an unreadable handler only the topic is known, not
 * the ID. So if a topic has an unreadable handler, any handler missing from that topic's list counts as unreadable.
 */
export function isUnreadable(definitions: Definitions, name: DefinitionName): boolean {
  const mayBeMeant = definitions.unreadable.some((unread) => mayBe(unread, name));
  return mayBeMeant && findDefinition(flattenDefinitions(definitions), name) === null;
}
