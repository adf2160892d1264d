import type { HostCalls, RequestName } from '../../contract/requests.ts';

/**
 * The host calls whose names start with `Word` and a dot, such as all `lab.*` calls. Each group is implemented in one
 * host file.
 */
export type CallGroup<Word extends string> = Pick<HostCalls, Extract<RequestName, `${Word}.${string}`>>;
