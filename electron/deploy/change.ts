/** What a comparison finds, and what the writer carries out. */
import { optionPart } from '../contract/option-path.ts';
import type { Hidden } from '../../member/api/client.ts';
import { canRollOut, type DefinitionName, type RolloutChange, type RolloutCheck } from '../contract/connections.ts';
import { isHandler, keyOfName, nameOfDefinition, textsIn, type Definition } from './definition.ts';
import type { Definitions } from './server/definitions.ts';
import type { SharingState } from './server/task-sharing.ts';

/** A member, as a comparison sees it. */
export interface Member extends SharingState {
  readonly name: string;
  /** Its definitions when it was compared. */
  readonly before: Definitions;
}

/** What happens to one definition on one member. Contains secrets. */
export interface Step {
  readonly member: string;
  readonly had: Definition | null;
  readonly wanted: Definition | null;
  /** True if the member can create, or replace, the whole task and start it in one request. */
  readonly canReplace?: boolean;
  /** True if the definition is only saved again as it is, so that it becomes shared. */
  readonly isResave?: true;
  /** The arguments of `kapacitor define` for this task, if it is not defined from a JSON file. */
  readonly words?: readonly string[];
}

/** The one write that takes the place of the steps of these members, because they share the task or template. */
export interface SharedWrite {
  readonly step: Step;
  readonly members: readonly string[];
  /** The steps of those that have kept it local so far. The write may not reach them, and its undo does not. */
  readonly joining: readonly Step[];
  /** False if the members had different versions, which an undo can't give back. */
  readonly wasEqual: boolean;
}

/** What happens to one definition in the whole cluster, with the results of its checks. */
export interface Change extends Omit<RolloutChange, 'diffs' | 'versions' | 'fingerprint' | 'risk' | 'loadFile'> {
  /** The version in the source, which is a project, a lab or another member. Null if it is to be deleted. */
  readonly authored: Definition | null;
  /** One for each member that will change. If there is a conflict, `wanted` is the source's version, for display only. */
  readonly steps: readonly Step[];
  readonly shared?: SharedWrite;
  /** The topics of which the checks of its files have said that they have no handlers. */
  readonly unhandledTopics?: readonly string[];
}

/** The results of one kind of check, for the changes that it concerns. */
export type ChecksByChange = ReadonlyMap<Change, readonly RolloutCheck[]>;

/** An error blocks its change. A warning does so only with `--strict`, and a note never. */
export const errorCheck = (text: string): RolloutCheck => ({ of: 'merge', result: 'error', text });
export const noteCheck = (text: string): RolloutCheck => ({ of: 'merge', result: 'note', text });
export const warningCheck = (text: string): RolloutCheck => ({ ...noteCheck(text), isWarning: true });

/** Adds results to a change. Each text appears only once. */
export function withChecks(change: Change, added: readonly RolloutCheck[]): Change {
  const byText = new Map([...change.checks, ...added].map((check) => [check.text, check]));
  return { ...change, checks: [...byText.values()] };
}

/** Blocks the changes that depend on a blocked one. Call this after all other checks. */
export function withDependentsBlocked(changes: readonly Change[]): readonly Change[] {
  const blocked = changes.filter((change) => !canRollOut(change));
  if (blocked.length === 0) return changes;

  const blockedKeys = new Set(blocked.map(keyOfName));
  const next = changes.map((change) => {
    const reason = canRollOut(change) ? dependencyProblem(change, blocked, blockedKeys) : null;
    return reason === null ? change : withChecks(change, [errorCheck(reason)]);
  });

  const isSettled = next.every((change, index) => change === changes[index]);
  return isSettled ? changes : withDependentsBlocked(next);
}

/** Why a change can't go out without the blocked ones. Null if it can. */
function dependencyProblem(
  change: Change,
  blocked: readonly Change[],
  blockedKeys: ReadonlySet<string>,
): string | null {
  const partner = change.needs.find((name) => blockedKeys.has(keyOfName(name)));
  if (partner !== undefined)
    return `It can only be rolled out with the ${partner.kind} ${partner.id}, which is blocked.`;

  // A rename appears as a removal plus a new definition. If the new one is blocked, the removal must be blocked too.
  // Otherwise the old definition and its secrets would be deleted without a replacement.
  const successor = blocked.find(({ kind, state }) => kind === change.kind && state === 'new');
  if (change.state !== 'removed' || successor === undefined) return null;

  return `It may have been renamed to ${successor.id}, which is blocked. Fix ${successor.id} first.`;
}

/** The name of the definition that a step changes. */
export function nameOfStep({ had, wanted }: Step): DefinitionName {
  const definition = had ?? wanted;
  if (definition === null) throw new Error('a step must have a definition before or after it');
  return nameOfDefinition(definition);
}

/** What must not be printed of a step: the names of its secret options, and their old and new values. */
export function hiddenIn({ had, wanted }: Step): Hidden {
  const handlers = [had, wanted].filter((one) => one !== null && isHandler(one));
  return {
    options: handlers.flatMap(({ secretOptions = [] }) => secretOptions),
    texts: handlers.flatMap(({ options, secretOptions = [] }) =>
      secretOptions.flatMap((path) => textsIn(optionPart(options, path))),
    ),
  };
}
