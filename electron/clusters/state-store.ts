/**
 * The host's state, and the pages subscribed to it. Each page first gets a snapshot, then numbered changes in batches.
 * A hidden page gets one batch a second.
 */
import { applyChange } from '../contract/apply-change.ts';
import type { Change, StateNotice } from '../contract/notices.ts';
import type { HostState } from '../contract/state.ts';

const flushMs = 20;
/** Minimum time between two batches, so that a page redraws at most ten times a second. */
const pauseMs = 100;
/**
 * After a batch with this many changes, pause for longer. Otherwise a slow page would fall further and further behind.
 */
const flood = { changes: 30, pauseMs: 400 };
const hiddenFlushMs = 1_000;

export interface Follower {
  /** Called 20 ms after a change, but at most every 100 ms, or every second while the page is hidden. */
  readonly listener: (notice: StateNotice) => void;
  readonly isVisible: () => boolean;
}

interface Following extends Follower {
  pending: Change[];
  seq: number;
  /** The earliest time for the next batch. */
  nextAt: number;
  timer: NodeJS.Timeout | null;
}

export class StateStore {
  private current: HostState;
  private readonly followers = new Set<Following>();
  private readonly watchers = new Set<(state: HostState, changes: readonly Change[]) => void>();

  constructor(initial: HostState) {
    this.current = initial;
  }

  get state(): HostState {
    return this.current;
  }

  /** Number of changes waiting to be sent to pages. */
  get waiting(): number {
    return Array.from(this.followers, ({ pending }) => pending.length).reduce((sum, count) => sum + count, 0);
  }

  change(...changes: readonly Change[]): void {
    for (const change of changes) this.current = applyChange(this.current, change);
    for (const follower of this.followers) {
      follower.pending.push(...changes);
      this.schedule(follower);
    }
    for (const watcher of this.watchers) watcher(this.current, changes);
  }

  /**
   * Calls `watcher` immediately after each change. Only for code in this process, such as scenarios and the CLI's event
   * lines.
   */
  watch(watcher: (state: HostState, changes: readonly Change[]) => void): () => void {
    this.watchers.add(watcher);
    return () => this.watchers.delete(watcher);
  }

  follow(follower: Follower): () => void {
    const following: Following = { ...follower, pending: [], seq: 1, nextAt: 0, timer: null };
    this.followers.add(following);
    follower.listener({ kind: 'snapshot', seq: following.seq, state: this.current });
    return () => {
      this.followers.delete(following);
      if (following.timer !== null) clearTimeout(following.timer);
    };
  }

  /** Resolves with true when the condition holds, or with false on timeout. */
  until(condition: (state: HostState) => boolean, limitMs: number): Promise<boolean> {
    if (condition(this.current)) return Promise.resolve(true);
    return new Promise((resolve) => {
      const finish = (held: boolean): void => {
        clearTimeout(timer);
        undo();
        resolve(held);
      };
      const timer = setTimeout(() => finish(false), limitMs);
      const undo = this.watch((state) => {
        if (condition(state)) finish(true);
      });
    });
  }

  private schedule(follower: Following): void {
    follower.timer ??= setTimeout(
      () => {
        follower.timer = null;
        const changes = merged(follower.pending);
        follower.nextAt = performance.now() + (changes.length < flood.changes ? pauseMs : flood.pauseMs);
        follower.pending = [];
        follower.seq++;
        follower.listener({ kind: 'changes', seq: follower.seq, changes });
      },
      follower.isVisible() ? Math.max(flushMs, follower.nextAt - performance.now()) : hiddenFlushMs,
    );
  }
}

/**
 * When several changes replace the same item, only the last one is sent, at the position of the first. This preserves
 * the order in which members, alerts and commands appeared.
 */
function merged(changes: readonly Change[]): Change[] {
  const result: Change[] = [];
  const places = new Map<string, number>();
  for (const change of changes) {
    const key = identity(change);
    const place = places.get(key);
    if (place !== undefined && result[place]?.part === change.part) result[place] = change;
    else places.set(key, result.push(change) - 1);
    if (change.part === 'alerts') forgetAlerts(places);
  }
  return result;
}

/** Called when the whole alert list is replaced, so that later alert changes are not merged into earlier ones. */
function forgetAlerts(places: Map<string, number>): void {
  for (const key of places.keys()) if (key.startsWith('alert')) places.delete(key);
}

function identity(change: Change): string {
  switch (change.part) {
    case 'member':
      return `member ${change.value.name}`;
    case 'member-gone':
      return `member ${change.name}`;
    case 'alert':
      return `alert ${change.value.key}`;
    case 'command':
      return `command ${change.value.at} ${change.value.line}`;
    default:
      return change.part;
  }
}
