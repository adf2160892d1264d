/**
 * The private channel between the lab's supervisor and a member that it started: JSON messages over Node's IPC channel.
 * Members started manually have no such channel. If the channel closes, the member exits immediately.
 */
import type { JsonValue } from '../base/cores/store.ts';
import type { LinkSettings } from './link-settings.ts';
import type { MemberFaults } from './member-faults.ts';

/**
 * A fault on one direction of one of this member's links. The member applies it in its own socket adapters, to UDP and
 * TCP alike (rule D30).
 */
export interface LinkFault extends LinkSettings {
  /** Host and port of the peer's gossip and RPC services. */
  readonly peerAddresses: readonly string[];
}

/** The faults of all of a member's links. It needs both directions, because a stream does. */
export interface MemberLinks {
  readonly outgoing: readonly LinkFault[];
  readonly incoming: readonly LinkFault[];
}

/** Holds `MemberLinks` as JSON when the lab starts a member, so that nothing passes a cut link during startup. */
export const linksVariable = 'LAB_MEMBER_LINKS';

/** Holds `MemberFaults` as JSON when the lab starts a member. */
export const faultsVariable = 'LAB_MEMBER_FAULTS';

/**
 * Holds the address at which the lab stands in for InfluxDB. It is not in `kapacitor.conf`, so that an `[[influxdb]]` section
 * which the user enables, in the file or through the API, inherits nothing from it.
 */
export const storeVariable = 'LAB_MEMBER_STORE';

/** Names the file in which a lab's members keep their bytecode, if the build has made none for their runtime. */
export const bytecodeVariable = 'LAB_MEMBER_BYTECODE';

export type ToMember =
  | { readonly kind: 'stop' }
  | { readonly kind: 'reload' }
  /** For systems without SIGSTOP: blocks the main thread until `thaw`. */
  | { readonly kind: 'freeze' }
  | { readonly kind: 'thaw' }
  /** Asks for the message `services`. */
  | { readonly kind: 'list-services' }
  /** Replaces all active faults. */
  | ({ readonly kind: 'link-faults' } & MemberLinks)
  | ({ readonly kind: 'member-faults' } & MemberFaults)
  /** Changes where alerts are redirected to. The lab has already written the new values to the configuration file. */
  | ({ readonly kind: 'redirect-alerts' } & AlertRedirect);

/** The values of `[alert] redirect-to` and `redirect-only-outside`. */
export interface AlertRedirect {
  readonly inbox: string;
  readonly onlyOutside: boolean;
}

/** What has been saved for an alert service through the API. It includes the secrets, which no route shows. */
export interface SavedService {
  readonly section: string;
  readonly element: string;
  readonly isAdded: boolean;
  readonly options: Readonly<Record<string, JsonValue>>;
}

export type FromMember =
  | { readonly kind: 'services'; readonly services: readonly SavedService[] }
  | {
      readonly kind: 'listening';
      readonly memberId: string;
      readonly clusterId: string;
      readonly api: string;
      readonly rpc: string;
      readonly gossip: string;
    }
  | { readonly kind: 'failed'; readonly reason: string };

/**
 * A member that was frozen by blocking its main thread can't receive a `thaw` message. Instead, the lab creates a file
 * with this name in the system's temporary folder. A helper thread in the member watches for the file and removes it.
 */
export function thawFileName(pid: number): string {
  return `kapacitor-lab-thaw-${pid}`;
}
