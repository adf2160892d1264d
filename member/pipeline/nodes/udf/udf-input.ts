/**
 * Queues rows and batches for a UDF. They are encoded and sent in chunks, as long as the connection can accept more
 * data.
 */
import { BinaryWriter } from '@bufbuild/protobuf/wire';
import type { Batch } from '../../engine/batch.ts';
import type { GroupTable } from '../../engine/groups.ts';
import { Queue } from '../../engine/queue.ts';
import { allRows, compacted } from '../../engine/rows.ts';
import type { Rows } from '../../engine/rows.ts';
import { PointWriter, writeBegin, writeEnd } from './requests.ts';
import type { UdfConnection } from '../../ports/udf-port.ts';

/**
 * If the queued rows make up less than 1/`sparseFactor` of their block, they are copied, so that the block is not kept
 * in memory.
 */
const sparseFactor = 4;
/** Maximum number of messages in one write to the connection. */
const pieceMessages = 256;

interface WaitingRows {
  rows: Rows;
  selected: Int32Array;
  count: number;
  next: number;
}

export class UdfInput {
  /** The number of queued points, plus one per batch so that empty batches count too. */
  waiting = 0;
  private readonly writer = new BinaryWriter();
  private readonly points: PointWriter;
  /** One iterator for each queued batch or block of rows. Each call to `next` writes one message. */
  private readonly queue = new Queue<Iterator<void>>();
  /** Called for a point with a value that the protocol does not support. The point is skipped. */
  private readonly refuse: () => void;

  constructor(groups: GroupTable, refuse: () => void) {
    this.points = new PointWriter(this.writer, groups);
    this.refuse = refuse;
  }

  addRows(rows: Rows, selected: Int32Array, count: number, connection: UdfConnection | undefined): void {
    const added: WaitingRows = { rows, selected, count, next: 0 };
    this.waiting += count;
    this.queue.push(this.rowMessages(added));
    if (connection !== undefined) this.write(connection);
    if (added.next === added.count) return;
    // Some rows must wait. Copy their indexes, because the caller may reuse the `selected` array.
    added.selected = selected.slice(added.next, count);
    added.count -= added.next;
    added.next = 0;
    if (rows.length <= sparseFactor * added.count) return;
    added.rows = compacted(rows, added.selected, added.count);
    added.selected = allRows(added.count);
  }

  addBatch(batch: Batch, connection: UdfConnection | undefined): void {
    this.waiting += batch.count + 1;
    // Get the batch's parts now, because a batch from a `window` node is valid only until that node's contents change.
    this.queue.push(this.batchMessages(batch, batch.parts()));
    if (connection !== undefined) this.write(connection);
  }

  write(connection: UdfConnection): void {
    while (this.queue.length > 0 && connection.hasRoom()) {
      for (let i = 0; i < pieceMessages && this.queue.first !== undefined; i++)
        if (this.queue.first.next().done === true) this.queue.shift();
      const piece = this.writer.finish();
      if (piece.length > 0) connection.write(piece);
    }
  }

  clear(): void {
    this.queue.clear();
    this.waiting = 0;
  }

  private *rowMessages(waiting: WaitingRows): Generator<void> {
    while (waiting.next < waiting.count) {
      this.writePoint(waiting.rows, waiting.selected[waiting.next++] ?? 0);
      // Don't `yield` after the last point, so that the `next()` call that writes it already returns `done`.
      if (waiting.next < waiting.count) yield;
    }
  }

  private *batchMessages({ header, count }: Batch, parts: ReturnType<Batch['parts']>): Generator<void> {
    writeBegin(this.writer, header, count);
    for (const { rows, selected, count: length } of parts) {
      for (let i = 0; i < length; i++) {
        this.writePoint(rows, selected[i] ?? 0, header.group);
        yield;
      }
    }
    writeEnd(this.writer, header);
    this.waiting--;
  }

  private writePoint(...point: Parameters<PointWriter['write']>): void {
    this.waiting--;
    if (!this.points.write(...point)) this.refuse();
  }
}
