/** What the command-line programs know of the app's relay, through which a connection's terminal reaches the members. */

const memberPrefix = '/relay-to/';

/** The JSON of `[id, line]`, percent-encoded. Requests with the same ID are one command, which is confirmed once. */
export const commandHeader = 'x-kapacitor-command';

/** The relay sets this on the answers of a server that is not known to be one of our members. */
export const originalHeader = 'x-kapacitor-original';

export const logRisk =
  'If your network drops or your computer sleeps while you read the log of InfluxData’s Kapacitor, that server can stop sending alerts.';

export function isRelay(url: { readonly hostname: string; readonly pathname: string }): boolean {
  return url.hostname === '127.0.0.1' && url.pathname.startsWith(memberPrefix);
}

/** The URL under which the relay offers the member at `host:port`. `relay` may be that of another member. */
export function relayedUrl(relay: string, address: string): string {
  return `${relay.split(memberPrefix)[0]}${memberPrefix}${encodeURIComponent(address)}`;
}

/** Splits a request's path. The address is null if the client has dropped that part, as InfluxData's clients do. */
export function relayedPath(path: string): { readonly address: string | null; readonly path: string } {
  if (!path.startsWith(memberPrefix)) return { address: null, path };
  const [address = '', ...rest] = path.slice(memberPrefix.length).split('/');
  return { address: decodeURIComponent(address), path: `/${rest.join('/')}` };
}
