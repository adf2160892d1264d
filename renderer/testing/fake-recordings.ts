/**
 * Recordings for tests and screenshots. In the first one, CPU idle time drops for a while: to 17% on web-02, and to 5%
 * on web-03.
 */
import { FakeApiError, type FakeAnswers } from './fake-api.ts';

const startMs = Date.UTC(2026, 10, 25, 13, 30);
const seconds = 150;

function idleOf(host: string, second: number): number {
  const calm = { 'web-01': 86, 'web-02': 62, 'web-03': 74 }[host] ?? 70;
  if (host === 'web-02' && second >= 60 && second < 80) return 17;
  if (host === 'web-03' && second >= 30 && second < 100) return second < 36 ? 15 : 5;
  return calm + 2 * Math.sin(second / 3);
}

function lines(): string {
  return Array.from({ length: seconds }, (_, second) =>
    ['web-01', 'web-02', 'web-03']
      .map((host) => {
        const time = `${startMs / 1_000 + second}000000000`;
        return `cpu,cpu=cpu-total,host=${host} usage_idle=${idleOf(host, second).toFixed(1)} ${time}\n`;
      })
      .join(''),
  ).join('');
}

const kept: Readonly<
  Record<string, readonly [member: string, type: 'stream' | 'batch', points: number, lengthMs: number]>
> = {
  'web-03_runs_hot': ['kapacitor-1', 'stream', 3 * seconds, (seconds - 1) * 1_000],
  Failover_for_the_talk: ['kapacitor-2', 'stream', 180_000, 300_000],
  'Disk_of_db-01': ['kapacitor-3', 'batch', 10_080, 7 * 86_400_000],
};

interface Shelf {
  /** The size of each recording, in bytes. */
  readonly size?: number;
  /** The number of days between consecutive recordings. */
  readonly daysApart?: number;
}

export function fakeRecordings({ size = 34_000, daysApart = 1 }: Shelf = {}): FakeAnswers {
  const gone = new Set<string>();
  return {
    'GET /recordings': ({ member }) => ({
      recordings: Object.entries(kept)
        .filter(([id, [keeper]]) => keeper === member && !gone.has(id))
        .map(([id, [, type]]) => ({
          id,
          type,
          size,
          date: new Date(startMs + 200_000 - Object.keys(kept).indexOf(id) * daysApart * 86_400_000).toISOString(),
          error: '',
          status: 'finished',
        })),
    }),
    'GET /recordings/*': ({ path, query }) => {
      const id = decodeURIComponent(path.split('/')[2] ?? '');
      const found = kept[id];
      if (found === undefined) throw new FakeApiError(404, 'no recording exists');
      const [, type, points, lengthMs] = found;
      const [from, to] = [startMs, startMs + lengthMs].map((at) => new Date(at).toISOString());
      const writes = query.get('limit') === '0' ? [] : [{ db: 'telegraf', rp: 'autogen', lines: lines() }];
      const dbrps = type === 'stream' ? [{ db: 'telegraf', rp: 'autogen' }] : [];
      return { points, from, to, dbrps, writes, queries: [] };
    },
    'DELETE /recordings/*': ({ path }) => void gone.add(decodeURIComponent(path.split('/').at(-1) ?? '')),
  };
}
