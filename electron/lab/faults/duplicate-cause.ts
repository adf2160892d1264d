/** Explains duplicate deliveries (rule D25) by the lab's faults, which the members can't know about. */
import { publishedAt } from '../../contract/alert-times.ts';
import type { FaultSpan } from '../../contract/fault-spans.ts';
import { isInboxFault } from '../../contract/inbox-faults.ts';
import { isMemberFault } from '../../contract/member-faults.ts';
import type { AlertRecord, LabMember } from '../../contract/state.ts';

/** Members need this long to find each other again after a fault has been healed. */
const aftermathMs = 5_000;

/**
 * Names a fault that one of the alert's owners had while the alert was under way, even if it has been healed since.
 * Without one, the first owner may have been so busy that another took over. Null if there is no explanation.
 */
export function causeOf(
  record: AlertRecord,
  spans: readonly FaultSpan[],
  members: readonly LabMember[],
): string | null {
  // If no member reported publishing the alert, its owners are unknown, so check all members.
  const owners = record.owners.length > 0 ? record.owners : members.map(({ name }) => name);
  const since = publishedAt(record) - aftermathMs;
  const isLinkOrProcessFault = ({ kind }: FaultSpan): boolean => !isInboxFault(kind) && !isMemberFault(kind);

  const fault = spans
    .filter((span) => isLinkOrProcessFault(span) && (span.to ?? Infinity) >= since)
    .filter((span) => span.members.some((name) => owners.includes(name)))
    // A fault of the link between two owners explains more than one between an owner and another member.
    .toSorted((a, b) => countNonOwners(a, owners) - countNonOwners(b, owners))[0];
  if (fault !== undefined) return faultWords(fault);

  const down = members.find(({ name, process }) => owners.includes(name) && /^(crashed|failed)$/.test(process));
  if (down !== undefined) return `${down.name} crashed while it was handling the alert`;

  const hasTimedOut = record.steps.some(({ did, note }) => did === 'failed' && /time(d )?out/i.test(note));
  if (hasTimedOut) return 'a request timed out, so it was made again';
  return record.steps.some(({ did }) => did === 'took-over') ? 'the delay expired under load' : null;
}

function countNonOwners({ members }: FaultSpan, owners: readonly string[]): number {
  return members.filter((name) => !owners.includes(name)).length;
}

function faultWords({ kind, members }: FaultSpan): string {
  const names = members.join(' and ');
  if (kind === 'crash' || kind === 'stop') return `${names} was taken down while it was handling the alert`;
  if (kind === 'freeze') return `${names} was frozen while it was handling the alert`;
  return `the link between ${names} had a fault, so both sides had owners that delivered`;
}
