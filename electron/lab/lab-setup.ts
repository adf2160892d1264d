/** What a host provides when it creates a lab. */
import type { Result } from '../../member/base/errors/result.ts';
import type { HostState } from '../contract/state.ts';
import type { PlanOptions } from './provisioning/plan.ts';
import type { Programs } from '../system/programs.ts';

export interface LabSetup {
  readonly options: PlanOptions;
  readonly programs: Programs;
  readonly host: HostState['host'];
  readonly scenarios: HostState['scenarios'];
  /** The folder that records which lab was used last. Null in tests of a single lab. */
  readonly home: string | null;
  /**
   * Locks the folder, making this process its only supervisor until the lock is released. If the folder already has a
   * supervisor, the error names that process. Null in tests, whose folders no other process uses.
   */
  readonly lockFolder: ((dir: string) => Promise<Result<Release, string>>) | null;
}

export type Release = () => Promise<void>;
