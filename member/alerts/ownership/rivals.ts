/**
 * Tells a twin from a *rival*: another task's event with the same key, which reaches other receivers (rule D15). Keys
 * lack the task, so that a rule under two names pages once. A rival is published again under a key of its own, which
 * every member builds alike. It changes nothing.
 */
import { judgeMatch } from '../delivery/handler-match.ts';
import type { DeliveryState } from '../delivery/state.ts';
import type { EventCopy } from '../model/copy.ts';
import { taskOfSource } from '../model/event-key.ts';
import type { Publication } from '../model/publication.ts';
import { receiverKey } from '../model/receiver-key.ts';

type Keyed = Pick<EventCopy, 'publication' | 'provenance'>;

/** The receivers that want this event as a change, also behind `publish` handlers. */
export function receiversOf({ handlers }: DeliveryState, publication: Publication): ReadonlySet<string> {
  const topics = new Set([publication.topic]);
  const receivers = new Set<string>();

  for (const topic of topics)
    for (const queue of handlers.get(topic) ?? []) {
      if (judgeMatch(queue, publication, publication.level === 'OK' ? 'CRITICAL' : 'OK').kind !== 'send') continue;

      const { effect } = queue.prepared;
      if (effect.kind === 'publish') for (const next of effect.topics) topics.add(next);
      else receivers.add(receiverKey(queue.spec));
    }
  return receivers;
}

/** `source` is that of an event that seems to be a twin of this one. */
export function isRival(state: DeliveryState, publication: Publication, source: string | null | undefined): boolean {
  const task = taskOfSource(source ?? '', publication);
  if (task === undefined || task === publication.task || publication.task === '') return false;

  return receiversOf(state, publication).symmetricDifference(receiversOf(state, { ...publication, task })).size > 0;
}

/** The copy with an ordinal of its own, if an event from `source` has taken its key and is a rival. Otherwise null. */
export function apartFrom(
  state: DeliveryState,
  { publication, provenance }: Keyed,
  source: string | null | undefined,
): Keyed | null {
  if (!isRival(state, publication, source)) return null;
  return { publication, provenance: { ...provenance, ordinal: provenance.ordinal + markOf(publication) } };
}

/** Whether the event has got its ordinal from `apartFrom`. */
export function isSetApart({ publication, provenance }: Keyed): boolean {
  return provenance.ordinal.length > 1 && provenance.ordinal.endsWith(markOf(publication));
}

const markOf = ({ task }: Publication): string => ` of ${task}`;
