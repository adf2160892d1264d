/**
 * Plays the points of production's InfluxDB into a lab that has copied production's tasks. A helper program reads
 * them. Only that program gets the address and the login, and no member does.
 */
import type { FollowCost, FollowedRound, FollowedSecond, FollowSource, UnfedTask } from '../../contract/jobs/follow.ts';
import type { ResponseTo } from '../../../member/api/routes/route.ts';
import { present } from '../../../member/base/errors/assert.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { listCountedTaskDefinitions } from '../../../member/api/routes/definitions.ts';
import { runJob } from '../../system/jobs/job-runner.ts';
import { clientOf, runningMembers, type LabContext } from '../lab-context.ts';
import { failure, type LabError } from '../lab-error.ts';
import { influxUrl } from '../provisioning/member-config.ts';
import { Follower, rangeAt, type Round } from './follower.ts';
import type { LabPoints } from './lab-points.ts';
import { sampleSeries } from './sample-series.ts';

type CountedTask = ResponseTo<typeof listCountedTaskDefinitions>['tasks'][number];

/** The starts of the lines that described series write to a place. */
type DescribedKeys = (place: Pick<FollowedSecond, 'db' | 'rp'>) => readonly string[];

export class ProductionData {
  readonly #context: LabContext;
  readonly #points: LabPoints;
  readonly #describedKeys: DescribedKeys;
  #follower: Follower | null = null;
  /** The enabled tasks, as each member has last listed them. A member that is down keeps its list. */
  readonly #tasks = new Map<string, readonly CountedTask[]>();

  constructor(context: LabContext, points: LabPoints, describedKeys: DescribedKeys) {
    this.#context = context;
    this.#points = points;
    this.#describedKeys = describedKeys;
  }

  get isFollowing(): boolean {
    return this.#context.store.state.data.following?.ended === null;
  }

  async estimate(source: FollowSource): Promise<Result<FollowCost, LabError>> {
    const round = await this.#read(source, { step: 'estimate', leftOut: [], ...rangeAt(Date.now()) });
    return round.ok ? ok(round.value.cost) : failure('refused', round.error);
  }

  async start(source: FollowSource): Promise<Result<FollowCost, LabError>> {
    const { store } = this.#context;
    const points = this.#points;
    this.stop();

    this.#follower = new Follower({
      read: async (round, signal) => {
        const read = await this.#read(source, round, signal);
        if (!read.ok) return read;
        points.holdsProduction = true;

        // The store drops the sample hosts' points, because production may have hosts with the same names.
        if (round.step === 'first' && !signal.aborted) void points.ask('forget', sampleSeries(store.state.data));
        return read;
      },
      play: (due) => this.#play(due),
      keep: (history) => void points.intake.keep(history),
      // A failure needs no handling: a restarted store refuses all queries for the time before its own start.
      lacks: (measurements, beforeMs) => void points.ask('lacks', { measurements, beforeMs }),
      show: (state) =>
        store.change({
          part: 'data',
          value: { ...store.state.data, following: { ...state, from: new URL(source.influx).origin } },
        }),
    });

    const started = await this.#follower.start();
    return started.ok ? started : failure('refused', started.error);
  }

  stop(): void {
    this.#follower?.end('You have stopped it.');
  }

  /** A described series takes the place of production's series with the same tags. */
  #play(due: readonly FollowedSecond[]): void {
    this.#points.rate.add(due.map(({ db, rp, name, lines }) => ({ db, rp, name, points: lines.length })));
    for (const seconds of grouped(due, ({ db, rp }) => JSON.stringify([db, rp])).values()) {
      const { db, rp } = present(seconds[0], 'a write');
      const replaced = this.#describedKeys({ db, rp });
      const lines = seconds
        .flatMap((one) => one.lines)
        .filter((line) => !replaced.some((key) => line.startsWith(`${key} `)));
      if (lines.length > 0) this.#points.intake.play({ db, rp, lines: lines.join('') });
    }
  }

  async #read(source: FollowSource, round: Round, signal?: AbortSignal): Promise<Result<FollowedRound, string>> {
    const { plan, programs } = this.#context;
    if (!plan.isSandboxed)
      return err(
        "only a copy can follow production's data, because only a copy keeps all its alerts. Copy a connection into a lab first",
      );
    if (influxUrl(plan) !== null)
      return err(
        "this lab has an InfluxDB, and production's data must stay in memory. Copy the connection into a new lab",
      );

    // Each member has its own copy of a task.
    const copies = await this.#listTasks();
    const versions = copies.map(({ id: task, script, dbrps, vars }) => ({ task, script, dbrps, vars }));
    const tasks = distinctBy(versions, ({ task, script }) => task + script);
    if (tasks.length === 0) return err('no member that answers has an enabled task');

    const followed = await runJob(programs, 'follow', { ...source, ...round, tasks }, { signal });
    if (!followed.ok) return err(followed.error.message);
    const answer = followed.value;

    // A task can be called idle only once it has had a round of data.
    const idle = round.step === 'next' ? idleTasks(copies) : [];
    const unfed = distinctBy([...idle, ...answer.cost.unfed], ({ task }) => task);
    return ok({ ...answer, cost: { ...answer.cost, unfed } });
  }

  async #listTasks(): Promise<readonly CountedTask[]> {
    const { plan } = this.#context;
    for (const member of runningMembers(this.#context)) {
      const listed = await clientOf(plan, member).send(listCountedTaskDefinitions);
      if (!listed.ok) continue;

      const enabled = listed.value.tasks.filter(({ status }) => status === 'enabled');
      this.#tasks.set(member.name, enabled);
    }
    return plan.members.flatMap(({ name }) => this.#tasks.get(name) ?? []);
  }
}

/** Of the items with the same key, keeps the last. */
function distinctBy<T>(items: readonly T[], key: (item: T) => string): T[] {
  return [...new Map(items.map((item) => [key(item), item])).values()];
}

/** The tasks whose `from` and `query` nodes have passed nothing on, on any member. */
function idleTasks(copies: readonly CountedTask[]): readonly UnfedTask[] {
  return [...grouped(copies, ({ id }) => id)].flatMap(([task, copiesOfTask]) => {
    const reason = whyIdle(copiesOfTask);
    return reason === null ? [] : [{ task, reason }];
  });
}

/** Null if one of these copies of a task has got data. */
function whyIdle(copies: readonly CountedTask[]): string | null {
  const nodes = copies.flatMap(({ stats }) => Object.entries(stats?.['node-stats'] ?? {}));
  const sources = nodes.filter(([name]) => /^(from|query)/.test(name)).map(([, counters]) => counters);

  if (sources.some(({ emitted = 0 }) => emitted > 0)) return null;
  if (sources.length === 0) return 'it is not running. Tasks shows why';
  if (copies[0]?.type === 'stream') return 'no point has passed its from() yet';
  if (sources.some(({ errors = 0 }) => errors > 0)) return 'its query fails. Tasks shows why';
  return 'its query has not run yet, or has found no rows';
}
