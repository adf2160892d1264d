/**
 * Makes a member's alert services follow the cluster's table (rule D48). An *element* is one service, such as the Slack
 * workspace `ops`. Its *override* has the options that were set through the API.
 *
 * After each change of the table, `follow` compares every element with its entry, and applies the entries that this
 * member can use. For the others it keeps what it has, and records a *finding* that says why.
 *
 * An entry has the saving member's whole override, and the names of the options that were deleted. Other options stay
 * as each member has them. A removal is a row, so it is never dropped.
 *
 * MQTT's `client-id` and whatever `intended-differences` names are neither sent nor taken. A member remembers them
 * while their element is removed.
 *
 * Following is repeatable. At each start and change, a member lays every entry over its own file. If it can't use one,
 * it keeps what it has, warns, and tries again every 5 s. With a full disk, it follows in memory.
 *
 * A local save is marked with the stamp of the entry that the member had, and only a later entry replaces it. Why: a
 * key that was saved while `share-services` was off must not lose to an older one.
 */
import type { Millis } from '../../base/time/deadline.ts';
import { digest } from '../../base/bytes/digest.ts';
import { grouped } from '../../base/values/grouped.ts';
import type { Result } from '../../base/errors/result.ts';
import { isSameJson } from '../../base/values/sorted-json.ts';
import type { JsonValue, StoreRows, StoreWrite } from '../../base/cores/store.ts';
import type { Stamp } from '../../cluster/hybrid-clock.ts';
import { servicesPrefix, type TableEntry } from '../../cluster/table-entry.ts';
import {
  overrideKey,
  overrideTable,
  withSection,
  type ConfigState,
  type OverridePlan,
  type UpdateError,
} from '../../config/overrides/config-overrides.ts';
import { perMemberOptions, type SharedOverride } from '../../config/overrides/shared-overrides.ts';
import type { MemberConfig, SectionName } from '../../config/schema.ts';
import { setAsideName } from '../../tasks/set-aside-name.ts';
import type { Timer } from '../ports.ts';
import { isTakenService, takenServiceWrite, type ServiceTaking, type TakenService } from './plan-service-taking.ts';
import { ServiceReviews } from './service-reviews.ts';
import type { ServiceFinding } from './service-warnings.ts';
import type { TaskTable } from './task-table.ts';

/** A member's current configuration. */
export interface ConfigPort {
  state(): ConfigState;
  /** Resolves to the reason if the member can't use these values, for example because a file is missing. */
  check(section: string, config: MemberConfig): Promise<string | undefined>;
  /** Puts a change into effect that has been checked and stored. */
  adopt(section: string, plan: OverridePlan): void;
  /** Checks, stores and adopts a change. */
  save(section: string, plan: OverridePlan): Promise<Result<void, UpdateError>>;
  /** Runs changes one at a time, so that each is worked out from the one before. */
  inTurn<T>(work: () => Promise<T>): Promise<T>;
}

/** The configuration just before and after a shared element was removed. */
export interface ServiceRemoval {
  readonly before: MemberConfig;
  readonly after: MemberConfig;
  readonly atMs: Millis;
}

/** How often an entry is tried again whose files are missing. */
const retryMs = 5_000;
/** How long alerts wait for a removed service. Scripts change a service by removing and adding it. */
const removalGraceMs = 60_000;

/** Call the methods that return a promise only within `ConfigPort.inTurn`. */
export class ServiceFollower {
  readonly #table: TaskTable;
  readonly #config: ConfigPort;
  /** The last entry that was taken for each element: the rows of `takenServicesTable`. */
  readonly #taken = new Map<string, TakenService>();
  /** The last removal of each element that has not been saved again since. */
  readonly #removals = new Map<string, ServiceRemoval>();
  readonly #reviews = new ServiceReviews();
  /** The result of the last `follow`. */
  #findings: ReadonlyMap<string, ServiceFinding> = new Map();
  /** What `follow` has last compared, if that left nothing to apply. Each save runs it several times. */
  #settledInputs: readonly unknown[] = [];
  /** The last run of `follow` that a change of the table has queued, until it ends. */
  #following: Promise<void> | undefined;
  /** Runs `follow` again while a finding may pass by itself. */
  #retry: Timer | undefined;
  #isStopped = false;

  /** `rows` are those of `takenServicesTable`. */
  constructor(table: TaskTable, config: ConfigPort, rows: StoreRows) {
    this.#table = table;
    this.#config = config;

    for (const [key, row] of rows) {
      if (isTakenService(row)) this.#taken.set(key, row);
    }
  }

  stop(): void {
    this.#isStopped = true;
    this.#retry?.cancel();
  }

  /** Call this when the table's services may have changed. It queues a run of `follow`. */
  noteChanged(): void {
    const following = this.#config.inTurn(async () => {
      await this.follow();
      if (this.#following === following) this.#following = undefined;
    });
    this.#following = following;
  }

  /** Calls `done` once the queued runs have ended. */
  whenApplied(done: () => void): void {
    if (this.#following === undefined) done();
    else void this.#following.finally(done);
  }

  /** Whether the member runs the element's entry with this stamp. */
  hasTaken(key: string, stamp: Stamp): boolean {
    const last = this.#lastTaken(key);
    return last !== undefined && !last.isChangedHere && isSameJson(last.stamp, stamp);
  }

  /** Why elements differ from the table, by their keys. */
  findings(): ReadonlyMap<string, ServiceFinding> {
    return this.#findings;
  }

  /** The removals of the last minute whose elements have not been saved again. */
  recentRemovals(): readonly ServiceRemoval[] {
    const earliestMs = this.#table.clock.nowMs() - removalGraceMs;
    return [...this.#removals.values()].filter(({ atMs }) => atMs > earliestMs);
  }

  /** Saves on this member alone. It marks the elements, so that their older entries never undo the save. */
  async saveLocally(section: string, plan: OverridePlan): Promise<Result<void, UpdateError>> {
    const entries = this.#table.entriesUnder(servicesPrefix);
    const membership = this.#table.membership();
    const changedHere = new Map<string, TakenService>();
    for (const { key } of plan.writes) {
      const stamp = entries.get(key)?.stamp;
      if (stamp !== undefined) changedHere.set(key, { membership, stamp, isChangedHere: true, names: [], parked: {} });
    }

    const takenWrites = Array.from(changedHere, ([key, service]) => takenServiceWrite(key, service));
    const saved = await this.#config.save(section, { ...plan, writes: [...plan.writes, ...takenWrites] });
    if (!saved.ok) return saved;

    this.#noteTaken(changedHere);
    return saved;
  }

  /** Applies a save that this member has just shared. Its plan also has the per-member options, which the table lacks. */
  async applyOwnSave(section: SectionName, plan: OverridePlan, rows: readonly SharedOverride[]): Promise<void> {
    const { base, overrides } = this.#config.state();
    const membership = this.#table.membership();
    const entries = this.#table.entriesUnder(servicesPrefix);
    const planned = { base, current: plan.config, overrides: plan.overrides };
    const taken = new Map<string, TakenService>();

    for (const { element, options, isRemoved } of rows) {
      const key = overrideKey(section, element);
      const held = overrides.get(key);
      const lastParked = this.#lastTaken(key)?.parked ?? {};
      const parked = isRemoved && held?.isAdded === true ? perMemberOptions(base, held) : lastParked;
      const own = { membership, stamp: null, isChangedHere: false, names: Object.keys(options), parked };

      // Usually the table's entry is this very save. Recording that now spares a second write to the disk.
      const { taking } = this.#reviews.of(planned, { membership, key, entry: entries.get(key), last: own });
      const isApplied = taking !== undefined && isSameJson(taking.next, plan.overrides.get(key));
      taken.set(key, isApplied ? taking.taken : own);
    }

    await this.#store(plan.writes, taken, new Map());
    this.#adopt(section, plan, rows);
    await this.follow();
  }

  /** Compares every entry with the overrides, and applies those that this member can use. */
  async follow(): Promise<void> {
    if (this.#isStopped) return;

    const entries = this.#table.entriesUnder(servicesPrefix);
    const { base, overrides } = this.#config.state();
    const inputs = [entries, base, overrides, this.#table.membership()];
    if (inputs.every((input, index) => input === this.#settledInputs[index])) return;

    const { takings, findings } = this.#review(entries);
    this.#settledInputs = takings.length === 0 ? inputs : [];
    const refusals = new Map<string, ServiceFinding>();

    for (const [section, ofSection] of grouped(takings, ({ shared }) => shared.section)) {
      // Entries may be valid only together, as when another broker becomes the default.
      const areAllTaken = ofSection.length > 1 && (await this.#take(section, ofSection)) === undefined;
      if (areAllTaken) continue;

      for (const taking of ofSection) {
        const finding = await this.#take(section, [taking]);
        if (finding !== undefined) refusals.set(taking.key, finding);
      }
    }

    const remaining = takings.length === 0 ? findings : this.#review(entries).findings;
    this.#findings = new Map([...remaining, ...refusals]);
    this.#scheduleRetry();
  }

  /** Undefined if nothing was taken for the element in the present cluster. */
  #lastTaken(key: string, membership = this.#table.membership()): TakenService | undefined {
    const taken = this.#taken.get(key);
    return taken?.membership === membership ? taken : undefined;
  }

  #scheduleRetry(): void {
    this.#retry?.cancel();

    const mayPass = [...this.#findings.values()].some((finding) => finding === 'bad-file' || finding === 'conflict');
    if (mayPass && !this.#isStopped) this.#retry = this.#table.clock.startTimer(retryMs, () => this.noteChanged());
  }

  /** Compares the elements that have an entry or an override. */
  #review(entries: ReadonlyMap<string, TableEntry>) {
    const state = this.#config.state();
    const membership = this.#table.membership();
    const takings: ServiceTaking[] = [];
    const findings = new Map<string, ServiceFinding>();

    const review = (key: string, entry: TableEntry | undefined): void => {
      const last = this.#lastTaken(key, membership);
      const { taking, finding } = this.#reviews.of(state, { membership, key, entry, last });
      if (taking !== undefined) takings.push(taking);
      if (finding !== undefined) findings.set(key, finding);
    };

    for (const [key, entry] of entries) review(key, entry);
    for (const key of state.overrides.keys()) {
      if (!entries.has(key)) review(key, undefined);
    }

    return { takings, findings };
  }

  /** Applies entries of one section together. Resolves to the reason if the member keeps what it has. */
  async #take(section: SectionName, takings: readonly ServiceTaking[]): Promise<ServiceFinding | undefined> {
    const state = this.#config.state();
    const changes = takings.filter(({ key, next }) => !isSameJson(next, state.overrides.get(key)));
    const overrides = new Map(state.overrides);
    const writes: StoreWrite[] = [];
    for (const { key, next } of changes) {
      if (next === undefined) overrides.delete(key);
      else overrides.set(key, next);
      writes.push({ table: overrideTable, key, value: next === undefined ? null : { ...next } });
    }

    // The errors are not passed on, because they may quote a secret.
    const config = withSection(state.base, state.current, overrides, section);
    if (!config.ok) return 'conflict';
    const problem = await this.#config.check(section, config.value);
    if (problem !== undefined) return 'bad-file';

    const taken = new Map(takings.map((taking) => [taking.key, taking.taken]));
    await this.#store(writes, taken, displacedDocuments(changes, Math.floor(this.#table.clock.wallMs())));

    const rows = changes.map(({ shared }) => shared);
    if (rows.length > 0) this.#adopt(section, { overrides, config: config.value, writes }, rows);
    return undefined;
  }

  /** The store retries a write that fails, so a full disk doesn't keep a new key from taking effect. */
  async #store(
    writes: readonly StoreWrite[],
    taken: ReadonlyMap<string, TakenService>,
    displaced: ReadonlyMap<string, JsonValue>,
  ): Promise<void> {
    const takenWrites = Array.from(taken, ([key, service]) => takenServiceWrite(key, service));
    await new Promise<void>((resolve) => this.#table.commit([...writes, ...takenWrites], displaced, resolve));
    this.#noteTaken(taken);
  }

  #noteTaken(taken: ReadonlyMap<string, TakenService>): void {
    for (const [key, service] of taken) this.#taken.set(key, service);
    this.#settledInputs = [];
  }

  /** Puts a stored change into effect, and notes which elements it has removed. */
  #adopt(section: SectionName, plan: OverridePlan, rows: readonly SharedOverride[]): void {
    const { current, overrides } = this.#config.state();
    const removal = { before: current, after: plan.config, atMs: this.#table.clock.nowMs() };

    for (const { element, isRemoved } of rows) {
      const key = overrideKey(section, element);
      if (!isRemoved) this.#removals.delete(key);
      else if (overrides.has(key)) this.#removals.set(key, removal);
    }

    this.#config.adopt(section, plan);
  }
}

/** The files for `removed/`, by name. An element's name may have any character, so only its digest is in the file's name. */
function displacedDocuments(takings: readonly ServiceTaking[], atWallMs: number): ReadonlyMap<string, JsonValue> {
  const documents = new Map<string, JsonValue>();

  for (const { key, entry, displaced } of takings) {
    if (displaced === undefined) continue;
    const name = setAsideName({ kind: 'service', id: displaced.section, atWallMs, digest: digest([key]) });
    documents.set(name, { by: entry.stamp.by, atWallMs, service: { ...displaced } });
  }

  return documents;
}
