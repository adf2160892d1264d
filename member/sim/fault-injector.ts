/** Injects faults into members and the network as planned, and undoes them all at the end. */
import type { Fault } from '../base/invariants/judged-run.ts';
import { Dice } from './dice.ts';
import type { FaultKind } from './drawn-options.ts';
import type { Ledger, MembershipOperation } from './ledger.ts';
import { drawFault, type PlannedFault } from './planned-faults.ts';
import { goodLink } from './sim-network.ts';
import type { SimMember, SimWorld } from './sim-world.ts';
import { pointEveryMs } from './stable-topics.ts';

const clockRepairMs = 5_000;

export class FaultInjector {
  /** The members that don't get the writes of this moment. */
  readonly skipping = new Set<SimMember>();
  readonly #world: SimWorld;
  readonly #ledger: Ledger;
  #isOver = false;
  #removals = 0;
  count = 0;

  constructor(world: SimWorld, ledger: Ledger) {
    this.#world = world;
    this.#ledger = ledger;
  }

  /** Draws faults as the run goes on, for tests that have no plan. */
  start(kinds: readonly FaultKind[], everyMs: number): void {
    if (kinds.length === 0) return;
    const dice = new Dice(this.#world.random.nextUint32());
    const tick = (): void => {
      if (this.#isOver) return;
      this.inject(drawFault(dice, dice.pick(kinds), this.#world.members.size));
      this.#world.scheduler.after(this.#world.between(0.3, 1.7) * everyMs, tick);
    };
    this.#world.scheduler.after(this.#world.between(0, everyMs), tick);
  }

  /** Undoes all faults: restores the links, and restarts or resumes all members. */
  heal(): void {
    const { network, members } = this.#world;
    this.#isOver = true;
    network.healAll();
    network.quality = goodLink;
    network.breakRate = 0;
    this.#world.receiver.behaviour = { minMs: 1, jitterMs: 10, failureRate: 0 };
    this.#world.receiver.faults.clear();
    for (const member of members.values()) {
      member.store.slownessMs = 4;
      this.#world.hangRpc(member, false);
      if (member.process.state === 'frozen') member.process.thaw();
      member.process.repairWallClock();
      if (member.process.state === 'down') this.#world.start(member);
    }
    for (const fault of this.#ledger.faults) fault.toMs = Math.min(fault.toMs, this.#world.nowMs);
  }

  add(by: SimMember, target: SimMember): MembershipOperation {
    const operation = this.#operation('add', target.name, by.name);
    const adding = by.member?.addMember(`${target.host}:9091`);
    if (adding !== undefined) this.#end(operation, adding);
    return operation;
  }

  remove(by: SimMember, target: SimMember): MembershipOperation {
    const operation = this.#operation('remove', target.name, by.name);
    const removing = by.member?.removeMember(target.id);
    if (removing !== undefined) this.#end(operation, removing);
    return operation;
  }

  #operation(kind: 'add' | 'remove', target: string, by: string): MembershipOperation {
    const operation: MembershipOperation = { kind, target, by, fromMs: this.#world.nowMs, toMs: null, isDone: false };
    this.#ledger.operations.push(operation);
    this.#ledger.onTrace?.(`${this.#world.nowMs.toFixed(1)} ${by} is asked to ${kind} ${target}`);
    return operation;
  }

  #end(operation: MembershipOperation, promise: Promise<{ readonly ok: boolean }>): void {
    this.#world.track(promise, ({ ok }) => {
      operation.toMs = this.#world.nowMs;
      operation.isDone = ok;
      this.#ledger.onTrace?.(
        `${this.#world.nowMs.toFixed(1)} ${operation.by} has ${ok ? 'done' : 'refused'} ${operation.kind} ${operation.target}`,
      );
    });
  }

  inject(fault: PlannedFault): void {
    const world = this.#world;
    const target = world.at(fault.member);
    if (target.process.state !== 'running') return;
    this.count++;
    const { name, process, store } = target;
    const last = (member: string | null, ms: number, set: (isOn: boolean) => void): void =>
      this.#for(fault.kind, member, ms, set);
    switch (fault.kind) {
      case 'crash':
        world.crash(target);
        return this.#startAfter(target, this.#ledger.fault(fault.kind, name, fault.ms));
      case 'stop':
        return this.#stop(target, fault.ms);
      case 'freeze':
      case 'stall':
        return last(name, fault.ms, (isOn) => (isOn ? process.freeze() : process.thaw()));
      case 'pause':
        return this.#pause(target, fault.ms);
      case 'skip':
        this.skipping.add(target);
        return last(name, pointEveryMs, (isOn) => isOn || this.skipping.delete(target));
      case 'cut':
      case 'one-way-cut':
        return this.#cut(target, fault);
      case 'break':
        return last(null, fault.ms, (isOn) => (world.network.breakRate = isOn ? 0.2 : 0));
      case 'hanging-rpc':
        return last(name, fault.ms, (isOn) => world.hangRpc(target, isOn));
      case 'slow-disk':
        return last(name, fault.ms, (isOn) => (store.slownessMs = isOn ? 400 : 4));
      case 'clock-jump':
      case 'clock-leap':
        this.#ledger.fault(fault.kind, name, 0);
        return process.jumpWallClock(fault.ms);
      case 'membership':
        return this.#changeMembership(target, world.at(fault.other));
      case 'receiver': {
        const { faults } = world.receiver;
        const failing = { mode: fault.mode, handler: fault.handler, member: fault.isForAll ? null : name };
        return this.#for(`receiver-${fault.mode}`, failing.member, fault.ms, (isOn) =>
          isOn ? faults.add(failing) : faults.delete(failing),
        );
      }
    }
  }

  #stop(target: SimMember, durationMs: number): void {
    const fault = this.#ledger.fault('stop', target.name, durationMs);
    // If the run ends while this member is still stopping, `heal` can't restart it, so restart it here immediately.
    this.#world.stop(target, () => (this.#isOver ? void this.#world.start(target) : this.#startAfter(target, fault)));
  }

  #startAfter(target: SimMember, fault: Fault): void {
    this.#world.scheduler.after(fault.toMs - this.#world.nowMs, () => {
      if (this.#isOver || target.process.state !== 'down') return;
      fault.toMs = this.#world.nowMs;
      this.#world.start(target);
    });
  }

  /** As with a hypervisor that stops its guest's clocks. NTP puts the wall clock right a little later. */
  #pause({ name, process }: SimMember, durationMs: number): void {
    this.#for('pause', name, durationMs, (isOn) => (isOn ? process.freeze('with its clocks') : process.thaw()));
    const fault = this.#ledger.fault('clock-jump', name, durationMs + clockRepairMs);
    this.#world.scheduler.after(fault.toMs - fault.fromMs, () => process.repairWallClock());
  }

  #cut(target: SimMember, { kind, ms, others }: Extract<PlannedFault, { others: unknown }>): void {
    const { network } = this.#world;
    for (const other of others.map((index) => this.#world.at(index))) {
      this.#ledger.fault(kind, other.name, ms);
      this.#for(kind, target.name, ms, (isOn) => {
        const how = isOn ? 'cut' : 'heal';
        network[how](target.host, other.host);
        if (kind === 'cut') network[how](other.host, target.host);
      });
    }
  }

  /** Adds or removes a member. At most two members are removed per run, because an empty cluster tests nothing. */
  #changeMembership(by: SimMember, other: SimMember): void {
    const view = by.member?.clusterView();
    if (view === undefined) return;
    if (!view.members.some(({ id }) => id === other.id)) {
      this.#ledger.fault('add', other.name, 5_000);
      this.add(by, other);
    } else if (view.state === 'initialized' && this.#removals++ < 2) {
      this.#ledger.fault('remove', other.name, 5_000);
      this.remove(by, other);
    }
  }

  #for(kind: string, member: string | null, durationMs: number, set: (isOn: boolean) => void): void {
    const fault = this.#ledger.fault(kind, member, durationMs);
    set(true);
    this.#world.scheduler.after(durationMs, () => {
      if (this.#isOver) return;
      fault.toMs = this.#world.nowMs;
      set(false);
    });
  }
}
