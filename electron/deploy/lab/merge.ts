/**
 * Works out how each member will change when the edits made in the lab are rolled out. Compares three versions: the
 * original copy, the lab's current version and the member's current version. This way each member keeps its secrets and
 * any changes that were made on it directly. A change that can't be merged safely gets an error that says why. This
 * module has no side effects.
 */
import { err, ok, type Result } from '../../../member/base/result.ts';
import {
  canRollOut,
  isSameName,
  type DefinitionName,
  type RolloutChange,
  type RolloutCheck,
} from '../../contract/connections.ts';
import type { Definitions } from '../server/definitions.ts';
import { cleaned, isSame, isTask, keyOfName, listOf, named, nameOf, type Definition } from '../definition.ts';
import { hostsWithLogin, missingSecret } from './placeholders.ts';
import { merged } from './three-way.ts';

interface Member {
  readonly name: string;
  readonly before: Definitions;
}

interface Versions {
  readonly copied: Definitions;
  readonly lab: Definitions;
  readonly members: readonly Member[];
  /**
   * The hosts whose URLs contained `user:password@` in the cluster's definitions. These credentials were removed when
   * the definitions were copied to the lab.
   */
  readonly logins: readonly string[];
}

/** What happens to one definition on one member. Contains secrets. */
export interface Step {
  readonly member: string;
  readonly had: Definition | null;
  readonly wanted: Definition | null;
  /** See `replacesWhole`. */
  readonly canReplace?: boolean;
}

export interface Change extends Omit<RolloutChange, 'diffs' | 'versions' | 'fingerprint' | 'risk' | 'loadFile'> {
  readonly inLab: Definition | null;
  /**
   * One step for each member that will change. If there is a conflict, the step's `wanted` holds the lab's version, for
   * display only.
   */
  readonly steps: readonly Step[];
}

const error = (text: string): RolloutCheck => ({ of: 'merge', result: 'error', text });
const note = (text: string): RolloutCheck => ({ of: 'merge', result: 'note', text });

export function withChecks(change: Change, more: readonly RolloutCheck[]): Change {
  return { ...change, checks: [...new Map([...change.checks, ...more].map((one) => [one.text, one])).values()] };
}

export function changesOf(versions: Versions): readonly Change[] {
  const { members } = versions;
  const [copied, lab] = [listOf(versions.copied), listOf(versions.lab)];
  const logins = [...versions.logins, ...hostsWithLogin(members.flatMap(({ before }) => listOf(before)))];
  const names = [...lab.map(nameOf), ...copied.map(nameOf).filter((name) => named(lab, name) === null)];
  const changes = names.flatMap(
    (name) => changeOf(name, named(copied, name), named(lab, name), { ...versions, logins }) ?? [],
  );
  return withTemplates(changes, members, false);
}

/**
 * Checks the changes against the members' templates, and ties each changed template to its changed tasks. With
 * `overwrites`, a task that no longer matches its template is not blocked.
 */
export function withTemplates(
  changes: readonly Change[],
  members: readonly Member[],
  overwrites: boolean,
): readonly Change[] {
  const byName = new Map(changes.map((change) => [keyOfName(change), change]));
  const groups = groupsOf(byName);
  return changes.map((change) => ({
    ...withChecks(
      change,
      members.flatMap((member) => templateChecks(change, member, byName, overwrites)),
    ),
    steps: change.steps.map(({ member, had, wanted }) => {
      const template = templateAfter(
        templateOf(wanted),
        members.find(({ name }) => name === member),
        byName,
      );
      const hasTemplate = isTask(wanted) && template !== null && 'script' in template;
      return { member, had, wanted: hasTemplate ? { ...wanted, script: template.script } : wanted };
    }),
    needs: groups.get(change)?.filter((name) => !isSameName(name, change)) ?? [],
  }));
}

function changeOf(
  name: DefinitionName,
  copied: Definition | null,
  inLab: Definition | null,
  versions: Versions,
): Change | null {
  if (isSame(copied, inLab)) return null;
  const { lab, members, logins } = versions;
  const state = copied === null ? 'new' : inLab === null ? 'removed' : 'changed';
  const change: Change = { ...name, state, inLab, steps: [], needs: [], checks: [], isAlsoChangedThere: false };
  const unread = [{ name: 'the lab', before: lab }, ...members].find(({ before }) => isUnreadable(before, name));
  if (unread !== undefined)
    return {
      ...change,
      state: 'changed',
      checks: [error(`It can't be read from ${unread.name}. Repair it there first.`)],
    };
  const all = members.map((member) => ({ member: member.name, had: named(listOf(member.before), name) }));
  const holders = all.filter(({ had }) => had !== null);
  // An edited definition goes only to the members that already have it. If none has it, it goes to all of them.
  const targets = state === 'changed' && holders.length > 0 ? holders : all;
  const steps: Step[] = [];
  const checks: RolloutCheck[] = [];
  const conflicts = new Map<Problem, string[]>();
  for (const { member, had } of targets) {
    const wanted = wantedOf(copied, inLab, had);
    if (wanted.ok && isSame(had, wanted.value)) continue;
    steps.push({ member, had, wanted: wanted.ok ? wanted.value : inLab });
    if (!wanted.ok) conflicts.set(wanted.error, [...(conflicts.get(wanted.error) ?? []), member]);
    const missing = wanted.ok ? missingSecret(sent(had), sent(wanted.value), logins) : null;
    if (missing !== null) checks.push(error(missing));
  }
  if (steps.length === 0) return null;
  for (const [problem, where] of conflicts) checks.push(error(problems[problem](where.join(', '))));
  const lacking = all.filter((one) => !targets.includes(one)).map(({ member }) => member);
  if (lacking.length > 0) checks.push(note(`It does not exist on ${lacking.join(', ')}, and will not be added there.`));
  return { ...change, steps, checks, isAlsoChangedThere: [...conflicts.keys()].some((one) => one !== 'secret') };
}

/** The definition as it is sent to a member. A task that uses a template is sent without its script. */
const sent = (one: Definition | null) => (isTask(one) && one['template-id'] !== '' ? { ...one, script: '' } : one);

/**
 * Whether the named definition is one that could not be read. For an unreadable handler only the topic is known, not
 * the ID. So if a topic has an unreadable handler, any handler missing from that topic's list counts as unreadable.
 */
export function isUnreadable(all: Definitions, name: DefinitionName): boolean {
  const mayBe = (one: DefinitionName) => isSameName(one.kind === 'handler' ? { ...one, id: name.id } : one, name);
  return all.unreadable.some(mayBe) && named(listOf(all), name) === null;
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
type Problem = keyof typeof problems;

function wantedOf(
  copied: Definition | null,
  lab: Definition | null,
  had: Definition | null,
): Result<Definition | null, Problem> {
  if (isSame(had, lab)) return ok(had);
  if (had === null) return copied === null ? ok(lab) : err('deleted');
  if (copied === null) return isSame(cleaned(had), lab) ? ok(had) : err('taken');
  if (lab === null) return isSame(cleaned(had), copied) ? ok(null) : err('edited');
  return merged(copied, lab, had);
}

const templateOf = (one: Definition | null): string => (isTask(one) ? one['template-id'] : '');

type ChangesByName = ReadonlyMap<string, Change>;

function stepOf(changes: ChangesByName, name: DefinitionName, member: Member | undefined): Step | undefined {
  return changes.get(keyOfName(name))?.steps.find((step) => step.member === member?.name);
}

function templateAfter(id: string, member: Member | undefined, changes: ChangesByName): Definition | null {
  const name = { kind: 'template', id, topic: null } as const;
  const step = stepOf(changes, name, member);
  return step === undefined ? named(member?.before.templates ?? [], name) : step.wanted;
}

function templateChecks(
  change: Change,
  member: Member,
  changes: ChangesByName,
  overwrites: boolean,
): readonly RolloutCheck[] {
  const step = stepOf(changes, change, member);
  if (step === undefined) return [];
  const { tasks, templates } = member.before;
  const needed = templateOf(step.wanted);
  if (needed !== '' && templateAfter(needed, member, changes) === null)
    return [error(`Its template ${needed} would be missing on ${member.name}. Define the template first.`)];
  const isTemplate = change.kind === 'template' && step.had !== null;
  const users = isTemplate ? tasks.filter((task) => templateOf(task) === change.id) : [];
  // A task keeps its own copy of its template's script, and the two can drift apart. If they have, the task can't be
  // rolled back, because redefining it would give it the template's script instead of its own.
  const stray = [step.had, ...users]
    .filter(isTask)
    .find(
      (task) => templateOf(task) !== '' && templates.find(({ id }) => id === templateOf(task))?.script !== task.script,
    );
  const mismatch = `On ${member.name}, ${stray?.id} no longer matches its template, so it could not be restored.`;
  if (stray !== undefined && !overwrites) return [error(`${mismatch} Define it again there.`)];
  const notes = stray === undefined ? [] : [note(mismatch)];
  const others = users
    .filter((task) => stepOf(changes, nameOf(task), member) === undefined)
    .map(({ id }) => id)
    .join(', ');
  if (others === '') return notes;
  return step.wanted === null
    ? [error(`These tasks still use it: ${others}. Delete or change them first.`)]
    : [...notes, note(`This also changes the tasks that use it: ${others}.`)];
}

/** A changed template and its changed tasks have only been tested together, so they must be rolled out together. */
function groupsOf(changes: ChangesByName): ReadonlyMap<Change, readonly DefinitionName[]> {
  const partners = new Map([...changes.values()].map((change) => [change, new Set<Change>()]));
  for (const change of changes.values())
    for (const id of change.steps.flatMap(({ had, wanted }) => [templateOf(had), templateOf(wanted)])) {
      const template = changes.get(keyOfName({ kind: 'template', id, topic: null }));
      if (template === undefined) continue;
      partners.get(change)?.add(template);
      partners.get(template)?.add(change);
    }
  const groups = new Map<Change, readonly DefinitionName[]>();
  for (const change of changes.values()) {
    if (groups.has(change)) continue;
    const group = new Set([change]);
    for (const one of group) for (const other of partners.get(one) ?? []) group.add(other);
    const names = [...group].map(({ kind, id, topic }) => ({ kind, id, topic }));
    for (const one of group) groups.set(one, names);
  }
  return groups;
}

/** Blocks the changes that depend on a blocked one. Call this after all other checks. */
export function withDependentsBlocked(changes: readonly Change[]): readonly Change[] {
  const blocked = changes.filter((change) => !canRollOut(change));
  if (blocked.length === 0) return changes;
  const keys = new Set(blocked.map(keyOfName));
  const next = changes.map((change) => {
    if (!canRollOut(change)) return change;
    const partner = change.needs.find((name) => keys.has(keyOfName(name)));
    if (partner !== undefined)
      return withChecks(change, [
        error(`It can only be rolled out with the ${partner.kind} ${partner.id}, which is blocked.`),
      ]);
    // A rename appears as a removal plus a new definition. If the new one is blocked, the removal must be blocked too.
    // Otherwise the old definition and its secrets would be deleted without a replacement.
    const heir = blocked.find(({ kind, state }) => kind === change.kind && state === 'new');
    if (change.state !== 'removed' || heir === undefined) return change;
    return withChecks(change, [
      error(`It may have been renamed to ${heir.id}, which is blocked. Fix ${heir.id} first.`),
    ]);
  });
  return next.every((change, index) => change === changes[index]) ? changes : withDependentsBlocked(next);
}
