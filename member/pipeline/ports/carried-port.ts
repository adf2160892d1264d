import type { EventState } from '../../alerts/model/register.ts';

/** The open alerts that an import has brought for one task. */
export interface CarriedPort {
  stateOf(topic: string, event: string): EventState | undefined;
  /** Tasks with the same import get the same set. */
  eventsIn(topic: string): ReadonlySet<string>;
  forget(topic: string, event: string): void;
  /** If true, the receivers may have been told something else since. */
  isOutdated(): boolean;
}
