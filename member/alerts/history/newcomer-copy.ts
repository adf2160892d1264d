/**
 * Keeps track of how far a new member has copied the history from the others (rule D42). It copies from the newest
 * entry back, so it always knows from when its own history is complete. `runtime/history/history-copier.ts` fetches the
 * pages, and this file stores them.
 *
 * A new member copies the history, newest first, until its own size limit is reached. If no member that answers has it
 * all, a search says from when it is complete. It first gives the others the sends among its own last 1,000 entries
 * from before it joined. `member remove` waits up to 8 s for the others to copy what only that member has, and then
 * refuses. A member that is down is removed at once.
 */
import type { Change, Note, Position } from '../model/notes.ts';
import type { StepContext } from '../step/state.ts';
import { historyLastsMs } from './log.ts';
import { startOf } from './position.ts';
import type { HistoryState } from './state.ts';

export type Copy = {
  /** When this member joined its cluster, or 0. */
  readonly joinedMs: number;
  /** It has all notes from here on. Null if it lacks none that it would keep. */
  readonly reached: Position | null;
};

/** The row is in the table `history-open`. */
export const copyKey = 'copy';

/** Call this when the member joins a cluster. */
export function beginCopy(context: StepContext<HistoryState>): void {
  const { state, out } = context;
  const joinedMs = Math.floor(state.wallMs);
  saveCopy(context, { joinedMs, reached: startOf(joinedMs) });
  state.history.open.removeAll(out, (change) => isFromBeforeJoining(state, change));
}

/** What this member did alone with a shared topic says nothing about the cluster's alert. */
export function isFromBeforeJoining({ history }: HistoryState, { member, topic, ms }: Change): boolean {
  return member !== '' && ms <= history.copy.joinedMs && !topic.startsWith('main:');
}

/** Stores one page. The copy ends early if the log has no room for older notes. */
export function takeCopied(context: StepContext<HistoryState>, notes: readonly Note[], reached: Position | null): void {
  const { log, copy } = context.state.history;
  const hasRoom = notes.length === 0 || log.addCopied(context.out, notes);
  saveCopy(context, { ...copy, reached: hasRoom ? reached : null });
}

function saveCopy({ state, out }: StepContext<HistoryState>, copy: Copy): void {
  state.history.copy = copy;
  out.write('history-open', copyKey, copy);
}

/** Null if this member lacks nothing of the time that the history covers. */
export function completeFromMs({ history: { copy }, wallMs }: HistoryState): number | null {
  return copy.reached !== null && copy.reached.ms > wallMs - historyLastsMs ? copy.reached.ms : null;
}
