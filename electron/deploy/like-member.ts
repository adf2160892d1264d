/** Compares all members with one of them, whose tasks and templates win. This module has no side effects. */
import { belongsAt } from '../../member/base/cluster/placement.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { itemName } from '../contract/alignment.ts';
import type { DefinitionName } from '../contract/connections.ts';
import type { Change, Member } from './change.ts';
import { compare, isUnreadable } from './compare.ts';
import { indexDefinitions, isTask, keyOfName, nameOfDefinition, type Definition } from './definition.ts';
import { isUnshared, resaveStep } from './shared-writes.ts';

export interface LikeOrder {
  /** The member whose versions win. */
  readonly like: string;
  /** Names such as `task/cpu_high`. Empty means all. */
  readonly only: readonly string[];
  readonly prunes: boolean;
}

export interface LikePlan {
  readonly model: string;
  readonly changes: readonly Change[];
  /** The deletions that `prunes` would add. */
  readonly extras: readonly Change[];
}

/** Plans the changes that make all members like one. Each member is named by the `host:port` of its API. */
export function planLike(members: readonly Member[], { like, only, prunes }: LikeOrder): Result<LikePlan, string> {
  const [model, second] = members.filter(({ name }) => name === like || belongsAt([like.replace(/\/$/, '')], name));
  if (model === undefined || second !== undefined)
    return err(`--like must name one of these members: ${members.map(({ name }) => name).join(', ')}`);

  const names = chooseNames(members, only);
  if (!names.ok) return names;

  const modelVersions = indexDefinitions(model.before);
  const wishes = names.value
    .filter((name) => !isUnreadable(model.before, name))
    .map((name) => ({ name, authored: modelVersions.get(keyOfName(name)) ?? null }));

  const differences = compare(wishes, members, {
    repairs: false,
    resolve({ authored }, { member, had }) {
      // A version that is not meant for the model is the member's own.
      const isReplaced = isMeantFor(authored, member) && isMeantFor(had, model);
      return ok(isReplaced ? authored : had);
    },
  });

  const differing = new Set(differences.map(keyOfName));
  const equal = wishes.filter(({ name }) => !differing.has(keyOfName(name))).flatMap(({ authored }) => authored ?? []);
  const resaves = equal
    .filter((definition) => isUnshared(definition, model))
    .map((definition) => resaveChange(definition, model));

  const isSpared = ({ state }: Change): boolean => state === 'removed' && !prunes;
  const changes = differences.filter((change) => !isSpared(change));
  return ok({ model: model.name, changes: [...changes, ...resaves], extras: differences.filter(isSpared) });
}

/** The names of all members' tasks and templates, or of those in `only`. */
function chooseNames(members: readonly Member[], only: readonly string[]): Result<DefinitionName[], string> {
  const names = members.flatMap(({ before }) => [...before.templates, ...before.tasks]).map(nameOfDefinition);
  const byItem = new Map(names.map((name) => [itemName(name), name]));

  const missing = only.find((item) => !byItem.has(item));
  if (missing !== undefined) return err(`no member has ${missing}; --only takes task/ID or template/ID`);

  return ok([...byItem.values()].filter((name) => only.length === 0 || only.includes(itemName(name))));
}

function isMeantFor(definition: Definition | null, { name }: Member): boolean {
  return !isTask(definition) || belongsAt(definition.members ?? [], name);
}

/** The change that makes a definition shared which all members already have. */
function resaveChange(authored: Definition, model: Member): Change {
  const shared = { step: resaveStep(model.name, authored), members: [model.name], joining: [], wasEqual: true };
  return {
    ...nameOfDefinition(authored),
    state: 'changed',
    authored,
    steps: [],
    shared,
    needs: [],
    checks: [],
    isAlsoChangedThere: false,
  };
}
