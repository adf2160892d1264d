/**
 * Puts a receiver right after a member has joined a cluster (rule D37). While it was standalone, the member may have
 * sent alerts to the same receivers as the cluster, and nobody knows which of the two they have heard last.
 *
 * So it keeps those states until its first sync, and compares them with the cluster's. If they differ, it sends the
 * cluster's level again, or hands its open alert over to the cluster.
 *
 * What a newcomer has sent alone is compared with the cluster's states after the join. Where the levels differ, it
 * sends the cluster's level again, as a correction (rule D31). But an OK must be newer than the alert that it has sent.
 * Otherwise it publishes that alert, even under a silence, so that the cluster ends it. A forwarded alert is left to
 * its `publish` handler, unless it is silenced in the target topic. The comparison waits while another level is
 * pending.
 */
import { handlersOf } from '../delivery/handler-set.ts';
import type { DeliveryState } from '../delivery/state.ts';
import { joinKey } from '../model/event-key.ts';
import type { Publication } from '../model/publication.ts';
import type { Register } from '../model/register.ts';
import { noSends, type OwnSend } from '../model/sends.ts';
import { correct } from '../ownership/corrections.ts';
import { publishShared } from '../ownership/event-intake.ts';
import { seenHead } from '../ownership/seen.ts';
import { restatement } from '../publishing/restatement.ts';
import { silenceOf } from '../silences/book.ts';
import type { StepContext, StepState } from '../step/state.ts';
import { findHead } from '../topics/topics.ts';
import type { StoredRegister } from '../wire/message-reader.ts';
import { fromWireRegister, toStoredRegister } from '../wire/registers.ts';
import type { SentAlone, SyncState } from './state.ts';

const checkMs = 250;

/** What a standalone member notes in an alert's state. Null if no handler can have told anybody of the alert. */
export function loneSendOf(state: DeliveryState, publication: Publication, last: Register | undefined): OwnSend | null {
  if (publication.isStateOnly) return last?.ownSend ?? null;
  if (publication.replay !== null || handlersOf(state, publication).length === 0) return null;
  const { level, name, group, tags, task, recoverable } = publication;
  return { level, name, group, tags, task, recoverable, sends: noSends };
}

/** Call this at the join, for each of the member's own states. It keeps those that may have been sent. */
export function keepSentAlone({ state, out }: StepContext<SyncState>, one: SentAlone): void {
  const { topic, event, register } = one;
  if (register.ownSend === null || register.origin === null) return;

  state.sentAlone.push(one);
  out.write('alert-sent-alone', rowKey(one), toStoredRegister(topic, event, register));
  armSentAlone(state);
}

export function restoreSentAlone({ sentAlone }: SyncState, row: StoredRegister): void {
  sentAlone.push({ topic: row.topic, event: row.event, register: fromWireRegister(row) });
}

export function armSentAlone(state: StepState): void {
  state.timers.set('sent-alone', state.nowMs + checkMs, { kind: 'sent-alone' });
}

/** An alert is compared once this member has the cluster's states, and has no event of its own left to send. */
export function reconcileSentAlone(context: StepContext<SyncState>): void {
  const { state, out } = context;
  if (!state.view.isInitialized) return;

  const isQueued = ({ topic, event }: SentAlone): boolean =>
    (state.handlers.get(topic) ?? []).some(({ alertQueues }) => alertQueues.has(event));
  for (const one of state.syncedWallMs === null ? [] : state.sentAlone.splice(0)) {
    if (isQueued(one) || isHeadChanging(state, one)) {
      state.sentAlone.push(one);
      continue;
    }

    reconcile(context, one);
    out.write('alert-sent-alone', rowKey(one), null);
  }

  if (state.sentAlone.length > 0) armSentAlone(state);
}

/** Whether another level is pending on the owners. A receiver may have had it before this member's last send. */
function isHeadChanging(state: SyncState, { topic, event, register: { source } }: SentAlone): boolean {
  const known = state.topics.get(topic);
  const seen = known && seenHead(state, known, event, source ?? '');
  return seen !== undefined && seen.level !== findHead(state, topic, event, source)?.level;
}

function reconcile(context: StepContext<SyncState>, { topic, event, register }: SentAlone): void {
  const { state } = context;
  const { ownSend: own, origin, source } = register;
  const head = findHead(state, topic, event, source);
  if (own === null || origin === null || own.level === (head?.level ?? 'OK')) return;
  if (head !== undefined && (head.level !== 'OK' || head.placeNs > register.placeNs))
    return correct(context, { topic, event }, own, head);

  // The cluster has no evidence of a recovery. It takes the alert over, even if it is silenced, so that it sends the OK.
  if (register.level === 'OK') return;

  const { name, group, tags, task, recoverable } = own;
  const from = { topic, event, task, node: origin.node, name, group, tags, recoverable, roster: origin.roster ?? null };
  const change = restatement('change', register, from);

  // What was forwarded is forwarded again, but would not get past a silence.
  if (origin.via !== null && silenceOf(state, change, state.wallMs) === undefined) return;

  const via = origin.via === null ? [] : [origin.via];
  const provenance = { ordinal: ['0', ...via].join('<'), via, cause: 'membership-change' } as const;
  publishShared(context, change, provenance);
}

function rowKey({ topic, event, register }: SentAlone): string {
  return joinKey([topic, event, register.source ?? '']);
}
