/**
 * The on-call page (rule D44): plain HTML for a phone. A GET shows a page and changes nothing. Each form posts to the
 * address of its own page, and is answered with a redirect back to it.
 *
 * A POST must come from the page's own origin, whatever `allowed-origins` says. `Origin: null` counts only with
 * `Sec-Fetch-Site: same-origin`. For a user without a hash, as with LDAP, the cluster's key is enough to forge a
 * cookie.
 *
 * This is what an attacker may try, and what stops it:
 *
 * - Use a forwarded link, or act through a preview: each page needs a login, and a GET changes nothing. See
 *   `on-call-page.test.ts`.
 * - Send a form from another site, or frame the page: `Origin` must be the page's own. The cookie is `SameSite=Lax`,
 *   and frames are forbidden. See `on-call-page.test.ts`.
 * - Run code through an alert or a silence: every value is escaped, and the page's policy allows no script. See
 *   `on-call-page.test.ts`.
 * - Reach the API, or read a secret: the API ignores the cookie. The page hides what `KapacitorRead` may not see. See
 *   `on-call-page.test.ts`.
 * - Forge a cookie, or keep one: it is encrypted with AES-GCM. Each request checks its age, whether it has ended, and
 *   that it fits the user's hash. See `page-logins.test.ts`, `cluster-users.test.ts`.
 * - Get a password from a cookie and a backup: the cookie has only digests of hashes, and neither has a salt. See
 *   `page-logins.test.ts`.
 * - Pose as the single sign-on: the proxy's secret. See `cluster-users.test.ts`, `e2e/on-call-night.spec.ts`.
 * - Guess a password, or lock its user out: failures slow down the sender's address, and never a name. See
 *   `login-pace.test.ts`, `sender-address.test.ts`.
 * - Open a lab's page as another user, through a proxy or by DNS rebinding: the owner check, and checks of `Host` and
 *   of a proxy's headers. See `other-users.spec.ts`, `on-call-page.test.ts`.
 *
 * Outside a lab, the page stays off without `auth-enabled`, or with `accept-any-user`. Alerts then have no link, and a
 * member that has a `page-url` warns about it. If `page-url` has a path, such as `/east`, the proxy may pass on
 * `/east/on-call/` with or without it. A proxy may add `Referrer-Policy: no-referrer`, and a single sign-on may add
 * cookies of up to 100 kB.
 *
 * Long texts and lists are shortened, so that the page stays under 50 kB. The link of an ID that takes over 300
 * characters in a URL may stop working before the history has lost the alert. With `share-script-handlers` off, an
 * alert of a handler in a script is firing only on the members that run its task. The others show it from the history,
 * and can't acknowledge it.
 */
import { alertPlace, pagePath } from '../../base/alerts/page-link.ts';
import { decodePath } from '../../io/network/clean-path.ts';
import type { Query } from '../../io/network/query.ts';
import { forwardedAddress, plainAddress, senderOf } from '../../io/network/sender-address.ts';
import { isKnownHost } from '../origin-check.ts';
import type { RequestRecord } from '../request-record.ts';
import { act } from './actions.ts';
import { alertView, unknownAlertView } from './alert-view.ts';
import { alertFacts, clusterFacts } from './facts.ts';
import { contentPolicy, documentOf, loginView, messageView, type Surroundings, type View } from './frame.ts';
import { endedCookie, type CookiePlace } from './login-cookie.ts';
import { overview } from './overview.ts';
import type { PageApi, Visitor } from './page-api.ts';
import { PageLogins, type LoginOptions, type LoginRefusal } from './page-logins.ts';
import { nameFromProxy, type ProxyLogin } from './proxy-login.ts';

export interface PageOptions {
  readonly api: PageApi;
  /** The public address, which ends in `pagePath`. */
  readonly url: string;
  /** Undefined without real logins. Only the member's owner gets in then. */
  readonly logins: Omit<LoginOptions, 'secrets' | 'wallMs'> | undefined;
  readonly users: { hasNoUsers(): boolean; locksOut(): boolean };
  readonly proxy: ProxyLogin;
}

export interface PageRequest {
  readonly method: string;
  readonly path: string;
  readonly query: Query;
  readonly remoteAddress: string;
  /** The member's own host names. */
  readonly hosts: readonly string[];
  /** What the check for the member's owner has found. `unchecked` if the member has no `owner-secret`. */
  readonly caller: 'unchecked' | 'stranger' | 'owner' | 'knows-secret';
  readonly record: RequestRecord;
  readonly header: (name: string) => string | undefined;
  body(limitBytes: number): Promise<Buffer>;
}

export interface PageReply {
  readonly status: number;
  /** Names and values, in turn. */
  readonly headers: readonly string[];
  readonly html: string;
}

const mostFormBytes = 16_384;
/** A proxy doesn't say when a person has logged in. So the first visit in this time counts as the login. */
const proxyVisitMs = 3_600_000;
const mostProxyVisitors = 10_000;

const unchanged = 'Nothing was changed. ';

const safeHeaders = Object.entries({
  'Content-Security-Policy': contentPolicy,
  'Cache-Control': 'no-store',
  // With `no-referrer`, browsers would send no origin with the page's own forms.
  'Referrer-Policy': 'same-origin',
  'X-Content-Type-Options': 'nosniff',
  'X-Frame-Options': 'DENY',
  'X-Robots-Tag': 'noindex',
}).flat();

export class OnCallPage {
  readonly #options: PageOptions;
  readonly #url: URL;
  readonly #publicPath: string;
  readonly #logins: PageLogins | undefined;
  /** When each name from the proxy was last recorded. */
  readonly #proxyVisits = new Map<string, number>();

  constructor(options: PageOptions) {
    const { api, logins } = options;
    this.#options = options;
    this.#url = new URL(options.url);
    this.#publicPath = decodePath(this.#url.pathname);
    const secrets = (): readonly string[] => api.sharedSecrets('on-call page cookie');
    this.#logins = logins && new PageLogins({ ...logins, secrets, wallMs: () => api.silences.wallMs() });
  }

  /** The path below `pagePath` that a request means, if it is for the page. A proxy may keep the prefix, or strip it. */
  pathOf(path: string): string | undefined {
    const prefix = `${path}/`.startsWith(this.#publicPath) ? this.#publicPath : pagePath;
    return `${path}/`.startsWith(prefix) ? path.slice(prefix.length - pagePath.length) : undefined;
  }

  async answer(request: PageRequest): Promise<PageReply> {
    const { record } = request;
    if (request.method === 'POST') record.setAction('page');
    const refusal = this.#refusal(request);
    if (refusal !== undefined) return refusal;
    const form = request.method === 'POST' ? new URLSearchParams((await request.body(mostFormBytes)).toString()) : null;
    if (form !== null) record.setAction(`page ${form.get('do')?.slice(0, 20) ?? ''}`, subjectOf(form));
    const logins = request.caller === 'knows-secret' ? undefined : this.#logins;
    if (logins === undefined) return this.#serve(request, { login: '', refusal: null }, form);
    const named = nameFromProxy(this.#options.proxy, request.header);
    const { users } = this.#options;
    // The manual's proxy goes on to the next member after 502, but not after 503.
    if (named === undefined ? users.hasNoUsers() : users.locksOut())
      return reply(
        502,
        messageView('No users yet', "This member has no users, so it can't check your login. Try another member."),
      );
    if (named !== undefined) return this.#serveForProxy(request, logins, named, form);
    if (form?.get('do') === 'login') return this.#logIn(request, logins, form);
    const place = this.#cookiePlace(request);
    const ended = ['Set-Cookie', endedCookie(place)];
    const login = logins.loginIn(request.header('cookie'));
    record.setUser(login?.name ?? '', false);
    if (form?.get('do') === 'logout') {
      if (login === undefined || !(await logins.logOut(login))) record.finish(401);
      return redirect(hereOf(request), ended);
    }
    if (login === undefined)
      return form === null ? reply(200, loginView()) : reply(401, loginView(`${unchanged}Log in, and then try again.`));
    const visitor = await logins.visitorOf(login);
    if (!visitor.ok) return refusedLogin(visitor.error, form, visitor.error.hasEnded === true ? ended : []);
    return this.#serve(request, visitor.value, form);
  }

  async #serveForProxy(
    request: PageRequest,
    logins: PageLogins,
    name: string,
    form: URLSearchParams | null,
  ): Promise<PageReply> {
    const { record } = request;
    record.setUser(name);
    const visitor = await logins.visitorFromProxy(name);
    const nowMs = this.#options.api.silences.wallMs();
    if (form === null && Math.abs(nowMs - (this.#proxyVisits.get(name) ?? 0)) >= proxyVisitMs) {
      if (this.#proxyVisits.size >= mostProxyVisitors) this.#proxyVisits.clear();
      if (visitor.ok) this.#proxyVisits.set(name, nowMs);
      record.setAction('page login', { by: 'proxy' });
      record.finish(visitor.ok ? 200 : visitor.error.status);
    }
    if (visitor.ok) return this.#serve(request, visitor.value, form);
    const { status, message } = visitor.error;
    return status === 403 ? reply(status, messageView('Not allowed', message)) : refusedLogin(visitor.error, form, []);
  }

  /** The checks that come before any login. */
  #refusal(request: PageRequest): PageReply | undefined {
    const { method, path, caller } = request;
    const needsOwner = this.#logins === undefined;
    if (caller === 'stranger' || (needsOwner && caller === 'unchecked')) {
      const text = "Only the user who runs this member may open this page. In a lab, open it from the lab's inbox.";
      return reply(401, messageView('Not your member', text), ['WWW-Authenticate', 'Basic realm="Kapacitor"']);
    }
    // The owner needs no cookie. So another site could read the page through DNS rebinding, and anybody through a proxy.
    const isRelayed = ['forwarded', 'x-forwarded-for', 'via'].some((name) => request.header(name) !== undefined);
    if (needsOwner && (isRelayed || !this.#isOwnHost(request)))
      return reply(403, messageView('Wrong address', `Without logins, this page opens only at ${this.#url.href}.`));
    if (`${path}/` === pagePath) return redirect(pagePath.slice(1));
    if (path !== pagePath && path !== `${pagePath}alert`) {
      const home = '../'.repeat(Math.min(path.split('/').length - 3, 20)) || './';
      return reply(404, messageView('No such page', 'The link may be incomplete.', home));
    }
    if (method === 'GET' || method === 'HEAD') return undefined;
    if (method !== 'POST')
      return reply(405, messageView('Not allowed', 'The page takes only GET and POST.'), ['Allow', 'GET, HEAD, POST']);
    if (this.#isOwnForm(request)) return undefined;
    return reply(
      403,
      messageView('Nothing was changed', `The form did not come from this page. Open ${this.#url.href} and try again.`),
    );
  }

  #isOwnHost(request: PageRequest): boolean {
    return isKnownHost(request.header('host') ?? '', [...request.hosts, this.#url.hostname], []);
  }

  /** Browsers name the origin of every POST. A proxy may change `Host`, so the public origin counts with any. */
  #isOwnForm(request: PageRequest): boolean {
    const [origin = '', site = 'same-origin'] = [request.header('origin'), request.header('sec-fetch-site')];
    // Behind a proxy that forbids referrers, a browser may name none. It must then vouch for the form itself.
    if (origin === 'null') return request.header('sec-fetch-site') === 'same-origin';
    const isDirect =
      /^https?:\/\/(.+)$/.exec(origin)?.[1] === (request.header('host') ?? '') && this.#isOwnHost(request);
    return site === 'same-origin' && (origin === this.#url.origin || isDirect);
  }

  /** People may also open a member by its own address, where the path has no prefix. */
  #cookiePlace(request: PageRequest): CookiePlace {
    const named = request.header('origin') ?? 'null';
    const origin = named === 'null' ? this.#url.origin : named;
    return { path: origin === this.#url.origin ? this.#url.pathname : pagePath, isSecure: origin.startsWith('https:') };
  }

  async #logIn(request: PageRequest, logins: PageLogins, form: URLSearchParams): Promise<PageReply> {
    const [name, password] = [(form.get('name') ?? '').trim(), form.get('password') ?? ''];
    const address = senderOf(forwardedAddress(request.header) ?? plainAddress(request.remoteAddress));
    const cookie = await logins.logIn({ name, password, address }, this.#cookiePlace(request));
    // People type their password into the field for the name by mistake.
    request.record.setUser(cookie.ok || (await logins.isUser(name)) ? name : '', cookie.ok);
    if (cookie.ok) return redirect(hereOf(request), ['Set-Cookie', cookie.value]);
    const { status, message } = cookie.error;
    return reply(status, loginView(message, name));
  }

  async #serve(request: PageRequest, visitor: Visitor, form: URLSearchParams | null): Promise<PageReply> {
    if (form === null) return this.#show(request, visitor);
    request.record.setUser(visitor.login);
    request.record.admitted(request.query);
    if (visitor.refusal !== null)
      return this.#show(request, visitor, { form, reason: 'your login may only read', status: 403 });
    const { api } = this.#options;
    const cluster = await clusterFacts(api);
    const done = await act({
      api,
      visitor,
      form,
      cluster,
      alert: () => alertFacts(api, cluster, request.query, 'act'),
    });
    if (done.ok) return redirect(hereOf(request));
    return this.#show(request, visitor, { form, reason: done.error.message, status: done.error.status });
  }

  async #show(
    request: PageRequest,
    visitor: Visitor,
    refused?: NonNullable<Surroundings['refused']> & { readonly status: number },
  ): Promise<PageReply> {
    const { api } = this.#options;
    const surroundings = {
      cluster: await clusterFacts(api),
      visitor,
      here: hereOf(request),
      ...(refused && { refused }),
    };
    if (request.path === pagePath) return reply(refused?.status ?? 200, overview(surroundings));
    const alert = await alertFacts(api, surroundings.cluster, request.query, 'show');
    if (alert === undefined) return reply(404, unknownAlertView(surroundings));
    return reply(refused?.status ?? 200, alertView(alert, surroundings));
  }
}

/** What a form is about, beyond the alert in its address. */
function subjectOf(form: URLSearchParams): Readonly<Record<string, string>> {
  const field = (name: string): string => form.get(name) ?? '';
  return { silence: field('id'), topic: field('topic'), handler: field('handler'), for: field('for') };
}

function refusedLogin(
  { status, message }: LoginRefusal,
  form: URLSearchParams | null,
  headers: readonly string[],
): PageReply {
  const text = form === null ? message : unchanged + message;
  return status === 503
    ? reply(status, messageView('Try again in a moment', text))
    : reply(status, loginView(text), headers);
}

/** The address is built anew, so that a link can't make a redirect lead elsewhere. */
function hereOf({ path, query }: PageRequest): string {
  if (path === pagePath) return './';
  const [topic, key] = [query.get('topic').slice(0, 500), query.get('key').slice(0, 16)];
  return key === '' ? alertPlace(topic, query.get('id')) : `alert?${new URLSearchParams({ key, topic }).toString()}`;
}

function reply(status: number, view: View, headers: readonly string[] = []): PageReply {
  return { status, headers: [...safeHeaders, ...headers], html: documentOf(view) };
}

function redirect(location: string, headers: readonly string[] = []): PageReply {
  return { status: 303, headers: [...safeHeaders, 'Location', location, ...headers], html: '' };
}
