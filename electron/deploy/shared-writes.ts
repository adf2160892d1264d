/**
 * With `[cluster] share-tasks`, a save on one member changes all. This decides which single write takes the place of the
 * members' steps, and blocks what can't be done that way. It has no side effects.
 */
import { fewNames } from '../../member/base/few-names.ts';
import { canRollOut } from '../contract/connections.ts';
import { errorCheck, noteCheck, withChecks, type Change, type Member, type Step } from './change.ts';
import type { MemberVersion } from './compare.ts';
import {
  isHandler,
  isSameDefinition,
  isTask,
  keyOfName,
  flattenDefinitions,
  nameOfDefinition,
  type Definition,
} from './definition.ts';

type Sharer = Pick<Member, 'name' | 'sharing'>;

const listFor = (one: Definition) => (isTask(one) ? 'tasks' : 'templates');

/** Whether saving this version on the member reaches the others. */
export function spreads(one: Definition, { sharing }: Sharer): boolean {
  if (sharing === undefined || isHandler(one) || sharing.loaded[listFor(one)].has(one.id)) return false;
  return !isTask(one) || ((one.members ?? []).length === 0 && !sharing.loaded.templates.has(one['template-id']));
}

/** Whether the member holds this for itself, until its next save. */
export function isUnshared(one: Definition, member: Sharer): boolean {
  return spreads(one, member) && member.sharing?.shared[listFor(one)].has(one.id) === false;
}

/** Saves a version again as it is, which makes it shared. */
export const resaveStep = (member: string, one: Definition): Step => ({
  member,
  had: one,
  wanted: one,
  isResave: true,
});

export function withSharedWrites(changes: readonly Change[], members: readonly Member[]): readonly Change[] {
  const sharers = members.filter(({ sharing }) => sharing !== undefined);
  if (sharers.length === 0) return changes;
  const indexed = sharers.map((member) => ({
    member,
    held: new Map(flattenDefinitions(member.before).map((one) => [keyOfName(nameOfDefinition(one)), one])),
  }));
  const placesOf = (key: string) => indexed.map(({ member, held }) => ({ member, had: held.get(key) ?? null }));
  const changed = new Set(changes.map(keyOfName));
  const each = changes.map((change) => withSharedWrite(change, placesOf(keyOfName(change)), members.length));
  return each.map((change) => {
    const writer = sharers.find(({ name }) => name === change.shared?.step.member);
    if (change.kind !== 'template' || writer === undefined) return change;
    // Saving a template saves its tasks too.
    const unlike = writer.before.tasks.filter((task) => {
      const key = keyOfName(nameOfDefinition(task));
      const differs = ({ member, had }: MemberVersion): boolean =>
        spreads(had ?? task, member) && !isSameDefinition(had, task);
      return (
        task['template-id'] === change.id &&
        !changed.has(key) &&
        isUnshared(task, writer) &&
        placesOf(key).some(differs)
      );
    });
    const text = `Saving it would give all members the version of ${fewNames(unlike.map(({ id }) => id))} that ${writer.name} has, but they differ. ${remedy}`;
    return unlike.length === 0 ? change : withChecks(change, [errorCheck(text)]);
  });
}

const remedy = 'Use kapacitor-lab align first, or give the task a list of members.';

/** `places` must have every member that shares tasks. */
export function withSharedWrite(
  change: Change,
  places: readonly MemberVersion<Sharer>[],
  memberCount = places.length,
): Change {
  const group = places.flatMap(({ member, had }) => {
    const step = change.steps.find((one) => one.member === member.name);
    const after = step === undefined ? had : step.wanted;
    // A member that lacks it, and is not meant to get it, would get it all the same.
    const model = after ?? had ?? change.steps[0]?.wanted ?? change.steps[0]?.had ?? change.own;
    const isJoining = had !== null && !spreads(had, member);
    return model !== null && spreads(model, member) ? [{ name: member.name, had, after, step, isJoining }] : [];
  });
  const [first] = group;
  if (first === undefined || !canRollOut(change)) return change;
  if (change.shared === undefined && group.every(({ step }) => step === undefined)) return change;
  const members = group.map(({ name }) => name);
  const other = group.find(({ after }) => !isSameDefinition(after, first.after));
  if (other !== undefined)
    return withChecks(change, [
      errorCheck(`It is shared, so ${first.name} and ${other.name} can't have different versions of it. ${remedy}`),
    ]);
  const joining = group.flatMap(({ step, isJoining }) => (isJoining ? (step ?? []) : []));
  const others = group.filter(({ isJoining }) => !isJoining);
  const step = writeFor(others, change.own) ?? joining[0];
  if (step === undefined) return change;
  const wasEqual = others.every(({ had }) => isSameDefinition(had, step.had));
  const where = members.length === memberCount ? 'everywhere' : `on ${members.join(', ')}`;
  const text = group.every((one) => one.step === undefined)
    ? 'It is saved again as it is, so that it becomes shared.'
    : `It is shared, so it changes ${where} at once.`;
  const rollback = `The members differ now. After a rollback, all have the version that ${step.member} has now.`;
  return withChecks({ ...change, shared: { step, members, joining, wasEqual } }, [
    noteCheck(text),
    ...(wasEqual ? [] : [noteCheck(rollback)]),
  ]);
}

interface Holding {
  readonly name: string;
  readonly had: Definition | null;
  readonly step: Step | undefined;
}

/**
 * Undoing the write gives all members the version that its member had. So that member must have had one if any did: the
 * new one if some member already runs that, and otherwise the one that most have.
 */
function writeFor(group: readonly Holding[], own: Definition | null): Step | undefined {
  const holders = group.flatMap(({ had, ...rest }) => (had === null ? [] : [{ ...rest, had }]));
  const done = holders.filter(({ step }) => step === undefined);
  // Tasks that count as equal may still run different versions of their template.
  const best = done.find(({ had }) => isTask(had) && isTask(own) && had.script === own.script) ?? done[0];
  if (best !== undefined) return resaveStep(best.name, best.had);
  const count = ({ had }: Holding): number => holders.filter((one) => isSameDefinition(one.had, had)).length;
  return [...holders.toSorted((a, b) => count(b) - count(a)), ...group].find(({ step }) => step !== undefined)?.step;
}
