/**
 * Records how each member's status changed over time, and when each fault was active, for the timeline and the alert
 * diagrams. The page builds this history from the states that it receives. Anything from before the page was opened
 * comes from the lab's journal.
 */
import { applyChange } from '../../electron/contract/apply-change.ts';
import type { PastChange } from '../../electron/contract/notices.ts';
import type { ActiveFault, HostState } from '../../electron/contract/state.ts';
import { memberFacts, type MapStatus } from './selectors/members.ts';

export interface StatusSpan {
  readonly status: MapStatus;
  readonly from: number;
  /** Null while the span is ongoing. */
  readonly to: number | null;
}

export interface FaultSpan {
  readonly id: string;
  readonly kind: ActiveFault['kind'];
  readonly members: readonly string[];
  readonly from: number;
  readonly to: number | null;
}

/** A fault in a member's process, not on one of its links. */
export type ProcessFaultSpan = FaultSpan & { readonly kind: 'crash' | 'freeze' | 'stop' };

export interface History {
  /** When recording began. Null until the page has received its first state from the host. */
  readonly since: number | null;
  /** Each member's status spans, oldest first, keyed by member name. */
  readonly statuses: Readonly<Record<string, readonly StatusSpan[]>>;
  readonly faults: readonly FaultSpan[];
}

export const emptyHistory: History = { since: null, statuses: {}, faults: [] };

/** How many spans are kept for each member, and how many faults in total. */
const spanLimit = 500;

export function recordState(history: History, before: HostState | null, host: HostState, at: number): History {
  const isSameLab = before === null || before.lab.plan.dir === host.lab.plan.dir;
  const base = isSameLab ? history : emptyHistory;
  return {
    since: base.since ?? at,
    statuses: before?.members === host.members && isSameLab ? base.statuses : recordStatuses(base, host, at),
    faults: before?.faults === host.faults && isSameLab ? base.faults : recordFaults(base.faults, host.faults, at),
  };
}

function recordStatuses(history: History, host: HostState, at: number): History['statuses'] {
  const statuses: Record<string, readonly StatusSpan[]> = {};
  const names = new Set(host.members.map((member) => member.name));
  for (const [name, spans] of Object.entries(history.statuses))
    if (!names.has(name)) statuses[name] = closed(spans, at);
  for (const member of host.members) {
    const facts = memberFacts(host, member);
    statuses[member.name] = withStatus(history.statuses[member.name] ?? [], facts.status, facts.since, at);
  }
  return statuses;
}

function withStatus(spans: readonly StatusSpan[], status: MapStatus, since: number, at: number): readonly StatusSpan[] {
  const last = spans.at(-1);
  if (last !== undefined && last.to === null && last.status === status) return spans;
  // `since` is when the members first saw the new status, and `at` is when the page learned of it. The new span
  // normally starts at `since`. But a few members may have seen the status long before the majority did, even before
  // the previous span began. In that case the new span starts at `at`.
  const from = last !== undefined && since <= last.from ? at : Math.min(at, Math.max(since, last?.to ?? 0));
  return [...closed(spans, from), { status, from, to: null }].slice(-spanLimit);
}

function closed(spans: readonly StatusSpan[], at: number): readonly StatusSpan[] {
  const last = spans.at(-1);
  return last === undefined || last.to !== null
    ? spans
    : [...spans.slice(0, -1), { ...last, to: Math.max(at, last.from) }];
}

function recordFaults(known: readonly FaultSpan[], active: readonly ActiveFault[], at: number): readonly FaultSpan[] {
  const ids = new Set(active.map((fault) => fault.id));
  const kept = known.map((fault) => (fault.to === null && !ids.has(fault.id) ? { ...fault, to: at } : fault));
  const open = new Set(kept.filter((fault) => fault.to === null).map((fault) => fault.id));
  const begun = active
    .filter((fault) => !open.has(fault.id))
    .map((fault) => ({ ...fault, from: fault.since, to: null }));
  return [...kept, ...begun.map(({ id, kind, members, from, to }) => ({ id, kind, members, from, to }))].slice(
    -spanLimit,
  );
}

/** Builds a history from past changes, processing them exactly like live ones. */
function replayed(host: HostState, changes: readonly PastChange[]): History {
  let state: HostState = { ...host, members: [], faults: [] };
  let history = emptyHistory;
  for (const { at, change } of changes) {
    const next = applyChange(state, change);
    history = recordState(history, state, next, at);
    state = next;
  }
  return history;
}

/**
 * Extends the live history backwards with `changes` from the lab's journal. `seenSince` is when the page received a
 * full state. The journal is used before that time, and the live history after it.
 */
export function withPast(live: History, host: HostState, changes: readonly PastChange[], seenSince: number): History {
  const past = replayed(
    host,
    changes.filter(({ at }) => at < seenSince),
  );
  if (past.since === null) return live;
  const names = new Set([...Object.keys(past.statuses), ...Object.keys(live.statuses)]);
  const statuses = Array.from(names, (name) => {
    const before = closed(past.statuses[name] ?? [], seenSince);
    return [name, joined(before, live.statuses[name] ?? [], seenSince)] as const;
  });
  const seen = live.faults.filter((fault) => fault.to === null || fault.to > seenSince);
  const isSeen = (fault: FaultSpan): boolean => fault.to === null && seen.some(({ id }) => id === fault.id);
  const earlier = past.faults
    .filter((fault) => !isSeen(fault))
    .map((fault) => (fault.to === null ? { ...fault, to: seenSince } : fault));
  return {
    since: Math.min(past.since, live.since ?? past.since),
    statuses: Object.fromEntries(statuses),
    faults: [...earlier, ...seen].slice(-spanLimit),
  };
}

/**
 * Joins a member's status spans from the lab's journal (`before`) to those that the page recorded live. If the status
 * is the same on both sides of the boundary, the two spans are merged.
 */
function joined(before: readonly StatusSpan[], live: readonly StatusSpan[], seenSince: number): readonly StatusSpan[] {
  const seen = live.filter((span) => span.to === null || span.to > seenSince);
  const [last, first] = [before.at(-1), seen[0]];
  if (last === undefined || first === undefined) return [...before, ...seen];
  if (last.status === first.status && last.to === seenSince)
    return [...before.slice(0, -1), { ...first, from: last.from }, ...seen.slice(1)].slice(-spanLimit);
  return [...before, { ...first, from: Math.max(first.from, last.to ?? 0) }, ...seen.slice(1)].slice(-spanLimit);
}

/** The fault affecting a member's process at the given time. */
export function processFaultAt(history: History, member: string, at: number): ProcessFaultSpan | null {
  const found = history.faults.findLast(
    (fault): fault is ProcessFaultSpan =>
      isProcessFault(fault) &&
      fault.members.includes(member) &&
      fault.from <= at &&
      (fault.to === null || fault.to > at),
  );
  return found ?? null;
}

export function isProcessFault(fault: FaultSpan): fault is ProcessFaultSpan {
  return fault.kind === 'crash' || fault.kind === 'freeze' || fault.kind === 'stop';
}

/** A member's status at the given time; null if nothing was recorded. */
export function statusAt(history: History, member: string, at: number): StatusSpan | null {
  return history.statuses[member]?.findLast((span) => span.from <= at && (span.to === null || span.to > at)) ?? null;
}
