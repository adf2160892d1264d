/** Compares all members with one of them, whose tasks and templates win. This module has no side effects. */
import { belongsAt } from '../../member/base/placement.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import { itemName } from '../contract/alignment.ts';
import type { Change, Member } from './change.ts';
import { compare, isUnreadable } from './compare.ts';
import { isTask, keyOfName, flattenDefinitions, nameOfDefinition, type Definition } from './definition.ts';
import { isUnshared, resaveStep } from './shared-writes.ts';

export interface LikeOrder {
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

/** Each member is named by the `host:port` of its API. */
export function planLike(members: readonly Member[], { like, only, prunes }: LikeOrder): Result<LikePlan, string> {
  const [model, second] = members.filter(({ name }) => name === like || belongsAt([like.replace(/\/$/, '')], name));
  if (model === undefined || second !== undefined)
    return err(`--like must name one of these members: ${members.map(({ name }) => name).join(', ')}`);
  const all = members.flatMap(({ before }) => [...before.templates, ...before.tasks]).map(nameOfDefinition);
  const names = new Map(all.map((name) => [itemName(name), name]));
  const unknown = only.find((item) => !names.has(item));
  if (unknown !== undefined) return err(`no member has ${unknown}; --only takes task/ID or template/ID`);
  const held = new Map(flattenDefinitions(model.before).map((one) => [keyOfName(nameOfDefinition(one)), one]));
  const wanted = [...names.values()]
    .filter((name) => (only.length === 0 || only.includes(itemName(name))) && !isUnreadable(model.before, name))
    .map((name) => ({ name, own: held.get(keyOfName(name)) ?? null }));
  const isFor = (one: Definition | null, { name }: Member): boolean =>
    !isTask(one) || belongsAt(one.members ?? [], name);
  const changes = compare(wanted, members, {
    repairs: false,
    // A version that is not meant for the model is the member's own.
    resolve: ({ own }, { member, had }) => ok(isFor(own, member) && isFor(had, model) ? own : had),
  });
  const extras = changes.filter(({ state }) => state === 'removed' && !prunes);
  const changed = new Set(changes.map(keyOfName));
  const resaves = wanted.flatMap(({ name, own }): readonly Change[] => {
    if (own === null || changed.has(keyOfName(name)) || !isUnshared(own, model)) return [];
    const shared = { step: resaveStep(model.name, own), members: [model.name], joining: [], wasEqual: true };
    return [{ ...name, state: 'changed', own, steps: [], shared, needs: [], checks: [], isAlsoChangedThere: false }];
  });
  const given = changes.filter(({ state }) => state !== 'removed' || prunes);
  return ok({ model: model.name, changes: [...given, ...resaves], extras });
}
