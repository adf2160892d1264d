/**
 * The request head accepted by the fast path for writes: an HTTP/1.1 `POST` to `/write` with a content length and only
 * the headers that writers usually send. Everything else goes to the full HTTP server.
 */
import { isFleetWriter } from '../io/intake/write-queue.ts';

export interface LaneHead {
  /** The part after the `?`, not decoded. */
  readonly queryText: string;
  readonly contentLength: number;
  readonly isGzipped: boolean;
  /** The offset of the body's first byte. */
  readonly bodyStart: number;
}

/** Maximum header size, larger than anything that writers send. */
const headLimit = 4_096;
const knownLimit = 64;
const requestLine = /^POST (?:\/kapacitor\/v1)?\/write\?([!-~]*) HTTP\/1\.1$/;
const headerLine = /^([A-Za-z-]+): ?([ -~]*)$/;
const harmless: ReadonlySet<string> = new Set([
  'content-type',
  'accept',
  'accept-encoding',
  'accept-language',
  'sec-fetch-mode',
]);
const headEnd = Buffer.from('\r\n\r\n');
const firstBytes = Buffer.from('POST /');

/**
 * Caches recently parsed request heads (the request line and headers). The hit rate is high, because a client's write
 * requests usually have identical heads apart from the content length.
 */
export class LaneHeadReader {
  /** Each key includes the blank line that ends the head. */
  private known = new Map<string, LaneHead>();
  private lastLength = 0;

  read(bytes: Buffer): LaneHead | 'partial' | 'foreign' {
    // A head usually has the same length as the previous one, which saves searching for its end.
    const guessed = this.known.get(bytes.toString('latin1', 0, this.lastLength));
    if (guessed !== undefined) return guessed;
    const end = bytes.indexOf(headEnd);
    if (end < 0 || end > headLimit) return readLaneHead(bytes);
    this.lastLength = end + headEnd.length;
    const text = bytes.toString('latin1', 0, this.lastLength);
    const known = this.known.get(text);
    if (known !== undefined) return known;
    const head = readLaneHead(bytes);
    if (typeof head === 'string') return head;
    if (this.known.size === knownLimit) this.known = new Map();
    this.known.set(text, head);
    return head;
  }
}

/**
 * Whether the bytes contain an LF without a preceding CR. Node's parser may consider such a request head complete
 * without the usual CRLF CRLF, so the fast path must not wait for that ending.
 */
function hasBareNewline(bytes: Buffer): boolean {
  for (let at = bytes.indexOf(0x0a); at >= 0; at = bytes.indexOf(0x0a, at + 1)) if (bytes[at - 1] !== 0x0d) return true;
  return false;
}

/**
 * Parses a request head. Returns `partial` if it is incomplete, or `foreign` if the full server must handle the
 * request.
 */
export function readLaneHead(bytes: Buffer): LaneHead | 'partial' | 'foreign' {
  const known = Math.min(bytes.length, firstBytes.length);
  if (bytes.compare(firstBytes, 0, known, 0, known) !== 0) return 'foreign';
  const end = bytes.indexOf(headEnd);
  if (end < 0) return bytes.length > headLimit || hasBareNewline(bytes) ? 'foreign' : 'partial';
  if (end > headLimit) return 'foreign';
  const [first = '', ...headers] = bytes.toString('latin1', 0, end).split('\r\n');
  const request = requestLine.exec(first);
  if (request === null) return 'foreign';
  let hasHost = false;
  let isGzipped = false;
  let contentLength: number | undefined;
  for (const line of headers) {
    const header = headerLine.exec(line);
    if (header === null) return 'foreign';
    const [, name = '', value = ''] = header;
    switch (name.toLowerCase()) {
      case 'host':
        if (hasHost) return 'foreign';
        hasHost = true;
        break;
      case 'content-length':
        if (contentLength !== undefined || !/^\d{1,9}$/.test(value)) return 'foreign';
        contentLength = Number(value);
        break;
      case 'content-encoding':
        if (isGzipped || value !== 'gzip') return 'foreign';
        isGzipped = true;
        break;
      case 'connection':
        if (value.toLowerCase() !== 'keep-alive') return 'foreign';
        break;
      case 'user-agent':
        if (isFleetWriter(value.trim())) return 'foreign';
        break;
      default:
        if (!harmless.has(name.toLowerCase())) return 'foreign';
    }
  }
  if (!hasHost || contentLength === undefined) return 'foreign';
  return { queryText: request[1] ?? '', contentLength, isGzipped, bodyStart: end + headEnd.length };
}
