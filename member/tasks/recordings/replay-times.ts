/** Calculates the timestamps for a replay's points and batches, and when to send them, as 1.5.4 does. */
import { nanosOf, secondsOf, timeNs } from '../../influx/block.ts';
import type { WriteBody } from '../../influx/block.ts';
import type { QueriedBatch } from '../../influx/queried-batch.ts';

export interface ReplayTimes {
  /**
   * The wall-clock time at the start of the replay. The first point gets this timestamp, unless `hasRecordingTime` is
   * true.
   */
  readonly zeroNs: bigint;
  /** Whether the data keeps its recorded timestamps. This does not affect when the data is sent. */
  readonly hasRecordingTime: boolean;
}

export interface Due<T> {
  readonly item: T;
  /** When to send the data. Undefined means immediately. */
  readonly dueNs: bigint | undefined;
}

/** Calculates timestamps and send times for a stream's points. */
export class PointTimes {
  private readonly times: ReplayTimes;
  private shiftNs: bigint | undefined;

  constructor(times: ReplayTimes) {
    this.times = times;
  }

  /**
   * Calculates the timestamps for the points in one recorded write, and when to send them. They are all sent together,
   * when the newest point is due.
   */
  place(body: WriteBody): Due<WriteBody> {
    let newest: bigint | undefined;
    const blocks = body.blocks.map((block) => {
      const seconds = new Float64Array(block.length);
      const nanos = new Int32Array(block.length);
      for (let row = 0; row < block.length; row++) {
        const time = timeNs(block.seconds[row] ?? 0, block.nanos[row] ?? 0);
        this.shiftNs ??= this.times.zeroNs - time;
        const shifted = time + this.shiftNs;
        if (newest === undefined || shifted > newest) newest = shifted;
        seconds[row] = secondsOf(shifted);
        nanos[row] = nanosOf(shifted);
      }
      return { ...block, seconds, nanos };
    });
    return { item: this.times.hasRecordingTime ? body : { ...body, blocks }, dueNs: newest };
  }
}

/** Calculates timestamps and send times for a single query's batches. */
export class BatchTimes {
  private readonly times: ReplayTimes;
  private shiftNs: bigint | undefined;
  private newestNs: bigint | null = null;

  constructor(times: ReplayTimes) {
    this.times = times;
  }

  place(batch: QueriedBatch): Due<QueriedBatch> {
    const last = batch.timesNs.at(-1);
    const first = batch.timesNs[0];
    if (last === undefined || first === undefined) {
      // An empty batch keeps its own timestamp. If it has none, it gets the previous batch's.
      this.newestNs = batch.timeNs ?? this.newestNs;
      return { item: { ...batch, timeNs: this.newestNs }, dueNs: undefined };
    }
    this.shiftNs ??= this.times.zeroNs - first;
    const shift = this.shiftNs;
    const timesNs = this.times.hasRecordingTime ? batch.timesNs : batch.timesNs.map((time) => time + shift);
    const lastNs = timesNs.at(-1) ?? last;
    const timeNs = batch.timeNs === null || batch.timeNs < lastNs ? lastNs : batch.timeNs;
    this.newestNs = timeNs;
    return { item: { ...batch, timesNs, timeNs }, dueNs: last + shift };
  }
}
