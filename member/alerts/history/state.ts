/**
 * The history of alerts (rule D42). `event-notes.ts` writes notes about events, `note-storage.ts` files them in the log and
 * sends them to the other members, and `search.ts` reads them. Only this folder changes it.
 */
import type { DeliveryState } from '../delivery/state.ts';
import type { OutboxState } from '../publishing/state.ts';
import { HistoryLog } from './log.ts';
import type { Copy } from './newcomer-copy.ts';
import { OpenChanges } from './open-changes.ts';

export interface History {
  /** All notes. */
  readonly log: HistoryLog;
  /** The last change of each open alert. */
  readonly open: OpenChanges;
  /**
   * By a change's identity: the first time that this member has seen for it. Each member dates a change by its own
   * clock, and this one files all its notes under that time.
   */
  readonly filedMs: Map<string, number>;
  /** How far a new member has copied the others' history. */
  copy: Copy;
}

/** About what an open change takes in memory. Together, they may take a quarter of what the topics' states may. */
const openBytes = 600;

export interface HistoryState extends OutboxState, DeliveryState {
  readonly timers: DeliveryState['timers'];
  readonly history: History;
}

export function emptyHistory(limits: {
  readonly historyBytes: number;
  readonly storePageBytes: number;
  readonly statesBytesLimit: number;
}): History {
  return {
    log: new HistoryLog(limits.historyBytes, limits.storePageBytes),
    open: new OpenChanges(limits.statesBytesLimit / 4 / openBytes),
    filedMs: new Map(),
    copy: { joinedMs: 0, reached: null },
  };
}
