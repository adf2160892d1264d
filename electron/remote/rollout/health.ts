/** Checks whether a member is still healthy after a change. */
import { z } from 'zod';
import type { KapacitorApi } from '../../definitions/kapacitor-api.ts';
import { countsIn } from '../../contract/member-counts.ts';
import type { MemberCounts } from './figures.ts';

export interface Health {
  /** The tasks that currently report an error. */
  readonly errors: () => Promise<ReadonlySet<string>>;
  /**
   * Returns a one-sentence description of what has gone wrong since the change, or null. `errorsBefore` contains the
   * tasks that already reported an error before the change.
   */
  readonly problem: (errorsBefore: ReadonlySet<string>) => Promise<string | null>;
  /** Null if the member does not respond or does not expose its statistics. */
  readonly counts: () => Promise<MemberCounts | null>;
}

const tasks = z.object({ tasks: z.array(z.object({ id: z.string(), error: z.string().default('') })) });
const topics = z.object({ topics: z.array(z.object({ collected: z.number() })) });

const silentLimitMs = 10_000;
const alertsPerMinute = 20;

/** `now` returns the wall-clock time in milliseconds. */
export function healthOf(name: string, api: KapacitorApi, now: () => number): Health {
  let answeredAt = now();
  /** The total number of events in all topics at the last check, and the time of that check. */
  let counted: { readonly at: number; readonly events: number } | null = null;
  const read = async <T>(path: string, schema: z.ZodType<T>, query = {}): Promise<T | null> => {
    const answer = await api.call('GET', path, { query });
    if (!answer.ok || !answer.value.body.ok) return null;
    return schema.safeParse(answer.value.body.value).data ?? null;
  };
  const failing = async (): Promise<ReadonlySet<string> | null> => {
    const list = await read('/tasks', tasks, { fields: 'error', limit: '-1' });
    if (list === null) return null;
    answeredAt = now();
    return new Set(list.tasks.filter(({ error }) => error !== '').map(({ id }) => id));
  };
  return {
    errors: async () => (await failing()) ?? new Set(),
    async problem(errorsBefore) {
      const errors = await failing();
      if (errors === null)
        return now() - answeredAt < silentLimitMs ? null : `${name} has not responded for ${silentLimitMs / 1_000} s.`;
      const fresh = [...errors].find((id) => !errorsBefore.has(id));
      if (fresh !== undefined) return `${name} reports an error in the task ${fresh}.`;
      const list = await read('/alerts/topics', topics);
      if (list === null) return null;
      const events = list.topics.reduce((sum, { collected }) => sum + collected, 0);
      counted ??= { at: now(), events };
      if (now() - counted.at > 60_000) counted = { at: now(), events };
      return events - counted.events > alertsPerMinute
        ? `${name} has raised more than ${alertsPerMinute} alerts within a minute.`
        : null;
    },
    async counts() {
      const [errors, statistics] = await Promise.all([failing(), read('/debug/vars', z.unknown())]);
      const counts = countsIn(statistics);
      return errors === null || counts === null ? null : { at: now(), ...counts, failingTasks: errors.size };
    },
  };
}
