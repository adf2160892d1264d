/**
 * The policy for a copied lab. It compares three versions: the original copy, the lab's current version and the member's
 * current version. This way each member keeps its secrets and any changes that were made on it directly. A change that
 * can't be merged safely gets an error that says why. This module has no side effects.
 */
import { err, ok, type Result } from '../../../member/base/result.ts';
import { errorCheck, noteCheck, type Change, type Member } from '../change.ts';
import {
  compare,
  isUnreadable,
  unreadableConflict,
  type Conflict,
  type MemberVersion,
  type Wanted,
} from '../compare.ts';
import {
  redactDefinition,
  isSameDefinition,
  flattenDefinitions,
  findDefinition,
  nameOfDefinition,
  type Definition,
} from '../definition.ts';
import type { Definitions } from '../server/definitions.ts';
import { hostsWithLogin, missingSecret } from './placeholders.ts';
import { mergeDefinition } from './three-way.ts';

interface Versions {
  readonly copied: Definitions;
  readonly lab: Definitions;
  readonly members: readonly Member[];
  /** The hosts whose URLs had `user:password@` in the cluster. The lab's copies lack that part. */
  readonly logins: readonly string[];
}

interface Edit extends Wanted {
  readonly copied: Definition | null;
}

export function mergeLabChanges(versions: Versions): readonly Change[] {
  const { members } = versions;
  const [copied, lab] = [flattenDefinitions(versions.copied), flattenDefinitions(versions.lab)];
  const logins = [...versions.logins, ...hostsWithLogin(members.flatMap(({ before }) => flattenDefinitions(before)))];
  const edits = [
    ...lab.map(nameOfDefinition),
    ...copied.map(nameOfDefinition).filter((name) => findDefinition(lab, name) === null),
  ]
    .map((name): Edit => ({ name, own: findDefinition(lab, name), copied: findDefinition(copied, name) }))
    .filter((edit) => !isSameDefinition(edit.copied, edit.own));
  return compare(edits, members, {
    repairs: false,
    resolve: (edit, place, all) => (isLeftOut(edit, place, all) ? ok(null) : wantedOf(edit, place.had)),
    explain(change, edit, all, conflicts) {
      const unread = [{ name: 'the lab', before: versions.lab }, ...members].find(({ before }) =>
        isUnreadable(before, edit.name),
      );
      if (unread !== undefined)
        return { ...change, state: 'changed', steps: [], checks: [errorCheck(unreadableConflict(unread.name))] };
      if (change.steps.length === 0) return change;
      const sent = conflicts.length === 0 ? change.steps : [];
      const missing = new Set(sent.flatMap(({ had, wanted }) => missingSecret(had, wanted, logins) ?? []));
      const lacking = all.filter((place) => isLeftOut(edit, place, all)).map(({ member }) => member.name);
      const notes =
        lacking.length === 0 ? [] : [`It does not exist on ${lacking.join(', ')}, and will not be added there.`];
      return {
        ...change,
        state: edit.copied === null ? 'new' : edit.own === null ? 'removed' : 'changed',
        checks: [...[...missing].map(errorCheck), ...change.checks, ...notes.map(noteCheck)],
        isAlsoChangedThere: conflicts.some((conflict) => conflict !== problems.secret),
      };
    },
  });
}

/** An edited definition goes only to the members that already have it. If none has it, it goes to all of them. */
function isLeftOut({ copied, own }: Edit, { had }: MemberVersion, all: readonly MemberVersion[]): boolean {
  return copied !== null && own !== null && had === null && all.some((place) => place.had !== null);
}

const problems = {
  edit: (where: string) => `The same part was also changed on ${where}. Resolve the conflict there or in the lab.`,
  secret: (where: string) => `The change touches a secret on ${where}. Make this change in the cluster.`,
  taken: (where: string) => `A different one with this name exists on ${where}. Rename it in the lab.`,
  edited: (where: string) =>
    `It was deleted in the lab, but changed on ${where}. Delete it there if you still want to.`,
  deleted: (where: string) =>
    `It was changed in the lab, but deleted on ${where}. Define it there if you still need it.`,
};

function wantedOf({ copied, own }: Edit, had: Definition | null): Result<Definition | null, Conflict> {
  if (isSameDefinition(had, own)) return ok(had);
  if (had === null) return copied === null ? ok(own) : err(problems.deleted);
  if (copied === null) return isSameDefinition(redactDefinition(had), own) ? ok(had) : err(problems.taken);
  if (own === null) return isSameDefinition(redactDefinition(had), copied) ? ok(null) : err(problems.edited);
  const result = mergeDefinition(copied, own, had);
  return result.ok ? result : err(problems[result.error]);
}
