/**
 * The host's state, and the pages subscribed to it. Each page first gets a snapshot, then numbered changes in batches.
 * A hidden page gets one batch a second.
 *
 * A slow page may fall behind for a minute before the host disconnects it, because flow control would be needed in
 * every transport. So the host may have to buffer a minute of changes.
 */
import { applyChanges } from '../contract/apply-change.ts';
import type { Change, StateNotice } from '../contract/notices.ts';
import type { HostState } from '../contract/state.ts';

const flushMs = 20;
/** Minimum time between two batches, so that a page redraws at most ten times a second. */
const pauseMs = 100;
/**
 * A batch counts as a flood if its size is at least `flood.changes`. After a flood, routine changes are held back for
 * `flood.pauseMs`. Nobody can read a list that updates faster than that, and a slow page would fall further and further
 * behind.
 */
const flood = { changes: 30, pauseMs: 1_000 };
const hiddenFlushMs = 1_000;

/** A page that subscribes to the state. */
export interface Follower {
  /**
   * Called 20 ms after a change, but at most once every 100 ms. While the page is hidden, it is called at most once a
   * second.
   */
  readonly listener: (notice: StateNotice) => void;
  readonly isVisible: () => boolean;
}

interface Following extends Follower {
  pending: Change[];
  seq: number;
  /** When the last batch was sent. */
  sentAt: number;
  /** Whether the last batch had at least `flood.changes` changes. */
  isFlooded: boolean;
  next: { readonly dueAt: number; readonly timer: NodeJS.Timeout } | null;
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
    let count = 0;
    for (const { pending } of this.followers) count += pending.length;
    return count;
  }

  /** Applies changes to the state, and queues them for the pages. */
  change(...changes: readonly Change[]): void {
    this.apply(changes, false);
  }

  /**
   * Like `change`, for things that change all the time, such as alerts, counters and measurements. During a flood of
   * alerts, these reach a page only once a second.
   */
  changeRoutinely(...changes: readonly Change[]): void {
    this.apply(changes, true);
  }

  /**
   * Calls `watcher` immediately after each change. Only for code in this process, such as scenarios and the CLI's event
   * output.
   */
  watch(watcher: (state: HostState, changes: readonly Change[]) => void): () => void {
    this.watchers.add(watcher);
    return () => this.watchers.delete(watcher);
  }

  /** Sends a page a snapshot, and then the changes. Returns a function that unsubscribes it. */
  follow(follower: Follower): () => void {
    const following: Following = { ...follower, pending: [], seq: 1, sentAt: -Infinity, isFlooded: false, next: null };
    this.followers.add(following);
    follower.listener({ kind: 'snapshot', seq: following.seq, state: this.current });

    return () => {
      this.followers.delete(following);
      clearTimeout(following.next?.timer);
    };
  }

  /** Resolves with true when the condition holds, or with false on timeout. */
  until(condition: (state: HostState) => boolean, limitMs: number): Promise<boolean> {
    if (condition(this.current)) return Promise.resolve(true);

    return new Promise((resolve) => {
      const finish = (held: boolean): void => {
        clearTimeout(timer);
        unwatch();
        resolve(held);
      };

      const timer = setTimeout(() => finish(false), limitMs);
      const unwatch = this.watch((state) => {
        if (condition(state)) finish(true);
      });
    });
  }

  private apply(changes: readonly Change[], isRoutine: boolean): void {
    this.current = applyChanges(this.current, changes);

    for (const follower of this.followers) {
      follower.pending.push(...changes);
      schedule(follower, isRoutine);
    }

    for (const watcher of this.watchers) watcher(this.current, changes);
  }
}

function schedule(follower: Following, isRoutine: boolean): void {
  const now = performance.now();
  const pause = isRoutine && follower.isFlooded ? flood.pauseMs : pauseMs;
  const dueAt = follower.isVisible() ? Math.max(now + flushMs, follower.sentAt + pause) : now + hiddenFlushMs;
  if (follower.next !== null && follower.next.dueAt <= dueAt) return;

  clearTimeout(follower.next?.timer);
  follower.next = { dueAt, timer: setTimeout(() => send(follower), dueAt - now) };
}

function send(follower: Following): void {
  const changes = mergeChanges(follower.pending);
  follower.next = null;
  follower.sentAt = performance.now();
  follower.isFlooded = changes.length >= flood.changes;
  follower.pending = [];
  follower.seq++;

  follower.listener({ kind: 'changes', seq: follower.seq, changes });
}

/**
 * When several changes replace the same item, only the last one is sent, at the position of the first. This preserves
 * the order in which members, alerts and commands appeared.
 */
function mergeChanges(changes: readonly Change[]): Change[] {
  const result: Change[] = [];
  const places = new Map<string, number>();

  for (const change of changes) {
    const key = changeKey(change);
    const place = places.get(key);
    if (place !== undefined && result[place]?.part === change.part) {
      result[place] = change;
    } else {
      places.set(key, result.length);
      result.push(change);
    }

    if (change.part === 'alerts') forgetAlerts(places);
  }

  return result;
}

/**
 * Called when a change replaces the whole alert list. Without this, `mergeChanges` could move a later change to one alert
 * ahead of the new list, and the list would overwrite that change.
 */
function forgetAlerts(places: Map<string, number>): void {
  for (const key of places.keys()) {
    if (key.startsWith('alert')) places.delete(key);
  }
}

function changeKey(change: Change): string {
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
