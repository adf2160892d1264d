/** What the user has entered for a connection so far. Secrets stay here until they are saved, and are never shown. */
import {
  loginUrlsOf,
  type ConnectionSecrets,
  type ConnectionSettings,
  type ProbeReport,
  type TunnelSettings,
} from '../../../electron/contract/connections.ts';
import type { ConnectionState } from '../../../electron/contract/state.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';

export interface Draft {
  readonly settings: ConnectionSettings;
  readonly secrets: ConnectionSecrets;
}

/** Read-only by default, so that an important cluster can't be changed by mistake. */
export const freshDraft: Draft = {
  settings: {
    name: '',
    hue: 4,
    urls: [],
    login: 'none',
    user: null,
    ca: null,
    certificate: null,
    skipVerify: false,
    tunnel: null,
    isReadOnly: true,
    isProduction: false,
    notifies: false,
  },
  secrets: {},
};

export const freshTunnel: TunnelSettings = { host: '', port: null, user: null, keyFile: null, hostKey: null };

interface ReadAddress {
  readonly url: string;
  readonly user: string | null;
  readonly password: string | null;
}

/**
 * Sets the draft's addresses. A connection can have several, so that it can reach members that don't know about each
 * other. A login goes only to the addresses that contain it, and an earlier login never goes to a new address.
 */
export function withAddresses(draft: Draft, addresses: readonly ReadAddress[]): Result<Draft, string> {
  const given = addresses.filter(({ user, password }) => user !== null || password !== null);
  const [login] = given;
  if (given.some(({ user, password }) => user !== login?.user || password !== login.password))
    return err('These addresses have different logins. Make one connection for each login.');
  const urls = [...new Set(addresses.map(({ url }) => url))];
  const name = draft.settings.name === '' ? suggestedName(urls[0] ?? '') : draft.settings.name;
  const settings: ConnectionSettings = {
    ...draft.settings,
    urls,
    name,
    isProduction: draft.settings.isProduction || /prod/i.test(`${name} ${urls[0] ?? ''}`),
    ...(login === undefined ? {} : { login: 'password', user: login.user }),
  };
  // Null removes a stored secret, which was given for other addresses.
  if (login !== undefined) {
    const loginUrls = given.map(({ url }) => url);
    return ok({
      settings: withLoginUrls(settings, loginUrls),
      secrets: { ...draft.secrets, password: login.password },
    });
  }

  const earlier = draft.settings.login === 'none' ? urls : loginUrlsOf(draft.settings);
  if (urls.some((url) => earlier.includes(url)))
    return ok({ settings: withLoginUrls(settings, earlier), secrets: draft.secrets });
  return ok({ settings: withLoginUrls(settings, urls), secrets: { ...draft.secrets, password: null, token: null } });
}

/** What the user must be asked, because the login was entered for other addresses. Null if nothing. */
export function loginQuestion(before: Draft, { settings, secrets }: Draft): string | null {
  const { login, urls } = settings;
  const added = urls.filter((url) => !before.settings.urls.includes(url));
  if (login === 'none' || before.settings.login === 'none' || added.length === 0) return null;

  if (secrets[login] === null) return `The address has changed. Enter the ${login} again to send it there.`;
  const isLeftOut = added.some((url) => !loginUrlsOf(settings).includes(url));
  return isLeftOut ? 'The login was entered for other addresses. Tick the new ones that may get it.' : null;
}

export function withLoginUrls(
  { loginUrls: _earlier, ...settings }: ConnectionSettings,
  wanted: readonly string[],
): ConnectionSettings {
  const loginUrls = settings.urls.filter((url) => wanted.includes(url));
  return loginUrls.length === settings.urls.length ? settings : { ...settings, loginUrls };
}

/**
 * Suggests a connection name, such as `prod-eu` for `https://kapacitor-1.prod-eu.example.com:9092`. Falls back to the
 * host name.
 */
function suggestedName(url: string): string {
  if (!URL.canParse(url)) return '';
  const { hostname } = new URL(url);
  // A name has no brackets or colons.
  if (hostname.startsWith('[')) return `ipv6 ${hostname.match(/[\da-f]+/g)?.join('-') ?? ''}`.trim();

  const parts = hostname.split('.');
  if (/^[\d.]+$/.test(hostname) || parts.length < 3) return parts[0] === '' ? '' : hostname;
  return parts.length > 3 ? (parts[1] ?? hostname) : (parts[0] ?? hostname);
}

/** Whether the connection test (the probe) passed all its steps for at least one member. */
export function isReached({ reach }: ConnectionState): boolean {
  return reach.some(({ report }) => report !== null && report.cause === null);
}

/** The report from the probe that got furthest, because it is the most informative. */
export function furthestReport({ reach }: ConnectionState): ProbeReport | null {
  const got = (report: ProbeReport): number => report.steps.filter(({ state }) => state === 'ok').length;
  const reports = reach.flatMap(({ report }) => (report === null ? [] : [report]));
  return reports.toSorted((a, b) => got(b) - got(a))[0] ?? null;
}
