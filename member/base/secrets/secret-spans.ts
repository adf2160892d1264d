/** Finds where a text has secrets. It knows how texts write names and values, and `secret.ts` decides about each. */
import { joinedStrings, type GivenValue, type Piece } from './joined-strings.ts';
import { usesIn, type ScriptUses } from './script-strings.ts';
import { namesOnlySecrets, shortestKeyInPath, whySecret, type Place } from './secret.ts';

export interface SecretSpan {
  readonly from: number;
  /** A login includes its `@`. */
  readonly text: string;
  /** The header, parameter, property or variable that holds it. Empty if it has no name of its own. */
  readonly name: string;
  /**
   * - `name`: a whole value, whose name says so.
   * - `assignment`: the same within a text, as in `token=…`.
   * - `look`: a value that looks like a key.
   * - `path` and `login`: these parts of a URL.
   */
  readonly by: 'name' | 'assignment' | 'look' | 'path' | 'login';
}

/** The secrets in any text, such as an option's value, a configuration or a log line. They are in order, and don't overlap. */
export function secretsInText(text: string): readonly SecretSpan[] {
  return inOrder([...commonSpans(text), ...pairs(text, tomlPair, 'assignment')]);
}

/** The same for a TICKscript. */
export function secretsInScript(script: string): readonly SecretSpan[] {
  const uses = usesIn(script);
  const { strings, isData } = uses;
  const used = strings.flatMap(({ name, text, from, place }) => judged(name, text, from, place, 'name'));
  const paired = pairs(script, scriptPair, 'name').filter(({ from, name }) => !isData(from) || namesOnlySecrets(name));
  const found = [...commonSpans(script), ...secretsInSums(uses)];
  const within = found.filter((span) => !isData(span.from) || isSecretInData(span));
  return inOrder([...used, ...paired, ...within]);
}

/** The secrets that show only in a whole sum, as in `base + '/hooks/k3Jd8s'`. With `given`, those in that value. */
export function secretsInSums(uses: ScriptUses, given?: GivenValue): readonly SecretSpan[] {
  return joinedStrings(uses, given).flatMap((pieces) =>
    inOrder(commonSpans(pieces.map(({ text }) => text).join(''))).flatMap((span) => inPieces(span, pieces)),
  );
}

/** The parts of a span of the joined text, each at the place where it is written. */
function inPieces(span: SecretSpan, pieces: readonly Piece[]): readonly SecretSpan[] {
  let start = 0;
  return pieces.flatMap(({ text, from }) => {
    const offset = start;
    start += text.length;
    const isWithin = span.from >= offset && span.from + span.text.length <= start;
    const secret = isWithin || span.by !== 'login' ? span : passwordOf(span);

    const begin = Math.max(0, secret.from - offset);
    const part = text.slice(begin, Math.max(0, secret.from + secret.text.length - offset));
    return from === null || part === '' ? [] : [{ ...secret, from: from + begin, text: part }];
  });
}

/** A login that is written in several strings keeps its user and its signs. */
function passwordOf({ from, text }: SecretSpan): SecretSpan {
  const start = text.indexOf(':') + 1;
  return { from: from + start, text: text.slice(start, -1), name: 'a password', by: 'name' };
}

/** In a filter, a query or a message, a weak sign is not enough. */
export function isSecretInData({ by, name, text }: Omit<SecretSpan, 'from'>): boolean {
  return by === 'login' || text.length >= shortestKeyInPath || namesOnlySecrets(name);
}

/** Drops each span that begins within an earlier or a longer one. */
export function inOrder(spans: readonly SecretSpan[]): readonly SecretSpan[] {
  const kept: SecretSpan[] = [];
  let end = 0;

  for (const span of spans.toSorted((a, b) => a.from - b.from || b.text.length - a.text.length)) {
    if (span.from < end) continue;
    kept.push(span);
    end = span.from + span.text.length;
  }
  return kept;
}

function commonSpans(text: string): readonly SecretSpan[] {
  const paired = [jsonPair, flagPair, quotedFlagPair, cookieLine].flatMap((one) => pairs(text, one, 'assignment'));
  const logins = [...text.matchAll(userFlag)].flatMap(({ 0: whole, 1: password = '', index }) =>
    judged('a password', password, index + whole.length - password.length, 'request', 'assignment'),
  );
  return [...assignments(text), ...headerLines(text), ...paired, ...logins, ...bodyTopics(text), ...urlParts(text)];
}

/** In the body of a request to ntfy, the topic is the key. Anywhere else, a topic's name opens nothing. */
function bodyTopics(text: string): readonly SecretSpan[] {
  return [...text.matchAll(/"topic": ?"(?=([\w-]+)")/g)].flatMap(({ 0: start, 1: value = '', index }) =>
    judged('', value, index + start.length, 'definition', 'assignment'),
  );
}

function judged(name: string, text: string, from: number, place: Place, named: SecretSpan['by']): SecretSpan[] {
  const why = whySecret(name, text, place);
  return why === null ? [] : [{ from, text, name, by: why === 'name' ? named : 'look' }];
}

/** `"token": "…"`. A log line escapes its quotes, and commands for Windows double them. A template in it is no secret. */
const jsonPair =
  /(?<![\w-])([\w-]+)(?:"\s*:\s*"(?!")|""\s*:\s*""|\\"\s*:\s*\\")(?=((?:\\[^"]|\\"(?![,}\s])|[^"{\\])+)\\?")/dg;
/** `password = "…"`, as in TOML and logs, and `password: "…"`, as in YAML. */
const tomlPair =
  /(?<![\w-])([\w-]+)(?:"? *= *|: +)(?:"(?=((?:\\.|[^"{\\\n])+)")|'(?=([^'{\n]+)'[^\S\n]*(?:[\n,}#]|$)))/dg;
/** `--token …` in a command for a shell. */
const flagPair = /(?<![\w-])(--[\w-]+) +(?=([^\s'"\\{$-][^\s'"\\]*))/dg;
/** The same in quotes, unless the quote ends a string of the script or of JSON. */
const quotedFlagPair = /(?<![\w-])(--[\w-]+)(?:=| +)\\?['"](?=([^\s'"\\{}$+,)\]][^\n'"\\]*))/dg;
/** `curl -u user:password`. */
const userFlag = /(?<![\w-])(?:-u|--user)[ =]\\?['"]?[\w.@]{1,128}:([^\s'"\\{$][^\s'"\\]*)/g;
/** Each of a header's cookies may be the key. */
const cookieLine = /(?<=^|['"])(cookie): *(?=([^\s'"\\{][^\n'"\\]*))/dgi;
/** `.token('…')`, `.header('Authorization', '…')` and `var token = '…'`, also in a comment. */
const scriptPair =
  /(?:(?<![\w-])([\w-]+)(?:'\s*,|\()|\bvar\s+(\w+)\s*=)\s*'(?:''(?=([^]*?)''')|(?=((?:\\'|[^'])+)'))/dg;

/** The first group of `pattern` that has matched is the name, and the second is the value. */
function pairs(text: string, pattern: RegExp, named: SecretSpan['by']): readonly SecretSpan[] {
  return [...text.matchAll(pattern)].flatMap((match) => {
    const groups = (match.indices ?? []).slice(1).filter((range) => range !== undefined);
    const [name = '', value = ''] = groups.map((range) => text.slice(...range));
    const place = /^x-/i.test(name) ? 'request' : 'definition';
    return judged(name, value, groups[1]?.[0] ?? 0, place, named);
  });
}

/** `name=value`, also as a URL's parameter or a program's flag. Go's JSON writes `&` as an escape. */
const assignment = /(?:(\\u0026|[?&])|(?<![\w.-]|var ))([\w.-]+)=(?=([=?]*[^\s'"&\\=?]+))/g;
const parameterValue = /[^\s'"&\\]+/y;
const flagValue = /[^\s'"\\]+/y;

function assignments(text: string): readonly SecretSpan[] {
  const spans: SecretSpan[] = [];
  let end = 0;

  for (const match of text.matchAll(assignment)) {
    const [whole, separator, name = '', start = ''] = match;
    const from = match.index + whole.length;
    if (from < end || start.startsWith('{{')) continue;

    // InfluxDB and Kapacitor take a password as the parameter `p`. Without a user, it may be a page or a priority.
    const isPassword = name === 'p' && separator !== undefined && hasUserAround(text, from);
    const place = separator !== undefined || name.startsWith('-') ? 'request' : 'definition';
    // Outside a request, these signs make a comparison or a placeholder.
    if (place === 'definition' && /^[=?]/.test(start)) continue;

    const [span] = judged(isPassword ? 'password' : name, start, from, place, 'assignment');
    if (span === undefined) continue;

    const assignedValue = name.startsWith('-') ? flagValue : parameterValue;
    assignedValue.lastIndex = from;
    const value = assignedValue.exec(text)?.[0] ?? start;
    spans.push({ ...span, name, text: value });
    end = from + value.length;
  }
  return spans;
}

const longestQuery = 1_000;

function hasUserAround(text: string, offset: number): boolean {
  const before = text.slice(Math.max(0, offset - longestQuery), offset).split(/[\s'"]/);
  const after = text.slice(offset, offset + longestQuery).split(/[\s'"]/);
  return /(?:\\u0026|[?&])u=/.test(`${before.at(-1)}${after[0]}`);
}

/** A header as `curl -H` takes it. Its scheme, such as `Bearer`, is no secret. */
const headerLine =
  /(?<![\w-])(?:([\w-]*authorization): *\w+ +|(x-[\w-]+|(?<=^|['"])\w+-[\w-]+|cookie|authorization): *(?:(?:Bearer|Basic|Token) +)?)([^\s'"&\\{][^\s'"&\\]*)/gi;

function headerLines(text: string): readonly SecretSpan[] {
  return [...text.matchAll(headerLine)].flatMap((match) => {
    const [whole, withScheme, name = withScheme ?? '', value = ''] = match;
    return judged(name, value, match.index + whole.length - value.length, 'request', 'assignment');
  });
}

const url = /\b([a-z][a-z\d+]{1,15}):\/\/([^\s'"\\]+)/gi;
/** A password may have any sign but a slash. */
const login = /^(?:[^/?#@][^/?#]*|[^/?#:]*:(?!\d+[?#])[^/]*)@/;
/** The path of any other URL names a file or a database. */
const webSchemes = /^(?:https?|wss?|tcp|ssl|mqtts?)$/i;

function urlParts(text: string): readonly SecretSpan[] {
  return [...text.matchAll(url)].flatMap((match) => {
    const [whole, scheme = '', rest = ''] = match;
    const from = match.index + whole.length - rest.length;
    const [credentials = ''] = login.exec(rest) ?? [];
    const spans: SecretSpan[] = credentials === '' ? [] : [{ from, text: credentials, name: '', by: 'login' }];

    const pathStart = rest.indexOf('/');
    if (pathStart < 0 || !webSchemes.test(scheme)) return spans;
    return [...spans, ...keysInPath(rest.slice(pathStart), from + pathStart)];
  });
}

/** A short part counts only at the end of the path, where webhooks have their key. Grafana has a dashboard's ID after `/d/`. */
function keysInPath(path: string, offset: number): readonly SecretSpan[] {
  const pathEnd = path.search(/\/?(?:[?#]|$)/);

  return [...path.matchAll(/[\w-]+/g)].flatMap(({ 0: text, index }) => {
    const isLast = index + text.length === pathEnd && path[index - 1] === '/' && !path.endsWith('/d/', index);
    const isCandidate = isLast || text.length >= shortestKeyInPath;
    const isKey = isCandidate && whySecret('', text, 'path') !== null;
    return isKey ? [{ from: offset + index, text, name: '', by: 'path' } as const] : [];
  });
}
