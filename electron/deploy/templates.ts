/** Keeps a template and its tasks consistent within a set of changes. This module has no side effects. */
import { fewNames } from '../../member/base/text/few-names.ts';
import { isSameName, type DefinitionName, type RolloutCheck } from '../contract/connections.ts';
import { errorCheck, noteCheck, withChecks, type Change, type Member, type Step } from './change.ts';
import { isTask, keyOfName, findDefinition, nameOfDefinition, type Definition } from './definition.ts';
import type { Definitions, TaskDefinition } from './server/definitions.ts';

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
  const groups = groupByTemplate(byName);

  return changes.map((change) => {
    const checks = members.flatMap((member) => templateChecks(change, member, byName, overwrites));
    const steps = change.steps.map((step) => withTemplateScript(step, members, byName));
    const needs = groups.get(change)?.filter((name) => !isSameName(name, change)) ?? [];
    return { ...withChecks(change, checks), steps, needs };
  });
}

/** Whether a task's own copy of its template's script is out of date, as after a failed update of the template. */
export function differsFromTemplate(task: TaskDefinition, { templates }: Definitions): boolean {
  if (task['template-id'] === '') return false;

  const template = templates.find(({ id }) => id === task['template-id']);
  return template?.script !== task.script;
}

const mostNamedTasks = 20;

type ChangesByName = ReadonlyMap<string, Change>;

/** The ID of a task's template. Empty if it has none, or is no task. */
const templateId = (definition: Definition | null): string => (isTask(definition) ? definition['template-id'] : '');

function findStep(changes: ChangesByName, name: DefinitionName, member: Member | undefined): Step | undefined {
  return changes.get(keyOfName(name))?.steps.find((step) => step.member === member?.name);
}

/** The member's version of a template after the changes. */
function templateAfter(id: string, member: Member | undefined, changes: ChangesByName): Definition | null {
  const name = { kind: 'template', id, topic: null } as const;
  const step = findStep(changes, name, member);
  return step === undefined ? findDefinition(member?.before.templates ?? [], name) : step.wanted;
}

/** Gives a step's task the script that its template will have on that member. */
function withTemplateScript({ member, had, wanted }: Step, members: readonly Member[], changes: ChangesByName): Step {
  const target = members.find(({ name }) => name === member);
  const template = templateAfter(templateId(wanted), target, changes);

  const hasTemplate = isTask(wanted) && template !== null && 'script' in template;
  return { member, had, wanted: hasTemplate ? { ...wanted, script: template.script } : wanted };
}

function templateChecks(
  change: Change,
  member: Member,
  changes: ChangesByName,
  overwrites: boolean,
): readonly RolloutCheck[] {
  const step = findStep(changes, change, member);
  if (step === undefined) return [];

  const needed = templateId(step.wanted);
  if (needed !== '' && templateAfter(needed, member, changes) === null)
    return [errorCheck(`Its template ${needed} would be missing on ${member.name}. Define the template first.`)];

  const isExistingTemplate = change.kind === 'template' && step.had !== null;
  const users = isExistingTemplate ? member.before.tasks.filter((task) => templateId(task) === change.id) : [];
  const notes: RolloutCheck[] = [];

  // Such a task can't be rolled back, because redefining it would give it the template's script instead of its own.
  const drifted = [step.had, ...users].filter(isTask).find((task) => differsFromTemplate(task, member.before));
  if (drifted !== undefined) {
    const text = `On ${member.name}, ${drifted.id} no longer matches its template, so it could not be restored.`;
    if (!overwrites) return [errorCheck(`${text} Define it again there.`)];
    notes.push(noteCheck(text));
  }

  const unchangedUsers = users.filter((task) => findStep(changes, nameOfDefinition(task), member) === undefined);
  if (unchangedUsers.length === 0) return notes;

  const ids = unchangedUsers.map(({ id }) => id);
  const listed = fewNames(ids, mostNamedTasks);
  if (step.wanted === null) return [errorCheck(`These tasks still use it: ${listed}. Delete or change them first.`)];
  return [...notes, noteCheck(`This also changes the tasks that use it: ${listed}.`)];
}

/** Groups each changed template with its changed tasks. They have only been tested together, so they go out together. */
function groupByTemplate(changes: ChangesByName): ReadonlyMap<Change, readonly DefinitionName[]> {
  const partners = new Map(Array.from(changes.values(), (change) => [change, new Set<Change>()]));
  for (const change of changes.values()) {
    const templateIds = change.steps.flatMap(({ had, wanted }) => [templateId(had), templateId(wanted)]);

    for (const id of templateIds) {
      const template = changes.get(keyOfName({ kind: 'template', id, topic: null }));
      if (template === undefined) continue;

      partners.get(change)?.add(template);
      partners.get(template)?.add(change);
    }
  }

  const groups = new Map<Change, readonly DefinitionName[]>();
  for (const start of changes.values()) {
    if (groups.has(start)) continue;

    // The loop also visits what it adds, so it finds the partners of partners.
    const group = new Set([start]);
    for (const change of group) {
      for (const partner of partners.get(change) ?? []) group.add(partner);
    }

    const names = Array.from(group, ({ kind, id, topic }) => ({ kind, id, topic }));
    for (const change of group) groups.set(change, names);
  }

  return groups;
}
