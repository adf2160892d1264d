/**
 * Records how each member's status changed over time, and when each fault was active, for the timeline and the alert
 * diagrams. The page builds this status log from the states that it receives. Anything from before the page was opened
 * comes from the lab's journal. What has been recorded never changes: a span begins when the page learns of it.
 */
import { applyChange } from '../../electron/contract/apply-change.ts';
import type { PastChange } from '../../electron/contract/notices.ts';
import { recordFaults, spanLimit, type FaultSpan } from '../../electron/contract/fault-spans.ts';
import type { HostState } from '../../electron/contract/state.ts';
import { memberFacts, type MapStatus } from './selectors/members.ts';
import { clusterSides, splitSince } from './selectors/sides.ts';

export interface StatusSpan {
  readonly status: MapStatus;
  readonly from: number;
  /** Null while the span is ongoing. */
  readonly to: number | null;
}

/** A time during which a member was on the smaller side of a split. */
export interface ApartSpan {
  readonly member: string;
  /** The other members on its side. */
  readonly others: readonly string[];
  readonly from: number;
  readonly to: number | null;
}

/** A fault in a member's process, not on one of its links. */
export type ProcessFaultSpan = FaultSpan & { readonly kind: 'crash' | 'freeze' | 'stop' };

export interface StatusLog {
  /** When recording began. Null until the page has received its first state from the host. */
  readonly since: number | null;
  /** Each member's status spans, oldest first, keyed by member name. */
  readonly statuses: Readonly<Record<string, readonly StatusSpan[]>>;
  readonly faults: readonly FaultSpan[];
  readonly apart: readonly ApartSpan[];
}

export const emptyStatusLog: StatusLog = { since: null, statuses: {}, faults: [], apart: [] };

export function recordState(statusLog: StatusLog, before: HostState | null, host: HostState, at: number): StatusLog {
  const isSameLab = before === null || before.lab.plan.dir === host.lab.plan.dir;
  const base = isSameLab ? statusLog : emptyStatusLog;
  return {
    since: base.since ?? at,
    statuses: before?.members === host.members && isSameLab ? base.statuses : recordStatuses(base, host, at),
    faults: before?.faults === host.faults && isSameLab ? base.faults : recordFaults(base.faults, host.faults, at),
    apart: before?.members === host.members && isSameLab ? base.apart : recordApart(base, host, at),
  };
}

function recordStatuses(statusLog: StatusLog, host: HostState, at: number): StatusLog['statuses'] {
  const statuses: Record<string, readonly StatusSpan[]> = {};
  const names = new Set(host.members.map((member) => member.name));
  for (const [name, spans] of Object.entries(statusLog.statuses))
    if (!names.has(name)) statuses[name] = closed(spans, at);
  for (const member of host.members) {
    const facts = memberFacts(host, member);
    statuses[member.name] = withStatus(statusLog.statuses[member.name] ?? [], facts.status, facts.since, at);
  }
  return statuses;
}

function withStatus(spans: readonly StatusSpan[], status: MapStatus, since: number, at: number): readonly StatusSpan[] {
  const last = spans.at(-1);
  if (last !== undefined && last.to === null && last.status === status) return spans;
  // `since` may be long ago, for example if the members that now decide the status have believed it all through a
  // split. It counts only for a member's first span, where nothing has been drawn yet.
  const from = last === undefined ? Math.min(at, since) : Math.max(at, last.from);
  return [...closed(spans, from), { status, from, to: null }].slice(-spanLimit);
}

function closed(spans: readonly StatusSpan[], at: number): readonly StatusSpan[] {
  const last = spans.at(-1);
  return last === undefined || last.to !== null
    ? spans
    : [...spans.slice(0, -1), { ...last, to: Math.max(at, last.from) }];
}

/** If one side of a split is larger than all the others, its members don't count as apart. */
function recordApart({ apart: known, since }: StatusLog, host: HostState, at: number): readonly ApartSpan[] {
  // A page that opens during a split has drawn nothing yet that it would have to take back.
  const from = since === null ? (splitSince(host) ?? at) : at;
  const { sides } = clusterSides(host);
  const current = sides
    .slice(sides[0]?.length === sides[1]?.length ? 0 : 1)
    .flatMap((side) =>
      side.map((member) => ({ member, others: side.filter((other) => other !== member), from, to: null })),
    );
  const goesOn = (span: ApartSpan, now: ApartSpan): boolean =>
    span.to === null && span.member === now.member && span.others.join() === now.others.join();
  const kept = known.map((span) =>
    span.to !== null || current.some((now) => goesOn(span, now)) ? span : { ...span, to: at },
  );
  return [...kept, ...current.filter((now) => !known.some((span) => goesOn(span, now)))].slice(-spanLimit);
}

/** Builds a status log from past changes, processing them exactly like live ones. */
function replayed(host: HostState, changes: readonly PastChange[]): StatusLog {
  let state: HostState = { ...host, members: [], faults: [] };
  let statusLog = emptyStatusLog;
  for (const { at, change } of changes) {
    const next = applyChange(state, change);
    statusLog = recordState(statusLog, state, next, at);
    state = next;
  }
  return statusLog;
}

/**
 * Extends the live status log backwards with `changes` from the lab's journal. `seenSince` is when the page received a
 * full state. The journal is used before that time, and the live status log after it.
 */
export function withPast(
  live: StatusLog,
  host: HostState,
  changes: readonly PastChange[],
  seenSince: number,
): StatusLog {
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
  const apart = live.apart.filter(({ to }) => to === null || to > seenSince);
  const goesOn = ({ member, to }: ApartSpan): boolean =>
    to === null && apart.some((span) => span.member === member && span.from < seenSince);
  return {
    since: Math.min(past.since, live.since ?? past.since),
    statuses: Object.fromEntries(statuses),
    faults: [...earlier, ...seen].slice(-spanLimit),
    apart: [
      ...past.apart.filter((span) => !goesOn(span)).map((span) => ({ ...span, to: span.to ?? seenSince })),
      ...apart,
    ].slice(-spanLimit),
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

/** The status log as it was at the given time. */
export function statusLogUntil(statusLog: StatusLog, at: number): StatusLog {
  const { since, statuses, faults, apart } = statusLog;
  if (since === null || since >= at) return emptyStatusLog;

  const members = Object.entries(statuses).map(([name, spans]) => [name, spansUntil(spans, at)] as const);
  return { since, statuses: Object.fromEntries(members), faults: spansUntil(faults, at), apart: spansUntil(apart, at) };
}

function spansUntil<Span extends Pick<StatusSpan, 'from' | 'to'>>(spans: readonly Span[], at: number): Span[] {
  const begun = spans.filter((span) => span.from <= at);
  return begun.map((span) => (span.to !== null && span.to > at ? { ...span, to: null } : span));
}

/** The fault affecting a member's process at the given time. */
export function processFaultAt(statusLog: StatusLog, member: string, at: number): ProcessFaultSpan | null {
  const found = statusLog.faults.findLast(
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
export function statusAt(statusLog: StatusLog, member: string, at: number): StatusSpan | null {
  return statusLog.statuses[member]?.findLast((span) => span.from <= at && (span.to === null || span.to > at)) ?? null;
}
