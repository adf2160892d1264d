/**
 * Works out what one entry of the cluster's table changes in this member's alert services (rule D48). To *take* an
 * entry is to apply it. This file changes nothing itself: `ServiceFollower` stores the result.
 *
 * An *element* is one service, such as the Slack workspace `ops`. Its *override* has the options that were set through
 * the API, on top of `kapacitor.conf`.
 */
import { digest } from '../../base/bytes/digest.ts';
import { isObject } from '../../base/values/shape.ts';
import { isSameJson, sortedJson } from '../../base/values/sorted-json.ts';
import type { StoreWrite } from '../../base/cores/store.ts';
import type { Stamp } from '../../cluster/hybrid-clock.ts';
import { isStamp } from '../../cluster/message-reader.ts';
import type { TableEntry } from '../../cluster/table-entry.ts';
import type { ConfigState, Override } from '../../config/overrides/config-overrides.ts';
import {
  followOverride,
  perMemberOptions,
  sharedOptions,
  type SharedOverride,
} from '../../config/overrides/shared-overrides.ts';
import { hasAncestor } from './versions.ts';

/** The table of the store that has a `TakenService` for each shared element, by its override's key. */
export const takenServicesTable = 'shared-services';

/** The last entry for an element that this member has taken, or passed over. Its field names are a stored format. */
export interface TakenService {
  /** The cluster and this member's epoch in it. Another cluster knows nothing of the entry. */
  readonly membership: string;
  /** Null just after this member's own save, until it has seen which entry has won. */
  readonly stamp: Stamp | null;
  /** True if the element was saved on this member alone after that entry. Only a later entry replaces it. */
  readonly isChangedHere: boolean;
  /** The names of the options whose values came from the entry. */
  readonly names: readonly string[];
  /** The per-member options of a removed element. They return with it, because scripts remove and add on each member in turn. */
  readonly parked: Override['options'];
}

/** A readable entry. `key` is that of the override, such as `slack/ops`. */
export interface ServiceEntry {
  readonly membership: string;
  readonly key: string;
  readonly entry: TableEntry;
  /** The entry's row, parsed. */
  readonly shared: SharedOverride;
}

/** What applying the entry would do. */
export interface ServiceTaking extends ServiceEntry {
  /** The element's new override. Undefined if the member is left without one. */
  readonly next: Override | undefined;
  /** What to remember of the entry. */
  readonly taken: TakenService;
  /** The present override, if it has a value that would be lost, and that the saving member didn't know. */
  readonly displaced: Override | undefined;
}

/** `last` is what the member has taken for this element before, if anything. */
export function planServiceTaking(
  state: ConfigState,
  service: ServiceEntry,
  last: TakenService | undefined,
): ServiceTaking {
  const { membership, key, entry, shared } = service;
  const held = state.overrides.get(key);
  const lastParked = last?.parked ?? {};

  // The entry wins whole, so nothing may remain of a simultaneous one that only some members have taken.
  const unset = [...shared.unset, ...(last?.names ?? [])];
  const next = followOverride(state.base, held, { ...shared, unset }, lastParked);

  const perMember = held === undefined ? lastParked : perMemberOptions(state.base, held);
  const parked = next === undefined ? perMember : {};
  const names = Object.keys(sharedOptions(state.base, shared));
  const taken = { membership, stamp: entry.stamp, isChangedHere: false, names, parked };

  const isSuccessor = last !== undefined && last.stamp !== null && hasAncestor(entry.save?.after ?? [], last.stamp);
  const knownNames = isSuccessor ? last.names : [];
  const losesValue = Object.entries(sharedOptions(state.base, held)).some(
    ([name, value]) => !knownNames.includes(name) && !isSameJson(value, next?.options[name]),
  );
  const isDisplaced = losesValue && overrideDigest(state, key) !== entry.save?.replaces;

  return { ...service, next, taken, displaced: isDisplaced ? held : undefined };
}

/** Whether the member's own save is newer than the entry. */
export function isChangedSince(entry: TableEntry, last: TakenService | undefined): boolean {
  return last?.isChangedHere === true && isSameJson(entry.stamp, last.stamp);
}

/** Hashes the values that the member would share. They include secrets, so the digest must not be shown. */
export function overrideDigest({ base, overrides }: ConfigState, key: string): string {
  return digest([sortedJson(sharedOptions(base, overrides.get(key)))]);
}

export function takenServiceWrite(key: string, taken: TakenService): StoreWrite {
  return { table: takenServicesTable, key, value: { ...taken, stamp: taken.stamp && { ...taken.stamp } } };
}

/** Checks a stored row. Without its row, an override counts as this member's own, and is set aside rather than lost. */
export function isTakenService(row: unknown): row is TakenService {
  if (!isObject(row)) return false;

  const { membership, stamp, isChangedHere, names, parked } = row;
  const hasSource = typeof membership === 'string' && (stamp === null || isStamp(stamp));
  return hasSource && typeof isChangedHere === 'boolean' && Array.isArray(names) && isObject(parked);
}
