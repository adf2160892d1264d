/** What the page needs from the member: the functions that the API's routes call. */
import type { Steps } from '../../base/cores/steps.ts';
import type { SeenState } from '../../alerts/ownership/seen.ts';
import type { ClusterView } from '../../api/cluster-routes.ts';
import type { OperationError } from '../../api/operation-error.ts';
import type { HistoryRoutesApi } from '../routes/history.ts';
import type { FiringRoutesApi, SilenceRoutesApi } from '../routes/silences.ts';

export interface PageApi {
  readonly topics: FiringRoutesApi & {
    event(topic: string, id: string): SeenState | undefined;
    eventsInSteps(topic: string, minLevel: 'OK'): Steps<readonly { readonly id: string }[] | undefined>;
  };
  readonly silences: SilenceRoutesApi;
  readonly history: Pick<HistoryRoutesApi, 'page' | 'sendRefused'> & {
    obstacleTo(resend: {
      readonly topic: string;
      readonly event: string;
      readonly handler: string;
    }): OperationError | null;
  };
  readonly status: { task(id: string): { readonly name?: string } | undefined };
  clusterView(): ClusterView;
  /** Whether this member still has to find its cluster, or to catch up with it. */
  isBehind(): boolean;
  /** Secrets that all members of the cluster share, 64 hexadecimal digits each. New cookies get the first. */
  sharedSecrets(purpose: string): readonly string[];
}

/** The person who has asked for a page. */
export interface Visitor {
  /** Empty for a lab's owner, who has no login. */
  readonly login: string;
  /** Why the visitor may not silence or acknowledge, or null. */
  readonly refusal: string | null;
  /** True if a proxy has logged the person in. Only the proxy can end that login. */
  readonly isFromProxy?: boolean;
}
