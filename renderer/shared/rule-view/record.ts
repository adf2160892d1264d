/** What the members have recorded about one rule. This module has no side effects. */
import type { Firing } from '../../../member/api/firing-account.ts';
import type { HistoryChange, HistoryEntry } from '../../../member/api/history.ts';
import type { AlertName, RaisedLevel } from '../../../member/base/rules/rule-view.ts';

/** A change of level, or the clearing of an alert by hand. */
export interface NamedChange extends AlertName {
  readonly topic: string;
  /** An original names the task only for a handler in the script. */
  readonly task?: string | undefined;
  readonly level: RaisedLevel | 'OK';
  /** When it happened, which is later than the time of its data. */
  readonly atMs: number;
  readonly dataMs?: number;
  readonly tested?: HistoryChange['tested'];
  readonly isCleared?: boolean;
}

export interface RuleRecord {
  /** On an original, these are all that are open in the rule's topics, including other rules'. */
  readonly open: readonly Firing[];
  /** The latest ones, newest first. On an original, only those that the window has seen. */
  readonly changes: readonly NamedChange[];
  /** When the task was last started or saved. 0 if that is not known. */
  readonly startedMs: number;
  readonly isDisabled: boolean;
}

export function changesIn(entries: readonly HistoryEntry[]): readonly NamedChange[] {
  return entries.flatMap((entry): NamedChange[] => {
    const { topic, id, task, tags } = entry;
    const named = { topic, id, task, tags, atMs: Date.parse(entry.time) };
    if (entry.kind === 'cleared') return [{ ...named, level: 'OK', isCleared: true }];
    if (entry.kind !== 'change' || entry.level === entry['previous-level']) return [];
    return [{ ...named, level: entry.level, dataMs: Date.parse(entry['event-time']), tested: entry.tested }];
  });
}

/** The change that has given an open alert its level, if that is among the latest. */
export function changeOf({ topic, id, level }: Firing, changes: readonly NamedChange[]): NamedChange | undefined {
  const last = changes.find((change) => change.topic === topic && change.id === id);
  return last?.level === level ? last : undefined;
}

/**
 * When an open alert got its level, and with which value. Its own `since` is the time of its data, which for a query can
 * be the start of the period. Without a history, `queryLagMs` makes up for that, but not beyond `nowMs`.
 */
export function startOf(alert: Firing, changes: readonly NamedChange[], queryLagMs = 0, nowMs = Infinity) {
  const change = changeOf(alert, changes);
  const estimatedMs = Math.max(alert.sinceMs, Math.min(alert.sinceMs + queryLagMs, nowMs));

  // The history has all fields of a condition, and doesn't say which one was met.
  const [only, ...others] = change?.tested ?? [];
  return { sinceMs: change?.atMs ?? estimatedMs, tested: others.length === 0 ? only?.value : undefined };
}
