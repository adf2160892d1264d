/** Reads, changes, measures and compares the configuration of a lab's members. */
import { ok, type Result } from '../../member/base/errors/result.ts';
import { measureCommand } from '../contract/config-command.ts';
import { ConfigTurns, type NewConfig } from '../contract/config-turns.ts';
import type { RequestInput } from '../contract/requests.ts';
import { inSequence } from '../contract/shell-word.ts';
import { measure, pastMeasurements, type MeasureOrder } from './measurement.ts';
import { alignCommand } from '../contract/alignment.ts';
import type {
  AlignedItem,
  AppliedInTurn,
  Comparison,
  ConfigCheck,
  Measurement,
  MemberConfigFile,
} from '../contract/configuration.ts';
import { alignMember, compareMembers, type AlignOrder } from './comparison.ts';
import { applyCommand, applyConfig, checkConfig, readConfig } from './configuration.ts';
import { updateLab } from './lab-context.ts';
import { failure, type LabError } from './lab-error.ts';
import type { LabCore } from './lab-core.ts';
import { SerialQueue } from './serial-queue.ts';

type OwnerSettings = RequestInput<'config.owners'>;

const settingNames = ['redundancy', 'delayPerMemberMs'] as const;
type SettingName = (typeof settingNames)[number];

export class LabConfig {
  private readonly lab: LabCore;
  /** Changes run one at a time, so that they never take down several members at once. */
  private readonly changes = new SerialQueue();
  private readonly turns = new ConfigTurns({
    apply: ({ name, text }) => this.apply(name, text),
    members: () => this.lab.store.state.members,
    watch: (listener) => this.lab.store.watch(listener),
    show: (saving) => updateLab(this.lab, { saving }),
  });

  constructor(lab: LabCore) {
    this.lab = lab;
  }

  /** Saves these settings and restarts the running members. Members that are down apply them when they next start. */
  setOwners(wanted: OwnerSettings): Promise<Result<void, LabError>> {
    return this.changes.run(() => this.applyOwners(wanted));
  }

  private async applyOwners(wanted: OwnerSettings): Promise<Result<void, LabError>> {
    const settings = settingNames.filter((setting) => setting in wanted);
    const isApplied = this.lab.isUp && settings.every((setting) => this.lab.plan[setting] === wanted[setting]);

    if (!isApplied) {
      const flags = settings.map((setting) => `--${optionText(setting, wanted[setting])}`);
      const line = inSequence(['kapacitor-lab down', `kapacitor-lab up ${flags.join(' ')}`]);
      const set = await this.lab.act(line, (running) => running.restartWith({ ...running.context.plan, ...wanted }));
      if (!set.ok) return set;
    }

    for (const setting of settings) {
      const problem = this.overruledText(setting, wanted[setting]);
      if (problem !== null) return failure('wrong-state', problem);
    }
    return ok(undefined);
  }

  /** While the members' settings differ, the largest applies (rule D6). Names the member that overrules `wanted`. */
  private overruledText(setting: SettingName, wanted: number | undefined): string | null {
    // The state has the values that are in force, whereas `this.lab.plan` has those that the user has chosen.
    const { members, lab: labState } = this.lab.store.state;
    const inForce = labState.plan[setting];
    if (inForce === wanted) return null;

    const startedWith = this.lab.running?.context.settings;
    const holder = members.find(
      ({ name, process }) => process === 'running' && startedWith?.get(name)?.[setting] === inForce,
    );
    if (holder === undefined) return null;

    return `${holder.name} has ${optionText(setting, inForce)} in its own configuration, and the largest value applies`;
  }

  read(name: string): Promise<Result<MemberConfigFile, LabError>> {
    return readConfig(this.lab.plan, this.lab.running, name);
  }

  check(name: string, text: string): Promise<Result<ConfigCheck, LabError>> {
    return checkConfig(this.lab.plan, name, text);
  }

  apply(name: string, text: string): ReturnType<typeof applyConfig> {
    return this.changes.run(async () => {
      const line = await applyCommand(this.lab.plan, name, text);
      return this.lab.act(line, (running) => applyConfig(running, name, text));
    });
  }

  async applyInTurn(configs: readonly NewConfig[]): Promise<Result<AppliedInTurn, LabError>> {
    const { saving } = this.lab.store.state.lab;
    if (saving) return failure('wrong-state', `an earlier change is still being saved on ${saving.name}`);
    return ok(await this.turns.run(configs));
  }

  endWait({ goesOn }: { readonly goesOn: boolean }): void {
    this.turns.endWait(goesOn);
  }

  /**
   * Measures how the cluster behaves with different settings (see measurement.ts). This restarts the members, so
   * nothing else may change their configuration files in the meantime.
   */
  measure(order: MeasureOrder): Promise<Result<Measurement, LabError>> {
    const line = measureCommand(order.settings, order.keep);
    return this.changes.run(() => this.lab.act(line, (running) => measure(running, order)));
  }

  pastMeasurements(): Promise<Measurement[]> {
    return pastMeasurements(this.lab.plan);
  }

  async compare(): Promise<Result<Comparison, LabError>> {
    return this.lab.running === null
      ? failure('wrong-state', 'the lab is not running')
      : ok(await compareMembers(this.lab.running));
  }

  /**
   * Changes the member `order.member` to match the member `order.like`. `order.only` lists the items to change. If it
   * is empty, everything that differs is changed.
   */
  align(order: AlignOrder): Promise<Result<AlignedItem[], LabError>> {
    const { member, like, only } = order;
    return this.lab.act(
      alignCommand(member, like, only),
      (running) => alignMember(running, order),
      (items) => items.find(({ error }) => error !== null)?.error ?? null,
    );
  }
}

function optionText(setting: SettingName, value: number | undefined): string {
  return setting === 'redundancy' ? `redundancy ${value}` : `delay-per-member ${value}ms`;
}
