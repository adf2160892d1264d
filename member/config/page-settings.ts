/** Decides whether a member serves the on-call page, and under which address (rule D44). */
import { pagePath } from '../base/alerts/page-link.ts';
import type { MemberConfig } from './schema.ts';

type Settings = Pick<MemberConfig, 'http' | 'auth'>;

/** The public address, which ends in `pagePath`. Empty if the page is off. */
export function pageUrlOf(config: Settings): string {
  const given = config.http['page-url'];
  if (given === '' || pageObstacle(config) !== null) return '';
  const folder = given.endsWith('/') ? given : `${given}/`;
  return /^https?:\/\/[^/]+(.*)/.exec(folder)?.[1]?.endsWith(pagePath) === true ? folder : folder + pagePath.slice(1);
}

export function hasRealLogins({ http, auth }: Settings): boolean {
  return http['auth-enabled'] && !auth['accept-any-user'];
}

/** Why the page stays off although its address is set, or null. */
export function pageObstacle(config: Settings): string | null {
  const { 'page-url': url, 'owner-secret': ownerSecret, 'auth-enabled': isAuthEnabled } = config.http;
  // Behind a proxy, the check for the owner would only ever see the proxy. So it replaces logins only on this computer.
  const isLab = ownerSecret !== '' && /^https?:\/\/(?:localhost|127\.0\.0\.1|\[::1\])(?:[:/]|$)/.test(url);
  if (url === '' || isLab || hasRealLogins(config)) return null;
  const remedy = isAuthEnabled ? 'turn off [auth] accept-any-user' : 'set [http] auth-enabled = true';
  return `[http] page-url is set, but the on-call page is off and alerts have no link, because the page needs real logins: ${remedy}`;
}
