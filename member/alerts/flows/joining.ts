/** What becomes of a member's own alerts when it joins a cluster (rule D9). */
import { beginCopy } from '../history/newcomer-copy.ts';
import { awaitSilences } from '../silences/book.ts';
import type { StepContext } from '../step/state.ts';
import { keepSentAlone } from '../sync/sent-alone.ts';
import type { SyncState } from '../sync/state.ts';
import type { SetAsideRow } from '../topics/topic-deletion.ts';
import { forgetEvent, registersOf } from '../topics/topics.ts';
import { toWireRegister } from '../wire/registers.ts';

/** What this member has handled alone, the cluster's handlers were never told. It must not pass for their state. */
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
