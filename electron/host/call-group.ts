import type { HostCalls, RequestName } from '../contract/requests.ts';

/** The calls whose names share the same prefix before the dot. Each group is implemented in one host file. */
export type CallGroup<Word extends string> = Pick<HostCalls, Extract<RequestName, `${Word}.${string}`>>;
