/** Keeps another rule's OK out of an alert's past, if the two share an ID (rule D54). This module has no side effects. */
import type { HistoryEntry } from '../../../member/api/history.ts';

/**
 * `entries` are those of one ID, newest first. Another task's OK counts only after the last entry of an alert that is over,
 * because that task may have taken the alert over, as in a rename.
 */
export function withOwnRecoveries(
  entries: readonly HistoryEntry[],
  task: string | undefined,
  isOpen: boolean,
): readonly HistoryEntry[] {
  const lastOwn = entries.findIndex((entry) => entry.kind === 'change' && entry.task === task);
  if (lastOwn < 0) return entries;

  return entries.filter((entry, index) => {
    const isOthersOk = entry.kind === 'change' && entry.level === 'OK' && entry.task !== task;
    return !isOthersOk || (!isOpen && index < lastOwn);
  });
}
