/**
 * Keeps what has ended for each name, shares it with the other members, and applies it to this member's users (rule
 * D27). The rows are in the store, so a backup has them too.
 *
 * For each name, the members share a time of removal, a mark that ends all logins to the page, and the latest 64 logins
 * that were ended one by one. Older ones then count as ended too. A merge takes the larger values, so its order doesn't
 * matter.
 *
 * - An entry counts only if it was added after its name's last removal. A removal is later than every entry that its
 *   member knows, and a new entry is later than every removal that its member knows. So clocks matter only between
 *   members that have had no contact.
 * - Only `DELETE /users/NAME?members=all` is a shared removal. Why: a script that removes and adds a user on each
 *   member in turn must keep working.
 * - A starting member with logins exchanges setups before it serves requests, and waits for up to 3 s.
 * - What has ended in another cluster stays on the member that brings it. Why: a newcomer must not remove the cluster's
 *   admin.
 */
import { createHash } from 'node:crypto';
import { matchesAny } from '../../base/cluster/placement.ts';
import { ok } from '../../base/errors/result.ts';
import { warning, type Warning } from '../../health/warnings/warning.ts';
import {
  isRemoved,
  mergeEndings,
  noEnding,
  type Ending,
  type Logins,
  type ReportedUser,
  type UserHash,
} from '../../cluster/logins.ts';
import type { Logger } from '../../io/log/log.ts';
import type { EnduringStore } from '../../io/store/enduring-store.ts';
import { saltOf } from './bcrypt.ts';
import type { UserAccounts } from './user-accounts.ts';
import type { UserFile } from './user-file.ts';
import type { KnownUser, UserSource } from './user-source.ts';

/** What this needs from the running member. */
export interface LoginsMember {
  clusterId(): string;
  readonly setups: {
    share(done: (confirmed: readonly string[]) => void): void;
    usersNamed(name: string): readonly ReportedUser[];
  };
}

export interface SharedLoginsOptions {
  readonly member: LoginsMember;
  readonly store: Pick<EnduringStore, 'rows' | 'row' | 'commit'>;
  /** Where the users come from. */
  readonly users: UserFile | UserSource | 'anybody';
  /** The patterns of `[cluster] intended-differences`. */
  readonly intended: readonly string[];
  /** Null if the users come from a meta service. */
  readonly accounts: Pick<UserAccounts, 'recordRemovals'> | null;
  readonly wallMs: () => number;
  readonly logger: Logger;
}

/** Only the rows of the present cluster are shared. Otherwise a newcomer could remove the cluster's admin. */
type Row = Ending & { readonly cluster: string };

const endingsTable = 'login-endings';
/** A digest of each user's hash, by which a changed password is noticed also after a restart. */
const hashesRow = { table: 'login-hashes', key: 'own' } as const;

export class SharedLogins {
  readonly #options: SharedLoginsOptions;
  readonly #file: UserFile | undefined;
  readonly #rows = new Map<string, Row>();
  /** The latest removal of each name, in any cluster that this member has been in. */
  readonly #removals = new Map<string, number>();
  #hashes: ReadonlyMap<string, string>;
  #fileRevision: string | undefined;
  #changes = 0;
  #own: { readonly revision: string; readonly logins: Logins } | undefined;
  #saving: Promise<unknown> = Promise.resolve();

  constructor(options: SharedLoginsOptions) {
    const { store, users } = options;
    this.#options = options;
    this.#file = users !== 'anybody' && 'path' in users ? users : undefined;
    for (const [key, row] of store.rows(endingsTable)) this.#keep(key, row as Row);
    this.#hashes = new Map(store.row(hashesRow.table, hashesRow.key) as [string, string][] | undefined);
    this.revision();
    this.#saving = Promise.all([this.#saving, this.#recordRemovals()]);
  }

  /** This member's users, without those that were removed. */
  source(): UserSource | 'anybody' {
    const file = this.#file;
    if (file === undefined) return this.#options.users;
    return {
      ...file,
      revision: () => this.revision(),
      find: (name) => Promise.resolve(ok(this.#present().find((user) => user.name === name))),
    };
  }

  /** Changes with the users and the endings. If a password in the file has changed, this ends its logins. */
  revision(): string {
    const current = this.#file?.revision() ?? '';
    if (this.#file !== undefined && current !== this.#fileRevision) {
      this.#fileRevision = current;
      this.#noteHashes(current === '');
    }
    return `${current}/${this.#changes}`;
  }

  /** The file may know of a removal that a restored store doesn't. */
  removedMs(name: string): number {
    return Math.max(this.#removals.get(name) ?? 0, this.#file?.list().removals.get(name) ?? 0);
  }

  endingOf(name: string): Ending {
    this.revision();
    return this.#rows.get(this.#keyOf(name)) ?? noEnding(name);
  }

  /** The other members' entries for this name. Call `share` first, to have them up to date. */
  othersNamed(name: string): readonly ReportedUser[] {
    return this.#options.member.setups.usersNamed(name);
  }

  own(): Logins {
    const cluster = this.#options.member.clusterId();
    const revision = `${cluster}/${this.revision()}`;
    if (this.#own?.revision === revision) return this.#own.logins;
    const { users, intended } = this.#options;
    const source = users === 'anybody' ? 'none' : this.#file === undefined ? 'meta' : 'file';
    const logins: Logins = {
      source: matchesAny(intended, ['users']) ? 'intended' : source,
      users: this.#present().map((user) => reported(user, matchesAny(intended, [`users.${user.name}`]))),
      endings: [...this.#rows.values()].filter((row) => row.cluster === cluster),
    };
    this.#own = { revision, logins };
    return logins;
  }

  /** A user who is meant to differ is never copied. */
  hashes(): readonly UserHash[] {
    const { intended } = this.#options;
    return this.#present().flatMap(({ name, hash }) =>
      matchesAny(intended, ['users', `users.${name}`]) ? [] : { name, hash },
    );
  }

  /** The names that were removed from all members, and when. */
  removals(): ReadonlyMap<string, number> {
    const names = [...this.#removals.keys(), ...(this.#file?.list().removals.keys() ?? [])];
    return new Map(names.map((name) => [name, this.removedMs(name)]));
  }

  takeIn(endings: readonly Ending[], done: () => void): void {
    this.#merge(endings);
    void this.#saving.then(done);
  }

  /** Resolves to the IDs of the other members that have saved everything that has ended so far. */
  async share(): Promise<readonly string[]> {
    this.revision();
    await this.#saving;
    return new Promise((resolve) => this.#options.member.setups.share(resolve));
  }

  /** Ends the page's login that began at `sinceMs`, or all logins of this name. See `share` for the result. */
  logOut(name: string, sinceMs?: number): Promise<readonly string[]> {
    this.#merge([sinceMs === undefined ? this.#allEnded(name) : { ...noEnding(name), loggedOut: [sinceMs] }]);
    return this.share();
  }

  /** Removes the user on every member. `ownAddedMs` is from this member's entry. See `share` for the result. */
  remove(name: string, ownAddedMs: number): Promise<readonly string[]> {
    const ending = this.#allEnded(name);
    // The entry of a member whose clock is ahead must not count as added after its removal.
    const added = [ownAddedMs, this.removedMs(name) + 1, ...this.othersNamed(name).map(({ addedMs }) => addedMs)];
    const removedMs = Math.max(ending.markMs, ...added);
    this.#merge([{ ...ending, removedMs }]);
    return this.share();
  }

  /** Names the removed users that the file still lists, because it is read-only or was put back. */
  warnings(): readonly Warning[] {
    this.revision();
    const file = this.#file;
    const names = file?.list().users.flatMap((user) => (this.#isRemoved(user) ? [user.name] : [])) ?? [];
    if (file === undefined || names.length === 0) return [];
    return [
      warning(
        'removed-users-listed',
        [],
        "the users file still lists users who were removed, and can't log in",
        `: ${names.join(', ')}; delete them from ${file.path}, or set an entry's "added" to the present time to let that user in again`,
      ),
    ];
  }

  #isRemoved({ name, addedMs = 0 }: KnownUser): boolean {
    return isRemoved(addedMs, this.removedMs(name));
  }

  #present(): readonly KnownUser[] {
    return this.#file?.list().users.filter((user) => !this.#isRemoved(user)) ?? [];
  }

  /** The clock lets a member that has missed earlier marks still set a higher one. */
  #allEnded(name: string): Ending {
    const held = this.#rows.get(this.#keyOf(name))?.markMs ?? 0;
    return { ...noEnding(name), markMs: Math.max(Math.floor(this.#options.wallMs()), held + 1) };
  }

  /** A member that is restored without its users file must not log everybody out. */
  #noteHashes(isFileMissing: boolean): void {
    const before = this.#hashes;
    const now = new Map(this.#present().map(({ name, hash }) => [name, digestOf(hash)]));
    const changed = [...before].filter(([name, digest]) => now.get(name) !== digest);
    if (changed.length === 0 && now.size === before.size) return;
    this.#hashes = now;
    if (!isFileMissing) this.#merge(changed.map(([name]) => this.#allEnded(name)));
    const saved = this.#options.store.commit({ durability: 'sync', writes: [{ ...hashesRow, value: [...now] }] });
    this.#saving = Promise.all([this.#saving, saved]).then(() => undefined);
  }

  #merge(endings: readonly Ending[]): void {
    const { member, store } = this.#options;
    const hasRemovals = endings.some(({ name, removedMs }) => removedMs > (this.#removals.get(name) ?? 0));
    const writes = endings.flatMap((ending) => {
      const key = this.#keyOf(ending.name);
      const held = this.#rows.get(key) ?? noEnding(ending.name);
      const merged = mergeEndings(held, ending);
      if (merged === held) return [];
      const value = { ...merged, cluster: member.clusterId() };
      this.#keep(key, value);
      return [{ table: endingsTable, key, value }];
    });
    if (writes.length === 0) return;
    this.#changes++;
    if (hasRemovals) this.#forgetRemovedHashes();
    const saved = store.commit({ durability: 'sync', writes });
    this.#saving = Promise.all([this.#saving, saved, hasRemovals && this.#recordRemovals()]).then(() => undefined);
  }

  /** A member that hears of a removal late must not end the logins of somebody who has been added again since. */
  #forgetRemovedHashes(): void {
    const present = new Set(this.#present().map(({ name }) => name));
    this.#hashes = new Map([...this.#hashes].filter(([name]) => present.has(name)));
    void this.#options.store.commit({ durability: 'sync', writes: [{ ...hashesRow, value: [...this.#hashes] }] });
  }

  async #recordRemovals(): Promise<void> {
    const { accounts, logger } = this.#options;
    if (accounts === null || this.#removals.size === 0) return;
    const deleted = await accounts.recordRemovals(this.#removals);
    if (!deleted.ok) logger.error("removed users can't log in, but the file still lists them", ['err', deleted.error]);
    else if (deleted.value.length > 0) logger.info('deleted removed users from the file', ['users', deleted.value]);
  }

  #keep(key: string, row: Row): void {
    this.#rows.set(key, row);
    if (row.removedMs > (this.#removals.get(row.name) ?? 0)) this.#removals.set(row.name, row.removedMs);
  }

  #keyOf(name: string): string {
    return `${this.#options.member.clusterId()}/${digestOf(name)}`;
  }
}

function reported(user: KnownUser, isMeantToDiffer: boolean): ReportedUser {
  const { name, hash, passwordId = '', addedMs = 0 } = user;
  const granted = Object.entries(user.permissions).flatMap(([scope, names]) => names.map((one) => `${one}:${scope}`));
  const permissions = isMeantToDiffer ? '' : JSON.stringify([...new Set(granted)].sort());
  return { name, permissions, passwordId, salt: saltOf(hash), addedMs };
}

/** The reverse of `reported`. */
export function knownUserOf({ name, hash, permissions, passwordId, addedMs }: ReportedUser & UserHash): KnownUser {
  const scopes = new Map<string, readonly string[]>();
  for (const granted of JSON.parse(permissions) as readonly string[]) {
    const at = granted.indexOf(':');
    scopes.set(granted.slice(at + 1), [...(scopes.get(granted.slice(at + 1)) ?? []), granted.slice(0, at)]);
  }
  return { name, hash, permissions: Object.fromEntries(scopes), addedMs, passwordId: passwordId || undefined };
}

function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('base64url');
}
