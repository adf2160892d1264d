/** The addresses of the on-call page (rule D44). Links stay in people's chats for months, so their form must not change. */
import { digest } from '../bytes/digest.ts';
import { shownTopic } from '../rules/script-topic.ts';

/** Everything that belongs to the page is below this path. */
export const pagePath = '/on-call/';

/** A longer ID is replaced by its digest, so that the link fits into every service's limits. */
const longestEncodedId = 300;

/** `pageUrl` ends in `pagePath`. Empty if it is empty, which means that the page is off. */
export function alertLink(pageUrl: string, topic: string, id: string): string {
  return pageUrl === '' ? '' : pageUrl + alertPlace(topic, id);
}

/** An alert's address, relative to `pagePath`. */
export function alertPlace(topic: string, id: string): string {
  // Half a surrogate pair would not survive the way through UTF-8.
  const isPlain = id.length <= longestEncodedId && !/\p{Cs}/u.test(id) && encoded(id).length <= longestEncodedId;
  return `alert?${isPlain ? `id=${encoded(id)}` : `key=${alertDigest(id)}`}&topic=${encoded(shownTopic(topic))}`;
}

export function alertDigest(id: string): string {
  return digest([id]);
}

/** Also encodes what chats take for markup, or for the end of a link. */
function encoded(text: string): string {
  return encodeURIComponent(text.replaceAll(/\p{Cs}/gu, '\uFFFD')).replaceAll(
    /[!'()*_~]/g,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );
}
