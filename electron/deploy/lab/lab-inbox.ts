/** Keeps the address of a lab's inbox out of clusters, where a page to it would reach nobody. This module has no side effects. */
import { errorCheck, withChecks, type Change } from '../change.ts';
import { textsIn, type Definition } from '../definition.ts';

/** A script may add the path later, as in `inbox + '/t/cpu'`. */
const localAddresses = /http:\/\/(?:127\.0\.0\.1|localhost):(\d+)/gi;

/** `inbox` is the inbox's address. */
export function usesInbox(definition: Definition | null, inbox: string): boolean {
  const addresses = textsIn(definition).flatMap((text) => [...text.matchAll(localAddresses)]);
  return addresses.some(([, port]) => inbox.endsWith(`:${port}`));
}

export function withInboxBlocked(changes: readonly Change[], inbox: string): readonly Change[] {
  const blocked = errorCheck('It sends to the lab’s inbox. Give it a real address, or a topic.');
  return changes.map((change) => (usesInbox(change.authored, inbox) ? withChecks(change, [blocked]) : change));
}
