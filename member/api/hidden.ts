/** What a login without the permission KapacitorAPI gets in place of what could be a secret (users.md#who-may-call). */

export const hiddenText = '[hidden: needs the permission KapacitorAPI]';

/** `hash` is a SHA-256 in hex. `hasSecret` says that the text, or its script, had a secret, which the hash leaves out. */
export function digestText(hash: string, hasSecret: boolean): string {
  return `[digest ${hash.slice(0, 32)}${hasSecret ? ' without a secret' : ''}]`;
}

/** A line of a script is sent as a comment. */
export const digests = /(?:\/\/ )?\[digest ([\da-f]{32})( without a secret)?\]/g;

/** Whether a script, or the JSON of its vars, lacks parts that the login may not see. What is left may still compile. */
export function hasHiddenParts({ script, vars }: { readonly script: string; readonly vars?: unknown }): boolean {
  const texts = [script, JSON.stringify(vars ?? {})];
  return texts.some((text) => text.includes(hiddenText) || text.search(digests) >= 0);
}
