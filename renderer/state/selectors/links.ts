/**
 * The links between members. Each link has two lanes, one per direction, and each lane has its own faults and
 * measurements.
 */
import type { HostState, LabMember, LinkFaultState } from '../../../electron/contract/state.ts';
import { linkFaultKind, type LinkFaultKind } from '../../../electron/contract/link-faults.ts';
import { faultWord, linkFaultWords } from './link-faults.ts';
import { laneKey, type GossipFacts } from '../gossip-facts.ts';
import { nameOf } from './names.ts';
import { answers, viewOf } from './sides.ts';
import { duration, numberOf } from './words.ts';

/**
 * The state of a lane (one direction of a link). `unanswered`: a probe got no ack, although the lab set no fault on
 * this lane. `down`: nothing is sent, because the sender is not running or considers the target gone. `not-yet`: the
 * members have not discovered each other yet.
 */
export type LaneState = 'healthy' | LinkFaultKind | 'unanswered' | 'down' | 'not-yet';

export interface Lane {
  readonly from: string;
  readonly to: string;
  readonly state: LaneState;
  readonly fault: LinkFaultState | null;
  readonly roundTripMs: number | null;
  /** Whether the last probe in this direction went unanswered. */
  readonly isUnanswered: boolean;
}

export interface LinkFacts {
  readonly key: string;
  readonly a: string;
  readonly b: string;
  readonly there: Lane;
  readonly back: Lane;
  /** The fault icon shown in the middle of the link, in place of the label. A one-way cut has no icon. */
  readonly sign: LinkFaultKind | null;
  readonly label: string | null;
  /** The link's state for screen readers, such as `healthy`, `delay 200 ms` or `cut towards kapacitor-3`. */
  readonly words: string;
  readonly hasFault: boolean;
}

export const linkKey = (a: string, b: string): string => `${a}~${b}`;

export function allLinks(host: HostState, facts: GossipFacts): readonly LinkFacts[] {
  const links: LinkFacts[] = [];
  host.members.forEach((a, index) => {
    for (const b of host.members.slice(index + 1)) links.push(linkFacts(host, facts, a, b));
  });
  return links;
}

function linkFacts(host: HostState, facts: GossipFacts, a: LabMember, b: LabMember): LinkFacts {
  const there = laneOf(host, facts, a, b);
  const back = laneOf(host, facts, b, a);
  return {
    key: linkKey(a.name, b.name),
    a: a.name,
    b: b.name,
    there,
    back,
    sign: signOf(there, back),
    label: labelOf(there, back),
    words: wordsOf(there, back),
    hasFault: there.fault !== null || back.fault !== null,
  };
}

function laneOf(host: HostState, facts: GossipFacts, from: LabMember, to: LabMember): Lane {
  const fault =
    host.links.find(
      (link) => nameOf(host.members, link.from) === from.name && nameOf(host.members, link.to) === to.name,
    ) ?? null;
  const measured = facts.lanes[laneKey(from.name, to.name)];
  const view = viewOf(host, from.name, to.name)?.status ?? null;
  const state = linkFaultKind(fault) ?? gossipState(from, view, measured?.failedAt ?? null);
  const isUnanswered = state === 'unanswered' && (measured?.failedAt ?? null) !== null;
  return { from: from.name, to: to.name, state, fault, roundTripMs: measured?.roundTripMs ?? null, isUnanswered };
}

function gossipState(from: LabMember, view: string | null, failedAt: number | null): LaneState {
  if (!answers(from)) return from.views.length === 0 && from.process === 'starting' ? 'not-yet' : 'down';
  if (view === null) return 'not-yet';
  if (view === 'dead' || view === 'left') return 'down';
  return view === 'suspect' || failedAt !== null ? 'unanswered' : 'healthy';
}

function signOf(there: Lane, back: Lane): LinkFaultKind | null {
  if (there.state !== back.state) {
    // A one-way cut has an arrow instead (see `cutTowards`).
    return [linkFaultKind(there.fault), linkFaultKind(back.fault)].find((kind) => kind !== 'cut') ?? null;
  }
  return linkFaultKind(there.fault);
}

/** The member that a one-way cut keeps the other one from reaching. Null if the link has no such cut. */
export function cutTowards({ there, back }: LinkFacts): string | null {
  return there.state === back.state ? null : ([there, back].find(({ state }) => state === 'cut')?.to ?? null);
}

function labelOf(there: Lane, back: Lane): string | null {
  if (there.fault !== null || back.fault !== null) return null;
  return there.state === 'unanswered' || back.state === 'unanswered' ? 'no ack' : null;
}

function wordsOf(there: Lane, back: Lane): string {
  if (there.state === 'cut' && back.state === 'cut') return 'cut both ways';
  const cut = [there, back].find((lane) => lane.state === 'cut');
  if (cut !== undefined) return `cut towards ${cut.to}`;
  const fault = there.fault ?? back.fault;
  const kind = linkFaultKind(fault);
  if (fault !== null && kind !== null) return `${faultWord(kind)} ${linkFaultWords[kind].amount(fault)}`;
  const kinds = [there.state, back.state];
  if (kinds.includes('unanswered')) return 'unanswered';
  if (kinds.every((kind) => kind === 'healthy')) return 'healthy';
  return kinds.includes('not-yet') ? 'not yet' : 'unanswered';
}

export function isHealthy({ there, back }: LinkFacts): boolean {
  return there.state === 'healthy' && back.state === 'healthy';
}

/** Summarises how many links are in each state. Example: `20 of 21 healthy, 0.3 ms to 1.4 ms. 1 delay 200 ms.` */
export function linksSummary(links: readonly LinkFacts[]): string {
  const healthy = links.filter(isHealthy);
  const times = healthy.flatMap(({ there, back }) => [there.roundTripMs, back.roundTripMs]).filter((ms) => ms !== null);
  const range = times.length === 0 ? [] : [duration(Math.min(...times)), duration(Math.max(...times))];
  const latency = range.length === 0 ? '' : `, ${[...new Set(range)].join(' to ')}`;
  const states = links.map(({ words }) => (words === 'not yet' ? 'not connected yet' : words));
  const others = [...new Set(states)]
    .filter((state) => state !== 'healthy')
    .map((state) => ` ${states.filter((each) => each === state).length} ${state}.`);
  return `${healthy.length} of ${links.length} healthy${latency}.${others.join('')}`;
}

/** A link's short name, made of its members' numbers, such as `1–3`. */
export function shortLink(a: string, b: string): string {
  return `${numberOf(a)}–${numberOf(b)}`;
}
