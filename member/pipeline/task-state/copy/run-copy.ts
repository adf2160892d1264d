/**
 * One run's part in the copies of state between members (rule D49). As a *donor*, the run gives its state in pages. As
 * a *requester*, it takes the state of a run that has had data for longer, and so skips its warm-up.
 *
 * `live-run.ts` creates it, and `runtime/state-copies/` decides when to copy, and from whom. `CopyableRun` describes the
 * public members. Names that end in `Ms` are of the monotonic clock.
 */
import type { Millis } from '../../../base/time/deadline.ts';
import { grouped } from '../../../base/values/grouped.ts';
import { allow } from '../../../base/cores/work.ts';
import { wholeHash } from '../../graph/parameters.ts';
import { ancestorsOf } from '../../graph/walk.ts';
import type { CopyableRun, TakeResult } from '../../ports/attached-run.ts';
import { JoinMachine } from '../../nodes/join/join-machine.ts';
import { findEntries } from './copied-nodes.ts';
import type { CopiedRun, StateAges } from './copied-run.ts';
import { giveCopy } from './give-copy.ts';
import { InputGate, type GateListener } from './input-gate.ts';
import { copyFormat, parseRecord } from './records.ts';
import type { Arrival } from './copy-boundary.ts';
import { TakenCopy } from './take-copy.ts';

export interface RunCopyOptions extends Omit<CopiedRun, 'gates' | 'ages' | 'hasMissedNothing'> {
  /** True if the task has never had data on this member. */
  readonly isFirstRun: boolean;
  /** The ages of the state that an edit has carried over from the task's last run. Undefined if there is none. */
  readonly carriedOverAges: StateAges | undefined;
}

/** Runs of nearly the same age have nothing to give to each other. */
const olderByMs = 1_000;
/** Members start a task within this time of each other. */
const sameStartMs = 10_000;

export class RunCopy implements CopyableRun, GateListener {
  readonly key: string;
  readonly fullAfterMs: Millis;
  readonly isFirstRun: boolean;
  readonly ages: StateAges;
  onInvalidated: () => void = () => undefined;
  private readonly run: CopiedRun;
  /** The joins that hold one side back, as for a comparison with yesterday. They need a long time to fill. */
  private readonly shiftedJoins: readonly JoinMachine[];
  /** When this run has started. */
  private readonly startMs: Millis;
  /** Defined from `beginTaking` to `endTaking`. */
  private taking: TakenCopy | undefined;

  constructor({ isFirstRun, carriedOverAges, ...parts }: RunCopyOptions) {
    const { nodes, machines, clock, warmUp } = parts;
    this.isFirstRun = isFirstRun;
    this.startMs = clock.monotonicMs();
    this.ages = carriedOverAges ?? { gaplessSinceMs: this.startMs, heldSinceMs: this.startMs };
    this.key = wholeHash([copyFormat, nodes.map(({ hash, progress }) => [hash, progress !== undefined])]);

    const gates = findEntries(nodes).map((entry) => new InputGate(entry, clock, this));
    for (const gate of gates) gate.entry.edge.gate = gate;

    const hasMissedNothing = (): boolean => isFirstRun && !warmUp.hadGap && !warmUp.isLate;
    this.run = { ...parts, gates, ages: this.ages, hasMissedNothing };

    this.shiftedJoins = machines.filter((one) => one instanceof JoinMachine).filter((join) => join.leadSeconds > 0);
    const longestLead = Math.max(0, ...this.shiftedJoins.map(({ leadSeconds }) => leadSeconds));
    const longestWarmUp = Math.max(...nodes.map(({ progress }) => progress?.limitSeconds ?? 0));
    this.fullAfterMs = 1000 * (longestLead + longestWarmUp);
  }

  /** After an edit, the unchanged nodes still hold the same points, which may be ahead of this member's own. */
  takeOverGates(old: RunCopy): void {
    const oldGates = grouped(old.run.gates, (gate) => old.nameGate(gate));

    for (const [name, gates] of grouped(this.run.gates, (gate) => this.nameGate(gate))) {
      for (const [index, oldGate] of oldGates.get(name)?.entries() ?? []) gates[index]?.takeOver(oldGate);
    }
  }

  /** Equal for the same gate in two runs. */
  private nameGate({ entry }: InputGate): string {
    return [this.run.nodes[entry.nodeIndex]?.hash, entry.edge.source].join();
  }

  get isWhole(): boolean {
    const { machines, nodes } = this.run;
    const warming = machines.filter(({ context }) => context.warmUp?.progress !== undefined);
    return [...warming, ...this.shiftedJoins].every((one) => nodes.some(({ machine }) => machine === one));
  }

  ageMs(): Millis {
    const { machines, clock, ages } = this.run;
    const hasData = ages.heldSinceMs < this.startMs || machines.some((one) => one.pointCounts().received > 0);
    return hasData ? clock.monotonicMs() - ages.gaplessSinceMs : 0;
  }

  leastDonorAgeMs(): Millis {
    const nowMs = this.run.clock.monotonicMs();
    const { gaplessSinceMs, heldSinceMs } = this.ages;
    // A day of data with a short gap is worth more than an hour without one.
    const worthMs = Math.min(nowMs - heldSinceMs - sameStartMs, this.fullAfterMs);
    return Math.max(nowMs - gaplessSinceMs + olderByMs, worthMs);
  }

  *give(groups: readonly string[], pageLength: number): Iterator<string, void> {
    this.run.warmUp.tick(this.run.clock.monotonicMs());
    let page = '';

    for (const record of giveCopy(this.run, new Set(groups))) {
      page += `${JSON.stringify(record)}\n`;
      if (page.length < pageLength && record.kind !== 'end') continue;
      yield page;
      page = '';
    }
  }

  beginTaking(isSecond = false): void {
    this.taking = new TakenCopy(this.run, isSecond);
  }

  endTaking(): void {
    this.taking = undefined;
  }

  missingGroups(): readonly string[] {
    return this.taking?.missing ?? [];
  }

  take(page: string, freeBytes: number): TakeResult {
    const { taking } = this;
    if (taking === undefined || page.length >= freeBytes) return 'refused';

    for (const line of page.trimEnd().split('\n')) {
      const record = parseRecord(line);
      if (record === undefined) return 'refused';

      // The script is not to blame for this work, so it must not stop the task.
      const result = allow(Number.POSITIVE_INFINITY, () => taking.take(record, freeBytes));
      if (result !== 'more') return result;
    }
    return 'more';
  }

  setMayBeLate(mayBeLate: boolean): void {
    for (const join of this.shiftedJoins) join.mayHaveMissed = mayBeLate && this.isFirstRun;
  }

  noteLate(): void {
    const { warmUp, clock } = this.run;
    if (!this.isFirstRun || warmUp.isLate) return;

    warmUp.isLate = true;
    this.noteMissedAll(clock.monotonicMs() - this.startMs);
  }

  /** Call this when the member has missed some of the run's input. */
  noteGap(): void {
    this.ages.gaplessSinceMs = this.run.clock.monotonicMs();
    for (const gate of this.run.gates) gate.restart();
  }

  /** Call this before the numbers are given to other groups. */
  forget(groups: readonly number[]): void {
    for (const group of groups) {
      this.taking?.forget(group);
      for (const gate of this.run.gates) gate.forget(group);
    }
  }

  get isRecording(): boolean {
    return this.taking?.isRecording === true;
  }

  record(gate: InputGate, group: number, arrival: Arrival): void {
    this.taking?.record(gate, group, arrival);
  }

  onCovered(): void {
    const { nodes, warmUp, clock } = this.run;
    const copied = nodes.map(({ node }) => node);
    const below = [...ancestorsOf(copied, ({ children }) => children)];
    const uncopied = below.filter((node) => !copied.includes(node));
    warmUp.restartNodes(uncopied, clock.monotonicMs());
  }

  /** The copy can no longer be trusted, so the run warms up again. */
  onUnsure(): void {
    const nowMs = this.run.clock.monotonicMs();
    this.ages.gaplessSinceMs = nowMs;
    this.run.warmUp.restart(nowMs);
    this.noteMissedAll(0);
    this.onInvalidated();
  }

  /** Tells the shifted joins that they lack all data until this long ago. */
  private noteMissedAll(agoMs: Millis): void {
    const wallSeconds = Number(this.run.clock.wallNs()) / 1e9;
    for (const join of this.shiftedJoins) join.noteMissedAll(wallSeconds - agoMs / 1000);
  }
}
