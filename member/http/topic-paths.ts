/** Reads and writes the paths below `/alerts/topics`, whose names may have slashes, dots and any other character. */
import { basePath, previewPath, segmentOf, withoutDotsMark } from '../api/paths.ts';
import { cleanPath, decodePath } from '../io/network/clean-path.ts';

/** The first segment is the topic. The rest is ignored unless it is `events`, `events/ID`, `handlers` or `handlers/ID`. */
export interface TopicPath {
  readonly topic: string;
  readonly part: 'topic' | 'events' | 'event' | 'handlers' | 'handler';
  readonly id: string;
}

const prefixes = [basePath, previewPath].map((base) => `${base}/alerts/topics/`);

/** Whether this path, as it was sent, would name another topic or alert if it were decoded and then cleaned. */
export function isCleanTopicPath(sent: string): boolean {
  if (!prefixes.some((prefix) => sent.startsWith(prefix))) return false;
  const head = sent.replace(/(\/alerts\/topics\/[^/]+\/events\/).*/s, '$1');
  return cleanPath(head) === head;
}

export function readTopicPath(uri: string): TopicPath {
  const [sent = ''] = uri.split('?', 1);
  const segments = (isCleanTopicPath(sent) ? sent : decodePath(sent)).split('/').slice(basePath.split('/').length + 2);
  const [topic = '', collection, id, ...more] = segments.map(nameIn);
  // Clients of the original don't escape the slashes in an ID, as in `disk:path=/var`.
  if (collection === 'events' && id !== undefined)
    return { topic, part: 'event', id: nameIn(segments.slice(2).join('/')) };
  if (more.length === 0 && (collection === 'events' || collection === 'handlers'))
    return id === undefined ? { topic, part: collection, id: '' } : { topic, part: 'handler', id };
  return { topic, part: 'topic', id: '' };
}

function nameIn(segment: string): string {
  return decodePath(withoutDotsMark(segment));
}

/** As in 1.5.4, a link has a name as it is. It is escaped only if the link would otherwise lead elsewhere. */
export function linkedName(name: string, part: 'topic' | 'event' | 'handler'): string {
  const isMisread = /[?#\\\p{Cc}]|%[\da-f]{2}| $|(^|\/)@?\.\.?(\/|$)/iu.test(name);
  // A stray `%` keeps the rest from being decoded, which a client may have escaped.
  const isUndecodable = name.includes('%') && /[^\w%:=,/.-]/.test(name);
  return isMisread || isUndecodable || (part !== 'event' && name.includes('/')) ? segmentOf(name) : name;
}
