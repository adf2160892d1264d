/**
 * Judges a stir (a chaos test) by the invariants in resources/docs/internals/cluster.md. It reuses the simulator's
 * `ReceiverJudge`, and tells it what the members have reported and what the inbox has accepted. Has no side effects.
 */
import { ReceiverJudge, unsavedMs } from '../../../member/base/invariants/check-receiver.ts';
import { disturbs, type Changes, type Delivery, type Fault } from '../../../member/base/invariants/judged-run.ts';
import type { InboxDelivery } from '../../watch/alert-log.ts';
import type { Noticed } from '../../watch/cluster-watch.ts';
import { instantNs } from '../../watch/instant.ts';
import type { FaultSpan } from '../../contract/fault-spans.ts';
import { isInboxFault } from '../../contract/inbox-faults.ts';
import type { AlertRecord } from '../../contract/state.ts';
import { stirTopic, type StirVerdict } from '../../contract/stir.ts';
import type { HostLevels } from './draw.ts';

export const stirHandler = 'inbox';
/** The judge names a handler together with its topic. */
const handlerPath = `${stirTopic}/${stirHandler}`;

export type Violation = StirVerdict['violations'][number];

/** Everything that happened during a stir. Members are given by name. */
export interface StirRecord {
  readonly startedAt: number;
  readonly levels: readonly HostLevels[];
  readonly faults: readonly FaultSpan[];
  readonly noticed: readonly Pick<Noticed, 'member' | 'observation'>[];
  readonly deliveries: readonly InboxDelivery[];
  readonly alerts: readonly AlertRecord[];
}

export function alertId(host: string): string {
  return `stir:${host}`;
}

export function judgeStir(record: StirRecord): StirVerdict {
  const changes = changesOf(record);
  const faults = [...faultsOf(record), ...overloadsOf(record)];
  const violations: Violation[] = [...unexplainedDuplicates(record)];

  const judge = new ReceiverJudge(
    {
      faults,
      departures: [],
      wasDisturbed: (fromMs, toMs = Infinity, isIgnored) =>
        faults.some((fault) => disturbs(fault, fromMs, toMs) && isIgnored?.(fault) !== true),
      violate: (invariant, text) => violations.push({ invariant, text }),
    },
    changes,
    () => [handlerPath],
  );

  const accepted = record.deliveries
    .filter(({ topic }) => topic === stirTopic)
    .map(({ member, at, ...event }) => toDelivery(changes, member ?? '', at - record.startedAt, event));

  replayInOrder(judge, record, { changes, faults, accepted });
  judge.check();
  if (accepted.length === 0) violations.push({ invariant: 8, text: 'the inbox got no alert at all' });

  const distinctChanges = new Set(accepted.map(({ event }) => `${event.id} ${event.message}`));
  return {
    changes: changes.alerts.reduce((sum, { episodes }) => sum + episodes.length, 0),
    deliveries: accepted.length,
    repeats: accepted.length - distinctChanges.size,
    violations,
  };
}

/** Tells the judge of deliveries and observations in the order in which they have happened. */
function replayInOrder(
  judge: ReceiverJudge,
  { noticed, startedAt }: StirRecord,
  known: { readonly changes: Changes; readonly faults: readonly Fault[]; readonly accepted: readonly Delivery[] },
): void {
  const deliveries = known.accepted.map((delivery) => ({
    atMs: delivery.atMs,
    tell: () => judge.onDelivery(delivery),
  }));
  const observations = noticed.map((one) => {
    const atMs = beginningOf(one.observation) - startedAt;
    return { atMs, tell: () => observe(judge, known, one, atMs) };
  });

  for (const { tell } of [...deliveries, ...observations].toSorted((a, b) => a.atMs - b.atMs)) tell();
}

/** An attempt is reported when it ends. What counts is what the member knew when it began. */
function beginningOf(observation: Noticed['observation']): number {
  return observation.kind === 'handler-attempt' ? observation.at - observation.durationMs : observation.at;
}

/** The data's changes of level, which the judge calls episodes. Times count from the start of the stir. */
function changesOf({ levels, startedAt }: StirRecord): Changes {
  const alerts = levels.map(({ host, changes }) => ({
    topic: stirTopic,
    id: alertId(host),
    episodes: changes.map(({ afterMs, level }, number) => ({
      number,
      level,
      fromMs: afterMs,
      durableAt: new Set<string>(),
    })),
  }));
  return {
    alerts,
    episodeOf: (topic, id, timeNs) =>
      alerts
        .find((alert) => alert.topic === topic && alert.id === id)
        ?.episodes.findLast(({ fromMs }) => startedAt + fromMs <= Number(timeNs / 1_000_000n)),
  };
}

function faultsOf({ faults, startedAt }: StirRecord): readonly Fault[] {
  return faults
    .filter(({ to }) => to === null || to > startedAt)
    .map(({ kind, members, from, to }) => ({
      kind: isInboxFault(kind) ? 'receiver' : kind,
      member: members[0] ?? null,
      fromMs: from - startedAt,
      toMs: (to ?? Infinity) - startedAt,
    }));
}

/** A busy computer is a fault that nobody drew. Rule D25 allows a duplicate if an owner is too slow to answer in time. */
function overloadsOf({ noticed, startedAt }: StirRecord): readonly Fault[] {
  return noticed.flatMap(({ observation }) => {
    if (observation.kind !== 'owner-took-over' || observation.silent.length === 0) return [];
    const toMs = observation.at - startedAt;
    return [{ kind: 'delay', member: null, fromMs: toMs - observation.waitedMs, toMs }];
  });
}

/** The number for an event that belongs to no change of level. */
const noEpisode = -1;

/** The judge knows a change of level by its number, which it reads from the message. */
function toDelivery(
  changes: Changes,
  member: string,
  atMs: number,
  { topic, event: id, time, level }: { topic: string; event: string; time: string; level: string },
): Delivery {
  const timeNs = instantNs(time) ?? 0n;
  const message = String(changes.episodeOf(topic, id, timeNs)?.number ?? noEpisode);
  return { atMs, member, handler: handlerPath, event: { topic, id, timeNs, level, message } };
}

/** Passes one observation to the judge, with the attempt or the stored event that it stands for. */
function observe(
  judge: ReceiverJudge,
  { changes, faults }: { readonly changes: Changes; readonly faults: readonly Fault[] },
  { member, observation }: StirRecord['noticed'][number],
  atMs: number,
): void {
  judge.onObservation({ name: member }, observation, atMs);
  if (!('eventTime' in observation)) return;

  const request = toDelivery(changes, member, atMs, { ...observation, time: observation.eventTime });
  if (observation.kind === 'handler-attempt') judge.onAttempt(request);

  // The lab can't see a member's disk. An event counts as stored unless the member crashed right after it got it.
  const isUnsaved = faults.some(
    (fault) => fault.kind === 'crash' && fault.member === member && Math.abs(fault.fromMs - atMs) < unsavedMs,
  );
  if ((observation.kind === 'published' || observation.kind === 'publication-received') && !isUnsaved)
    judge.onStored(member, { topic: observation.topic, event: observation.event, timeNs: request.event.timeNs });
}

/** Invariant 7: every duplicate delivery is recorded with its cause. */
function unexplainedDuplicates({ alerts, startedAt }: StirRecord): readonly Violation[] {
  const stirAlerts = alerts.filter(({ topic, at }) => topic === stirTopic && at >= startedAt);
  // A correction (rule D31) is a cause on record. The inbox can't tell its delivery from that of the event it repeats.
  const isCorrected = (alert: AlertRecord): boolean =>
    stirAlerts.some((other) => other !== alert && other.event === alert.event && other.at === alert.at);

  return stirAlerts
    .filter((alert) => alert.deliveries.length > 1 && alert.cause === null && !isCorrected(alert))
    .map(({ event, level, at }) => ({
      invariant: 7,
      text: `${level} ${event} at ${at - startedAt} was delivered again without a cause on record`,
    }));
}
