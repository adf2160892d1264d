/**
 * Gossip facts derived from observations: the round-trip time for each direction of a link, which direction gets no
 * reply, and why a member is suspected. Objects are replaced only when something visible changes, so that frequent
 * observations don't cause redraws.
 */
import type { LabMember } from '../../electron/contract/state.ts';
import type { ObservationNotice } from '../../electron/contract/notices.ts';
import { nameOf } from './selectors/names.ts';
import { readNumber, readText, readTexts } from './observation-fields.ts';

/** One direction of a link: the results of the probes that one member sends to another. */
interface LaneFacts {
  readonly roundTripMs: number | null;
  readonly answeredAt: number;
  /** The time of the last failed probe. Null if there has been a reply since. */
  readonly failedAt: number | null;
}

interface WhyLine {
  readonly at: number;
  readonly observer: string;
  readonly kind: 'lone-probe' | 'relayed-probe' | 'no-reply' | 'suspects' | 'heard' | 'confirmed' | 'refuted' | 'dead';
  readonly text: string;
  /** True if this observation changed what the observer believes about the member. */
  readonly strong: boolean;
}

export interface GossipFacts {
  /** Probe results for each direction of each link. Keyed by `from>to`, using member names. */
  readonly lanes: Readonly<Record<string, LaneFacts>>;
  /** Why each member is suspected, or was last suspected, oldest reason first. Keyed by member name. */
  readonly why: Readonly<Record<string, readonly WhyLine[]>>;
  /** Number of probes started in each second of the last two minutes. Keys are whole seconds since 1970. */
  readonly probes: ReadonlyMap<number, number>;
  /**
   * For each member, the last time that it refuted a suspicion (announced that it was still alive), and the incarnation
   * number in that announcement.
   */
  readonly refuted: Readonly<Record<string, { readonly incarnation: number; readonly at: number }>>;
}

export const emptyFacts: GossipFacts = { lanes: {}, why: {}, probes: new Map(), refuted: {} };

/** The displayed round-trip time is updated this often, or immediately if it changes by more than a third. */
const roundTripRefreshMs = 1_000;
const whyLimit = 40;
const rateWindowSeconds = 120;

export const laneKey = (from: string, to: string): string => `${from}>${to}`;

export function observe(
  facts: GossipFacts,
  notices: readonly ObservationNotice[],
  members: readonly LabMember[],
  at: number,
): GossipFacts {
  const draft: Draft = {
    lanes: { ...facts.lanes },
    why: { ...facts.why },
    probedAt: [],
    refuted: { ...facts.refuted },
  };
  let changed = false;
  for (const notice of notices) {
    const about = readText(notice.observation, 'member');
    const kind = readText(notice.observation, 'kind');
    if (kind === null || about === null) continue;
    if (take(draft, kind, notice, nameOf(members, about), members)) changed = true;
  }

  const { probedAt, ...taken } = draft;
  const hasNewSecond = probedAt.some((probeAt) => !facts.probes.has(Math.floor(probeAt / 1000)));
  return changed || hasNewSecond ? { ...taken, probes: withProbes(facts.probes, probedAt, at) } : facts;
}

interface Draft {
  lanes: Record<string, LaneFacts>;
  why: Record<string, readonly WhyLine[]>;
  /** When the new probes have started. */
  probedAt: number[];
  refuted: Record<string, { readonly incarnation: number; readonly at: number }>;
}

function take(
  draft: Draft,
  kind: string,
  notice: ObservationNotice,
  target: string,
  members: readonly LabMember[],
): boolean {
  const { member: observer, at, observation } = notice;
  const tell = (why: WhyLine['kind'], text: string): boolean =>
    addWhy(draft, target, { at, observer, kind: why, text, strong: !isProbe(why) && why !== 'confirmed' });
  switch (kind) {
    case 'probe-started':
      draft.probedAt.push(at);
      return false;
    case 'probe-acked':
      return answered(draft, observer, target, readNumber(observation, 'roundTripMs'), at);
    case 'probe-indirect': {
      const relays = readTexts(observation, 'relays').map((relay) => nameOf(members, relay));
      return relays.length === 0
        ? tell('lone-probe', `${observer} probed it, got no reply, and had no other member to ask`)
        : tell('relayed-probe', `${observer} probed it, got no reply, and asked ${relays.join(' and ')} to try`);
    }
    case 'probe-failed':
      draft.lanes[laneKey(observer, target)] = { ...laneOf(draft, observer, target), failedAt: at };
      return tell('no-reply', failedText(observer, draft.why[target] ?? []));
    case 'suspected': {
      const from = nameOf(members, readText(observation, 'from') ?? observer);
      return from === observer
        ? tell('suspects', `${observer} suspects it`)
        : tell('heard', `${observer} learned that ${from} suspects this member`);
    }
    case 'suspicion-confirmed':
      return tell(
        'confirmed',
        `${nameOf(members, readText(observation, 'from') ?? '')} suspects it too, so ${observer} will declare it dead sooner`,
      );
    case 'refuted':
      draft.refuted[target] = { incarnation: readNumber(observation, 'incarnation') ?? 0, at };
      return tell('refuted', 'It told the others that it is alive');
    case 'status':
      return readText(observation, 'status') === 'dead'
        ? tell('dead', `${observer} declared it dead`)
        : aliveAgain(draft, target, observation);
    default:
      return false;
  }
}

function laneOf(draft: Draft, from: string, to: string): LaneFacts {
  return draft.lanes[laneKey(from, to)] ?? { roundTripMs: null, answeredAt: 0, failedAt: null };
}

function answered(draft: Draft, from: string, to: string, roundTripMs: number | null, at: number): boolean {
  const lane = laneOf(draft, from, to);
  const known = lane.roundTripMs;
  const isNews =
    lane.failedAt !== null ||
    known === null ||
    roundTripMs === null ||
    at - lane.answeredAt >= roundTripRefreshMs ||
    Math.abs(roundTripMs - known) > known / 3;
  if (!isNews) return false;
  draft.lanes[laneKey(from, to)] = { roundTripMs: roundTripMs ?? known, answeredAt: at, failedAt: null };
  return true;
}

function withProbes(probes: GossipFacts['probes'], probedAt: readonly number[], at: number): GossipFacts['probes'] {
  const counts = new Map(probes);

  for (const probeAt of probedAt) {
    const second = Math.floor(probeAt / 1000);
    counts.set(second, (counts.get(second) ?? 0) + 1);
  }

  const oldest = Math.floor(at / 1000) - rateWindowSeconds;
  for (const second of counts.keys()) if (second < oldest) counts.delete(second);
  return counts;
}

const isProbe = (kind: WhyLine['kind']): boolean =>
  kind === 'lone-probe' || kind === 'relayed-probe' || kind === 'no-reply';
const isEnd = ({ kind }: WhyLine): boolean => kind === 'refuted' || kind === 'dead';

function addWhy(draft: Draft, target: string, line: WhyLine): boolean {
  const lines = draft.why[target] ?? [];
  // Once the member is suspected, further unanswered probes add nothing new.
  if (isProbe(line.kind) && lines.some(({ kind }) => kind === 'suspects') && !lines.some(isEnd)) return false;
  // A suspicion is over once the member has refuted it or has been declared dead. After that, a new probe starts a new
  // list of reasons.
  const isOver = lines.some(isEnd);
  draft.why[target] = [...(isOver && !line.strong ? [] : lines), line].slice(-whyLimit);
  return true;
}

function aliveAgain(draft: Draft, target: string, observation: ObservationNotice['observation']): boolean {
  if (
    readText(observation, 'status') !== 'alive' ||
    draft.why[target] === undefined ||
    readText(observation, 'previous') === 'suspect'
  )
    return false;
  delete draft.why[target];
  return true;
}

function failedText(observer: string, lines: readonly WhyLine[]): string {
  const probe = lines.findLast((line) => line.observer === observer && isProbe(line.kind) && line.kind !== 'no-reply');
  return probe?.kind === 'lone-probe'
    ? `${observer} still had no reply when the probe timed out`
    : `${observer} got no reply through other members either`;
}
