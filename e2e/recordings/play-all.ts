/** Plays recordings in parallel, because most of the time is spent waiting to make sure that nothing more arrives. */
import { hasInfluxd, startInfluxd } from '../../member/daemon/testing/influxd-process.ts';
import { OwnServers } from './own-servers.ts';
import type { Group } from './packs.ts';
import { apiPlayer } from './play/api.ts';
import { casePlayer } from './play/cases.ts';
import { cliPlayer } from './play/cli.ts';
import { configPlayer } from './play/config.ts';
import { handlerPlayer } from './play/handlers.ts';
import type { Player, Servers } from './play/servers.ts';

export interface Result {
  readonly group: string;
  readonly name: string;
  readonly outcome: 'passed' | 'failed' | 'skipped';
  /** How the result differs from the recording, or which prerequisite is missing on this machine. */
  readonly why: string;
}

interface Kind {
  readonly player: Player<unknown>;
  /**
   * How many members to use. Recordings that use the same database names can run at the same time only on separate
   * members.
   */
  readonly members: number;
  /** How many recordings play on one member at the same time. */
  readonly lanes: number;
}

/** Keyed by the part of a recording group's name before the first slash. */
const kinds: Readonly<Record<string, Kind>> = {
  cases: { player: casePlayer, members: 4, lanes: 1 },
  api: { player: apiPlayer, members: 1, lanes: 1 },
  cli: { player: cliPlayer, members: 1, lanes: 2 },
  config: { player: configPlayer, members: 1, lanes: 1 },
  handlers: { player: handlerPlayer, members: 1, lanes: 1 },
};

function kindOf(group: string): string {
  return group.split('/', 1)[0] ?? '';
}

export function playerOf(group: string): Player<unknown> {
  const kind = kinds[kindOf(group)];
  if (kind === undefined)
    throw new Error(`nothing plays ${group}: its name begins with none of ${Object.keys(kinds).join(', ')}`);
  return kind.player;
}

/** Whether a recording belongs to `npm test`: it needs no InfluxDB, and a busy machine cannot change its result. */
export function isQuick(group: string, recording: unknown): boolean {
  const player = playerOf(group);
  return !player.needs(recording).includes('influx') && player.isRealTime?.(recording) !== true;
}

/**
 * If servers are given, plays the recordings against them one at a time. Otherwise starts members and plays the
 * recordings in parallel.
 */
export async function playAll(groups: ReadonlyMap<string, Group>, given: Servers | null): Promise<readonly Result[]> {
  const jobs = [...groups].flatMap(([group, recordings]) =>
    Object.entries(recordings).map(([name, recording]) => ({ group, name, recording })),
  );
  const results: Result[] = [];
  const work = async (queue: typeof jobs, servers: Servers): Promise<void> => {
    for (let job = queue.shift(); job !== undefined; job = queue.shift()) {
      const { group, name, recording } = job;
      results.push({ group, name, ...(await playOne(playerOf(group), recording, servers)) });
      const played = results.filter((result) => result.group === group);
      if (played.length === Object.keys(groups.get(group) ?? {}).length) console.log(summary(group, played));
    }
  };
  if (given !== null) {
    await work(jobs, given);
    return results;
  }
  const needsInflux = jobs.some(({ group, recording }) => playerOf(group).needs(recording).includes('influx'));
  const influxd = needsInflux && hasInfluxd ? await startInfluxd() : null;
  const own = new OwnServers(influxd?.url ?? null);
  const realTime = jobs.filter(({ group, recording }) => playerOf(group).isRealTime?.(recording) === true);
  const lanes: Promise<void>[] = [];
  try {
    for (const [name, kind] of Object.entries(kinds)) {
      const queue = jobs.filter((job) => kindOf(job.group) === name && !realTime.includes(job));
      const members = Math.min(kind.members, queue.length);
      for (let member = 0; member < members; member++) {
        const servers = await own.start(name === 'cases');
        for (let lane = 0; lane < kind.lanes; lane++) lanes.push(work(queue, servers));
      }
    }
    await Promise.all(lanes);
    // These play last and alone, so that the other recordings don't delay their timers.
    if (realTime.length > 0) await work(realTime, await own.start(true));
  } finally {
    await own.stop();
    await influxd?.dispose();
  }
  return results;
}

async function playOne(
  player: Player<unknown>,
  recording: unknown,
  servers: Servers,
): Promise<Pick<Result, 'outcome' | 'why'>> {
  const missing = player.needs(recording).filter((need) => servers[need] === null);
  if (missing.length > 0) return { outcome: 'skipped', why: missing.join(', ') };
  if (process.platform === 'win32' && player.needsUnix?.(recording) === true)
    return { outcome: 'skipped', why: 'Unix' };
  try {
    const why = await player.check(recording, servers);
    return why === null ? { outcome: 'passed', why: '' } : { outcome: 'failed', why };
  } catch (error) {
    return { outcome: 'failed', why: String(error) };
  }
}

function summary(group: string, played: readonly Result[]): string {
  const count = (outcome: Result['outcome']): number => played.filter((result) => result.outcome === outcome).length;
  const skipped = count('skipped');
  return `${group.padEnd(22)} ${String(count('passed')).padStart(4)} of ${played.length}${skipped === 0 ? '' : `, ${skipped} skipped`}`;
}
