/**
 * The current configuration: the settings from the file, plus any overrides set through the API. Changes are stored
 * durably before they take effect.
 */
import type { EffectiveConfig } from '../../api/effective-config.ts';
import type { AlertRedirect, SavedService } from '../../api/private-channel.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { isSectionName, sections, type MemberConfig, type SectionName } from '../../config/config.ts';
import { isAlertService } from '../../config/schema.ts';
import type { Logger } from '../../io/log/log.ts';
import type { DurableStore } from '../../io/store/lmdb-store.ts';
import {
  loadOverrides,
  overrideTable,
  sectionView,
  withSection,
  type ConfigState,
  type OverridePlan,
  type Overrides,
  type UpdateError,
} from '../../config/overrides/config-overrides.ts';

export type ConfigElement = ReturnType<typeof sectionView>[number];

/** Reacts to changes in a section. */
export interface SectionListener {
  /** Validates the new values. If it returns an error message, the change is rejected and nothing is saved. */
  readonly problem?: (config: MemberConfig) => string | undefined | Promise<string | undefined>;
  /** Called when the new values have been stored and are active. */
  readonly apply?: () => void;
}

export class LiveConfig {
  /** The value of the `[config-override] enabled` option. */
  readonly isEnabled: boolean;
  private base: MemberConfig;
  private readonly store: DurableStore;
  private readonly listeners = new Map<string, SectionListener>();
  private overrides: Overrides;
  private effective: MemberConfig;
  private queue: Promise<unknown> = Promise.resolve();

  constructor(base: MemberConfig, store: DurableStore, logger: Logger) {
    this.base = base;
    this.store = store;
    this.isEnabled = base['config-override'].enabled;
    this.effective = base;
    const loaded = loadOverrides(store.rows(overrideTable));
    for (const row of loaded.unreadable) logger.error('ignoring an unreadable override', ['row', row]);
    this.overrides = loaded.overrides;
    if (base['skip-config-overrides'] || !this.isEnabled) return;
    for (const name of new Set([...loaded.overrides.values()].map(({ section }) => section))) {
      const effective = withSection(base, this.effective, loaded.overrides, name);
      if (effective.ok) this.effective = effective.value;
      else
        logger.error(
          'overrides of this section conflict with the configuration file and are ignored; correct them through the API',
          ['section', name],
          ['err', effective.error.message],
        );
    }
  }

  current(): MemberConfig {
    return this.effective;
  }

  /**
   * Changes `[alert] redirect-to` and `redirect-only-outside` while the member runs. Nothing is saved here, because the
   * lab has already written these options to the file.
   */
  redirectAlerts({ inbox, onlyOutside }: AlertRedirect): void {
    const redirected = (config: MemberConfig): MemberConfig => ({
      ...config,
      alert: { ...config.alert, 'redirect-to': inbox, 'redirect-only-outside': onlyOutside },
    });
    this.base = redirected(this.base);
    this.effective = redirected(this.effective);
    this.listeners.get('alert')?.apply?.();
  }

  /** Each section can have one listener. */
  onChange(section: SectionName, listener: SectionListener): void {
    this.listeners.set(section, listener);
  }

  /** Undefined if the section does not exist or can't be overridden. */
  section(name: string): readonly ConfigElement[] | undefined {
    return isSectionName(name) && sections[name].overridable ? sectionView(this.effective, name) : undefined;
  }

  /** The names of the options that override the file. A section whose overrides are ignored is still the file's. */
  overridden(): NonNullable<EffectiveConfig['overrides']> {
    return [...this.overrides.values()]
      .filter(({ section }) => this.effective[section] !== this.base[section])
      .map(({ section, element, options }) => ({ section, name: element, options: Object.keys(options) }));
  }

  savedServices(): readonly SavedService[] {
    return [...this.state().overrides.values()].filter(({ section }) => isAlertService(section));
  }

  state(): ConfigState {
    return { base: this.base, current: this.effective, overrides: this.overrides };
  }

  /** Runs changes one at a time. Plan a change and save it within one turn. */
  inTurn<T>(work: () => Promise<T>): Promise<T> {
    const result = this.queue.then(work);
    // The caller receives the error. It is ignored here so that a failed change does not block the next one.
    this.queue = result.catch(() => undefined);
    return result;
  }

  /** Resolves when the change has been stored and is active. */
  async save(section: string, plan: OverridePlan): Promise<Result<void, UpdateError>> {
    const problem = await this.check(section, plan.config);
    if (problem !== undefined) return err({ status: 500, message: problem });

    const written = await this.store.commit({ durability: 'sync', writes: plan.writes });
    if (!written.ok) return err({ status: 500, message: written.error });

    this.adopt(section, plan);
    return ok(undefined);
  }

  /** Resolves to the reason if the section's listener rejects these values. */
  check(section: string, config: MemberConfig): Promise<string | undefined> {
    return Promise.resolve(this.listeners.get(section)?.problem?.(config));
  }

  /** Puts a change into effect that has been checked and stored. */
  adopt(section: string, { overrides, config }: OverridePlan): void {
    this.overrides = overrides;
    // A lab may have redirected the alerts since the change was planned.
    this.effective = { ...config, alert: this.effective.alert };
    this.listeners.get(section)?.apply?.();
  }
}
