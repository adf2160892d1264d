/** Changes the users file, for `kapacitord user` and for the API. */
import type { OperationError } from '../../api/operation-error.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { isRemoved } from '../../cluster/logins.ts';
import { systemClock } from '../../io/clock/system-clock.ts';
import { hashPassword, longestPasswordBytes } from './bcrypt.ts';
import type { User } from './permissions.ts';
import { isManaged, readUserFile, recordRemovals, writeUserFile, type UserList } from './user-file.ts';
import type { KnownUser } from './user-source.ts';

type Outcome<T> = Result<T, OperationError>;

export interface UserChange {
  readonly password?: string | undefined;
  /** Counts only with a password. See `ReportedUser`. */
  readonly passwordId?: string | undefined;
  /** Gets the current permissions, and returns the new ones. */
  readonly permissions?: (held: User['permissions']) => User['permissions'];
}

export class UserAccounts {
  readonly path: string;
  readonly #bcryptCost: number;
  readonly #sharedRemovalMs: (name: string) => number;
  #queue: Promise<unknown> = Promise.resolve();

  /** Only a running member knows `sharedRemovalMs`: when a name was last removed from all members, or zero. */
  constructor(path: string, bcryptCost: number, sharedRemovalMs: (name: string) => number = () => 0) {
    this.#sharedRemovalMs = sharedRemovalMs;
    this.path = path;
    this.#bcryptCost = bcryptCost;
  }

  all(): Outcome<readonly KnownUser[]> {
    const list = readUserFile(this.path);
    if (!list.ok) return err({ status: 500, message: list.error });
    return ok(
      list.value.users.filter(({ name, addedMs = 0 }) => !isRemoved(addedMs, this.#removedMs(name, list.value))),
    );
  }

  /** When this name was last removed from all members, or zero. */
  removedMs(name: string): number {
    const list = readUserFile(this.path);
    return list.ok ? this.#removedMs(name, list.value) : this.#sharedRemovalMs(name);
  }

  #removedMs(name: string, { removals }: UserList): number {
    return Math.max(removals.get(name) ?? 0, this.#sharedRemovalMs(name));
  }

  find(name: string): Outcome<KnownUser> {
    const users = this.all();
    if (!users.ok) return users;
    const user = users.value.find((one) => one.name === name);
    return user === undefined ? err({ status: 404, message: `there is no user ${name} in ${this.path}` }) : ok(user);
  }

  /** Says why a user with this name can't be added, or returns null. */
  nameProblem(name: string): string | null {
    if (!/^[-._@\p{L}0-9]+$/u.test(name))
      return `the name must consist of letters, digits, ".", "-", "_" and "@", not ${JSON.stringify(name)}`;
    return this.find(name).ok ? `the user ${name} already exists; see: kapacitord user password` : null;
  }

  add({ name, permissions }: User, password: string, passwordId?: string): Promise<Outcome<KnownUser>> {
    return this.#inTurn(async () => {
      const problem = this.nameProblem(name);
      if (problem !== null) return err({ status: 400, message: problem });
      const hash = await this.#hash(password);
      // The clock of the member that has removed this name may be ahead.
      const addedMs = Math.max(Math.floor(systemClock.wallMs()), this.removedMs(name) + 1);
      return hash.ok ? this.#save(name, { name, permissions, hash: hash.value, addedMs, passwordId }) : hash;
    });
  }

  change(name: string, { password, passwordId, permissions }: UserChange): Promise<Outcome<KnownUser>> {
    return this.#inTurn(async () => {
      const held = this.find(name);
      if (!held.ok) return held;
      const hash = password === undefined ? ok(held.value.hash) : await this.#hash(password);
      if (!hash.ok) return hash;
      return this.#save(name, {
        ...held.value,
        ...(password !== undefined && { passwordId }),
        permissions: permissions?.(held.value.permissions) ?? held.value.permissions,
        hash: hash.value,
      });
    });
  }

  /** Succeeds even if there is no such user. */
  remove(name: string): Promise<Outcome<undefined>> {
    return this.#inTurn(() => this.#save(name, undefined));
  }

  /** Whether the file lists nobody, and belongs to no other program. */
  isBlank(): boolean {
    const list = readUserFile(this.path);
    return list.ok && list.value.users.length === 0 && !isManaged(this.path);
  }

  fillBlank(list: UserList): Promise<Result<void, string>> {
    return this.#inTurn(async () =>
      this.isBlank() ? writeUserFile(this.path, list) : err(`${this.path} has just changed`),
    );
  }

  /** See `recordRemovals`. */
  recordRemovals(removals: UserList['removals']): Promise<Result<readonly string[], string>> {
    return this.#inTurn(() => recordRemovals(this.path, removals));
  }

  /** Each change rewrites the whole file, so two at once would lose one of them. */
  #inTurn<T>(change: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(change);
    this.#queue = Promise.allSettled([result]);
    return result;
  }

  async #hash(password: string): Promise<Outcome<string>> {
    if (password === '') return err({ status: 400, message: 'the password must not be empty' });
    if (Buffer.byteLength(password) > longestPasswordBytes)
      return err({ status: 400, message: `the password must have at most ${longestPasswordBytes} bytes` });
    return ok(await hashPassword(password, this.#bcryptCost));
  }

  async #save<T extends KnownUser | undefined>(name: string, user: T): Promise<Outcome<T>> {
    const list = readUserFile(this.path);
    if (!list.ok) return err({ status: 500, message: list.error });
    const others = list.value.users.filter((one) => one.name !== name);
    const written = await writeUserFile(this.path, {
      ...list.value,
      users: user === undefined ? others : [...others, user],
    });
    return written.ok ? ok(user) : err({ status: 500, message: written.error });
  }
}
