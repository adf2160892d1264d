/**
 * Serves the API's changes of the configuration. Under `[cluster] share-services`, a change of an alert service is
 * validated as on one member, and written to the cluster's table (rule D48). Any other change stays on this member.
 *
 * This is the entry for shared services. `ServiceFollower` applies what the other members save.
 *
 * If a receiver refuses an alert whose service has changed since the attempt began, the member retries with the new
 * settings. If a provisioning tool removes a service and adds it again, that service's alerts wait for up to a
 * minute.
 *
 * A script that sends the same requests to each member keeps working: an identical `add` succeeds, and so does a second
 * `remove`. An `add` with other values gets status 400. A member that lacks the option, or ignores overrides, keeps its
 * own settings. Its store holds the shared secrets all the same, and so do the files in `removed/`.
 *
 * The table has one entry for each element, under `/services/SECTION/ELEMENT`. The later stamp wins whole, and a value
 * that the saving member didn't know is first written to `removed/`. Refusals, the answer and the wait after a start
 * are those of rule D46. Services are applied before tasks.
 */
import type { SharedSections } from '../../api/effective-config.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { StoreRows } from '../../base/cores/store.ts';
import type { WireValue } from '../../base/values/wire-value.ts';
import type { TasksChange } from '../../cluster/cluster-io.ts';
import { longestRow, servicesPrefix } from '../../cluster/table-entry.ts';
import {
  overrideKey,
  planOverride,
  type ConfigPath,
  type UpdateError,
} from '../../config/overrides/config-overrides.ts';
import {
  isSharedSection,
  nextSharedOverride,
  parseSharedOverride,
  planSharedSave,
  sharesServices,
  type SharedOverride,
} from '../../config/overrides/shared-overrides.ts';
import { sections, type SectionName } from '../../config/schema.ts';
import type { Warning } from '../../health/warnings/warning.ts';
import type { SharingMember } from './sharing-member.ts';
import { overrideDigest } from './plan-service-taking.ts';
import { ServiceFollower, type ConfigPort, type ServiceRemoval } from './service-follower.ts';
import { serviceWarnings } from './service-warnings.ts';
import { addAncestor, bareSave } from './versions.ts';

interface SharedServicesOptions {
  readonly member: Pick<SharingMember, 'taskTable' | 'clusterId' | 'clusterView'>;
  readonly config: ConfigPort;
  /** The rows of `takenServicesTable`. */
  readonly rows: StoreRows;
  /** Resolves to the reason if the store can't be written. The others would keep a save that this member loses. */
  readonly storeProblem: () => Promise<string | undefined>;
}

type Updated = Promise<Result<void, UpdateError>>;

/** An element's name becomes a key in every member's store, and is sent as UTF-8. */
const sharableName = /^\P{Surrogate}{0,250}$/u;

export class SharedServices {
  readonly #options: SharedServicesOptions;
  readonly #follower: ServiceFollower;
  /** The setting at the member's start. */
  readonly #isOn: boolean;

  constructor(options: SharedServicesOptions) {
    const { member, config, rows } = options;
    this.#options = options;
    this.#follower = new ServiceFollower(member.taskTable, config, rows);
    this.#isOn = sharesServices(config.state().base);
  }

  start(): void {
    if (this.#isOn) this.#options.member.taskTable.followServices(this.#follower);
  }

  stop(): void {
    this.#follower.stop();
  }

  /** Resolves once the member has applied the cluster's services. After a start, it waits at most one delay for them. */
  async caughtUp(): Promise<void> {
    if (!this.#isOn) return;

    const { taskTable } = this.#options.member;
    await new Promise<void>((resolve) => taskTable.whenFetched(() => this.#follower.whenApplied(resolve)));
  }

  /** The sections in which a save on this member now reaches the others. */
  sharedSections(): SharedSections {
    const shared = Object.keys(sections).filter((section) => this.#isShared(section));
    return { 'cluster-id': this.#options.member.clusterId(), sections: shared };
  }

  /** The services that were removed in the last minute. Their alerts wait, in case they are added again. */
  recentRemovals(): readonly ServiceRemoval[] {
    return this.#follower.recentRemovals();
  }

  warnings(): readonly Warning[] {
    const { member } = this.#options;
    if (!this.#isOn) return [];

    const hasOthers = member.clusterView().members.length > 1;
    return hasOthers ? serviceWarnings(this.#follower.findings()) : [];
  }

  /** Resolves when the change has been stored and is active. */
  async update({ section, element }: ConfigPath, body: WireValue): Updated {
    await this.caughtUp();

    return this.#options.config.inTurn(() => {
      if (this.#isShared(section)) return this.#saveInCluster({ section, element }, body);
      return this.#saveLocally({ section, element }, body);
    });
  }

  #isShared(section: string): section is SectionName {
    return this.#isOn && isSharedSection(this.#options.config.state().base, section);
  }

  async #saveLocally(path: ConfigPath, body: WireValue): Updated {
    const plan = planOverride(this.#options.config.state(), path, body);
    if (!plan.ok) return plan;

    const saved = await this.#follower.saveLocally(path.section, plan.value);
    if (this.#isOn) await this.#follower.follow();
    return saved;
  }

  /** The change takes effect here only once the table has it. So a failure leaves everything as it was. */
  async #saveInCluster(path: ConfigPath & { readonly section: SectionName }, body: WireValue): Updated {
    const { member, config, storeProblem } = this.#options;
    await this.#follower.follow();

    const plan = planSharedSave(config.state(), path, body);
    if (!plan.ok) return plan;

    const { local, shared } = plan.value;
    if (shared.length === 0) return this.#follower.saveLocally(path.section, local);

    const saves = shared.map((row) => this.#tableSave(row));
    if (shared.some(({ element }) => !sharableName.test(element))) {
      return err({ status: 400, message: "a shared service's name must be valid text of at most 250 characters" });
    }
    if (saves.some(({ save }) => save.row.length > longestRow)) {
      return err({ status: 400, message: `a shared service may have at most ${longestRow} characters` });
    }

    const problem = (await config.check(path.section, local.config)) ?? (await storeProblem());
    if (problem !== undefined) return err({ status: 500, message: problem });

    const saved = await member.taskTable.save({ kind: 'tasks', saves, isEnabling: false });
    if (!saved.ok) {
      const status = saved.error.code === 'unreachable' ? 503 : 500;
      return err({ status, message: `nothing was changed, because ${saved.error.message}. Try another member` });
    }

    await this.#follower.applyOwnSave(path.section, local, shared);
    return ok(undefined);
  }

  /** The save for one element, with what the others need to tell whether it overwrites an edit. */
  #tableSave(saved: SharedOverride): TasksChange['saves'][number] {
    const { member, config } = this.#options;
    const key = overrideKey(saved.section, saved.element);
    const entry = member.taskTable.entriesUnder(servicesPrefix).get(key);
    const last = parseSharedOverride(key, entry?.save?.row ?? '');
    const row = JSON.stringify(nextSharedOverride(config.state().base, saved, last));

    // If this member doesn't run the entry, the others must set its values aside.
    const isKnown = entry !== undefined && this.#follower.hasTaken(key, entry.stamp);
    const after = isKnown ? addAncestor(entry.save?.after ?? [], entry.stamp) : [];
    return {
      key: servicesPrefix + key,
      save: { ...bareSave, row, after, replaces: overrideDigest(config.state(), key) },
    };
  }
}
