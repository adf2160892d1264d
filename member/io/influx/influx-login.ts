import type { MemberConfig } from '../../config/config.ts';
import { basicAuthorization } from '../network/basic-auth.ts';
import { signToken } from '../logins/jwt.ts';

type Login = Pick<MemberConfig['influxdb'][number], 'token' | 'http-shared-secret' | 'username' | 'password'>;

const validForSeconds = 600;

/** The Authorization header for a request to InfluxDB, or undefined if no login is configured. */
export function influxAuthorization(login: Login, sharedSecret: string, wallMs: number): string | undefined {
  const { token, username, password } = login;
  if (token !== '') return `Token ${token}`;
  if (login['http-shared-secret'])
    return `Bearer ${signToken({ username, exp: Math.floor(wallMs / 1000) + validForSeconds }, sharedSecret)}`;
  return username === '' ? undefined : basicAuthorization(username, password);
}
