/**
 * Files the notes of the history (rule D42). A note of this member goes into the log, and to all other members. A note
 * from another member only goes into the log. Either also updates its alert's open change. This file restores the
 * history at the start, and deletes what is too old.
 */
import type { ReadRow } from '../../base/cores/store.ts';
import { identityOf, overtaken, type Change, type NewAct, type Note } from '../model/notes.ts';
import type { PlacedState } from '../model/register.ts';
import { queueNote } from '../peers/queues.ts';
import type { PeersState } from '../peers/state.ts';
import { ageMs } from '../step/age.ts';
import type { RestoredTables } from '../step/alerts-io.ts';
import type { StepContext } from '../step/state.ts';
import { withSuccessors } from './late-results.ts';
import { historyLastsMs, readBlock } from './log.ts';
import { copyKey, isFromBeforeJoining } from './newcomer-copy.ts';
import { isCopy } from './note-reader.ts';
import { hasFailure, withCounts, type Open } from './open-changes.ts';
import type { HistoryState } from './state.ts';

/** The state that people are shown of the alert in question, if there is one. */
export type Shown = Pick<PlacedState, 'level' | 'placeNs'> | undefined;

/** The limit of `History.filedMs`. */
const mostFiled = 10_000;
const saveSliceMs = 50;

export function restoreHistory(state: HistoryState, tables: RestoredTables, readRow: ReadRow): void {
  const { log, open } = state.history;
  log.restore(tables['history-summaries'] ?? [], tables['history-tail'] ?? []);

  const firstUnsaved = open.restore(tables['history-open'] ?? []);
  const copy = readRow('history-open', copyKey);
  if (isCopy(copy)) state.history.copy = copy;

  const { blocks, tail } = log.snapshot();
  const takeAll = (notes: readonly Note[]): void => {
    for (const note of notes) if (concernsSelf(state, note)) open.take(null, filed(state, note));
  };

  for (const block of blocks)
    if (block.number >= firstUnsaved && block.isCopied !== true) takeAll(readBlock(readRow, block));
  takeAll(tail);
}

/** Keeps a note that this member has written, and sends it to all others. */
export function writeNote(context: StepContext<HistoryState>, note: Note, shown: Shown): void {
  shareNote(context.state, note);
  keepNote(context, note, shown);
}

export function writeActs(context: StepContext<HistoryState>, acts: readonly NewAct[]): void {
  const { wallMs, options } = context.state;
  for (const act of acts) writeNote(context, { ...act, ms: Math.floor(wallMs), member: options.self }, undefined);
}

/** Files a note on this member alone. */
export function keepNote(context: StepContext<HistoryState>, given: Note, shown: Shown): void {
  const { state, out } = context;
  const note = given.kind === 'change' ? filed(state, given) : given;
  state.history.log.append(out, note);
  if (!concernsSelf(state, note)) return;

  for (const change of withSuccessors(state, note))
    closeAll(context, state.history.open.take(out, change, isOutdated(change, shown)));
}

/** An alert that another member keeps for itself has the same name as this member's, but its own outcomes. */
function concernsSelf(state: HistoryState, note: Note): note is Change {
  // An overtaken change is not the alert's last one, even if it has the same level.
  if (note.kind !== 'change' || note.results.some(({ reason }) => reason === overtaken)) return false;
  return note.member === '' || (note.member === state.options.self && !isFromBeforeJoining(state, note));
}

export function shareNote(state: PeersState, note: Note): void {
  for (const peer of state.peers.values()) queueNote(state, peer, note);
}

/** The counts of an ended change are final, so they go into a note. */
function closeAll({ state, out }: StepContext<HistoryState>, ended: readonly Open[]): void {
  for (const open of ended) {
    if (open.passed + open.held === 0 || open.isAdopted === true) continue;
    const note = withCounts(open, state.options.self);
    state.history.log.append(out, note);
    shareNote(state, note);
  }
}

/** The change, with the time under which this member has first filed it. So all its notes stay together. */
function filed({ history: { filedMs } }: HistoryState, change: Change): Change {
  if (change.member !== '') return change;

  const identity = identityOf(change);
  const ms = filedMs.get(identity);
  if (ms !== undefined) return ms === change.ms ? change : { ...change, ms };

  filedMs.set(identity, change.ms);
  if (filedMs.size > mostFiled)
    for (const key of filedMs.keys()) if (filedMs.size > 0.9 * mostFiled) filedMs.delete(key);
  return change;
}

/** A slow handler may report on a change long after the alert has moved on. */
function isOutdated({ level, placeNs }: Change, shown: Shown): boolean {
  return shown !== undefined && shown.level !== level && shown.placeNs > BigInt(placeNs);
}

/**
 * Saves the open changes, closes those that are over, and deletes old blocks. Call this once a minute, and when the
 * timer `history` is due.
 */
export function tendHistory(context: StepContext<HistoryState>, shownOf: (change: Change) => Shown): void {
  const { state, out } = context;
  const { log, open } = state.history;
  const isOver = (one: Open): boolean => {
    const { change } = one;
    const { topic, event, level, ms } = change;
    // What has failed may still be sent again.
    if (level === 'OK' && hasFailure(one)) return ageMs(state, ms) > historyLastsMs;

    const shown = state.topics.has(topic) ? shownOf(change) : state.closedInline.get(topic)?.outline(event);
    // A member that doesn't own the topic may hear of an alert only when all handlers have got it.
    return (
      level === 'OK' ||
      (shown === undefined ? ageMs(state, ms) > state.options.handlerRetryForMs : shown.level === 'OK')
    );
  };

  closeAll(context, open.saveSome(out, log.nextBlock, isOver));
  if (open.isSaving) state.timers.set('history', state.nowMs + saveSliceMs, { kind: 'history' });
  else log.expire(out, (ms) => ageMs(state, ms) > historyLastsMs);
}

/** Call this at the end of each step. */
export function saveHistory({ state, out }: StepContext<HistoryState>): void {
  state.history.log.save(out);
}

export function saveRepeatCounts({ state, out }: StepContext<HistoryState>): void {
  state.history.open.saveCounts(out);
}
