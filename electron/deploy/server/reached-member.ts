import type { ApiClient } from '../../../member/api/client.ts';
import type { Result } from '../../../member/base/errors/result.ts';
import { readDefinitions, type Definitions } from './definitions.ts';

/** A member that responds, with the client for its API. */
export interface ReachedMember {
  readonly name: string;
  readonly api: ApiClient;
}

/** Long work reports how far it has got, and stops when it is cancelled. */
export interface LongWork {
  readonly signal: AbortSignal;
  readonly onProgress: (text: string) => void;
}

/** Reads the definitions of one member among several. The progress says which one it is. */
export function readMember(
  { name, api }: ReachedMember,
  work: LongWork | undefined,
): Promise<Result<Definitions, string>> {
  return readDefinitions(api, work?.signal, (text) => work?.onProgress(`${name}: ${text}`));
}
