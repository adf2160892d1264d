import { slashCause } from '../../api/odd-entries.ts';
import { ownOf } from '../../base/values/own-members.ts';
import type { Command, CommandContext } from '../client/context.ts';
import { badArguments, failed } from '../client/failure.ts';
import { selfOf, textOf, type JsonObject } from '../client/shape.ts';
import { warn } from '../client/warn.ts';
import { allOf, handlersOf, isHiddenTopic, targetsOf, templatesOf, topicsOf } from './pages.ts';

type Finder = (context: CommandContext, patterns: readonly string[]) => Promise<readonly JsonObject[]>;

const listed =
  (kind: Parameters<typeof allOf>[1], noun: string): Finder =>
  (context, patterns) =>
    targetsOf(noun, patterns, (one) => allOf(context, kind, one));

const finders: Readonly<Record<string, Finder>> = {
  tasks: listed('tasks', 'task'),
  templates: (context, patterns) => targetsOf('template', patterns, (one) => templatesOf(context, one)),
  recordings: listed('recordings', 'recording'),
  replays: listed('replays', 'replay'),
  async topics(context, patterns) {
    const topics: JsonObject[] = [];
    for (const topic of await targetsOf('topic', patterns, (one) => topicsOf(context, one))) {
      const id = textOf(topic, 'id');
      if (await isHiddenTopic(context, id)) warn(`the topic ${id} was not deleted, because ${slashCause}`);
      else topics.push(topic);
    }
    return topics;
  },
  'topic-handlers'(context, [topic = '', ...patterns]) {
    if (patterns.length === 0) warn("nothing was deleted: give a handler's ID or a pattern after the topic");
    return targetsOf('handler', patterns, (one) => handlersOf(context, topic, one));
  },
};

export const deleteCommand: Command = {
  words: 'KIND PATTERN...',
  text: 'Deletes what matches the patterns, in which * stands for any text.',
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
