/**
 * A member that checks logins and has no users copies those of the cluster, once, when it joins (rule D27).
 *
 * The newcomer asks every other member, because one that is away may know of a removal. It takes the users that all
 * members with users have, with the same permissions and password ID. Hashes go only to a member whose own setup lists
 * no users, and from there only into its users file. A managed file, a declared difference and a meta service are left
 * alone. While it has no users and the others have some, `/ready` fails. Its page answers 502, so that a proxy goes on.
 */
import { errorText } from '../../base/errors/error-text.ts';
import type { MemberId } from '../../base/cluster/ids.ts';
import { matchesAny } from '../../base/cluster/placement.ts';
import { ok, type Result } from '../../base/errors/result.ts';
import { warning, type Warning } from '../../health/warnings/warning.ts';
import { hasUsers, usersToCopy, type Logins, type OfferedUsers } from '../../cluster/logins.ts';
import type { Logger } from '../../io/log/log.ts';
import type { EnduringStore } from '../../io/store/enduring-store.ts';
import type { DurableStore } from '../../io/store/lmdb-store.ts';
import { knownUserOf, type SharedLogins } from './shared-logins.ts';
import type { UserAccounts } from './user-accounts.ts';

export interface UserPeers {
  othersLogins(): readonly { readonly id: MemberId; readonly api: string; readonly logins: Logins | null }[];
  askForUsers(id: MemberId, done: (offer: OfferedUsers | null) => void): void;
}

interface UserCopyOptions {
  readonly peers: UserPeers;
  readonly store: Pick<EnduringStore, 'row' | 'commit'>;
  readonly logins: SharedLogins;
  /** Null if the users come from a meta service. */
  readonly accounts: UserAccounts | null;
  /** The patterns of `[cluster] intended-differences`. */
  readonly intended: readonly string[];
  readonly logger: Logger;
}

/** A member that has joined with an earlier release, or without logins, has no such row. */
type Progress = { readonly isDue: boolean; readonly left: readonly string[] };

const progressRow = { table: 'login-copy', key: 'own' } as const;

/** Call this before the member starts, because it may join at once. */
export async function noteJoinAhead(store: DurableStore): Promise<Result<void, string>> {
  const held = store.row(progressRow.table, progressRow.key) as Progress | undefined;
  if (held?.isDue === true || [...store.rows('cluster-members')].length > 1) return ok(undefined);
  return store.commit({ durability: 'sync', writes: [{ ...progressRow, value: { isDue: true, left: [] } }] });
}

export class UserCopy {
  readonly #options: UserCopyOptions;
  #progress: Progress | undefined;
  #isRunning = false;
  /** Why the last attempt has failed. */
  #obstacle: string | undefined;
  #failures = 0;

  constructor(options: UserCopyOptions) {
    this.#options = options;
    this.#progress = options.store.row(progressRow.table, progressRow.key) as Progress | undefined;
  }

  /** Call this regularly. */
  async attempt(): Promise<void> {
    const { peers, logger } = this.#options;
    if (this.#progress?.isDue !== true || this.#isRunning || peers.othersLogins().length === 0) return;
    this.#isRunning = true;
    const obstacle = await this.#copy().catch(errorText);
    this.#isRunning = false;
    if (obstacle === this.#obstacle || (obstacle !== undefined && ++this.#failures <= usualFailures)) return;
    this.#obstacle = obstacle;
    if (obstacle !== undefined) logger.error("cannot copy the cluster's users yet", ['err', obstacle]);
  }

  hasNoUsers(): boolean {
    const { source, users } = this.#options.logins.own();
    return source === 'file' && users.length === 0;
  }

  /** Whether this member would refuse the people whom the others let in. */
  locksOut(): boolean {
    const progress = this.#progress;
    if (progress === undefined || !this.hasNoUsers()) return false;
    return this.#options.peers
      .othersLogins()
      .some(({ logins }) => (logins === null ? progress.isDue : hasUsers(logins)));
  }

  warnings(): readonly Warning[] {
    const { peers, logins } = this.#options;
    const remedy = 'add an admin with kapacitord user add on this machine, and the others with kapacitorctl user add';
    if (this.locksOut() && (this.#obstacle !== undefined || this.#progress?.isDue === false))
      return [
        warning(
          'no-users',
          [],
          'this member has no users, so nobody can log in',
          `: ${this.#obstacle ?? 'none were copied'}; ${remedy}`,
        ),
      ];
    const has = (of: Logins | null, name: string): boolean =>
      of?.users.some((user) => user.name === name && user.permissions !== '') === true;
    const left = (this.#progress?.left ?? []).filter(
      (name) => !has(logins.own(), name) && peers.othersLogins().some((one) => has(one.logins, name)),
    );
    const summary = 'some users were not copied to this member, because they differ between the others';
    return left.length === 0
      ? []
      : [warning('users-not-copied', [], summary, `: ${left.join(', ')}; run kapacitorctl user add for each`)];
  }

  /** Resolves to the obstacle, if there is one. A member that is away may know of a removal, so all must answer. */
  async #copy(): Promise<string | undefined> {
    const { peers, logins, accounts, intended, logger } = this.#options;
    if (!this.hasNoUsers() || accounts?.isBlank() !== true) return this.#finish([]);
    const others = peers.othersLogins();
    const answers = await Promise.all(
      others.map(({ id }) => new Promise<OfferedUsers | null>((resolve) => peers.askForUsers(id, resolve))),
    );
    const silent = others.filter((_, at) => answers[at] === null).map(({ api }) => api);
    if (silent.length > 0) return `it waits for the users of ${silent.join(', ')}, which must answer or be removed`;
    const offers = answers.filter((answer) => answer !== null);
    await new Promise<void>((resolve) =>
      logins.takeIn(
        offers.flatMap((offer) => offer.logins.endings),
        resolve,
      ),
    );
    const choice = usersToCopy(offers, (name) => logins.removedMs(name));
    if (choice === undefined) return 'no member has given its users';
    const isShared = (name: string): boolean => !matchesAny(intended, [`users.${name}`]);
    const [users, left] = [
      choice.taken.filter(({ name }) => isShared(name)).map(knownUserOf),
      choice.left.filter(isShared),
    ];
    if (users.length > 0) {
      const written = await accounts.fillBlank({ users, removals: logins.removals() });
      if (!written.ok) return written.error;
      logger.info("copied the cluster's users", ['users', users.map(({ name }) => name)]);
    }
    if (left.length > 0) logger.error('did not copy the users that differ between members', ['users', left]);
    return this.#finish(left);
  }

  async #finish(left: readonly string[]): Promise<undefined> {
    this.#progress = { isDue: false, left };
    await this.#options.store.commit({ durability: 'sync', writes: [{ ...progressRow, value: this.#progress }] });
    return undefined;
  }
}

/** The others need a few seconds to learn of a newcomer. */
const usualFailures = 5;
