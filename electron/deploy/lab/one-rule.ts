/** The policy for deploying one rule of any lab: its task, its template and its own handler. This module has no side effects. */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { isSameName, type DefinitionName } from '../../contract/connections.ts';
import { handlerIdOf } from '../../contract/rule-handler.ts';
import type { Change, Member } from '../change.ts';
import {
  findDefinition,
  flattenDefinitions,
  groupDefinitions,
  isTask,
  nameOfDefinition,
  redactDefinition,
  type Definition,
} from '../definition.ts';
import type { Definitions } from '../server/definitions.ts';
import type { CopyRecord } from './copy-record.ts';
import { usesInbox } from './lab-inbox.ts';
import { mergeLabChanges } from './merge.ts';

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
  { copied, logins }: Pick<CopyRecord, 'copied' | 'logins'>,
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
  return mergeLabChanges({ copied: groupDefinitions(bases), lab: groupDefinitions(lab), members, logins });
}

/** Of a project's changes, those of this rule, with what they need. */
export function changesOfRule(changes: readonly Change[], id: string): readonly Change[] {
  const isOwn = (name: DefinitionName): boolean =>
    name.kind === 'task' ? name.id === id : name.kind === 'handler' && name.id === handlerIdOf(id);
  const needs = changes.filter(isOwn).flatMap((change) => change.needs);
  return changes.filter((change) => isOwn(change) || needs.some((need) => isSameName(need, change)));
}
