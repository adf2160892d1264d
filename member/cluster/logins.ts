/**
 * What members tell each other about logins (rule D27). Users stay on each member. Only what ends access is shared,
 * except that a newcomer without users copies them once.
 */
import { grouped } from '../base/values/grouped.ts';
import { integer, list, message, text, words } from '../base/values/shape.ts';

/** What has ended for one name. All times are wall-clock times, and zero means never. */
export type Ending = {
  readonly name: string;
  /** A user of this name counts only if it was added after this time. */
  readonly removedMs: number;
  /** Rises whenever all the page's logins of this name end. A cookie holds the value from the time of its login. */
  readonly markMs: number;
  /** When the logins began that were ended one by one, the latest first. */
  readonly loggedOut: readonly number[];
};

export type ReportedUser = {
  readonly name: string;
  /** Equal texts mean equal permissions. Empty if the user is meant to differ on this member. */
  readonly permissions: string;
  /** Equal on the members that got their password from the same command. Empty if it was set on this member alone. */
  readonly passwordId: string;
  /** The start of the bcrypt hash, with its cost and salt. It says nothing about the password. */
  readonly salt: string;
  readonly addedMs: number;
};

export type Logins = {
  /** Where the users come from. `none` if the member lets anybody in, and `intended` if it is meant to differ. */
  readonly source: 'file' | 'meta' | 'none' | 'intended';
  /** Those of the users file. */
  readonly users: readonly ReportedUser[];
  readonly endings: readonly Ending[];
};

/** Sent only to a member without users that asks for it. */
export type UserHash = { readonly name: string; readonly hash: string };

export interface OfferedUsers {
  readonly logins: Logins;
  readonly hashes: readonly UserHash[];
}

/**
 * Chooses what a newcomer copies: the users that all members have alike. `left` names the others. A member without users
 * has no say, because it may be new too. Undefined if no member has given its hashes.
 */
export function usersToCopy(
  offers: readonly OfferedUsers[],
  removedMs: (name: string) => number,
): { readonly taken: readonly (ReportedUser & UserHash)[]; readonly left: readonly string[] } | undefined {
  const holders = offers.filter(({ logins }) => hasUsers(logins));
  if (holders.length > 0 && holders.every(({ hashes }) => hashes.length === 0)) return undefined;
  const entries = holders.flatMap(({ logins, hashes }) =>
    logins.users
      .filter(({ name, addedMs }) => !isRemoved(addedMs, removedMs(name)))
      .map((user) => ({ ...user, hash: hashes.find(({ name }) => name === user.name)?.hash ?? '' })),
  );
  const [taken, left] = [[] as (ReportedUser & UserHash)[], [] as string[]];
  for (const [name, own] of grouped(entries, (one) => one.name)) {
    const chosen = own.find(({ hash, permissions }) => hash !== '' && permissions !== '');
    const isAlike = (one: ReportedUser): boolean =>
      one.permissions === chosen?.permissions && one.passwordId === chosen.passwordId;
    if (chosen !== undefined && own.length === holders.length && own.every(isAlike)) taken.push(chosen);
    else left.push(name);
  }
  return { taken, left };
}

export const hasUsers = ({ source, users }: Logins): boolean => source === 'file' && users.length > 0;

/** Beyond this many, the logins that are older than all of them count as ended too. So none is ever forgotten. */
const mostLoggedOut = 64;

export function noEnding(name: string): Ending {
  return { name, removedMs: 0, markMs: 0, loggedOut: [] };
}

/** The order of merges makes no difference. Returns `held` itself if `other` adds nothing. */
export function mergeEndings(held: Ending, other: Ending): Ending {
  const removedMs = Math.max(held.removedMs, other.removedMs);
  const markMs = Math.max(held.markMs, other.markMs);
  const loggedOut = [...new Set([...held.loggedOut, ...other.loggedOut])].sort((a, b) => b - a).slice(0, mostLoggedOut);
  const isSame = removedMs === held.removedMs && markMs === held.markMs && loggedOut.join() === held.loggedOut.join();
  return isSame ? held : { name: held.name, removedMs, markMs, loggedOut };
}

export function hasEnded(login: { readonly sinceMs: number; readonly markMs: number }, ending: Ending): boolean {
  const oldestKept = ending.loggedOut[mostLoggedOut - 1] ?? -Infinity;
  return login.markMs < ending.markMs || ending.loggedOut.includes(login.sinceMs) || login.sinceMs < oldestKept;
}

/** A user without a time of its own has `addedMs` zero, and so is older than any removal. */
export function isRemoved(addedMs: number, removedMs: number): boolean {
  return removedMs > 0 && addedMs <= removedMs;
}

const time = integer(0, Number.MAX_SAFE_INTEGER);

export const endingCheck = message<Ending>({
  name: [1, text],
  removedMs: [2, time],
  markMs: [3, time],
  loggedOut: [4, list(time)],
});

const userCheck = message<ReportedUser>({
  name: [1, text],
  permissions: [2, text],
  passwordId: [3, text],
  salt: [4, text],
  addedMs: [5, time],
});

export const hashCheck = message<UserHash>({ name: [1, text], hash: [2, text] });

export const loginsCheck = message<Logins>({
  source: [1, words('file', 'meta', 'none', 'intended')],
  users: [2, list(userCheck)],
  endings: [3, list(endingCheck)],
});
