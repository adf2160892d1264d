import { ownOf } from '../../base/own-members.ts';
import type { Command, CommandContext } from '../client/context.ts';
import { badArguments, failed } from '../client/failure.ts';
import { selfOf, type JsonObject } from '../client/shape.ts';
import { allOf, handlersOf, topicsOf } from './pages.ts';

type Finder = (context: CommandContext, patterns: readonly string[]) => Promise<readonly JsonObject[]>;

const finders: Readonly<Record<string, Finder>> = {
  tasks: (context, patterns) => allOf(context, 'tasks', patterns),
  templates: (context, patterns) => allOf(context, 'templates', patterns),
  recordings: (context, patterns) => allOf(context, 'recordings', patterns),
  replays: (context, patterns) => allOf(context, 'replays', patterns),
  topics: topicsOf,
  // If a topic is given without any handler patterns, nothing is deleted.
  'topic-handlers': async (context, [topic = '', ...patterns]) =>
    patterns.length === 0 ? [] : handlersOf(context, topic, patterns),
};

export const deleteCommand: Command = {
  words: 'KIND PATTERN...',
  text: 'Deletes what matches the patterns.',
  more: [
    `KIND: ${Object.keys(finders).join(', ')}.`,
    "For topic-handlers, the topic comes first and can't be a pattern.",
  ],
  choices: Object.keys(finders),
  async run(context, args) {
    const [kind, ...patterns] = args;
    if (kind === undefined) throw badArguments(`no kind given: it must be one of ${Object.keys(finders).join(', ')}`);
    const find = ownOf(finders, kind);
    if (find === undefined)
      throw failed(`cannot delete ${JSON.stringify(kind)}: it must be one of ${Object.keys(finders).join(', ')}`);
    if (patterns.length === 0) throw badArguments('no ID or pattern given');
    for (const found of await find(context, patterns)) await context.connection.json('DELETE', selfOf(found));
  },
};
