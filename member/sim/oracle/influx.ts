/** The oracle's InfluxDB. It has the data up to the true time, whatever period a member asks for. */
import type { Plan } from './plan.ts';
import { hosts } from './scripts.ts';

/** In seconds since 1970. */
interface TrueTime {
  /** The plan's first second. */
  readonly first: number;
  readonly now: number;
}

export function answerOf(statement: string, { points, influxOutages = [] }: Plan, { first, now }: TrueTime): string {
  const [from = 0, to = 0] = Array.from(
    statement.matchAll(/'(\d{4}-[^']+)'/g),
    ([, time = '']) => Date.parse(time) / 1000,
  );
  const last = Math.min(to, now) - 1;
  const isBuffered = (second: number): boolean =>
    influxOutages.some(
      (outage) => outage.from <= second - first && second - first < outage.to && now - first < (outage.flushedAt ?? 0),
    );

  // Each answer has one row. It is for the period's first second, or for its last one that is over.
  const at = statement.includes('first(') ? from : last;
  const valueOf = (h: string): number | undefined => {
    if (statement.includes('errors')) {
      // Each host has one error a second, without end.
      const seconds = Array.from({ length: last + 1 - from }, (_, index) => from + index);
      return seconds.filter((second) => !isBuffered(second)).length;
    }

    return isBuffered(at) ? undefined : points[at - first]?.find(({ name, host }) => name === 'm' && host === h)?.value;
  };

  const series = hosts.flatMap((h) => {
    const value = last < from ? undefined : valueOf(h);
    const values = [[new Date(1000 * at).toISOString(), value]];
    return value === undefined ? [] : [{ name: 'm', tags: { h }, columns: ['time', 'v'], values }];
  });
  return JSON.stringify({ results: [{ series }] });
}
