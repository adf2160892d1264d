/**
 * Logs people in to the page, and checks each of their requests against this member's users (rule D44).
 *
 * A login that has ended never becomes valid again. With a meta service, a removal or a new password ends a login
 * within `[auth] cache-expiration`. With LDAP, the meta service doesn't show a changed password. Then only a logout, a
 * new cluster key, a removal and the lifetime end a login.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { basePath, firingPath, silencesPath } from '../../api/paths.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { hasEnded } from '../../cluster/logins.ts';
import { basicAuthorization } from '../../io/network/basic-auth.ts';
import { parseQuery } from '../../io/network/query.ts';
import { systemClock } from '../../io/clock/system-clock.ts';
import type { Admission } from '../../services/users/admission.ts';
import { costOf, hashPassword, saltOf } from '../../services/users/bcrypt.ts';
import { refusalOf, type User } from '../../services/users/permissions.ts';
import type { SharedLogins } from '../../services/users/shared-logins.ts';
import type { KnownUser, UserSource } from '../../services/users/user-source.ts';
import { loginCookie, proofOf, readLogin, type CookiePlace, type Login } from './login-cookie.ts';
import { LoginPace } from './login-pace.ts';
import type { Visitor } from './page-api.ts';

export interface LoginOptions {
  readonly admit: Admission;
  readonly users: Pick<UserSource, 'find' | 'revision'>;
  readonly shared: Pick<SharedLogins, 'share' | 'logOut' | 'endingOf' | 'removedMs' | 'othersNamed'>;
  readonly usesMetaService: boolean;
  readonly cacheExpirationMs: number;
  /** New cookies get the first. */
  readonly secrets: () => readonly string[];
  readonly lifetimeMs: number;
  readonly wallMs: () => number;
}

export interface LoginRefusal {
  readonly status: 401 | 403 | 429 | 503;
  readonly message: string;
  /** True if no member accepts the cookie any more. */
  readonly hasEnded?: boolean;
}

export interface Attempt {
  readonly name: string;
  readonly password: string;
  readonly address: string;
}

type Outcome<T> = Result<T, LoginRefusal>;

/** Browsers drop a cookie of more than 4 kB. */
const mostCredentialBytes = 2_000;
/** How far the clock of the member that has made a cookie may be ahead. */
const clockSlackMs = 300_000;
const mostCached = 1_000;

const wrong = err({ status: 401, message: 'The name or the password is wrong.' } as const);
const ended = err({ status: 401, message: 'Your login has ended. Log in again.', hasEnded: true } as const);
const notHere = err({ status: 401, message: "This member doesn't accept your login. Log in again." } as const);
const denied = err({
  status: 403,
  message: 'This login may not read alerts. Ask an admin for the permission KapacitorSilence or KapacitorRead.',
} as const);

export class PageLogins {
  readonly #options: LoginOptions;
  readonly #pace = new LoginPace({ nowMs: systemClock.nowMs, sleep: (ms) => sleep(ms, undefined, { ref: false }) });
  /** The answers of a meta service. */
  readonly #cached = new Map<string, { readonly user: KnownUser | undefined; readonly untilMs: number }>();

  constructor(options: LoginOptions) {
    this.#options = options;
  }

  /** Returns the value of `Set-Cookie`. */
  async logIn({ name, password, address }: Attempt, place: CookiePlace): Promise<Outcome<string>> {
    // An LDAP server may take an empty password for an anonymous login, and accept it.
    if (password === '' || name.includes(':')) return wrong;
    if (Buffer.byteLength(JSON.stringify([name, password])) > mostCredentialBytes) return wrong;
    const checked = await this.#pace.attempt(address, name, () => this.#checkPassword(name, password));
    if (checked === undefined)
      return err({
        status: 429,
        message: 'Too many logins from your address are waiting. Try again in a few seconds.',
      });
    if (!checked.ok) return checked;
    const { shared, wallMs } = this.#options;
    await shared.share();
    const { markMs, loggedOut } = shared.endingOf(name);
    // The time also tells a login from those that were ended, whatever the clocks of the other members say.
    const sinceMs = Math.floor(wallMs());
    return this.#cookie(
      { name, markMs, sinceMs: loggedOut.includes(sinceMs) ? sinceMs + 1 : sinceMs },
      password,
      place,
    );
  }

  /** The login in a `Cookie` header, if it is still young enough. */
  loginIn(header: string | undefined): Login | undefined {
    const { secrets, wallMs, lifetimeMs } = this.#options;
    const login = readLogin(header, secrets());
    if (login === undefined) return undefined;
    const ageMs = wallMs() - login.sinceMs;
    return ageMs >= lifetimeMs || ageMs < -clockSlackMs ? undefined : login;
  }

  /** Ends the login on all members. False if it had ended already. */
  async logOut(login: Login): Promise<boolean> {
    if (this.#hasEnded(login)) return false;
    await this.#options.shared.logOut(login.name, login.sinceMs);
    return true;
  }

  async visitorOf(login: Login): Promise<Outcome<Visitor>> {
    if (this.#hasEnded(login)) return ended;
    const accepts = (user: KnownUser | undefined): boolean =>
      user !== undefined && login.proofs.includes(proofOf(user.hash));
    let found = await this.#find(login.name, 'cached');
    if (found.ok && !accepts(found.value)) found = await this.#find(login.name, 'fresh');
    if (!found.ok) return found;
    if (found.value !== undefined && accepts(found.value)) return visitorFor(found.value);
    if (!login.isOfMetaService || !this.#options.usesMetaService) return notHere;
    // Nothing else tells the members of this change. The login must stay ended if the user comes back.
    await this.logOut(login);
    return ended;
  }

  /** A name that is no user here may silence. A user keeps the limits of the entry, and a removed one stays out. */
  async visitorFromProxy(name: string): Promise<Outcome<Visitor>> {
    const found = await this.#find(name, 'cached');
    if (!found.ok) return found;
    if (found.value === undefined && this.#options.shared.removedMs(name) > 0)
      return err({ status: 403, message: 'This user was removed. Ask an admin to add it again.' });
    const visitor = visitorFor(found.value ?? { name, permissions: { '': ['KapacitorSilence'] } });
    return visitor.ok ? ok({ ...visitor.value, isFromProxy: true }) : visitor;
  }

  /** False for a text that somebody has typed into the wrong field, such as a password. */
  async isUser(name: string): Promise<boolean> {
    if (this.#options.usesMetaService) return this.#cached.get(name)?.user !== undefined;
    const found = await this.#find(name, 'fresh');
    return found.ok && found.value !== undefined;
  }

  #hasEnded(login: Login): boolean {
    return hasEnded(login, this.#options.shared.endingOf(login.name));
  }

  /**
   * The password is hashed with each member's salt. So a proof matches a member's entry only if that entry accepts the
   * password, although neither the password nor a hash goes from one member to another.
   */
  async #cookie(
    login: Pick<Login, 'name' | 'sinceMs' | 'markMs'>,
    password: string,
    place: CookiePlace,
  ): Promise<Outcome<string>> {
    const { shared, secrets, lifetimeMs, usesMetaService } = this.#options;
    const found = await this.#find(login.name, 'fresh');
    if (!found.ok) return found;
    if (found.value === undefined) return wrong;
    const { hash } = found.value;
    const salts = new Set(shared.othersNamed(login.name).map(({ salt }) => salt));
    if (costOf(hash) !== undefined) salts.add(saltOf(hash));
    const proofs = hash === '' ? [proofOf(hash)] : [];
    for (const salt of salts) proofs.push(proofOf(await hashPassword(password, salt)));
    // The check of the password may have come from the cache.
    if (!proofs.includes(proofOf(hash))) return wrong;

    return ok(
      loginCookie({ ...login, proofs, isOfMetaService: usesMetaService }, secrets()[0] ?? '', place, lifetimeMs),
    );
  }

  async #find(name: string, age: 'cached' | 'fresh'): Promise<Outcome<KnownUser | undefined>> {
    const { users, usesMetaService, cacheExpirationMs } = this.#options;
    const held = this.#cached.get(name);
    if (age === 'cached' && held !== undefined && systemClock.nowMs() < held.untilMs) return ok(held.user);
    // This reads the users file again if it has changed.
    users.revision();
    const found = await users.find(name);
    if (!found.ok) return unchecked('cannot read the users right now');
    if (this.#cached.size >= mostCached) this.#cached.clear();
    if (usesMetaService)
      this.#cached.set(name, { user: found.value, untilMs: systemClock.nowMs() + cacheExpirationMs });
    return found;
  }

  async #checkPassword(name: string, password: string): Promise<Outcome<Visitor>> {
    const authorization = basicAuthorization(name, password);
    const user = await this.#options.admit({
      method: 'GET',
      path: basePath + firingPath,
      query: parseQuery(''),
      authorization,
    });
    if (user.ok) return visitorFor(user.value);
    const { status, message } = user.error;
    if (status === 503) return unchecked(message);
    return status === 403 ? denied : wrong;
  }
}

/** Whoever may list what is firing may see the page. */
function visitorFor(user: User): Outcome<Visitor> {
  if (refusalOf(user, 'GET', basePath + firingPath, '') !== null) return denied;
  const maySilence = refusalOf(user, 'POST', basePath + silencesPath, '') === null;
  const refusal =
    'Your login may only read. To acknowledge or silence, ask an admin for the permission KapacitorSilence.';
  return ok({ login: user.name, refusal: maySilence ? null : refusal });
}

function unchecked(reason: string): Outcome<never> {
  return err({ status: 503, message: `Your login could not be checked: ${reason}.` });
}
