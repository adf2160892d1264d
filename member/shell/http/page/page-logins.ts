/** Logs people in to the page, and checks each of their requests against this member's users (rule D44). */
import { setTimeout as sleep } from 'node:timers/promises';
import { basePath, firingPath, silencesPath } from '../../../api/paths.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import { basicAuthorization } from '../../network/basic-auth.ts';
import { parseQuery } from '../../network/query.ts';
import { systemClock } from '../../time/system-clock.ts';
import type { Admission } from '../../users/admission.ts';
import { refusalOf } from '../../users/permissions.ts';
import { loginCookie, readLogin, type CookiePlace } from './login-cookie.ts';
import { LoginPace } from './login-pace.ts';
import type { Visitor } from './page-api.ts';

export interface LoginOptions {
  readonly admit: Admission;
  /** New cookies get the first. */
  readonly secrets: () => readonly string[];
  readonly lifetimeMs: number;
  readonly wallMs: () => number;
}

export interface LoginRefusal {
  readonly status: 401 | 403 | 429 | 503;
  readonly message: string;
}

export interface Attempt {
  readonly name: string;
  readonly password: string;
  readonly address: string;
}

/** Browsers drop a cookie of more than 4 kB. */
const mostCredentialBytes = 2_000;
/** How far the clock of the member that has made a cookie may be ahead. */
const clockSlackMs = 300_000;

const wrong = err({ status: 401, message: 'The name or the password is wrong.' } as const);

export class PageLogins {
  readonly #options: LoginOptions;
  readonly #pace = new LoginPace({ nowMs: systemClock.nowMs, sleep: (ms) => sleep(ms, undefined, { ref: false }) });

  constructor(options: LoginOptions) {
    this.#options = options;
  }

  /** Returns the value of `Set-Cookie`. */
  async logIn({ name, password, address }: Attempt, place: CookiePlace): Promise<Result<string, LoginRefusal>> {
    // An LDAP server may take an empty password for an anonymous login, and accept it.
    if (password === '' || name.includes(':')) return wrong;
    if (Buffer.byteLength(JSON.stringify([name, password])) > mostCredentialBytes) return wrong;
    const checked = await this.#pace.attempt(address, name, () => this.#check(name, password));
    if (checked === undefined)
      return err({
        status: 429,
        message: 'Too many logins from your address are waiting. Try again in a few seconds.',
      });
    if (!checked.ok) return checked;
    const { secrets, wallMs, lifetimeMs } = this.#options;
    return ok(loginCookie({ name, password, sinceMs: wallMs() }, secrets()[0] ?? '', place, lifetimeMs));
  }

  /** Undefined if the `Cookie` header has no login that is still young enough. */
  async visitorOf(header: string | undefined): Promise<Result<Visitor, LoginRefusal> | undefined> {
    const { secrets, wallMs, lifetimeMs } = this.#options;
    const login = readLogin(header, secrets());
    if (login === undefined) return undefined;
    const ageMs = wallMs() - login.sinceMs;
    if (ageMs >= lifetimeMs || ageMs < -clockSlackMs) return undefined;
    const checked = await this.#check(login.name, login.password);
    if (checked.ok || checked.error.status !== 401) return checked;
    return err({
      status: 401,
      message: "Your login has ended, because this member doesn't accept its password any more.",
    });
  }

  /** Whoever may list what is firing may see the page. */
  async #check(name: string, password: string): Promise<Result<Visitor, LoginRefusal>> {
    const authorization = basicAuthorization(name, password);
    const user = await this.#options.admit({
      method: 'GET',
      path: basePath + firingPath,
      query: parseQuery(''),
      authorization,
    });
    if (user.ok) {
      const maySilence = refusalOf(user.value, 'POST', basePath + silencesPath, '') === null;
      const refusal =
        'Your login may only read. To acknowledge or silence, ask an admin for the permission KapacitorSilence.';
      return ok({ login: user.value.name, refusal: maySilence ? null : refusal });
    }
    const { status, message } = user.error;
    if (status === 401) return wrong;
    const denied = 'This login may not read alerts. Ask an admin for the permission KapacitorSilence or KapacitorRead.';
    return err({ status, message: status === 403 ? denied : `Your login could not be checked: ${message}.` });
  }
}
