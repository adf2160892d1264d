/** Creates requests to web services. */
import { encodeBase64 } from '../base/bytes/base64.ts';
import type { HttpRequest, TlsOptions } from './ports.ts';

export function jsonPost(url: string, body: string): HttpRequest {
  return post(url, 'application/json', body);
}

/** Builds a form-encoded POST request. Empty values are omitted. */
export function formPost(url: string, form: Readonly<Record<string, string>>): HttpRequest {
  const pairs = Object.entries(form)
    .filter(([, value]) => value !== '')
    .map(([name, value]) => `${name}=${encodeURIComponent(value)}`);
  return post(url, 'application/x-www-form-urlencoded', pairs.join('&'));
}

function post(url: string, contentType: string, body: string): HttpRequest {
  return { port: 'http', method: 'POST', url, headers: [['Content-Type', contentType]], body, timeoutMs: null };
}

export function withHeader(request: HttpRequest, name: string, value: string): HttpRequest {
  return { ...request, headers: [...request.headers, [name, value]] };
}

/** Adds basic authentication, if both the name and the password are set. */
export function withLogin(
  request: HttpRequest,
  { username, password }: { readonly username: string; readonly password: string },
): HttpRequest {
  if (username === '' || password === '') return request;
  return withHeader(
    request,
    'Authorization',
    `Basic ${encodeBase64(new TextEncoder().encode(`${username}:${password}`))}`,
  );
}

/** Appends these elements to the URL's path, and replaces the query if a new one is given. */
export function withPath(url: string, elements: readonly string[], query?: string): string {
  const [, base = url, held = ''] = /^([^?#]*)(.*)/s.exec(url) ?? [];
  const path = elements.filter((element) => element !== '').map((element) => `/${encodeURIComponent(element)}`);
  const ending = query === undefined ? held : `?${query}`;

  return `${base.replace(/(?<!\/)\/+$/, '')}${path.join('')}${ending}`;
}

/** Reads the TLS options from a configuration section. */
export function tlsOf(section: {
  readonly 'ssl-ca': string;
  readonly 'ssl-cert': string;
  readonly 'ssl-key': string;
  readonly 'insecure-skip-verify': boolean;
}): TlsOptions {
  return {
    ca: section['ssl-ca'],
    cert: section['ssl-cert'],
    key: section['ssl-key'],
    isInsecure: section['insecure-skip-verify'],
  };
}
