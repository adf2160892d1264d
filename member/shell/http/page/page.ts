/**
 * The on-call page (rule D44): plain HTML for a phone. A GET shows a page and changes nothing. Each form posts to the
 * address of its own page, and is answered with a redirect back to it.
 */
import { alertPlace, pagePath } from '../../../base/page-link.ts';
import type { Logger } from '../../log/log.ts';
import type { Admission } from '../../users/admission.ts';
import { decodePath } from '../../network/clean-path.ts';
import type { Query } from '../../network/query.ts';
import { isKnownHost } from '../origin-check.ts';
import { act } from './actions.ts';
import { alertView, unknownAlertView } from './alert-view.ts';
import { alertFacts, clusterFacts } from './facts.ts';
import { contentPolicy, documentOf, loginView, messageView, type Surroundings, type View } from './frame.ts';
import { endedCookie, type CookiePlace } from './login-cookie.ts';
import { overview } from './overview.ts';
import type { PageApi, Visitor } from './page-api.ts';
import { PageLogins } from './page-logins.ts';

export interface PageOptions {
  readonly api: PageApi;
  /** The public address, which ends in `pagePath`. */
  readonly url: string;
  /** Undefined without real logins. Only the member's owner gets in then. */
  readonly admit: Admission | undefined;
  readonly loginLifetimeMs: number;
  readonly logger: Logger;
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
  header(name: string): string | undefined;
  body(limitBytes: number): Promise<Buffer>;
}

export interface PageReply {
  readonly status: number;
  /** Names and values, in turn. */
  readonly headers: readonly string[];
  readonly html: string;
}

const mostFormBytes = 16_384;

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

  constructor(options: PageOptions) {
    const { api, admit, loginLifetimeMs: lifetimeMs } = options;
    this.#options = options;
    this.#url = new URL(options.url);
    this.#publicPath = decodePath(this.#url.pathname);
    const secrets = (): readonly string[] => api.sharedSecrets('on-call page cookie');
    this.#logins = admit && new PageLogins({ admit, secrets, lifetimeMs, wallMs: () => api.silences.wallMs() });
  }

  /** The path below `pagePath` that a request means, if it is for the page. A proxy may keep the prefix, or strip it. */
  pathOf(path: string): string | undefined {
    const prefix = `${path}/`.startsWith(this.#publicPath) ? this.#publicPath : pagePath;
    return `${path}/`.startsWith(prefix) ? path.slice(prefix.length - pagePath.length) : undefined;
  }

  async answer(request: PageRequest): Promise<PageReply> {
    const refusal = this.#refusal(request);
    if (refusal !== undefined) return refusal;
    const form = request.method === 'POST' ? new URLSearchParams((await request.body(mostFormBytes)).toString()) : null;
    const logins = request.caller === 'knows-secret' ? undefined : this.#logins;
    if (logins === undefined) return this.#serve(request, { login: '', refusal: null }, form);
    if (form?.get('do') === 'login') return this.#logIn(request, logins, form);
    const ended = ['Set-Cookie', endedCookie(this.#cookiePlace(request))];
    if (form?.get('do') === 'logout') return redirect(hereOf(request), ended);
    const visitor = await logins.visitorOf(request.header('cookie'));
    if (visitor?.ok === true) return this.#serve(request, visitor.value, form);
    const unchanged = form === null ? '' : 'Nothing was changed. ';
    if (visitor === undefined)
      return form === null ? reply(200, loginView()) : reply(401, loginView(`${unchanged}Log in, and then try again.`));
    const { status, message } = visitor.error;
    if (status === 503) return reply(status, messageView('Try again in a moment', unchanged + message));
    return reply(status, loginView(unchanged + message), ended);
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
    // A proxy appends the address that it has seen. Whatever stands before that is the sender's own claim.
    const address = request.header('x-forwarded-for')?.split(',').at(-1)?.trim().slice(0, 64) ?? request.remoteAddress;
    const cookie = await logins.logIn({ name, password, address }, this.#cookiePlace(request));
    if (cookie.ok) return redirect(hereOf(request), ['Set-Cookie', cookie.value]);
    const { status, message } = cookie.error;
    // The name is left out, because people type their password into it by mistake.
    if (status !== 429)
      this.#options.logger.info('login to the on-call page failed', ['host', address], ['status', status]);
    return reply(status, loginView(message, name));
  }

  async #serve(request: PageRequest, visitor: Visitor, form: URLSearchParams | null): Promise<PageReply> {
    if (form === null) return this.#show(request, visitor);
    if (visitor.refusal !== null)
      return this.#show(request, visitor, { form, reason: 'your login may only read', status: 403 });
    const { api } = this.#options;
    const cluster = clusterFacts(api);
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
    const surroundings = { cluster: clusterFacts(api), visitor, here: hereOf(request), ...(refused && { refused }) };
    if (request.path === pagePath) return reply(refused?.status ?? 200, overview(surroundings));
    const alert = await alertFacts(api, surroundings.cluster, request.query, 'show');
    if (alert === undefined) return reply(404, unknownAlertView(surroundings));
    return reply(refused?.status ?? 200, alertView(alert, surroundings));
  }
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
