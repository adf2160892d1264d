/**
 * Alerts whose level changes now and then, raised by a `stateChangesOnly()` task on every member. The time between two
 * changes is an *episode*. Each event's message is its episode's number, so the receiver can tell which change it got.
 */
import { levels, type Level } from '../alerts/model/publication.ts';
import type { Episode as JudgedEpisode } from '../base/invariants/judged-run.ts';
import type { DrawnOptions } from './drawn-options.ts';
import { simPublication } from './sim-publication.ts';
import type { SimMember, SimWorld } from './sim-world.ts';
import { isReady, stableTopics } from './workload.ts';

interface Episode extends JudgedEpisode {
  readonly level: Level;
}

interface ChangingAlert {
  readonly topic: string;
  readonly id: string;
  readonly episodes: Episode[];
}

const pointEveryMs = 400;
const firstTimeNs = 2_000_000_000n;

export class LevelChanges {
  readonly alerts: readonly ChangingAlert[] = stableTopics.flatMap((topic) =>
    ['db', 'web', 'mail'].map((host) => ({ topic, id: `change:${host}`, episodes: [] })),
  );
  isOver = false;
  readonly #world: SimWorld;
  /** The level that each member's task has last seen for each alert. */
  readonly #seen = new Map<string, Level>();
  readonly #episodes = new Map<string, Episode>();

  constructor(world: SimWorld) {
    this.#world = world;
  }

  /** The episode that an event belongs to. Undefined for the events of other workloads. */
  episodeOf(topic: string, id: string, timeNs: bigint): Episode | undefined {
    return this.#episodes.get(`${topic} ${id} ${timeNs}`);
  }

  start({ changeEveryMs, areTimesUnaligned }: Pick<DrawnOptions, 'changeEveryMs' | 'areTimesUnaligned'>): void {
    const world = this.#world;
    let points = 0n;
    const tick = (): void => {
      if (this.isOver) return;
      points++;
      for (const { episodes } of this.alerts) {
        if (!world.chance(pointEveryMs / changeEveryMs)) continue;
        const level = world.pick(levels.filter((one) => one !== 'INFO' && one !== (episodes.at(-1)?.level ?? 'OK')));
        episodes.push({ number: episodes.length, level: level ?? 'OK', fromMs: world.nowMs, durableAt: new Set() });
      }
      const current = this.alerts.map((alert) => [alert, alert.episodes.at(-1)] as const);
      for (const [index, member] of [...world.members.values()].entries()) {
        // A window without `align()` ends at a different time on each member.
        const timeNs = firstTimeNs + points * 1_000n + (areTimesUnaligned ? BigInt(index) : 0n);
        world.scheduler.after(world.between(0, 0.75 * pointEveryMs), () => {
          for (const [alert, episode] of current)
            if (episode !== undefined) this.#evaluate(member, alert, episode, timeNs);
        });
      }
      world.scheduler.after(pointEveryMs, tick);
    };
    tick();
  }

  #evaluate(member: SimMember, { topic, id }: ChangingAlert, episode: Episode, timeNs: bigint): void {
    const { level, number } = episode;
    const task = `${member.name} ${topic} ${id}`;
    if ((this.#seen.get(task) ?? 'OK') === level || member.process.state !== 'running' || !isReady(member, topic))
      return;
    this.#seen.set(task, level);
    this.#episodes.set(`${topic} ${id} ${timeNs}`, episode);
    const publication = simPublication({ topic, event: id, level, timeNs });
    this.#world.publish(member, { ...publication, message: String(number), stateChangesOnly: true });
  }
}
