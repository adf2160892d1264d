/** Fetches the objects whose IDs match the patterns on a command line. */
import {
  findNamelessTemplates,
  isNameless,
  mayHaveHandlers,
  uncompiledCause,
  unknownId,
} from '../../api/odd-entries.ts';
import { basePath, serviceTestsPath, templatePath, topicPath, topicsPath } from '../../api/paths.ts';
import { matchesAny } from '../../base/cluster/placement.ts';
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

/** Like `allOf`. A template that an original lists as `{}` gets its ID and its link, and a warning. */
export async function templatesOf(
  context: CommandContext,
  patterns: readonly string[],
  fields: readonly string[] = [],
): Found {
  const listed = await allOf(context, 'templates', patterns, fields);
  if (!listed.some(isNameless)) return listed;

  const countNameless = async (pattern: string) =>
    (await allOf(context, 'templates', [pattern])).filter(isNameless).length;
  const ids = await findNamelessTemplates(await countNameless(''), countNameless);
  const templates = listed.filter((template) => !isNameless(template));

  for (const id of ids) {
    if (id !== unknownId && patterns.length > 0 && !matchesAny(patterns, [id])) continue;

    warn(`the template ${id} can't be shown: ${uncompiledCause}`);
    if (id !== unknownId) templates.push({ id, link: { href: templatePath(id) } });
  }
  return templates;
}

/** Whether the server is an original that has no route to this topic, or whose route leads to another topic. */
export async function isHiddenTopic({ connection }: CommandContext, topic: string): Promise<boolean> {
  if (!topic.includes('/')) return false;

  const path = topicPath(topic);
  const reply = await connection.call({ method: 'GET', path: basePath + path });
  if (reply.status === 200) return connection.objectIn(reply, `GET ${path}`)['id'] !== topic;

  const listed = await connection.list(topicsPath, 'topics', { 'min-level': 'OK' });
  return listed.some(({ id }) => id === topic);
}

export function topicsOf({ connection }: CommandContext, patterns: readonly string[]): Found {
  return forEachPattern(patterns, (pattern) => connection.list(topicsPath, 'topics', { pattern, 'min-level': 'OK' }));
}

export function handlersOf({ connection }: CommandContext, topic: string, patterns: readonly string[]): Found {
  if (!mayHaveHandlers(topic)) return Promise.resolve([]);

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
