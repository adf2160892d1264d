import { nanosOf, secondsOf } from '../../../influx/block.ts';
import type { QueriedBatch, QueriedValue } from '../../../influx/queried-batch.ts';
import { intFromBig } from '../../../tick/lambda/int64.ts';
import { PartBatch } from '../../engine/batch.ts';
import type { Batch } from '../../engine/batch.ts';
import type { GroupTable } from '../../engine/groups.ts';
import { RowOutput } from '../../engine/row-output.ts';
import type { RowsBuilder } from '../../engine/rows-builder.ts';
import { zeroTimeSeconds } from '../../engine/times.ts';

/**
 * Converts a query result for use in the pipeline. The batch's tags define its group, and every point gets them too.
 */
export function batchOf(batch: QueriedBatch, groups: GroupTable): Batch {
  const tags = groups.tags.internRecord(batch.tags);
  const group = groups.ofBatch(batch.name, tags, batch.byName);
  const output = new RowOutput(groups);
  for (const [index, timeNs] of batch.timesNs.entries()) {
    const block = output.rowWith(batch.name, { writeTo: (into) => putFields(into, batch, index) });
    const own = batch.pointTags?.[index];
    const tagId = own === undefined ? tags.id : groups.tags.internRecord(own).id;
    block.addRow(secondsOf(timeNs), nanosOf(timeNs), tagId, group.number);
  }
  const seconds = batch.timeNs === null ? zeroTimeSeconds : secondsOf(batch.timeNs);
  const nanos = batch.timeNs === null ? 0 : nanosOf(batch.timeNs);
  return new PartBatch({ name: batch.name, group, tags, seconds, nanos }, output.take());
}

/** Returns false if a field has a different type than in earlier rows. */
function putFields(builder: RowsBuilder, batch: QueriedBatch, index: number): boolean {
  for (const { name, values } of batch.fields) {
    const value = values[index] ?? null;
    if (value === null) continue;
    if (!putField(builder, name, value)) return false;
  }
  return true;
}

function putField(builder: RowsBuilder, name: string, value: NonNullable<QueriedValue>): boolean {
  if (typeof value === 'bigint') return builder.setField(name, 'int', intFromBig(value));
  return builder.setField(
    name,
    typeof value === 'number' ? 'float' : typeof value === 'string' ? 'string' : 'bool',
    value,
  );
}
