/**
 * Follows the redirects that repeat a request elsewhere: 307 and 308. The others would turn a POST into a GET, whose
 * success says nothing about the data, so they are returned as they are.
 */
import { maskedLogins } from '../../base/secrets/find-secrets.ts';
import { isSecret } from '../../base/secrets/secret.ts';
import type { HttpSender, OutgoingOutcome, OutgoingRequest } from './http-sender.ts';

const mostRedirects = 10;

export function followingRedirects(send: HttpSender['send']): HttpSender['send'] {
  return (first, done) => {
    const startMs = performance.now();
    const follow = (request: OutgoingRequest, redirects: number): void =>
      send(request, (outcome) => {
        const to = locationOf(outcome, request.url);
        if (to === undefined) return done(redirects === 0 ? outcome : afterRedirect(outcome, first.url, request.url));
        if (redirects === mostRedirects) {
          const reason = `${first.method} ${maskedLogins(first.url)}: stopped after ${mostRedirects} redirects`;
          return done({ kind: 'failed', reason });
        }
        if (request.isBodySecret === true && !isSameServer(new URL(request.url), to)) {
          const reason = `${first.method} ${maskedLogins(first.url)}: redirected to ${to.host}, which must not get the key in the body`;
          return done({ kind: 'failed', reason, cause: 'invalid' });
        }
        const spentMs = Math.floor(performance.now() - startMs);
        const timeoutMs = first.timeoutMs === null ? null : Math.max(1, first.timeoutMs - spentMs);
        follow({ ...redirected(request, to), timeoutMs }, redirects + 1);
      });
    follow(first, 0);
  };
}

function locationOf(outcome: OutgoingOutcome, base: string): URL | undefined {
  if (outcome.kind !== 'answer' || (outcome.status !== 307 && outcome.status !== 308)) return undefined;
  const { location } = outcome.headers;
  return location !== undefined && URL.canParse(location, base) ? new URL(location, base) : undefined;
}

/** A redirect from a server's port 80 to its port 443 counts too. */
function isSameServer(from: URL, to: URL): boolean {
  return to.origin === from.origin || (to.host === from.host && to.protocol === 'https:');
}

/** The login, secret headers and client certificate go only to the same server. */
function redirected(request: OutgoingRequest, to: URL): OutgoingRequest {
  const from = new URL(request.url);
  if (isSameServer(from, to)) {
    const url = to.username === '' ? Object.assign(to, { username: from.username, password: from.password }) : to;
    return { ...request, url: url.href };
  }
  const headers = Object.fromEntries(
    Object.entries(request.headers).filter(
      ([name, value]) => !isSecret(name, value, 'request') && name.toLowerCase() !== 'host',
    ),
  );
  const { cert: _cert, key: _key, ...tls } = request.tls ?? { isInsecure: false };
  return { ...request, url: to.href, headers, tls };
}

/** An error names only the server of the new URL, because its path and query may hold secrets that nobody masks. */
function afterRedirect(outcome: OutgoingOutcome, firstUrl: string, lastUrl: string): OutgoingOutcome {
  if (outcome.kind === 'answer') return outcome;
  const shown = `${maskedLogins(firstUrl)}, redirected to ${new URL(lastUrl).host}`;
  return { ...outcome, reason: outcome.reason.replace(maskedLogins(lastUrl), () => shown) };
}
