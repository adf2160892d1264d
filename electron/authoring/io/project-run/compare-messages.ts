/** Compares what one handler has sent with what a test expects of it. */
import { RE2JS } from 're2js';
import { formatRfc3339 } from '../../../../member/base/time/rfc3339.ts';
import { parseJson } from '../../../../member/base/files/text-checks.ts';
import { describeRequest, mask } from '../../../../member/handlers/describe-request.ts';
import { isSameSecond, pairUp, type ExpectedMessage, type SentMessage } from '../../script-tests/project-test.ts';
import type { TestAlert } from '../../script-tests/script-test.ts';
import type { Sent } from './project-run.ts';

export interface Message extends SentMessage {
  readonly madeBy: 'task' | 'group' | 'aggregate';
  readonly shown: () => string;
}

export function messageOf({ handler, atMs, event: { level, id, message, task, isGroup }, delivery }: Sent): Message {
  const text = (isMasked = true): string => {
    const secrets = delivery.secrets.filter((one) => !one.includes('${'));
    const { line, url, headers, body } = describeRequest(delivery.request, secrets, isMasked);
    const first = url === null ? line : `${line.split(' ', 1).join('')} ${url}`;
    const own = headers.filter(([name]) => !/^(Host|User-Agent|Content-Length)$/.test(name));
    // A header that takes its secret from a variable has nothing to hide here.
    const written = new Map(
      delivery.request.port === 'http' ? delivery.request.headers.filter(([, value]) => value.includes('${')) : [],
    );
    return [first, ...own.map(([name, value]) => `${name}: ${written.get(name) ?? value}`), body.trimEnd()].join('\n');
  };
  const time = formatRfc3339(BigInt(Math.floor(atMs / 1_000)) * 1_000_000_000n);
  return {
    handler,
    time,
    level,
    id,
    message,
    madeBy: isGroup === true ? 'group' : task === '' ? 'aggregate' : 'task',
    shown: () => text(),
    hasPart: (part) => readings(text()).some((one) => one.includes(part)) || hasUnmasked(text(false), part),
  };
}

/** An expectation may give the real value of a header or a parameter that is shown masked, even beside other masks. */
function hasUnmasked(request: string, part: string): boolean {
  const pieces = part.split(mask);
  const pattern = RE2JS.compile(pieces.map((piece) => RE2JS.quote(piece)).join(String.raw`[^\n&]+`));
  return pieces.some((piece) => piece !== '') && readings(request).some((one) => pattern.test(one));
}

/** A text counts as it is sent, and as a receiver reads it from JSON or from a form. */
function readings(request: string): readonly string[] {
  const fromJson = request.replace(/\\(?:u[\da-f]{4}|["\\/bfnrt])/g, (escape) => String(JSON.parse(`"${escape}"`)));
  const fromForm = [...new URLSearchParams(request)].map((pair) => pair.join('=')).join('&');
  return [request, fromJson, fromForm];
}

const shownLength = 1_000;

interface Missing {
  readonly wanted: ExpectedMessage;
  readonly index: number;
  readonly reason: string | undefined;
}

export function compare(name: string, expected: readonly ExpectedMessage[], all: readonly Message[]) {
  const sent = all.filter(({ handler }) => handler === name);
  const pairs = pairUp(expected, sent);
  const paired = new Set(pairs);
  const left = sent.flatMap((one, index) => (paired.has(index) ? [] : [{ one, index, request: [] as string[] }]));
  const unclaimed = new Set(left);
  /** An update must go on checking the request, so the message that takes another one's place inherits that. */
  const claim = (wanted: ExpectedMessage, isSameLevel: boolean): Message | undefined => {
    const alike = [...unclaimed].filter(
      ({ one }) => (one.level === wanted.level) === isSameLevel && (wanted.id ?? one.id) === one.id,
    );
    const other = alike.find(({ one }) => wanted.time !== null && isSameSecond(one.time, wanted.time)) ?? alike[0];
    if (other !== undefined) unclaimed.delete(other);
    other?.request.push(...wanted.request);
    return other?.one;
  };
  const missing = expected.flatMap((wanted, index): Missing[] => {
    if (pairs[index] !== -1) return [];
    const other = claim(wanted, true);
    return [{ wanted, index, reason: other && difference(wanted, other) }];
  });
  for (const { wanted, reason } of missing) if (reason === undefined) claim(wanted, false);
  const listed = pairs.filter((index) => index >= 0);
  const unexpected = left.map(({ one: { time, level, id, message }, index: own, request }): TestAlert => {
    const index = placeOf(own, listed, sent);
    listed.splice(index, 0, own);
    return { time, level, id, message, handler: name, index, ...(request.length > 0 && { request }) };
  });
  return { name, missing, unexpected };
}

/** Where a message belongs in a list that may be ordered by alerts rather than by time. Both are indexes of `sent`. */
function placeOf(own: number, listed: readonly number[], sent: readonly Message[]): number {
  const isOfAlert = (index: number): boolean => sent[index]?.id === sent[own]?.id;
  const first = listed.findLastIndex((index) => index < own && isOfAlert(index)) + 1;
  const next = listed.findIndex((index) => index > own && isOfAlert(index));
  return Math.max(first, Math.min(own, next < 0 ? listed.length : next));
}

function difference({ time, message, request }: ExpectedMessage, sent: Message): string {
  const lacking = request.find((part) => !sent.hasPart(part));
  if (time !== null && !isSameSecond(time, sent.time)) return `it was sent at ${sent.time}`;
  if (message !== null && message !== sent.message) return 'it was sent with another message';
  if (lacking === undefined) return 'it was sent in another order';
  return `its request lacks ${JSON.stringify(lacking)}:\n${shortened(sent.shown())}`;
}

/** The body, if it is meant as JSON and a receiver could not read it. */
export function brokenJson({ delivery: { request } }: Sent): string | undefined {
  if (request.port !== 'http') return undefined;
  const { headers, body } = request;
  const isDeclared = headers.some(([name, value]) => /^content-type$/i.test(name) && /[/+]json\b/i.test(value));
  if (body === '' || (!isDeclared && !/^\s*(?:\[\s*)?\{\s*"/.test(body))) return undefined;
  // A variable may stand for a number, and some receivers take one value on each line.
  const filled = body.replace(/\$\{\w+\}/g, '1').trim();
  return parseJson(filled).ok || filled.split('\n').every((line) => parseJson(line).ok) ? undefined : shortened(body);
}

function shortened(text: string): string {
  return text.length > shownLength ? `${text.slice(0, shownLength)} …` : text;
}
