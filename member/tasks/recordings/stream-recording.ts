import { runsOf, timeNs } from '../../influx/block.ts';
import type { Block, WriteBody } from '../../influx/block.ts';
import { formatRow } from '../../influx/line-protocol/write.ts';
import { distinctSources } from '../../pipeline/default-policy.ts';
import type { Dbrp } from '../../pipeline/task-types.ts';
import { WantedPoints } from '../../pipeline/wanted-points.ts';
import { DataReader } from './recorded-data.ts';

export interface StreamRecordingOptions {
  readonly dbrps: readonly Dbrp[];
  /** The measurements to record. An empty name matches every measurement. */
  readonly measurements: readonly string[];
  /** The first point after this time ends the recording and is not included. */
  readonly stopNs: bigint;
}

/** Selects the incoming points that belong to a recording, and returns them as text with three lines per point. */
export class StreamRecording {
  isComplete = false;
  /** A running count of the recorded points. */
  readonly counted = new DataReader(0);
  private readonly wanted: WantedPoints;
  private readonly stopNs: bigint;

  constructor({ dbrps, measurements, stopNs }: StreamRecordingOptions) {
    this.wanted = new WantedPoints(measurements, distinctSources(dbrps));
    this.stopNs = stopNs;
  }

  /** Returns the text to record for a request body, with the points in their original order. */
  take(body: WriteBody): string {
    let text = '';
    for (const [block, start, end] of runsOf(body)) text += this.takeRows(block, start, end);
    return text;
  }

  private takeRows(block: Block, start: number, end: number): string {
    const times = this.wanted.deliveriesOf(block);
    if (times === 0 || this.isComplete) return '';
    let text = '';
    if (start < end) this.counted.notePlace(block.database, block.retentionPolicy);
    for (let row = start; row < end; row++) {
      const time = timeNs(block.seconds[row] ?? 0, block.nanos[row] ?? 0);
      if (time > this.stopNs) {
        this.isComplete = true;
        break;
      }
      for (let count = 0; count < times; count++) this.counted.count(time);
      text += recordOf(block, row).repeat(times);
    }
    return text;
  }
}

/** Formats a point as three lines: its database, its retention policy, and the point in line protocol. */
function recordOf(block: Block, row: number): string {
  return `${block.database}\n${block.retentionPolicy}\n${formatRow(block, row)}\n`;
}
