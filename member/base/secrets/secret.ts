/**
 * Decides what is secret: a value whose name says so, or that looks like a key. Files, diffs, logs, forms, digests and
 * redirects all ask here. `find-secrets.ts` finds the names and values in texts.
 *
 * Secrets are masked even if a receiver, InfluxDB or a proxy echoes them. In a handler's error, so is each part of a
 * request's path that has six or more characters, except for a lowercase word of up to twelve.
 */

/**
 * Where a value stands. The same text can be a key in one place, and an ID in another.
 *
 * - `request`: a header, a URL's parameter or a program's argument. Keys are common here, so a hint is enough.
 * - `path`: a part of a URL's path, which has no name.
 * - `definition`: a variable, a property or an option. A mask would change what a copied task does, so it takes more.
 */
export type Place = 'request' | 'path' | 'definition';

export function isSecret(name: string, value: string, place: Place): boolean {
  return whySecret(name, value, place) !== null;
}

/** `name`: any value under this name would be secret. `look`: this one looks like a key. Null if it is no secret. */
export function whySecret(name: string, value: string, place: Place): 'name' | 'look' | null {
  if (value === '') return null;
  if (place === 'path') return isKeyInPath(value) ? 'look' : null;

  const words = wordsOf(name);
  if (secretName.test(words)) return 'name';

  if (place === 'request' && otherKey.test(words)) return isLongKey(value, false) ? 'look' : null;

  const hasHint = hint.test(words) && !otherKey.test(words) && !aboutKey.test(words);
  if (hasHint && place === 'request') return /^(?:\{\{|(?:true|false)$)/.test(value) ? null : 'name';
  if (hasHint || code.test(words)) {
    const isShortHash = /^[\da-f]+$/.test(value);
    return (isShortKey(value) && !isShortHash) || isLongKey(value, true) ? 'look' : null;
  }

  return !identifier.test(words) && isLongKey(value, place === 'request') ? 'look' : null;
}

/** Whether the name is a secret's even among a rule's fields and tags, where `pass` and `cookie` are ordinary words. */
export function namesOnlySecrets(name: string): boolean {
  return onlySecretName.test(wordsOf(name));
}

/** `routingKey`, `ROUTING_KEY` and `--routing-key` all end in `routing-key`. The patterns below read this form. */
function wordsOf(name: string): string {
  return name
    .replace(/([a-z\d])([A-Z])/g, '$1-$2')
    .replace(/[_. ]/g, '-')
    .toLowerCase();
}

const anyOf = (...patterns: RegExp[]): RegExp => new RegExp(patterns.map(({ source }) => source).join('|'));

const onlySecretName = anyOf(
  /(?:authorization|credentials?|pass(?:word|wd|phrase)|secret|token)$/,
  /(?:access|api|routing|secret|service|subscription|user)-?key$/,
);
const secretName = anyOf(onlySecretName, /(?:cookie|jwt)$/, /(?:^|-)(?:pass|pwd)$/);
/** Such as `--keyfile` and `auth-mode`, which say where a key is, or how it is used. */
const aboutKey = /^-*no-|(?:dir|file|method|mode|path|scheme|type)$/;
/** Names such as `X-Auth-User` and `sig`. In a definition, `key` and `session` often name a tag. */
const hint = anyOf(
  /cookie|credential|hmac|jwt|secret|session|signature|token|(?:^|-)sig(?:-|$)/,
  /auth(?!or(?!iz))|key(?!word|space)|(?<!by|com)pass(?!ed|ing|ive|enger)/,
);
/** Keys that sort or identify things, and open nothing. */
const otherKey =
  /(?:alert|cache|class|dedup|event|field|group|idempotency|incident|issue|message|partition|project|sort|tag)-?key$/;
/** Azure's functions call their key so, but most codes are statuses. */
const code = /(?:^|-)code$/;
/** What stands under these names may look random, and is no key. */
const identifier = anyOf(
  /(?:^|-)(?:u?u?ids?|name|tenant|digest|hash|fingerprint|commit|version)$/,
  /(?:^|-)(?:host|hostname|instance|container|pod|topics?|channel|measurement|database|db)$/,
  otherKey,
);

const uuid = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/i;
const shortestShortKey = 6;
const shortestLongKey = 20;
export const shortestKeyInPath = 16;

/** A whole value that is a key under any name. With `takesIds`, so are those that could also be a hash or a UUID. */
function isLongKey(value: string, takesIds: boolean): boolean {
  if (/^(?:Bearer|Basic) [\w+/=.~-]{8,}$|^-----BEGIN [A-Z ]{0,20}PRIVATE KEY/.test(value)) return true;

  const isOneWord = value.length >= shortestLongKey && /^[\w-][\w+/=.:~-]*$/.test(value);
  const isHostOrFile = /\.[a-z]{2,8}(?::\d+)?$|:\//.test(value);
  if (!isOneWord || isHostOrFile) return false;

  const words = value.split(/[^A-Za-z\d]/);
  const longWords = words.filter((word) => word.length >= shortestLongKey && isUnreadable(word));
  if (longWords.some(hasBothCases)) return true;
  if (takesIds && (longWords.length > 0 || uuid.test(value))) return true;

  return isBase64(value);
}

const hasBothCases = (text: string): boolean => /[a-z]/.test(text) && /[A-Z]/.test(text);
const countNumbers = (text: string): number => text.match(/\d+/g)?.length ?? 0;

/** Base64 has signs of its own, which break it into short words. Unlike a name, it has capitals in the middle of them. */
function isBase64(text: string): boolean {
  const innerCapitals = text.match(/[a-z\d][A-Z]|[A-Z]{2}[a-z]/g) ?? [];
  return hasBothCases(text) && innerCapitals.length >= 2 && pieceLength(text) < 2.8;
}

/** Such as `k3Jd8s`. It takes a hint to tell it from an ID. */
function isShortKey(value: string): boolean {
  return /^[\w+/=%~-]+$/.test(value) && value.split(/[^A-Za-z\d]/).some(isJumbled);
}

/** `xPnQJ4s9TzRkWc2LmV7bYh3D`, `k3Jd8s` and UUIDs are keys. `linux-server-metrics-v2` and Slack's `T024BE7LD` are not. */
function isKeyInPath(part: string): boolean {
  if (part.length < shortestKeyInPath) return /[a-z]/.test(part) && isShortKey(part);

  const isKey = (word: string): boolean => (word.length >= shortestKeyInPath ? isUnreadable(word) : isJumbled(word));
  return uuid.test(part) || isBase64(part) || part.split(/[-_]/).some(isKey);
}

/** Whether letters and digits, or capitals and small letters, alternate more often than in any name. */
function isJumbled(word: string): boolean {
  if (word.length < shortestShortKey || !/\d/.test(word)) return false;

  const hasInnerNumber = /\d[A-Za-z]/.test(word);
  const isMixed = countNumbers(word.replace('k8s', '')) > 1 || (hasInnerNumber && hasBothCases(word));
  return pieceLength(word) < (isMixed ? 3 : 2);
}

/** For a long word. `alertnotifications` and `DiskUsageOnWebServers2` can be read. */
function isUnreadable(word: string): boolean {
  const hasVowels = !/[b-df-hj-np-tv-xz]{6}/i.test(word);
  return countNumbers(word) > 1 || pieceLength(word) < 3 || !hasVowels || !/[a-z]{3}/.test(word);
}

/** The average length of the words, capitals and numbers of which a text is made. Random text has about 2. */
function pieceLength(text: string): number {
  const pieces = text.match(/[A-Z]?[a-z]+|[A-Z]+|\d+/g) ?? [];
  return pieces.join('').length / pieces.length;
}
