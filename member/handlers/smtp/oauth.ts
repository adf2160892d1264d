/** How a member logs in to a mail server with OAuth 2's client credentials (RFC 6749, section 4.4). */
import {
  hiddenUntilSet,
  secret,
  text,
  webAddress,
  type Check,
  type ValuesOf,
} from '../../base/config/config-fields.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { formPost } from '../http-request.ts';
import type { HttpRequest } from '../ports.ts';

/** The client's secret goes to this address, so plain HTTP is only for this machine. */
const tokenUrl: Check<string> = (url) =>
  url === '' || /^https:\/\/.|^http:\/\/(localhost|127(\.\d+){3}|\[::1\])(:\d+)?(\/|$)/i.test(url)
    ? webAddress(url)
    : 'a URL that begins with https://';

export const oauthFields = {
  'oauth-token-url': text('Where to get an OAuth 2 token, which then replaces `password`.', '', {
    ...hiddenUntilSet,
    check: tokenUrl,
  }),
  'oauth-client-id': text('The ID of the application that may send as `username`.', '', hiddenUntilSet),
  'oauth-client-secret': secret('The secret of that application.', '', hiddenUntilSet),
  'oauth-scope': text(
    'What the token is for. The default suits Microsoft 365.',
    'https://outlook.office365.com/.default',
    hiddenUntilSet,
  ),
} as const;

const switching = ['oauth-token-url', 'oauth-client-id', 'oauth-client-secret'] as const;

/** Undefined if the section doesn't use OAuth. */
export function tokenRequestOf(
  section: ValuesOf<typeof oauthFields> & { readonly username: string },
): Result<HttpRequest | undefined, string> {
  if (switching.every((name) => section[name] === '')) return ok(undefined);
  const missing = [...switching, 'username' as const].filter((name) => section[name] === '');
  if (missing.length > 0) return err(`OAuth also needs ${missing.join(' and ')} in [smtp] of the configuration`);
  const form = {
    grant_type: 'client_credentials',
    client_id: section['oauth-client-id'],
    client_secret: section['oauth-client-secret'],
    scope: section['oauth-scope'],
  };
  return ok({ ...formPost(section['oauth-token-url'], form), isBodySecret: true });
}
