/** How far a copy has come in following production's data (rollout.md). */
import { z } from 'zod';
import { followCost, type FollowCost } from './jobs/follow.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';

export const following = z.object({
  /** InfluxDB's address, without a login. */
  from: z.string(),
  until: z.number(),
  /** Of the last round. */
  cost: followCost,
  /** Why the last round has failed. */
  failure: z.string().nullable(),
  /** Why it has ended. Null while it goes on. */
  ended: z.string().nullable(),
});

export type Following = z.infer<typeof following>;

export function costText({ measurements, pointsPerMinute, bytesPerMinute, historyPoints }: FollowCost): string {
  const figure = (count: number): string => count.toLocaleString('en-US');
  const size =
    bytesPerMinute < 1e6 ? `${Math.ceil(bytesPerMinute / 1e3)} kB` : `${(bytesPerMinute / 1e6).toFixed(1)} MB`;
  const queries = measurements === 1 ? '1 query reads' : `${measurements} queries read`;
  const history =
    historyPoints === 0
      ? ''
      : ` At the start, about ${figure(historyPoints)} earlier points are read for the batch tasks.`;
  return `Once a minute, ${queries} about ${figure(pointsPerMinute)} points, or ${size}.${history}`;
}

export function readTag(text: string): Result<readonly [key: string, value: string], string> {
  const [, key, value] = /^([^=]+)=(.+)$/.exec(text) ?? [];
  return key === undefined || value === undefined
    ? err(`A tag must be written as in dc=east, not ${JSON.stringify(text)}.`)
    : ok([key, value]);
}
