/**
 * The policy for a copied lab. It compares three versions: the original copy, the lab's current version and the member's
 * current version. This way each member keeps its secrets and any changes that were made on it directly. A change that
 * can't be merged safely gets an error that says why. This module has no side effects.
 */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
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
import { reattached } from '../write/detached.ts';
import { hostsWithLogin, missingSecret } from './placeholders.ts';
import { mergeDefinition } from './three-way.ts';

interface Versions {
  readonly copied: Definitions;
  readonly lab: Definitions;
  readonly members: readonly Member[];
  /** The hosts whose URLs had `user:password@` in the cluster. The lab's copies lack that part. */
  readonly logins: readonly string[];
}

/** A definition that the user has added, changed or deleted in the lab. */
interface Edit extends Wanted {
  readonly copied: Definition | null;
}

/** The changes that carry the lab's edits over to the members. */
export function mergeLabChanges(versions: Versions): readonly Change[] {
  const { members } = versions;
  const deployed = members.flatMap(({ before }) => flattenDefinitions(before));
  const logins = [...versions.logins, ...hostsWithLogin(deployed)];
  const sources = [{ name: 'the lab', before: versions.lab }, ...members];

  return compare(findEdits(versions), members, {
    repairs: false,

    resolve: (edit, place, places) =>
      isLeftOut(edit, place, places) ? ok(null) : applyEdit(edit, reattached(place.had, edit.copied)),

    explain(change, edit, places, conflicts) {
      const unread = sources.find(({ before }) => isUnreadable(before, edit.name));
      if (unread !== undefined)
        return { ...change, state: 'changed', steps: [], checks: [errorCheck(unreadableConflict(unread.name))] };
      if (change.steps.length === 0) return change;

      const sent = conflicts.length === 0 ? change.steps : [];
      const missingSecrets = new Set(sent.flatMap(({ had, wanted }) => missingSecret(had, wanted, logins) ?? []));
      const checks = [...Array.from(missingSecrets, errorCheck), ...change.checks];

      const lacking = places.filter((place) => isLeftOut(edit, place, places)).map(({ member }) => member.name);
      if (lacking.length > 0)
        checks.push(noteCheck(`It does not exist on ${lacking.join(', ')}, and will not be added there.`));

      const isAlsoChangedThere = conflicts.some((conflict) => conflict !== problems.secret);
      return { ...change, state: editState(edit), checks, isAlsoChangedThere };
    },
  });
}

function findEdits(versions: Versions): readonly Edit[] {
  const copied = flattenDefinitions(versions.copied);
  const lab = flattenDefinitions(versions.lab);
  const deletedNames = copied.map(nameOfDefinition).filter((name) => findDefinition(lab, name) === null);

  return [...lab.map(nameOfDefinition), ...deletedNames]
    .map((name) => ({ name, authored: findDefinition(lab, name), copied: findDefinition(copied, name) }))
    .filter((edit) => !isSameDefinition(edit.copied, edit.authored));
}

function editState({ copied, authored }: Edit): Change['state'] {
  if (copied === null) return 'new';
  return authored === null ? 'removed' : 'changed';
}

/** Whether a member is skipped. An edited definition goes only to the members that have it, or to all if none has. */
function isLeftOut(edit: Edit, { had }: MemberVersion, places: readonly MemberVersion[]): boolean {
  return editState(edit) === 'changed' && had === null && places.some((place) => place.had !== null);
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

/** The version that a member gets from an edit, or the conflict that prevents it. */
function applyEdit({ copied, authored }: Edit, had: Definition | null): Result<Definition | null, Conflict> {
  if (isSameDefinition(had, authored)) return ok(had);
  if (had === null) return copied === null ? ok(authored) : err(problems.deleted);
  if (copied === null) return isSameDefinition(redactDefinition(had), authored) ? ok(had) : err(problems.taken);
  if (authored === null)
    return isSameDefinition(redactDefinition(had), redactDefinition(copied)) ? ok(null) : err(problems.edited);

  const result = mergeDefinition(copied, authored, had);
  return result.ok ? result : err(problems[result.error]);
}
