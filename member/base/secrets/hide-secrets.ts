const shortSecret = 6;

/** Masks secrets in a string, even where they are percent-encoded. */
export function hideSecrets(text: string, secrets: readonly string[], mask: string): string {
  const forms = new Set(secrets.flatMap((secret) => [secret, encodeURIComponent(secret)]));
  // Longer secrets come first, because they may contain shorter ones.
  const patterns = [...forms]
    .filter((form) => form !== '')
    .toSorted((a, b) => b.length - a.length)
    .map((form) => {
      const pattern = form.replace(/[^\w\s]/g, String.raw`\$&`);
      // A short secret may happen to occur inside ordinary words, so it is masked only where it appears as a whole
      // word.
      return form.length < shortSecret ? String.raw`(?<!\w)${pattern}(?!\w)` : pattern;
    });
  return patterns.length === 0 ? text : text.replace(new RegExp(patterns.join('|'), 'g'), () => mask);
}

/**
 * The parts of a URL's path and query that may be a key, as many webhooks have one. Short plain words are left out, so
 * that an error still says where a request went.
 */
export function possibleKeysIn(url: string): readonly string[] {
  const [, path = '', query = ''] = /^\w+:\/\/[^/?#]*([^?#]*)\??([^#]*)/.exec(url) ?? [];
  const parts = [...path.split('/'), ...query.split('&').map((pair) => pair.replace(/^[^=]*=/, ''))];
  return parts.filter((part) => part.length >= shortSecret && !isPlainWord(part));
}

export function isPlainWord(text: string): boolean {
  return /^[a-z][a-z._-]{0,11}$/.test(text);
}
