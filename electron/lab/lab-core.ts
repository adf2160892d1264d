import type { Result } from '../../member/base/errors/result.ts';
import type { StateStore } from '../watch/state-store.ts';
import type { LabError } from './lab-error.ts';
import type { Plan } from './provisioning/plan.ts';
import type { RunningLab } from './running-lab.ts';

/** What the parts of a lab, such as its faults and its inbox, need from it. */
export interface LabCore {
  readonly store: StateStore;
  readonly plan: Plan;
  /** True once the lab has started, and until it begins to stop. */
  readonly isUp: boolean;
  /** The lab's processes and services. Null if they are neither starting, running nor stopping. */
  readonly running: RunningLab | null;
  /**
   * Runs an action on the lab, and records when it started and how it ended. `line` is the equivalent CLI command.
   * `errorIn` extracts an error, such as an HTTP error status, from an otherwise successful result.
   */
  act<T>(
    line: string,
    work: (running: RunningLab) => Promise<Result<T, LabError>>,
    errorIn?: (value: T) => string | null,
  ): Promise<Result<T, LabError>>;
}
