/**
 * With `[cluster] share-tasks`, a save on one member changes all. This decides which single write takes the place of the
 * members' steps, and blocks what can't be done that way. It has no side effects.
 */
import { fewNames } from '../../member/base/text/few-names.ts';
import { canRollOut } from '../contract/connections.ts';
import { errorCheck, noteCheck, withChecks, type Change, type Member, type Step } from './change.ts';
import { versionFinder, type MemberVersion } from './compare.ts';
import {
  definitionKey,
  isHandler,
  isSameDefinition,
  isTask,
  keyOfName,
  nameOfDefinition,
  type Definition,
} from './definition.ts';

type Sharer = Pick<Member, 'name' | 'sharing'>;

/** A member that a shared write reaches. */
interface Receiver {
  readonly name: string;
  readonly had: Definition | null;
  /** The version that it is meant to have afterwards. */
  readonly after: Definition | null;
  readonly step: Step | undefined;
  /** True if its version has been local so far. */
  readonly isJoining: boolean;
}

const remedy = 'Use kapacitor-lab align first, or give the task a list of members.';

const listName = (definition: Definition) => (isTask(definition) ? 'tasks' : 'templates');

/** Whether saving this version on the member reaches the others. */
export function spreads(definition: Definition, { sharing }: Sharer): boolean {
  if (sharing === undefined || isHandler(definition)) return false;
  if (sharing.loaded[listName(definition)].has(definition.id)) return false;
  if (!isTask(definition)) return true;

  const namesMembers = (definition.members ?? []).length > 0;
  return !namesMembers && !sharing.loaded.templates.has(definition['template-id']);
}

/** Whether the member holds this for itself, until its next save. */
export function isUnshared(definition: Definition, member: Sharer): boolean {
  return spreads(definition, member) && member.sharing?.shared[listName(definition)].has(definition.id) === false;
}

/** The step that saves a version again as it is, which makes it shared. */
export function resaveStep(member: string, definition: Definition): Step {
  return { member, had: definition, wanted: definition, isResave: true };
}

/** Gives each change of a shared task or template its single write, or blocks it. */
export function withSharedWrites(changes: readonly Change[], members: readonly Member[]): readonly Change[] {
  const sharers = members.filter(({ sharing }) => sharing !== undefined);
  if (sharers.length === 0) return changes;

  const findVersions = versionFinder(sharers);
  const changedKeys = new Set(changes.map(keyOfName));

  return changes.map((original) => {
    const change = withSharedWrite(original, findVersions(original), members.length);
    const writer = sharers.find(({ name }) => name === change.shared?.step.member);
    if (change.kind !== 'template' || writer === undefined) return change;

    // Saving a template saves its tasks too.
    const overwriting = writer.before.tasks
      .filter((task) => task['template-id'] === change.id && !changedKeys.has(definitionKey(task)))
      .filter((task) => isUnshared(task, writer) && differsElsewhere(task, findVersions(nameOfDefinition(task))));
    if (overwriting.length === 0) return change;

    const tasks = fewNames(overwriting.map(({ id }) => id));
    const text = `Saving it would give all members the version of ${tasks} that ${writer.name} has, but they differ. ${remedy}`;
    return withChecks(change, [errorCheck(text)]);
  });
}

/** Whether a save of this task would reach a member that has another version, or none. */
function differsElsewhere(task: Definition, versions: readonly MemberVersion[]): boolean {
  return versions.some(({ member, had }) => spreads(had ?? task, member) && !isSameDefinition(had, task));
}

/** Like `withSharedWrites`, for one change. `versions` must have every member that shares tasks. */
export function withSharedWrite(
  change: Change,
  versions: readonly MemberVersion<Sharer>[],
  memberCount = versions.length,
): Change {
  const receivers = findReceivers(change, versions);
  const [first] = receivers;
  if (first === undefined || !canRollOut(change)) return change;

  const isUnchanged = receivers.every(({ step }) => step === undefined);
  if (isUnchanged && change.shared === undefined) return change;

  const dissenter = receivers.find(({ after }) => !isSameDefinition(after, first.after));
  if (dissenter !== undefined) {
    const text = `It is shared, so ${first.name} and ${dissenter.name} can't have different versions of it. ${remedy}`;
    return withChecks(change, [errorCheck(text)]);
  }

  const joining = receivers.filter(({ isJoining }) => isJoining).flatMap(({ step }) => step ?? []);
  const sharing = receivers.filter(({ isJoining }) => !isJoining);
  const step = chooseWrite(sharing, change.authored) ?? joining[0];
  if (step === undefined) return change;

  const members = receivers.map(({ name }) => name);
  const where = members.length === memberCount ? 'everywhere' : `on ${members.join(', ')}`;
  const notes = [
    isUnchanged
      ? 'It is saved again as it is, so that it becomes shared.'
      : `It is shared, so it changes ${where} at once.`,
  ];

  const wasEqual = sharing.every(({ had }) => isSameDefinition(had, step.had));
  if (!wasEqual)
    notes.push(`The members differ now. After a rollback, all have the version that ${step.member} has now.`);

  return withChecks({ ...change, shared: { step, members, joining, wasEqual } }, notes.map(noteCheck));
}

function findReceivers({ steps, authored }: Change, versions: readonly MemberVersion<Sharer>[]): Receiver[] {
  const anyVersion = steps[0]?.wanted ?? steps[0]?.had ?? authored;
  const receivers: Receiver[] = [];

  for (const { member, had } of versions) {
    const step = steps.find((candidate) => candidate.member === member.name);
    const after = step === undefined ? had : step.wanted;

    // A member that lacks it, and is not meant to get it, would get it all the same.
    const version = after ?? had ?? anyVersion;
    if (version === null || !spreads(version, member)) continue;

    receivers.push({ name: member.name, had, after, step, isJoining: had !== null && !spreads(had, member) });
  }

  return receivers;
}

/**
 * Chooses the member that gets the write. Undoing it gives all members the version that this member had. So it must have
 * had one if any did: the new one if some member already runs that, and otherwise the one that most have.
 */
function chooseWrite(receivers: readonly Receiver[], authored: Definition | null): Step | undefined {
  const holders = receivers.filter(({ had }) => had !== null);

  // Tasks that count as equal may still run different versions of their template.
  const upToDate = holders.filter(({ step }) => step === undefined);
  const exact = upToDate.find(({ had }) => isTask(had) && isTask(authored) && had.script === authored.script);
  const best = exact ?? upToDate[0];
  if (best?.had) return resaveStep(best.name, best.had);

  const countAlike = ({ had }: Receiver): number => holders.filter((other) => isSameDefinition(other.had, had)).length;
  const commonestFirst = holders.toSorted((a, b) => countAlike(b) - countAlike(a));
  return [...commonestFirst, ...receivers].find(({ step }) => step !== undefined)?.step;
}
