import type { Millis } from '../base/time/deadline.ts';
import type { MemberId } from '../base/cluster/ids.ts';
import type { Adding } from './adding.ts';
import type { PendingTableChange } from './table-changing.ts';
import type { TableEntry } from './table-entry.ts';
import type { Removing } from './removing.ts';

/** Why a call to another member was made. This determines which part of the core gets the result. */
export type CallPurpose =
  | { readonly kind: 'adding'; readonly adding: Adding }
  | { readonly kind: 'discovering'; readonly address: string }
  | { readonly kind: 'looking-for-namesake' }
  | { readonly kind: 'asking-whether-over'; readonly member: MemberId }
  /** Goes to a peer's name, while its IP address is in doubt. */
  | { readonly kind: 'finding'; readonly peer: MemberId }
  | { readonly kind: 'settling'; readonly member: MemberId }
  | { readonly kind: 'checking-address'; readonly member: MemberId }
  | { readonly kind: 'comparing-clocks'; readonly member: MemberId; readonly askedMs: Millis }
  | { readonly kind: 'sync-members'; readonly member: MemberId; readonly generation: number }
  | { readonly kind: 'sync-handlers'; readonly member: MemberId }
  /**
   * Sends handler entries to another member in chunks: `entries` in this call, `rest` in later ones. `changing` is the
   * handler change that a user is waiting for, if any.
   */
  | {
      readonly kind: 'push-handlers';
      readonly member: MemberId;
      readonly entries: readonly TableEntry[];
      readonly rest: readonly TableEntry[];
      readonly changing: PendingTableChange | null;
    }
  | { readonly kind: 'draining'; readonly removing: Removing; readonly member: MemberId }
  | { readonly kind: 'telling'; readonly member: MemberId }
  | { readonly kind: 'farewell'; readonly removing: Removing; readonly member: MemberId }
  | { readonly kind: 'probing'; readonly changing: PendingTableChange; readonly member: MemberId };
