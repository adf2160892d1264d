/**
 * Authenticates and authorizes API requests (rule D27). Checking a password requires a slow hash, so the result is
 * cached for `[auth] cache-expiration`. Passwords and tokens never appear in logs or responses.
 *
 * Users come from the InfluxDB Enterprise meta service at `[auth] meta-addr`, or else from the member's users file
 * (rule D27). `[auth] enabled = false` switches the meta service off. A member with no users lets nobody in, and logs
 * this at startup. An authenticated user is cached for `cache-expiration`, or until the file changes. `[auth]
 * accept-any-user = true` accepts any name and password, as 1.5.4 does.
 *
 * If the member can't reach its meta service to look up a user, the answer is 503.
 */
import { createHmac, randomBytes } from 'node:crypto';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { readCredentials, subscriber, type Credentials } from '../../io/logins/credentials.ts';
import { verifyToken } from '../../io/logins/jwt.ts';
import type { Query } from '../../io/network/query.ts';
import { writeTargetOf } from '../../io/network/write-target.ts';
import type { Logger } from '../../io/log/log.ts';
import { costOf, isPassword } from './bcrypt.ts';
import { everything, refusalOf, type Refusal, type User } from './permissions.ts';
import type { SubscriptionTokens } from '../../io/logins/subscription-tokens.ts';
import type { KnownUser, UserSource } from './user-source.ts';

export interface Entry {
  readonly method: string;
  readonly path: string;
  readonly query: Query;
  readonly authorization: string | undefined;
}

/**
 * Decides whether a request is allowed. A cached result is returned without a promise. That is the common case, because
 * clients that write points send the same credentials every time.
 */
export type Admission = (entry: Entry) => Result<User, Refusal> | Promise<Result<User, Refusal>>;

export interface AdmissionOptions {
  /** If set to `anybody`, any name and password grant full access, as in 1.5.4. */
  readonly users: UserSource | 'anybody';
  readonly tokens: SubscriptionTokens;
  readonly sharedSecret: string;
  readonly cacheExpirationMs: number;
  readonly bcryptCost: number;
  readonly logger: Logger;
  /** `wallMs` is the wall clock, used to check whether a token has expired. `nowMs` is a monotonic clock. */
  readonly wallMs: () => number;
  readonly nowMs: () => number;
}

type Identity = Result<User, Refusal>;

/** Maximum number of queued password checks, so that password guessing can't tie up the member. */
const mostChecks = 32;
const mostRemembered = 1_000;
const errorPauseMs = 60_000;

export function createAdmission(options: AdmissionOptions): Admission {
  const { users, tokens, sharedSecret } = options;
  const isKnown = users === 'anybody' ? undefined : createCheck(users, options);
  const identify = (credentials: Credentials, database: string): Identity | Promise<Identity> => {
    switch (credentials.kind) {
      case 'subscription': {
        if (users === 'anybody') return ok({ name: subscriber, permissions: everything });
        if (!tokens.isGenuine(credentials.token, database))
          return refused('invalid subscription token', { kind: 'subscription' });
        return ok({ name: subscriber, permissions: { [database]: ['WriteData'] } });
      }
      case 'bearer': {
        const name = verifyToken(credentials.token, sharedSecret, options.wallMs());
        if (!name.ok) return refused(name.error);
        return isKnown?.(name.value, null) ?? ok({ name: name.value, permissions: everything });
      }
      case 'password': {
        const { name, password } = credentials;
        return isKnown?.(name, password) ?? ok({ name, permissions: everything });
      }
    }
  };
  return ({ method, path, query, authorization }) => {
    const credentials = readCredentials(authorization, query);
    if (!credentials.ok) return refused(credentials.error);
    const { database } = writeTargetOf(path, query);
    const permit = (identity: Identity): Identity => {
      if (!identity.ok) return identity;
      const refusal = refusalOf(identity.value, method, path, database);
      return refusal === null ? identity : err({ ...refusal, login: identity.value.name });
    };
    const identity = identify(credentials.value, database);
    return identity instanceof Promise ? identity.then(permit) : permit(identity);
  };
}

interface Remembered {
  readonly identity: Identity | Promise<Identity>;
  readonly untilMs: number;
}

/** Authenticates a user. `password` is null if the user was identified by a token. */
type Check = (name: string, password: string | null) => Identity | Promise<Identity>;

function createCheck(source: UserSource, options: AdmissionOptions): Check {
  const { cacheExpirationMs, nowMs } = options;
  /**
   * Cached results, keyed by a digest of the credentials so that no password stays in memory. The digest uses a random
   * per-process key, so lookup times reveal nothing about the credentials.
   */
  const remembered = new Map<string, Remembered>();
  const digestKey = randomBytes(32);
  const verify = createVerify(source, options);
  let revision = source.revision();
  let checks = 0;
  return (name, password) => {
    const current = source.revision();
    if (current !== revision) remembered.clear();
    revision = current;
    const key = createHmac('sha256', digestKey)
      .update(JSON.stringify([name, password]))
      .digest('base64');
    const held = remembered.get(key);
    if (held !== undefined && nowMs() < held.untilMs) return held.identity;
    if (checks >= mostChecks) return err({ status: 503, message: 'too many passwords are being checked; try again' });
    checks++;
    const identity = verify(name, password).finally(() => checks--);
    // Other requests with the same credentials wait for the same check.
    const pending = { identity, untilMs: Infinity };
    remembered.set(key, pending);
    void identity.then((answer) => {
      if (remembered.get(key) !== pending) return;
      remembered.delete(key);
      const [oldest] = remembered.keys();
      if (remembered.size >= mostRemembered && oldest !== undefined) remembered.delete(oldest);
      if (answer.ok && cacheExpirationMs > 0)
        remembered.set(key, { identity: answer, untilMs: nowMs() + cacheExpirationMs });
    });
    return identity;
  };
}

function createVerify(
  source: UserSource,
  { bcryptCost, logger, nowMs }: AdmissionOptions,
): (name: string, password: string | null) => Promise<Identity> {
  let last: Promise<unknown> = Promise.resolve();
  /**
   * For an unknown user, the password is checked against a dummy hash with this bcrypt cost. The cost is copied from
   * the last real hash that was checked, so that response times don't reveal which user names exist.
   */
  let usualCost = bcryptCost;
  const isRight = async (user: KnownUser | undefined, password: string): Promise<Result<boolean, string>> => {
    if (user?.hash === '') return source.isPassword(user.name, password);
    usualCost = costOf(user?.hash ?? '') ?? usualCost;
    const hash = user?.hash ?? `$2b$${String(usualCost).padStart(2, '0')}$${'.'.repeat(53)}`;
    // Check one password at a time. Each check takes a thread, so parallel ones would let callers occupy every core.
    const compared = last.then(() => isPassword(password, hash));
    last = Promise.allSettled([compared]);
    return ok((await compared) && user !== undefined);
  };
  let quietUntilMs = -Infinity;
  const unable = (reason: string): Identity => {
    // Anybody can send requests, and must not be able to fill the disk with this line.
    if (nowMs() >= quietUntilMs) {
      logger.error("cannot check the caller's credentials", ['err', reason]);
      quietUntilMs = nowMs() + errorPauseMs;
    }
    return err({ status: 503, message: "cannot read the users right now; see this member's log for the cause" });
  };
  return async (name, password) => {
    const found = await source.find(name);
    if (!found.ok) return unable(found.error);
    const right = password === null ? ok(true) : await isRight(found.value, password);
    if (!right.ok) return unable(right.error);
    if (found.value === undefined) return refused('authorization failed');
    if (!right.value) return refused('authorization failed', { kind: 'password', user: name });
    return ok({ name, permissions: found.value.permissions });
  };
}

function refused(message: string, wrongLogin?: Refusal['wrongLogin']): Result<never, Refusal> {
  return err({ status: 401, message, ...(wrongLogin && { wrongLogin }) });
}
