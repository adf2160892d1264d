import type { Dbrp } from './task-types.ts';
import type { Block } from '../influx/block.ts';

/**
 * Which points a stream task reads, based on its databases and retention policies (`dbrps`) and on the measurements in
 * its `from` nodes.
 */
export class WantedPoints {
  private readonly dbrps: readonly Dbrp[];
  private readonly measurements: ReadonlySet<string>;
  /**
   * True if any `from` node has no measurement name and therefore reads every measurement. Rows from several
   * measurements may then reach the same node, so their order matters.
   */
  readonly needsOrder: boolean;

  constructor(measurements: readonly string[], dbrps: readonly Dbrp[]) {
    this.dbrps = dbrps;
    this.measurements = new Set(measurements);
    this.needsOrder = this.measurements.has('');
  }

  /**
   * How many times the task receives each point in a block. Returns 2 if the task reads the measurement both by name
   * and through a `from` that reads all measurements, as in 1.5.4.
   */
  deliveriesOf({ database, retentionPolicy, name }: Block): number {
    for (let i = 0; i < this.dbrps.length; i++) {
      const dbrp = this.dbrps[i];
      if (dbrp === undefined || dbrp.db !== database || dbrp.rp !== retentionPolicy) continue;
      return Number(this.needsOrder) + Number(name !== '' && this.measurements.has(name));
    }
    return 0;
  }
}
