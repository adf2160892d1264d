/** The policy for deploying one rule of any lab: its task, its template and its own handler. This module has no side effects. */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { isSameName, type DefinitionName } from '../../contract/connections.ts';
import { handlerIdOf } from '../../contract/rule-handler.ts';
import { errorCheck, withChecks, type Change, type Member } from '../change.ts';
import {
  findDefinition,
  flattenDefinitions,
  groupDefinitions,
  isTask,
  nameOfDefinition,
  redactDefinition,
  textsIn,
  type Definition,
} from '../definition.ts';
import type { Definitions } from '../server/definitions.ts';
import type { CopyRecord } from './copy-record.ts';
import { mergeLabChanges } from './merge.ts';

/** `inbox` is the address of the lab's inbox, which no cluster may be given. */
const usesInbox = (definition: Definition | null, inbox: string): boolean =>
  textsIn(definition).some((text) => text.includes(`${inbox}/`));

export function ruleDefinitions(lab: Definitions, id: string, inbox: string): Result<readonly Definition[], string> {
  const task = lab.tasks.find((one) => one.id === id);
  if (task === undefined) return err(`the lab has no rule ${id}`);

  const templates = lab.templates.filter((template) => template.id === task['template-id']);
  const handlers = lab.handlers.filter((handler) => handler.id === handlerIdOf(id) && !usesInbox(handler, inbox));
  return ok([...templates, task, ...handlers]);
}

/** Where the lab has no copy to compare with, it counts as an edit of what the cluster has now. */
export function ruleChanges(
  rule: readonly Definition[],
  members: readonly Member[],
  { copied, logins, inbox }: Pick<CopyRecord, 'copied' | 'logins'> & { readonly inbox: string },
): readonly Change[] {
  const deployed = members.flatMap(({ before }) => flattenDefinitions(before));
  const bases = rule.flatMap((definition) => {
    const name = nameOfDefinition(definition);
    const present = findDefinition(deployed, name);
    return findDefinition(copied, name) ?? (present === null ? [] : redactDefinition(present));
  });

  // Which members run a task is the cluster's matter.
  const placed = bases.find(isTask)?.members;
  const lab = rule.map((one) => (isTask(one) ? { ...one, members: placed } : one));
  const changes = mergeLabChanges({ copied: groupDefinitions(bases), lab: groupDefinitions(lab), members, logins });

  const blocked = errorCheck('It sends to the lab’s inbox. Give it a real address, or a topic.');
  return changes.map((change) => (usesInbox(change.authored, inbox) ? withChecks(change, [blocked]) : change));
}

/** Of a project's changes, those of this rule, with what they need. */
export function changesOfRule(changes: readonly Change[], id: string): readonly Change[] {
  const isOwn = (name: DefinitionName): boolean =>
    name.kind === 'task' ? name.id === id : name.kind === 'handler' && name.id === handlerIdOf(id);
  const needs = changes.filter(isOwn).flatMap((change) => change.needs);
  return changes.filter((change) => isOwn(change) || needs.some((need) => isSameName(need, change)));
}
