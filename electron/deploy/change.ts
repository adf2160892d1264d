/** What a comparison finds, and what the writer carries out. */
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
  /** See `probeReplacement`. */
  readonly canReplace?: boolean;
  /** See `resaved`. */
  readonly isResave?: true;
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

export interface Change extends Omit<RolloutChange, 'diffs' | 'versions' | 'fingerprint' | 'risk' | 'loadFile'> {
  /** The source's version. */
  readonly own: Definition | null;
  /** One for each member that will change. If there is a conflict, `wanted` is the source's version, for display only. */
  readonly steps: readonly Step[];
  readonly shared?: SharedWrite;
}

/** The results of one kind of check, for the changes that it concerns. */
export type ChecksByChange = ReadonlyMap<Change, readonly RolloutCheck[]>;

/** An error blocks its change. A warning does so only with `--strict`, and a note never. */
export const errorCheck = (text: string): RolloutCheck => ({ of: 'merge', result: 'error', text });
export const noteCheck = (text: string): RolloutCheck => ({ of: 'merge', result: 'note', text });
export const warningCheck = (text: string): RolloutCheck => ({ ...noteCheck(text), isWarning: true });

export function withChecks(change: Change, more: readonly RolloutCheck[]): Change {
  return { ...change, checks: [...new Map([...change.checks, ...more].map((one) => [one.text, one])).values()] };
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
        errorCheck(`It can only be rolled out with the ${partner.kind} ${partner.id}, which is blocked.`),
      ]);
    // A rename appears as a removal plus a new definition. If the new one is blocked, the removal must be blocked too.
    // Otherwise the old definition and its secrets would be deleted without a replacement.
    const heir = blocked.find(({ kind, state }) => kind === change.kind && state === 'new');
    if (change.state !== 'removed' || heir === undefined) return change;
    return withChecks(change, [
      errorCheck(`It may have been renamed to ${heir.id}, which is blocked. Fix ${heir.id} first.`),
    ]);
  });
  return next.every((change, index) => change === changes[index]) ? changes : withDependentsBlocked(next);
}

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
      secretOptions.flatMap((name) => textsIn(options?.[name])),
    ),
  };
}
