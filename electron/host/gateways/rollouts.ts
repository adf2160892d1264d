/**
 * Manages rollouts for one connection. Compares a lab with the connected cluster, runs one rollout at a time, and
 * reports its progress.
 */
import { awayText } from '../../contract/member-names.ts';
import type { LongWork } from '../../deploy/server/reached-member.ts';
import type { StateStore } from '../../watch/state-store.ts';
import type { RolloutState } from '../../contract/connections.ts';
import type { RequestInput, RequestOutput } from '../../contract/requests.ts';
import type { LabFolder } from '../../lab/storage/lab-folder.ts';
import type { Programs } from '../../system/programs.ts';
import type { RemoteMembers } from '../../connections/remote-comparison.ts';
import { lastRolloutFile, readLastRollout } from '../../deploy/lab/last-rollout.ts';
import { prepareRollout, prepareUndo } from '../../lab/prepare-rollout.ts';
import type { OwnVersions } from '../../deploy/rules/own-versions.ts';
import { reviewedChanges, shownChange } from '../../deploy/review.ts';
import { Rollout, type RolloutMember } from '../../deploy/write/rollout.ts';
import { HostFailure } from '../host-failure.ts';

/** `resources` is the folder with the app's sample tasks and handlers, which are excluded from rollouts. */
type RolloutPrograms = Pick<Programs, 'resources' | 'jobs'>;

interface RolloutsOptions {
  readonly store: StateStore;
  /** The name of the connection. */
  readonly name: string;
  /** The folder with the app's own files. */
  readonly home: string;
  /** Returns the named lab's folder, or null if the name is not valid. */
  readonly labOf: (name: string) => LabFolder | null;
  readonly programs: RolloutPrograms;
  readonly members: () => RemoteMembers;
  /** Gets the tasks that a rollout has saved on originals. */
  readonly ownVersions: OwnVersions;
  /** Called when a rollout has ended or has failed to start. */
  readonly onIdle: () => void;
}

export class Rollouts {
  private readonly options: RolloutsOptions;
  private current: Rollout | null = null;
  /**
   * Settles when the rollout has ended. This field is set before the initial checks finish, so that a second rollout
   * can't start while they are running.
   */
  private work: Promise<void> | null = null;
  private isClosed = false;
  /**
   * Each member's counters, as read when a lab was last compared with this cluster. They are the baseline for
   * computing the member's load before a rollout.
   */
  private readonly earlier = new Map<string, Pick<RolloutMember, 'earlier' | 'earlierTasks'>>();

  constructor(options: RolloutsOptions) {
    this.options = options;
  }

  async compare(source: RequestInput<'rollout.compare'>, work: LongWork): Promise<RequestOutput<'rollout.compare'>> {
    const { members, changes, ignored = [], project } = await this.prepare(source, work);
    for (const { name, earlier, earlierTasks } of members) this.earlier.set(name, { earlier, earlierTasks });
    return { changes: changes.map(shownChange), ignored: [...ignored], ...(project && { project }) };
  }

  last(): RequestOutput<'rollout.last'> {
    const last = readLastRollout(lastRolloutFile(this.options.home, this.options.name));
    if (!last.ok) throw new HostFailure('wrong-state', last.error);
    return last.value && { lab: last.value.lab, at: last.value.at };
  }

  get isBusy(): boolean {
    return this.work !== null;
  }

  async start(order: RequestInput<'rollout.start'>): Promise<void> {
    if (this.isBusy) throw new HostFailure('wrong-state', 'another rollout is not finished yet');
    const created = this.create(order);
    this.work = created
      .then(
        (rollout) => rollout.run(),
        // Ignored here, because `await created` below throws the same error to the caller.
        () => undefined,
      )
      .finally(() => {
        this.work = null;
        this.current = null;
        this.options.onIdle();
      });
    await created;
  }

  /**
   * Rolls back any unfinished rollout, because it would otherwise be left unmonitored. Returns a description of
   * anything that could not be restored, or null.
   */
  async close(): Promise<string | null> {
    const { current } = this;
    this.isClosed = true;
    current?.rollBack('The connection was closed.');
    await this.work;
    return current?.state.status === 'stuck' ? current.state.reason : null;
  }

  control(order: RequestInput<'rollout.control'>['order']): void {
    const { current } = this;
    if (current === null) throw new HostFailure('wrong-state', 'no rollout is running');
    if (order === 'skip-wait') current.skipWait();
    else if (order === 'roll-back') current.rollBack();
    else current.pause(order === 'pause');
  }

  /** Adds a line to the log of the running rollout. */
  log(text: string): void {
    this.current?.logOnce(text);
  }

  private async create(order: RequestInput<'rollout.start'>): Promise<Rollout> {
    const { lab, items, watchMs } = order;
    const { members, changes, record, alerts, routes } = await this.prepare(order);
    if (this.isClosed) throw new HostFailure('wrong-state', 'the connection was closed, so nothing was changed');
    const away = awayText(this.options.store.state);
    if (away !== null) throw new HostFailure('wrong-state', `${away}, so nothing was changed`);
    const chosen = reviewedChanges(changes, items);
    if (!chosen.ok) throw new HostFailure('refused', chosen.error);
    this.current = new Rollout({
      lab,
      members: members.map((member) => ({ ...member, ...this.earlier.get(member.name) })),
      changes: chosen.value,
      record: async (done) => {
        const isOnOriginals = members.every(({ before }) => before.ignoresMembers === true);
        const recorded = await record(done);
        if (isOnOriginals) await this.options.ownVersions.recordChanges(done);
        return recorded;
      },
      alerts,
      routes,
      awaitsDelivery: true,
      sharesHandlers: this.options.members().isCluster,
      watchMs,
      now: Date.now,
      wait: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
      onState: (state) => this.show(state),
    });
    this.show(this.current.state);
    return this.current;
  }

  private async prepare(order: RequestInput<'rollout.compare'>, work?: LongWork) {
    const { lab: name, isUndo } = order;
    const { labOf, programs, members, home, name: connection } = this.options;
    const lab = labOf(name);
    if (lab === null) throw new HostFailure('not-found', `there is no lab ${name}`);
    const { reached, isCluster } = members();
    const source = { lab, programs, connection, lastFile: lastRolloutFile(home, connection), work, order, isCluster };
    const prepared = await (isUndo === true ? prepareUndo : prepareRollout)(source, reached);
    if (!prepared.ok) throw new HostFailure('wrong-state', prepared.error);
    return prepared.value;
  }

  private show(rollout: RolloutState): void {
    const { store } = this.options;
    const { connection } = store.state;
    if (connection !== null) store.change({ part: 'connection', value: { ...connection, rollout } });
  }
}
