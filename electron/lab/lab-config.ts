/** Reads, changes, measures and compares the configuration of a lab's members. */
import { ok, type Result } from '../../member/base/result.ts';
import { measureCommand } from '../contract/config-command.ts';
import { measure, pastMeasurements, type MeasureOrder } from './measurement.ts';
import { alignCommand } from '../contract/alignment.ts';
import type { AlignedItem, Comparison, ConfigCheck, Measurement, MemberConfigFile } from '../contract/configuration.ts';
import { alignMember, compareMembers, type AlignOrder } from './comparison.ts';
import { applyCommand, applyConfig, checkConfig, readConfig } from './configuration.ts';
import { failure, type LabError } from './lab-error.ts';
import type { LabCore } from './lab-core.ts';

export class LabConfig {
  private readonly lab: LabCore;
  private configuring: Promise<unknown> = Promise.resolve();

  constructor(lab: LabCore) {
    this.lab = lab;
  }

  /** Saves the new redundancy and restarts the running members. Members that are down apply it when they next start. */
  async setRedundancy(redundancy: number): Promise<Result<void, LabError>> {
    if (!this.lab.isUp || this.lab.plan.redundancy !== redundancy) {
      const line = `kapacitor-lab down && kapacitor-lab up --redundancy ${redundancy}`;
      const set = await this.lab.act(line, (running) => running.setRedundancy(redundancy));
      if (!set.ok) return set;
    }
    const { members, lab } = this.lab.store.state;
    const inForce = lab.plan.redundancy;
    const holder = members.find(
      ({ name, process }) =>
        process === 'running' && this.lab.running?.context.settings.get(name)?.redundancy === inForce,
    );
    if (inForce === redundancy || holder === undefined) return ok(undefined);
    return failure(
      'wrong-state',
      `${holder.name} has redundancy ${inForce} in its own configuration, and the largest value applies`,
    );
  }

  read(name: string): Promise<Result<MemberConfigFile, LabError>> {
    return readConfig(this.lab.plan, this.lab.running, name);
  }

  check(name: string, text: string): Promise<Result<ConfigCheck, LabError>> {
    return checkConfig(this.lab.plan, name, text);
  }

  /** Applies one configuration at a time, so that a change never takes down several members at once. */
  apply(name: string, text: string): ReturnType<typeof applyConfig> {
    const applied = this.configuring.then(async () =>
      this.lab.act(await applyCommand(this.lab.plan, name, text), (running) => applyConfig(running, name, text)),
    );
    this.configuring = Promise.allSettled([applied]);
    return applied;
  }

  /**
   * Measures how the cluster behaves with different settings (see measurement.ts). This restarts the members, so
   * nothing else may change their configuration files in the meantime.
   */
  measure(order: MeasureOrder): Promise<Result<Measurement, LabError>> {
    const line = measureCommand(order.settings, order.keep);
    const measured = this.configuring.then(() => this.lab.act(line, (running) => measure(running, order)));
    this.configuring = Promise.allSettled([measured]);
    return measured;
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
