/** Connection and authentication settings for requests to a member: certificates, credentials and tunnel routing. */
import { Agent as HttpAgent } from 'node:http';
import { Agent as HttpsAgent } from 'node:https';
import { systemAuthorities } from '../watch/authorities.ts';
import type { Access } from '../watch/http-call.ts';
import { loginUrlsOf, type ConnectionSecrets, type ConnectionSettings, type Detour } from '../contract/connections.ts';

/** A connection's TLS settings, with the key of its client certificate. */
export type Certificates = Pick<ConnectionSettings, 'ca' | 'certificate' | 'skipVerify'> &
  Pick<ConnectionSecrets, 'clientKey'>;

/** Web firewalls refuse a request that names no program. */
const userAgent = { 'user-agent': 'KapacitorLab' };

/** The settings for one of a connection's addresses. They have no login unless it was given for that address. */
export function settingsFor(url: string, settings: ConnectionSettings): ConnectionSettings {
  return loginUrlsOf(settings).includes(url) ? settings : { ...settings, login: 'none', user: null };
}

/** Makes the agent and the login headers for one member. The caller must destroy the agent when it is done. */
export function accessTo(
  url: string,
  settings: ConnectionSettings,
  secrets: ConnectionSecrets,
  detour: Detour,
): Required<Access> {
  const agent = agentFor(url, { ...settings, clientKey: secrets.clientKey }, detour);
  return { agent, headers: { ...userAgent, ...loginHeaders(settings, secrets) }, isCompressed: true };
}

/** Makes a pool of connections to one server, which go through the detour if there is one. */
export function agentFor(url: string, certificates: Certificates, detour: Detour): HttpAgent {
  // The agent's options take precedence over each request's, so connections go to the address in `detour`. TLS still
  // verifies the server's own host name.
  const options = { keepAlive: true, maxSockets: 8, ...detour };
  return url.startsWith('https:')
    ? new HttpsAgent({ ...options, ...tlsOptions(certificates) })
    : new HttpAgent(options);
}

/** Turns a connection's TLS settings into Node's options. */
function tlsOptions({ ca, certificate, skipVerify, clientKey }: Certificates) {
  return systemAuthorities.addedTo({
    rejectUnauthorized: !skipVerify,
    ...(ca === null ? {} : { ca }),
    ...(certificate !== null && typeof clientKey === 'string' ? { cert: certificate, key: clientKey } : {}),
  });
}

/** The `authorization` header for a connection's login. Empty if it has none. */
export function loginHeaders(
  { login, user }: Pick<ConnectionSettings, 'login' | 'user'>,
  { password, token }: ConnectionSecrets,
): Readonly<Record<string, string>> {
  if (login === 'token') return typeof token === 'string' ? { authorization: `Bearer ${token}` } : {};
  if (login === 'none') return {};

  const credentials = Buffer.from(`${user ?? ''}:${password ?? ''}`).toString('base64');
  return { authorization: `Basic ${credentials}` };
}
