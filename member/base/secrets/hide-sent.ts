/** Masks a request's login in an answer that we quote. Receivers and proxies echo requests in their errors. */
import { decodeBase64, encodeBase64 } from '../bytes/base64.ts';
import { hideSecrets, isPlainWord } from './hide-secrets.ts';
import { isSecret } from './secret.ts';
import { decodeUtf8 } from '../bytes/utf8.ts';

export interface SentRequest {
  /** A whole URL, or only its path and query. */
  readonly url: string;
  readonly headers: readonly (readonly [name: string, value: unknown])[];
}

/**
 * Call it before the answer is shortened, because a part of a secret is not recognized. Never call it on data, which may
 * contain the same text by chance. `others` are further secrets that the caller knows of.
 */
export function hideSent(answer: string, { url, headers }: SentRequest, others: readonly string[] = []): string {
  if (answer === '') return answer;

  const secrets = [...others, ...secretsInUrl(url), ...headers.flatMap(secretsInHeader)];
  return hideSecrets(answer, secrets.flatMap(withJsonForms), '***');
}

function secretsInUrl(url: string): readonly string[] {
  const [, login = ''] = /^\w+:\/\/([^/?#]*)@/.exec(url) ?? [];
  const secrets = login === '' ? [] : secretsInLogin(percentDecoded(login));

  const [, query = ''] = /^[^?#]*\?([^#]*)/.exec(url) ?? [];
  for (const pair of query.split('&')) {
    const [name = ''] = pair.split('=', 1);
    const value = pair.slice(name.length + 1);
    // InfluxDB and Kapacitor take a password as the parameter `p`.
    if (name === 'p' || isSecret(name, value, 'request'))
      secrets.push(value, percentDecoded(value.replaceAll('+', ' ')));
  }

  return secrets;
}

function secretsInHeader([name, value]: readonly [string, unknown]): readonly string[] {
  const text = String(value);
  if (!isSecret(name, text, 'request')) return [];

  const credentials = text.replace(/^\w+ +/, '');
  const login = /^Basic /i.test(text) ? decodeBase64(credentials) : undefined;
  return login === undefined ? [credentials] : [credentials, ...secretsInLogin(decodeUtf8(login))];
}

/** `login` is `USER:PASSWORD`, or only a user. */
function secretsInLogin(login: string): string[] {
  const [user = ''] = login.split(':', 1);
  const password = login.slice(user.length + 1);
  const encoded = encodeBase64(new TextEncoder().encode(`${user}:${password}`));
  if (password === '') return [encoded];

  // An error may have a plain word by chance. A mask in its place would give the password away.
  return [encoded, isPlainWord(password) ? login : password];
}

/** An error is often JSON. PHP escapes slashes there too, and Go the characters of HTML. */
function withJsonForms(secret: string): readonly string[] {
  const json = JSON.stringify(secret).slice(1, -1);
  const asGo = json.replace(/[&<>]/g, (character) => `\\u00${character.charCodeAt(0).toString(16)}`);
  return [secret, json, json.replaceAll('/', '\\/'), asGo];
}

function percentDecoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    // The text has a percent sign of its own.
    return text;
  }
}
