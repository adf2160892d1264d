/** Keeps a template and its tasks consistent within a set of changes. This module has no side effects. */
import { isSameName, type DefinitionName, type RolloutCheck } from '../contract/connections.ts';
import { errorCheck, noteCheck, withChecks, type Change, type Member, type Step } from './change.ts';
import { isTask, keyOfName, findDefinition, nameOfDefinition, type Definition } from './definition.ts';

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

const templateOf = (one: Definition | null): string => (isTask(one) ? one['template-id'] : '');

type ChangesByName = ReadonlyMap<string, Change>;

function stepOf(changes: ChangesByName, name: DefinitionName, member: Member | undefined): Step | undefined {
  return changes.get(keyOfName(name))?.steps.find((step) => step.member === member?.name);
}

function templateAfter(id: string, member: Member | undefined, changes: ChangesByName): Definition | null {
  const name = { kind: 'template', id, topic: null } as const;
  const step = stepOf(changes, name, member);
  return step === undefined ? findDefinition(member?.before.templates ?? [], name) : step.wanted;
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
    return [errorCheck(`Its template ${needed} would be missing on ${member.name}. Define the template first.`)];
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
  if (stray !== undefined && !overwrites) return [errorCheck(`${mismatch} Define it again there.`)];
  const notes = stray === undefined ? [] : [noteCheck(mismatch)];
  const others = users
    .filter((task) => stepOf(changes, nameOfDefinition(task), member) === undefined)
    .map(({ id }) => id)
    .join(', ');
  if (others === '') return notes;
  return step.wanted === null
    ? [errorCheck(`These tasks still use it: ${others}. Delete or change them first.`)]
    : [...notes, noteCheck(`This also changes the tasks that use it: ${others}.`)];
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
