export const isFromChronograf = (id: string): boolean => id.startsWith('chronograf-v1-');

/** What people call a task. Chronograf gives its rules a UUID, and keeps their name in a var. */
export function ruleNameOf(id: string, script: string): string {
  const [, name = ''] = (isFromChronograf(id) && /^\s*var\s+name\s*=\s*'((?:\\'|[^'\n])+)'\s*$/m.exec(script)) || [];
  return name.replaceAll("\\'", "'").trim() || id;
}

export const mentionsRule = (text: string): boolean => text.includes('chronograf-v1-');

/** Replaces each such ID in a text, and also the topic of the rule's own handlers. An ID without a known name stays. */
export function withRuleNames(text: string, nameOf: (id: string) => string | undefined): string {
  return text.replaceAll(
    /(?:main:|script:)?(chronograf-v1-[\w-]+)(?::alert\d+)?/g,
    (whole, id: string) => nameOf(id) ?? whole,
  );
}
