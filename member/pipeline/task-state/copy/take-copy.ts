/**
 * The requester's side of a copy (rule D49): checks the donor's records, and replaces the run's state with them.
 * `RunCopy.take` passes them in one by one.
 *
 * A group is taken whole or not at all, and no node emits anything meanwhile. A group that doesn't fit the requester's
 * own points yet is skipped, and a later *pass* over the donor's state brings it.
 */
import { TagTable } from '../../../influx/tag-table.ts';
import type { Group } from '../../engine/groups.ts';
import { decodeCell } from '../../engine/json-cells.ts';
import type { KeptPoint } from '../../engine/kept-points.ts';
import { deliverRows } from '../../engine/machine.ts';
import { areNumbers, type GroupSnapshot } from '../../engine/snapshots.ts';
import { rowRange } from '../../engine/rows.ts';
import type { TakeResult } from '../../ports/attached-run.ts';
import { AlertMachine } from '../../nodes/alert/alert-machine.ts';
import { BarrierMachine } from '../../nodes/barrier.ts';
import { JoinMachine } from '../../nodes/join/join-machine.ts';
import { savedLengths } from '../../engine/warm-up-progress.ts';
import { groupFrom } from '../../engine/stored-groups.ts';
import { findExits } from './copied-nodes.ts';
import type { CopiedRun } from './copied-run.ts';
import type { InputGate } from './input-gate.ts';
import { Journal, type JournalEntry } from './journal.ts';
import { unpackPoints } from './packed-points.ts';
import type { Cells, CopyRecord, EndRecord, GroupRecord, PointsRecord, StartRecord } from './records.ts';
import { CopyBoundary, findRemoved, type Arrival } from './copy-boundary.ts';

export class TakenCopy {
  /** The IDs of the groups that the last finished pass has not brought. Empty before one has finished. */
  missing: readonly string[] = [];
  private readonly run: CopiedRun;
  /** A copy is taken twice only if Telegraf writes. Its points may have reached this member long before the donor. */
  private readonly isSecond: boolean;
  private readonly alerts: readonly AlertMachine[];
  private readonly barriers: readonly BarrierMachine[];
  /** The run's own points, for the groups that are not taken yet. */
  private readonly journal = new Journal();
  /** The numbers of the groups that have been copied, in any pass. */
  private readonly taken = new Set<number>();
  /** Holds the tags of all copied points. Undefined until the first one comes. */
  private tagTable: TagTable | undefined;
  /** The points for the next `group` record, by node and parent. */
  private points: KeptPoint[][][] = [];

  constructor(run: CopiedRun, isSecond: boolean) {
    this.run = run;
    this.isSecond = isSecond;
    this.alerts = run.machines.filter((machine) => machine instanceof AlertMachine);
    this.barriers = run.machines.filter((machine) => machine instanceof BarrierMachine);
  }

  get isRecording(): boolean {
    return this.journal.phase !== 'paused';
  }

  record(gate: InputGate, group: number, arrival: Arrival): void {
    if (!this.taken.has(group)) this.journal.add(group, { gate, arrival });
  }

  /** Call this before the number is given to another group. */
  forget(group: number): void {
    this.taken.delete(group);
    this.journal.forget(group);
  }

  /** Refuses a copy that needs more than `freeBytes` of memory, and any record that doesn't fit the run's nodes. */
  take(record: CopyRecord, freeBytes: number): TakeResult {
    switch (record.kind) {
      case 'start':
        return record.bytes >= freeBytes ? 'refused' : this.takeStart(record);
      case 'points':
        return this.takePoints(record);
      case 'group':
        return this.takeGroup(record);
      case 'end':
        return this.takeEnd(record);
    }
  }

  private takeStart({ shared }: StartRecord): TakeResult {
    this.journal.phase = 'taking';
    this.points = this.noPoints();

    const installs = this.run.nodes.flatMap(({ snapshots }, index) =>
      snapshots.shared === undefined ? [] : [snapshots.shared.read(shared[index]?.map(decodeCell) ?? [])],
    );
    if (installs.includes(undefined)) return 'refused';

    for (const install of installs) install?.();
    return 'more';
  }

  private takePoints(record: PointsRecord): TakeResult {
    this.tagTable ??= new TagTable();
    const rows = unpackPoints(record, this.tagTable);
    const points = this.points[record.node]?.[record.source];
    if (rows === undefined || points === undefined) return 'refused';

    for (let row = 0; row < rows.length; row++) points.push({ rows, row });
    return 'more';
  }

  private takeGroup(record: GroupRecord): TakeResult {
    const { points } = this;
    const { nodes, groups } = this.run;
    this.points = this.noPoints();

    const group = groupFrom(groups, record.group);
    if (this.taken.has(group.number)) return 'more';

    const pointCount = points.flat().reduce((sum, { length }) => sum + length, 0);
    const groupSnapshots = record.nodes.map(({ values }, index) => ({
      values: values.map(decodeCell),
      points: points[index] ?? [],
    }));
    const savedWarmUps = this.readWarmUps(record, savedLengths.group);
    const boundaries = this.readBoundaries(record.marks, groupSnapshots);
    if (pointCount !== record.pointCount || savedWarmUps === undefined || boundaries === undefined) return 'refused';

    // If the two don't fit together yet, the group stays cold until a later pass.
    const uncovered = this.journal.findUncovered(group.number, boundaries);
    if (uncovered === undefined) return 'more';

    // Every node checks its part before any of them changes.
    const installs = groupSnapshots.map((snapshot, index) => nodes[index]?.snapshots.read(group, snapshot));
    if (installs.includes(undefined)) return 'refused';

    const merges = this.isSecond ? this.run.gates.map((gate) => this.prepareMerge(gate, group.number)) : [];
    for (const alert of this.alerts) alert.keepCold([group.number]);
    for (const install of installs) install?.();
    for (const [index, saved] of savedWarmUps.entries()) nodes[index]?.progress?.loadGroup(group.number, saved);
    for (const [gate, boundary] of boundaries) gate.setBoundary(group.number, boundary);

    this.replay(uncovered);
    for (const merge of merges) merge?.();
    this.startBarriers(group, groupSnapshots);
    this.taken.add(group.number);
    this.journal.forget(group.number);
    return 'more';
  }

  /** Keeps the points that have not reached the donor yet. The journal may be full, but the window itself knows them. */
  private prepareMerge({ entry }: InputGate, group: number): (() => void) | undefined {
    const snapshots = this.run.nodes[entry.nodeIndex]?.snapshots;
    if (snapshots?.insert === undefined) return undefined;

    const listHeld = (): readonly KeptPoint[] => snapshots.give(group).points?.[0] ?? [];
    const own = listHeld();
    return () => {
      const removed = own.length === 0 ? [] : findRemoved(own, listHeld(), snapshots.holdsAllAfter?.(group) ?? 0);
      if (removed.length > 0) snapshots.insert?.(group, removed);
    };
  }

  private takeEnd(record: EndRecord): TakeResult {
    const { nodes, clock, ages, warmUp, groups } = this.run;
    const savedWarmUps = this.readWarmUps(record, savedLengths.whole);
    const missed = record.nodes.map((node) => readNumbers(node.missed, node.missed.length));
    if (savedWarmUps === undefined || missed.includes(undefined) || record.leftOut > 0) return 'refused';

    this.journal.phase = 'between passes';
    this.missing = [...groups.all()].filter(({ number }) => this.isMissing(number)).map(({ id }) => id);
    if (this.missing.length > 0) return 'incomplete';

    const nowMs = clock.monotonicMs();
    for (const alert of this.alerts) alert.keepCold();
    for (const [index, { machine, progress }] of nodes.entries()) {
      progress?.loadWhole(nowMs, savedWarmUps[index] ?? []);
      if (machine instanceof JoinMachine) machine.loadMissed(missed[index] ?? []);
    }

    ages.gaplessSinceMs = nowMs - record.ageMs;
    ages.heldSinceMs = ages.gaplessSinceMs;
    warmUp.noteCopied();
    return 'complete';
  }

  /** Whether this run has had points of the group, and no copy of it. */
  private isMissing(group: number): boolean {
    const { nodes, gates } = this.run;
    if (this.taken.has(group)) return false;
    if (gates.length > 0) return gates.some((gate) => gate.hasHad(group));
    return nodes.some(({ snapshots }) => snapshots.give(group).values.length > 0);
  }

  /** Gives the copied nodes these points again. Their results stay among those nodes. */
  private replay(entries: readonly JournalEntry[]): void {
    if (entries.length === 0) return;

    const exits = findExits(this.run.nodes);
    for (const edge of exits) edge.isMuted = true;

    for (const { gate, arrival } of entries) {
      const { edge } = gate.entry;
      const { rows, row } = arrival;
      edge.child.context.outside(() => deliverRows(edge, rows, rowRange(row, row + 1), 1));
    }

    for (const edge of exits) edge.isMuted = false;
  }

  /** Lets `barrier` nodes watch a copied group, because it may never report again. */
  private startBarriers({ number }: Group, groupSnapshots: readonly GroupSnapshot[]): void {
    for (const [index, { machine }] of this.run.nodes.entries()) {
      if (groupSnapshots[index]?.values.length === 0) continue;
      for (const barrier of this.barriers) barrier.watchGroup(number, machine);
    }
  }

  /** Each node's saved warm-up, as `length` numbers. Undefined if the record doesn't fit the nodes. */
  private readWarmUps(record: GroupRecord | EndRecord, length: number): readonly (readonly number[])[] | undefined {
    const { nodes } = this.run;
    if (record.nodes.length !== nodes.length) return undefined;

    const savedWarmUps = record.nodes.map(({ filling }, index) =>
      readNumbers(filling, nodes[index]?.progress ? length : 0),
    );
    return savedWarmUps.every((saved) => saved !== undefined) ? savedWarmUps : undefined;
  }

  /** The group's boundary on each gate. Undefined if a watermark is malformed. */
  private readBoundaries(
    marks: readonly Cells[],
    groupSnapshots: readonly GroupSnapshot[],
  ): ReadonlyMap<InputGate, CopyBoundary> | undefined {
    const boundaries = new Map<InputGate, CopyBoundary>();

    for (const [index, gate] of this.run.gates.entries()) {
      const numbers = readNumbers(marks[index] ?? [], 5);
      if (numbers === undefined) return undefined;

      const [newest = 0, count = 0, previousCount = 0, late, holdsAllAfter = 0] = numbers;
      const { nodeIndex, edge } = gate.entry;
      const held = groupSnapshots[nodeIndex]?.points?.[edge.source] ?? [];
      boundaries.set(
        gate,
        new CopyBoundary({ newest, count, previousCount, hasLate: late === 1 }, held, holdsAllAfter),
      );
    }
    return boundaries;
  }

  /** An empty list for each parent of each copied node. */
  private noPoints(): KeptPoint[][][] {
    return this.run.nodes.map(({ machine }) => machine.inputs.map(() => []));
  }
}

/** Undefined unless the cells are exactly that many numbers. */
function readNumbers(cells: Cells, length: number): readonly number[] | undefined {
  const values = cells.map(decodeCell);
  return areNumbers(values, length) ? values : undefined;
}
