/**
 * The donor's side of a copy (rule D49): lists a run's state as the records of `records.ts`. `RunCopy.give` cuts them
 * into pages.
 *
 * Records are made only as they are read, and the run gets points in between. So two groups may show different moments,
 * but all records of one group show the same one.
 */
import { encodeCell } from '../../engine/json-cells.ts';
import type { Group } from '../../engine/groups.ts';
import { groupBytes } from '../../engine/retained-bytes.ts';
import { JoinMachine } from '../../nodes/join/join-machine.ts';
import { namesOf } from '../../engine/stored-groups.ts';
import type { CopiedRun } from './copied-run.ts';
import { packPoints } from './packed-points.ts';
import type { CopyRecord, EndRecord, GroupRecord, StartRecord } from './records.ts';

/** A group is taken in one step, and a larger one would hold up the requester's alerts. */
const mostPointsInGroup = 500_000;

/** `wanted` has the IDs of the groups to give. If it is empty, all are given. */
export function* giveCopy(run: CopiedRun, wanted: ReadonlySet<string>): Generator<CopyRecord, void> {
  let leftOut = 0;
  yield startRecord(run, wanted.size === 0 ? 1 : Math.min(1, wanted.size / run.groups.count));

  for (const group of run.groups.all()) {
    if (wanted.size > 0 && !wanted.has(group.id)) continue;
    const isGiven = yield* giveGroup(run, group);
    if (!isGiven) leftOut++;
  }

  yield endRecord(run, leftOut);
}

/** `share` is the part of all groups that is wanted, from 0 to 1. */
function startRecord({ nodes }: CopiedRun, share: number): StartRecord {
  // A copy has only the tags of its own points, so whole tables don't count.
  const bytes = nodes.reduce(
    (sum, { machine }) => sum + machine.cardinality() * groupBytes + machine.bufferedBytes(new Set()),
    0,
  );

  const shared = nodes.map(({ snapshots }) => snapshots.shared?.give().map(encodeCell) ?? []);
  return { kind: 'start', bytes: share * bytes, shared };
}

/** Yields the group's points, and then its state. Returns false, and yields nothing, if the group can't be given. */
function* giveGroup({ nodes, gates }: CopiedRun, group: Group): Generator<CopyRecord, boolean> {
  const { number, space, dimensions } = group;
  const pointCount = nodes.reduce((sum, { snapshots }) => sum + (snapshots.countPoints?.(number) ?? 0), 0);
  // With a tag that is named twice, a window's results are in another group than its points.
  if (pointCount > mostPointsInGroup || space.keys.length < dimensions.tagNames.length) return false;

  // Everything is read before the first `yield`, because the run may get points at each one.
  const groupSnapshots = nodes.map(({ snapshots }) => snapshots.give(number));
  const record: GroupRecord = {
    kind: 'group',
    group: namesOf(group),
    pointCount,
    nodes: groupSnapshots.map(({ values }, index) => ({
      values: values.map(encodeCell),
      filling: nodes[index]?.progress?.saveGroup(number).map(encodeCell) ?? [],
    })),
    marks: gates.map((gate) => {
      const { newest, count, previousCount, hasLate } = gate.watermark(number);
      const holdsAllAfter = nodes[gate.entry.nodeIndex]?.snapshots.holdsAllAfter?.(number) ?? Number.POSITIVE_INFINITY;
      return [newest, count, previousCount, Number(hasLate), holdsAllAfter].map(encodeCell);
    }),
  };

  for (const [node, { points = [] }] of groupSnapshots.entries()) {
    for (const [source, held] of points.entries()) {
      for (const packed of packPoints(held)) yield { kind: 'points', node, source, ...packed };
    }
  }

  yield record;
  return true;
}

function endRecord(run: CopiedRun, leftOut: number): EndRecord {
  const nowMs = run.clock.monotonicMs();
  const nodes = run.nodes.map(({ machine, progress }) => ({
    missed: machine instanceof JoinMachine ? machine.saveMissed().map(encodeCell) : [],
    filling: progress?.saveWhole(nowMs, run.hasMissedNothing()).map(encodeCell) ?? [],
  }));

  return { kind: 'end', ageMs: nowMs - run.ages.gaplessSinceMs, leftOut, nodes };
}
