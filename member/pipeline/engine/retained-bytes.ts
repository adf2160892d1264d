/**
 * Estimates how much of the heap a node's data takes, so that a member that is short of memory stops the right task.
 * Nothing is counted while points flow, and an estimate copies nothing. It only has to rank tasks, so it is rough.
 * The contents of typed arrays, such as columns of numbers, lie outside the heap.
 */
import type { Column } from '../../tick/lambda/column.ts';
import type { Batch } from './batch.ts';
import type { KeptPoint } from './kept-points.ts';
import type { Rows } from './rows.ts';

/** A group's entry in the run's table, or one node's state for it. */
export const groupBytes = 200;
/** The objects that hold one item in a queue. */
export const queuedItemBytes = 150;
/** One value in an ordinary array. */
export const cellBytes = 8;

/** The objects of a block, and of each of its columns, however few rows it has. */
const blockBytes = 800;
const columnBytes = 250;
/** A row's share of the tag sets that its block keeps alive. */
const tagBytes = 8;
const stringHeaderBytes = 16;
/** How many of a column's strings are measured. */
const sampleCount = 8;

export function rowsBytes({ fields, length }: Rows): number {
  let bytes = blockBytes + length * tagBytes;

  for (const { column } of fields) {
    const samples = Math.min(length, sampleCount);
    bytes += columnBytes;
    for (let sample = 0; sample < samples; sample++) {
      const row = Math.floor((sample * length) / samples);
      bytes += (valueBytes(column, row) * length) / samples;
    }
  }
  return bytes;
}

/** A point that waits by itself, with its share of its block. */
export function pointBytes({ rows, row }: KeptPoint): number {
  let bytes = queuedItemBytes + blockBytes / rows.length;
  for (const { column } of rows.fields) bytes += valueBytes(column, row) + columnBytes / rows.length;
  return bytes;
}

/** A batch that a node has kept, with its share of its blocks. */
export function batchBytes(batch: Batch): number {
  let bytes = queuedItemBytes;
  for (const { rows, count } of batch.parts()) bytes += (rowsBytes(rows) * count) / rows.length;
  return bytes;
}

function valueBytes({ values }: Column, row: number): number {
  if (values instanceof Float64Array) return 0;

  const value = values[row];
  return typeof value === 'string' ? cellBytes + stringHeaderBytes + value.length : cellBytes;
}
