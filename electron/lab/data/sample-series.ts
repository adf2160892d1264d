import type { HostSeries } from '../../../member/api/lab-store.ts';
import { samplePlace } from '../../contract/lab-series.ts';
import { inputs } from '../../contract/sample-data.ts';
import type { DataSource } from '../../contract/state.ts';

/** The series that the sample hosts are writing. */
export function sampleSeries({ hosts }: DataSource): HostSeries {
  return { db: samplePlace.db, measurements: ['cpu', ...inputs], hosts: hosts.map(({ host }) => host) };
}
