/** Fetches the objects whose IDs match the patterns on a command line. */
import { topicPath, topicsPath, serviceTestsPath } from '../../api/paths.ts';
import type { CommandContext } from '../client/context.ts';
import type { JsonObject } from '../client/shape.ts';
import { warn } from '../client/warn.ts';

type Found = Promise<readonly JsonObject[]>;

const pageSize = 100;

/** Reads the matching objects, a hundred at a time. */
export function allOf(
  { connection }: CommandContext,
  kind: 'tasks' | 'templates' | 'recordings' | 'replays',
  patterns: readonly string[],
  fields: readonly string[] = [],
): Found {
  return forEachPattern(patterns, async (pattern) => {
    const all: JsonObject[] = [];
    for (;;) {
      const query = { pattern, offset: String(all.length), limit: String(pageSize), fields: ['link', ...fields] };
      const page = await connection.list(`/${kind}`, kind, query);
      all.push(...page);
      if (page.length < pageSize) return all;
    }
  });
}

export function topicsOf({ connection }: CommandContext, patterns: readonly string[]): Found {
  return forEachPattern(patterns, (pattern) => connection.list(topicsPath, 'topics', { pattern, 'min-level': 'OK' }));
}

export function handlersOf({ connection }: CommandContext, topic: string, patterns: readonly string[]): Found {
  const path = `${topicPath(topic)}/handlers`;
  return forEachPattern(patterns, (pattern) => connection.list(path, 'handlers', { pattern }));
}

export function servicesOf({ connection }: CommandContext, patterns: readonly string[]): Found {
  return forEachPattern(patterns, (pattern) => connection.list(serviceTestsPath, 'services', { pattern }));
}

/**
 * Finds the objects that a command acts on. A pattern that matches nothing is only a warning, so that scripts written
 * for Kapacitor 1.5.4 go on.
 */
export async function targetsOf(
  noun: string,
  patterns: readonly string[],
  find: (one: readonly string[]) => Found,
): Found {
  const targets: JsonObject[] = [];
  for (const pattern of patterns) {
    const found = await find([pattern]);
    if (found.length === 0) warn(`no ${noun} matches ${JSON.stringify(pattern)}`);
    targets.push(...found);
  }
  return targets;
}

/** Without any pattern, everything matches. A command that changes or deletes objects must therefore require one. */
async function forEachPattern(patterns: readonly string[], find: (pattern: string) => Found): Found {
  const found: JsonObject[] = [];
  for (const pattern of patterns.length === 0 ? [''] : patterns) found.push(...(await find(pattern)));
  return found;
}
