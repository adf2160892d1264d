/** Writes and reads the `Authorization` header of HTTP basic authentication. */

/** The value of an `Authorization` header for basic authentication. */
export function basicAuthorization(name: string, password: string): string {
  return `Basic ${Buffer.from(`${name}:${password}`).toString('base64')}`;
}

/** Undefined if the header does not use basic authentication. */
export function readBasic(authorization: string): { readonly name: string; readonly password: string } | undefined {
  const match = /^basic (.+)$/i.exec(authorization);
  if (match === null) return undefined;
  const text = Buffer.from(match[1] ?? '', 'base64').toString('utf8');
  const colon = text.indexOf(':');
  return colon < 0 ? undefined : { name: text.slice(0, colon), password: text.slice(colon + 1) };
}
