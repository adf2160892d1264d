/**
 * A rule's destination is the handler `rule-NAME`, which matches only that rule. An earlier destination can stay for the
 * OKs of the alerts that it has sent. This module has no side effects.
 */
import { formerSuffix, onlyRecoveries } from '../../member/base/rules/former-handler.ts';
import type { RuleHandler } from './rule-change.ts';

export const handlerPrefix = 'rule-';
export const handlerIdOf = (task: string): string => handlerPrefix + task;
export const matchFor = (task: string): string => `taskName() == '${task}'`;

const recoveriesMatch = (task: string): string => matchFor(task) + onlyRecoveries;

/** Whether this is an earlier destination of the rule, which was kept for the OKs of its open alerts. */
export function isFormerHandler({ id, match }: Pick<RuleHandler, 'id' | 'match'>, task: string): boolean {
  return id.startsWith(handlerIdOf(task) + formerSuffix) && match === recoveriesMatch(task);
}

/** Whether this is the rule's destination, or an earlier one. */
export function isHandlerOf(handler: RuleHandler, task: string): boolean {
  return handler.id === handlerIdOf(task) || isFormerHandler(handler, task);
}

export function asFormerHandler(handler: RuleHandler, task: string, taken: readonly string[]): RuleHandler {
  return { ...handler, id: freeName(handlerIdOf(task) + formerSuffix, taken), match: recoveriesMatch(task) };
}

/** The same destination, or earlier destination, for the rule's new name. */
export function renamedHandler(handler: RuleHandler, from: string, to: string): RuleHandler {
  const match = handler.match.replace(/taskName\(\)\s*==\s*'([^']*)'/g, (whole, task) =>
    task === from ? matchFor(to) : whole,
  );
  return { ...handler, id: handlerIdOf(to) + handler.id.slice(handlerIdOf(from).length), match };
}

export function freeName(wanted: string, taken: readonly string[]): string {
  let name = wanted;
  for (let number = 2; taken.includes(name); number++) name = `${wanted}-${number}`;
  return name;
}

type Receiver = Pick<RuleHandler, 'kind' | 'options'> | null | undefined;

export function isSameReceiver(a: Receiver, b: Receiver): boolean {
  const describe = (handler: Receiver): string => {
    const options = Object.entries(handler?.options ?? {}).toSorted(([x], [y]) => x.localeCompare(y));
    return JSON.stringify([handler?.kind, options]);
  };
  return describe(a) === describe(b);
}
