/** The oracle's InfluxDB. It has the data up to the true time, whatever period a member asks for. */
import type { Plan } from './plan.ts';
import { hosts } from './scripts.ts';

/** In seconds since 1970. */
interface TrueTime {
  /** The plan's first second. */
  readonly first: number;
  readonly now: number;
}

export function answerOf(statement: string, { points }: Plan, { first, now }: TrueTime): string {
  const [from = 0, to = 0] = Array.from(
    statement.matchAll(/'(\d{4}-[^']+)'/g),
    ([, time = '']) => Date.parse(time) / 1000,
  );
  // Each answer has one row, for the period's last second that is over.
  const last = Math.min(to, now) - 1;
  const valueOf = (h: string): number | undefined =>
    // Each host has one error a second, without end.
    statement.includes('errors')
      ? last + 1 - from
      : points[last - first]?.find(({ name, host }) => name === 'm' && host === h)?.value;
  const series = hosts.flatMap((h) => {
    const value = last < from ? undefined : valueOf(h);
    const values = [[new Date(1000 * last).toISOString(), value]];
    return value === undefined ? [] : [{ name: 'm', tags: { h }, columns: ['time', 'v'], values }];
  });
  return JSON.stringify({ results: [{ series }] });
}
