/** Keeps what has happened to the members in the store, for as long as the history of alerts. */
import { historyLastsMs } from '../../../alerts/history/log.ts';
import type { ClusterView } from '../../../api/cluster-routes.ts';
import type { MemberEvent, MemberEvents } from '../../../api/member-events.ts';
import { isObject } from '../../../base/shape.ts';
import { wallTime } from '../firing.ts';
import type { StoreLink } from '../store-link.ts';

export type NewEvent = Omit<MemberEvent, 'time'> & { readonly ms: number };

const table = 'member-events';
const [mostKept, mostListed] = [5_000, 500];

const rowKey = (number: number): string => String(number).padStart(12, '0');
const isEvent = (row: unknown): row is NewEvent =>
  isObject(row) &&
  typeof row['ms'] === 'number' &&
  ['kind', 'member', 'api'].every((key) => typeof row[key] === 'string');

export class EventLog {
  readonly #store: Pick<StoreLink, 'commit'>;
  /** In the order in which they were written. */
  readonly #rows = new Map<string, NewEvent>();
  #next = 0;

  constructor(store: Pick<StoreLink, 'rows' | 'commit'>) {
    this.#store = store;
    for (const [key, row] of store.rows(table)) {
      this.#next = Number(key) + 1;
      if (isEvent(row)) this.#rows.set(key, row);
    }
  }

  add(event: NewEvent): void {
    const key = rowKey(this.#next++);
    const old: string[] = [];
    for (const [other, { ms }] of this.#rows) {
      if (this.#rows.size < mostKept && event.ms - ms < historyLastsMs) break;
      this.#rows.delete(other);
      old.push(other);
    }
    this.#rows.set(key, event);
    const writes = [{ table, key, value: event }, ...old.map((other) => ({ table, key: other, value: null }))];
    this.#store.commit({ durability: 'group', writes });
  }

  /** Whether this member's last run has ended without a stop. */
  wasCutShort(self: string): boolean {
    const isOfRun = ({ member, kind }: NewEvent): boolean =>
      member === self && ['started', 'restarted', 'stopped'].includes(kind);
    return ([...this.#rows.values()].findLast(isOfRun)?.kind ?? 'stopped') !== 'stopped';
  }

  list(fromMs: number, untilMs: number): MemberEvents {
    const all = [...this.#rows.values()]
      .filter(({ ms }) => ms >= fromMs && ms < untilMs)
      .reverse()
      .sort((a, b) => b.ms - a.ms);
    const events = all.slice(0, mostListed).map(({ ms, ...event }) => ({ time: wallTime(ms), ...event }));
    return { events, more: all.length > mostListed };
  }
}

/** What has happened between two of a member's lists. */
export function membershipEvents(before: ClusterView, now: ClusterView, ms: number): readonly NewEvent[] {
  const event = (kind: NewEvent['kind'], { id, api }: ClusterView['members'][number]): NewEvent => ({
    ms,
    kind,
    member: id,
    api,
  });
  // In another cluster, the whole list is new.
  if (before['cluster-id'] !== now['cluster-id'])
    return now.members
      .filter(({ id }) => id === now['member-id'])
      .map((self) => event(now.state === 'initialized' ? 'joined' : 'removed', self));
  const isGone = (status: string): boolean => status === 'dead' || status === 'left';
  return [
    ...now.members.flatMap((one) => {
      const was = before.members.find(({ id }) => id === one.id)?.status;
      if (was === undefined) return event('joined', one);
      if (isGone(was) === isGone(one.status) || one.id === now['member-id']) return [];
      return event(one.status === 'dead' ? 'died' : one.status === 'left' ? 'stopped' : 'returned', one);
    }),
    ...before.members.filter((one) => !now.members.some(({ id }) => id === one.id)).map((one) => event('removed', one)),
  ];
}
