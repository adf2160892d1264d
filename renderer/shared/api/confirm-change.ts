/**
 * Asks for confirmation before a production cluster is changed. Callers can also require confirmation for other
 * clusters. If one action changes several members, the user confirms only once.
 */
import { createStore } from 'zustand/vanilla';
import { areOriginals } from '../../../electron/contract/originals.ts';
import type { IntentOf } from '../../../electron/contract/rule-change.ts';
import type { HostState, LabMember } from '../../../electron/contract/state.ts';
import type { TaskContent } from './tasks.ts';

/** A rule's save. The handlers are its own before and after, and both are missing if it stays as it is. */
export interface SavedEdit extends Pick<IntentOf<'save'>, 'oldHandler' | 'newHandler'> {
  readonly content: TaskContent;
}

export interface AskedChange {
  readonly member: string;
  /** The equivalent command line. */
  readonly command: string;
  /** The task or template that this change helps to save. */
  readonly saves?: SavedEdit | undefined;
}

interface Asked {
  readonly cluster: string;
  readonly isProduction: boolean;
  readonly changes: readonly AskedChange[];
  /** The members that get no request, but may be in a cluster with one that does. */
  readonly mates: readonly string[];
}

/** The changes awaiting confirmation in the dialog. Null while there is nothing to confirm. */
export const askedChanges = createStore<Asked | null>(() => null);

let waiting: ((isConfirmed: boolean) => void)[] = [];
const nextAnswer = () => new Promise<boolean>((resolve) => waiting.push(resolve));

/**
 * Asks the user to confirm changes. For a production cluster, returns `{ confirmed: <cluster name> }`, which the caller
 * passes on to the host. For other clusters, returns an empty object. Returns null if the user cancels.
 */
export async function confirmation(
  host: HostState | null,
  changes: readonly AskedChange[],
  asksEverywhere = false,
): Promise<{ readonly confirmed?: string } | null> {
  const settings = host?.connection?.settings;
  const isProduction = settings?.isProduction === true;
  if (host === null || !(isProduction || asksEverywhere) || changes.length === 0) return {};
  const cluster = settings?.name ?? host.lab.plan.name;
  // A terminal can ask at any time, and one cluster's name must not confirm another's change.
  while ((askedChanges.getState()?.cluster ?? cluster) !== cluster) await nextAnswer();
  const all = [...(askedChanges.getState()?.changes ?? []), ...changes];
  askedChanges.setState({ cluster, isProduction, changes: all, mates: matesOf(host, all) }, true);
  const isConfirmed = await nextAnswer();
  if (!isConfirmed) return null;
  return isProduction ? { confirmed: cluster } : {};
}

/** Just after connecting, a member's cluster is unknown. That is no reason to promise that it won't change. */
function matesOf(host: HostState, changes: readonly AskedChange[]): readonly string[] {
  const asked = host.members.filter(({ name }) => changes.some(({ member }) => member === name));
  const mayShare = (a: LabMember, b: LabMember): boolean =>
    a.clusterId === null || b.clusterId === null
      ? host.connection !== null && !areOriginals(host)
      : a.clusterId === b.clusterId;
  return host.members
    .filter((other) => !asked.includes(other) && asked.some((one) => mayShare(one, other)))
    .map(({ name }) => name);
}

export function answerChanges(isConfirmed: boolean): void {
  askedChanges.setState(null, true);
  const settled = waiting;
  waiting = [];
  for (const resolve of settled) resolve(isConfirmed);
}
