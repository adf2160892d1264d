import type { HostError } from '../../../electron/contract/requests.ts';

/** What is known of a question. After a failure, the last value is kept, along with its age and the error. */
export interface Live<T> {
  /** The latest value. Null until the first response. The same object is reused until the response changes. */
  readonly value: T | null;
  /** When that value was read, in wall-clock milliseconds. */
  readonly readAt: number | null;
  /** Why the last attempt failed. Null if there was no error. */
  readonly error: HostError | null;
  /** How far the first reading has got, if it takes several requests. */
  readonly progress?: string;
}

export const nothingYet: Live<never> = { value: null, readAt: null, error: null };

export function isUnread({ readAt, error }: Live<unknown> = nothingYet): boolean {
  return readAt === null && error === null;
}
