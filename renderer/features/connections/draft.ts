/** What the user has entered for a connection so far. Secrets stay here until they are saved, and are never shown. */
import type {
  ConnectionSecrets,
  ConnectionSettings,
  ProbeReport,
  TunnelSettings,
} from '../../../electron/contract/connections.ts';
import type { ConnectionState } from '../../../electron/contract/state.ts';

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

export const freshTunnel: TunnelSettings = { host: '', port: 22, user: null, keyFile: null, hostKey: null };

interface ReadAddress {
  readonly url: string;
  readonly user: string | null;
  readonly password: string | null;
}

/**
 * Sets the draft's addresses. A connection can have several, so that it can reach members that don't know about each
 * other.
 */
export function withAddresses(draft: Draft, addresses: readonly ReadAddress[]): Draft {
  const login = addresses.find(({ user, password }) => user !== null || password !== null);
  const name = draft.settings.name === '' ? suggestedName(addresses[0]?.url ?? '') : draft.settings.name;
  return {
    settings: {
      ...draft.settings,
      urls: [...new Set(addresses.map(({ url }) => url))],
      name,
      isProduction: draft.settings.isProduction || /prod/i.test(`${name} ${addresses[0]?.url ?? ''}`),
      ...(login === undefined ? {} : { login: 'password', user: login.user }),
    },
    secrets: { ...draft.secrets, ...(typeof login?.password === 'string' ? { password: login.password } : {}) },
  };
}

/**
 * Suggests a connection name, such as `prod-eu` for `https://kapacitor-1.prod-eu.example.com:9092`. Falls back to the
 * host name.
 */
function suggestedName(url: string): string {
  if (!URL.canParse(url)) return '';
  const { hostname } = new URL(url);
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
