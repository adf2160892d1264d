/**
 * What becomes of a member's own alerts when it joins a cluster (rule D9). The cluster's handlers never got them, so
 * they must not pass for the cluster's state. They are written to `removed/`, and the member's tasks then publish the
 * open ones again.
 *
 * Until the newcomer knows the silences, for at most 2.5 s, it holds its events back. If the cluster has an alert on a
 * higher level than the newcomer has held back, the held event is dropped, and the next data decides. Why: the
 * newcomer's windows may be half filled.
 */
import { beginCopy } from '../history/newcomer-copy.ts';
import { awaitSilences } from '../silences/book.ts';
import type { StepContext } from '../step/state.ts';
import { keepSentAlone } from '../sync/sent-alone.ts';
import type { SyncState } from '../sync/state.ts';
import type { SetAsideRow } from '../topics/topic-deletion.ts';
import { forgetEvent, registersOf } from '../topics/topics.ts';
import { toWireRegister } from '../wire/registers.ts';

/** Also begins to fetch the cluster's silences and history. */
export function setOwnStatesAside(context: StepContext<SyncState>): void {
  const { state, out } = context;
  const rows: SetAsideRow[] = [];
  for (const topic of state.topics.values()) {
    const own = topic.isInline ? [] : registersOf(topic).filter(({ register }) => register.key === '');
    for (const { row, event, register } of own.filter((one) => one.register.member === state.options.self)) {
      rows.push(['alert-registers', row, { ...toWireRegister(topic.id, event, register) }]);
      keepSentAlone(context, { topic: topic.id, event, register });
      forgetEvent(out, topic, event);
    }
  }

  awaitSilences(state);
  beginCopy(context);
  if (rows.length > 0) out.afterDisk({ kind: 'set-aside', rows, isJoining: true });
  out.now({ kind: 'joined' });
}
