/**
 * Reads users from the InfluxDB Enterprise meta service at `[auth] meta-addr`. `GET /user` returns a user's permissions
 * and password hash, and `GET /role` returns role permissions.
 */
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { TlsOptions } from '../../handlers/ports.ts';
import { basicAuthorization } from '../../io/network/basic-auth.ts';
import type { HttpSender } from '../../io/senders/http-sender.ts';
import { readTls } from '../../io/senders/read-tls.ts';
import { systemClock } from '../../io/clock/system-clock.ts';
import { signToken } from '../../io/logins/jwt.ts';
import { joined, readUsers, rolePermissions, type UserSource } from './user-source.ts';

export interface MetaSettings {
  /** The meta service's address, as `host:port`. */
  readonly address: string;
  readonly usesTls: boolean;
  readonly tls: TlsOptions;
  /** The name of an administrator in the meta service. Empty if the service requires no credentials. */
  readonly username: string;
  readonly password: string;
  /** If set, a token signed with this secret replaces the administrator's login. */
  readonly sharedSecret?: string;
}

const timeoutMs = 5_000;
const tokenSeconds = 300;
/** Maximum number of redirects to follow. Meta service followers redirect to their leader. */
const mostRedirects = 5;

export function openMetaService(settings: MetaSettings, sender: HttpSender): Result<UserSource, string> {
  const tls = readTls(settings.tls);
  if (!tls.ok) return err(`[auth] meta-ca, meta-cert or meta-key: ${tls.error}`);

  /** Sends a GET request. Error messages omit the query parameters, which may contain a password. */
  const get = async (path: string, parameters: Readonly<Record<string, string>>): Promise<Answer> => {
    const headers = { Accept: 'application/json', ...loginOf(settings) };
    const place = `the meta service ${settings.address}`;
    const query = new URLSearchParams(parameters).toString();
    let url = `${settings.usesTls ? 'https' : 'http'}://${settings.address}${path}?${query}`;
    for (let redirects = 0; redirects <= mostRedirects; redirects++) {
      const outcome = await sender.exchange({ method: 'GET', url, headers, body: '', timeoutMs, tls: tls.value });
      if (outcome.kind === 'failed') return err(`${place}: ${outcome.reason.replace(/^GET \S+:/, `GET ${path}:`)}`);
      if (outcome.status !== 307) return ok(outcome);
      url = outcome.headers['location'] ?? '';
    }
    return err(`${place} redirected ${path} too many times`);
  };
  const unexpected = (path: string, why: string): Result<never, string> =>
    err(`the meta service ${settings.address} answers ${path} with ${why}`);

  return ok({
    revision: () => '',
    async find(name) {
      const [user, roles] = await Promise.all([get('/user', { name }), get('/role', {})]);
      if (!user.ok) return user;
      if (!roles.ok) return roles;
      if (user.value.status === 404) return ok(undefined);
      if (user.value.status !== 200) return unexpected('/user', `status ${user.value.status}`);
      if (roles.value.status !== 200) return unexpected('/role', `status ${roles.value.status}`);
      const users = readUsers(user.value.body);
      if (!users.ok) return unexpected('/user', `something other than users: ${users.error}`);
      const found = users.value.find((candidate) => candidate.name === name);
      if (found === undefined) return ok(undefined);
      const added = rolePermissions(roles.value.body, name);
      if (!added.ok) return unexpected('/role', `something other than roles: ${added.error}`);
      return ok({ ...found, permissions: joined([found.permissions, ...added.value]) });
    },
    async isPassword(name, given) {
      // No permission is requested, because only the password needs checking here.
      const parameters = { name, password: given, permission: 'NoPermissions', resource: '_' };
      const answer = await get('/authorized', parameters);
      if (!answer.ok) return answer;
      const { status } = answer.value;
      if (status === 200) return ok(true);
      return status === 401 || status === 403 ? ok(false) : unexpected('/authorized', `status ${status}`);
    },
  });
}

function loginOf({ username, password, sharedSecret = '' }: MetaSettings): Record<string, string> {
  if (sharedSecret === '') return username === '' ? {} : { Authorization: basicAuthorization(username, password) };
  const exp = Math.floor(systemClock.wallMs() / 1_000) + tokenSeconds;
  return { Authorization: `Bearer ${signToken({ username: '', exp }, sharedSecret)}` };
}

type Answer = Result<{ readonly status: number; readonly body: string }, string>;
