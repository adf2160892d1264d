/**
 * Works out what may be said about each group of a rule. The members' record is the truth. A replay is an estimate, so
 * it is tested against that record first. This module has no side effects.
 *
 * A *claim* is what a rule's page says about one group after that test. A *spell* is a period in which one alert has
 * one level other than OK.
 */
import { levelRank } from '../../../member/alerts/model/level.ts';
import type { Firing } from '../../../member/api/firing-account.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import {
  traceFinder,
  type RaisedLevel,
  type RuleView,
  type ViewGroup,
  type Trace,
  type TracedAlert,
} from '../../../member/base/rules/rule-view.ts';
import { findCause, type Cause } from './causes.ts';
import { startOf, type NamedChange, type RuleRecord } from './record.ts';

/** What the page says about one group: the members' level, the replay's value, and whether the two agree. */
export interface Claim extends Pick<ViewGroup, 'id' | 'key' | 'tags' | 'name'> {
  /** Undefined if the draft's replay has no values for it. */
  readonly group: ViewGroup | undefined;
  /** Its worst open alert. */
  readonly alert: Firing | undefined;
  /** The different IDs that it has open, worst first. */
  readonly alertIds: readonly string[];
  /** The members' level, or the replay's if there is no record. Undefined for OK. */
  readonly level: RaisedLevel | undefined;
  readonly sinceMs: number;
  /** Null if the replay has none, or only one that says the opposite of the members' alert. */
  readonly value: ViewGroup['value'];
  /** The value with which the members have raised it. */
  readonly tested: number | boolean | undefined;
  /** `untested` without a record, or if the replay has no levels. */
  readonly verdict: 'agrees' | 'differs' | 'untested';
  /** The level on which the replay of the members' version ends. */
  readonly replayed: RaisedLevel | undefined;
  /** Set if it differs, or if the replay lacks an alert that the members have had in its range. */
  readonly cause: Cause | undefined;
  /** How many other groups have the same alert ID. */
  readonly sharers: number;
  /** True if an alert that it shares with them is open. The record then can't say that this group is OK. */
  readonly mayBeInOpenAlert?: boolean;
}

/** What is known about one group of the members' version. */
interface Evidence {
  readonly trace: Trace;
  /** Worst first. */
  readonly open: readonly Firing[];
  /** Newest first. */
  readonly changes: readonly NamedChange[];
  readonly shared: SharedAlert | undefined;
}

/** One topic and ID that several groups or nodes send to. */
interface SharedAlert {
  readonly groupCount: number;
  readonly isOpen: boolean;
  /** Whether it is open, at a level that one of them has in the replay. */
  readonly isAsReplayed: boolean;
}

const byLevel = (a: { readonly level: RaisedLevel | null }, b: typeof a): number =>
  levelRank(b.level ?? 'OK') - levelRank(a.level ?? 'OK');

/**
 * One claim for each group, and for each open alert that has none. Groups that a draft changes come first, then those
 * that fire, then those that differ, and then the replay's order. `nameOf` names an alert that has no group.
 */
export function claimsOf(
  view: RuleView | undefined,
  record: RuleRecord | null,
  nameOf: (alert: Firing) => string = ({ id }) => id,
): readonly Claim[] {
  const claims = record === null ? (view?.groups ?? []).map(replayedClaim) : recordedClaims(view, record, nameOf);

  const differs = ({ verdict }: Claim): number => Number(verdict === 'differs');
  return claims.sort((a, b) => urgency(b) - urgency(a) || differs(b) - differs(a));
}

function urgency({ group, level, cause }: Claim): number {
  if (group?.change && cause === undefined) return levelRank('CRITICAL') + 1;

  // A difference without a cause may be a lost page, so it leads within its level.
  return levelRank(level ?? 'OK') + (cause?.kind === 'unknown' ? 0.5 : 0);
}

/** The claim about a group that has no record to be tested against. */
function replayedClaim(group: ViewGroup): Claim {
  const { id, key, tags, name, value, raised } = group;
  const levels = { level: raised?.level, replayed: raised?.level, sinceMs: raised?.fromMs ?? 0 };
  const untested = { alert: undefined, alertIds: [], tested: undefined, cause: undefined, sharers: 0 };
  return { id, key, tags, name, group, value, ...levels, ...untested, verdict: 'untested' };
}

function recordedClaims(view: RuleView | undefined, record: RuleRecord, nameOf: (alert: Firing) => string): Claim[] {
  const traces = view?.running.traces ?? [];
  const findTraces = traceFinder(traces);

  // An original doesn't say which task has raised an alert in a topic.
  const isOfThisRule = (alert: Pick<Firing, 'task' | 'topic' | 'id'>): boolean =>
    alert.task !== undefined ||
    findTraces(alert).some(({ alerts }) => alerts.some((traced) => isSameAlert(traced, alert)));
  const open = grouped(record.open.filter(isOfThisRule).sort(byLevel), (alert) => likeliest(findTraces(alert), alert));
  const changes = grouped(record.changes.filter(isOfThisRule), (change) => findTraces(change)[0]);

  const unmatched = grouped(open.get(undefined) ?? [], ({ id }) => id);
  const strays = Array.from(unmatched.values(), ([alert]) => strayClaim(alert, nameOf(alert), record, view));
  if (view === undefined) return strays;

  const sharedAlerts = findSharedAlerts(traces, record);
  const groups = new Map(view.groups.map((group) => [group.key, group]));
  const tested = new Map<string, Claim>();

  for (const trace of traces) {
    const shared = trace.alerts.map((alert) => sharedAlerts.get(outletKey(alert))).find(Boolean);
    const evidence = { trace, open: open.get(trace) ?? [], changes: changes.get(trace) ?? [], shared };
    tested.set(trace.key, testedClaim(evidence, groups.get(trace.key), record, view));
  }

  // A draft may form other groups than the members do.
  const ofGroups = view.groups.map((group) => tested.get(group.key) ?? { ...replayedClaim(group), level: undefined });
  const others = [...tested.values()].filter(({ group, level, cause }) => !group && (level ?? cause) !== undefined);
  return [...ofGroups, ...others, ...strays];
}

/** Names where an alert is sent: its topic and ID. The handlers in a script have a topic for each node. */
function outletKey({ topic, node, id }: TracedAlert): string {
  return JSON.stringify(topic === '' ? { node, id } : { topic, id });
}

/** The handlers in a script are in `main:TASK:NODE`, or in `script:TASK`, which stands for all of its nodes. */
function isSameAlert(traced: TracedAlert, { topic, id }: Pick<Firing, 'topic' | 'id'>): boolean {
  const isOfScript = topic.endsWith(`:${traced.node}`) || topic.startsWith('script:');
  return traced.id === id && (traced.topic === topic || isOfScript);
}

/** Picks an alert's group. Without tags, an ID that several groups share fits them all, so the level decides. */
function likeliest(traces: readonly Trace[], { id, level, tags = {} }: Firing): Trace | undefined {
  const isAtLevel = ({ alerts }: Trace): boolean => alerts.some((alert) => alert.id === id && alert.level === level);
  return (Object.keys(tags).length === 0 ? traces.find(isAtLevel) : undefined) ?? traces[0];
}

/** The claim about an open alert that belongs to no group of the replay. */
function strayClaim(alert: Firing, name: string, record: RuleRecord, view: RuleView | undefined): Claim {
  const { id, tags = {}, level } = alert;
  const { sinceMs, tested } = startOf(alert, record.changes);
  const isTested = view?.running.hasLevels === true;
  const cause = isTested ? ({ kind: sinceMs > view.toMs ? 'newer' : 'absent' } as const) : undefined;

  const unseen = { group: undefined, value: null, replayed: undefined, sharers: 0 };
  const verdict = isTested ? 'differs' : 'untested';

  return {
    id,
    key: `alert ${id}`,
    tags,
    name,
    alert,
    alertIds: [id],
    level,
    sinceMs,
    tested,
    verdict,
    cause,
    ...unseen,
  };
}

/** The claim about a group, after its replayed level has been compared with the record. */
function testedClaim(evidence: Evidence, group: ViewGroup | undefined, record: RuleRecord, view: RuleView): Claim {
  const { trace, open, changes, shared } = evidence;
  const { key, tags, name } = trace;
  const [alert] = open;
  const [worst] = trace.alerts.toSorted(byLevel);
  const replayed = worst?.level ?? undefined;
  const start = alert && startOf(alert, changes, trace.queryLagMs, view.toMs);

  const claim: Claim = {
    id: alert?.id ?? group?.id ?? worst?.id ?? key,
    key,
    tags,
    name,
    group,
    alert,
    alertIds: [...new Set(open.map(({ id }) => id))],
    level: alert?.level,
    sinceMs: start?.sinceMs ?? 0,
    value: group?.value ?? null,
    tested: start?.tested,
    verdict: view.running.hasLevels ? 'agrees' : 'untested',
    replayed,
    cause: undefined,
    sharers: (shared?.groupCount ?? 1) - 1,
    mayBeInOpenAlert: shared !== undefined && shared.isOpen && shared.groupCount > 1,
  };

  if (claim.verdict === 'untested') return claim;

  const explain = (): Cause =>
    findCause({ trace, alert, changes, group, record, view, isShared: shared !== undefined });
  if (claim.sharers > 0 && shared?.isAsReplayed === true) {
    // The record has only the level of the group that has spoken last. Another group's counts if nothing speaks against it.
    const cause = replayed === claim.level ? undefined : explain();
    const mayBeUnseen = cause?.kind === 'started' || (cause?.kind === 'late' && cause.isQueried);
    const isDoubtful = cause !== undefined && (alert !== undefined || mayBeUnseen);
    if (!isDoubtful) return { ...claim, level: replayed, sinceMs: Math.max(worst?.changedMs ?? 0, record.startedMs) };
  }

  if (replayed !== claim.level)
    return { ...claim, verdict: 'differs', cause: explain(), value: alert === undefined ? claim.value : null };

  // An alert from an earlier version of the script says nothing about this one.
  const fromMs = Math.max(view.fromMs, record.startedMs);
  const isMissed = !trace.hasFired && changes.some(({ level, atMs }) => level !== 'OK' && atMs >= fromMs);
  return isMissed ? { ...claim, cause: explain() } : claim;
}

/** The alerts that several groups or nodes send to, by `outletKey`. */
function findSharedAlerts(traces: readonly Trace[], { open }: RuleRecord): ReadonlyMap<string, SharedAlert> {
  const named = traces.flatMap(({ key, alerts }) => alerts.map((alert) => ({ ...alert, key })));
  const shared = new Map<string, SharedAlert>();

  for (const [outlet, senders] of grouped(named, outletKey)) {
    if (senders.length === 1) continue;

    const alert = open.find((firing) => isSameAlert(senders[0], firing));
    const isAsReplayed = senders.some(({ level }) => level === alert?.level);
    const groupCount = new Set(senders.map(({ key }) => key)).size;
    shared.set(outlet, { groupCount, isOpen: alert !== undefined, isAsReplayed });
  }

  return shared;
}
