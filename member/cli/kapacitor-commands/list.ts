import type { RecordingBody } from '../../api/routes/recordings.ts';
import type { TaskBody, TemplateBody } from '../../api/routes/tasks.ts';
import type { TopicBody, HandlerBody } from '../../api/routes/topics.ts';
import { ownOf } from '../../base/values/own-members.ts';
import type { Command, CommandContext } from '../client/context.ts';
import { badArguments, failed } from '../client/failure.ts';
import { dbrpList, decimalSize, fitted, localDate, table } from '../client/format.ts';
import { numberOf, objectOf, objectsOf, textOf, textsOf, type JsonObject, type Lenient } from '../client/shape.ts';
import { allOf, handlersOf, servicesOf, templatesOf, topicsOf } from './pages.ts';

type Lister = (context: CommandContext, patterns: readonly string[]) => Promise<string>;

const idOf = (object: JsonObject): string => textOf(object, 'id');
const byId = (a: JsonObject, b: JsonObject): number => (idOf(a) < idOf(b) ? -1 : 1);

/**
 * Recordings, replays and service tests are listed in the order returned by the server. For all other kinds, the
 * matches for all patterns are combined and sorted by ID.
 */
const kinds: Readonly<Record<string, Lister>> = {
  async tasks(context, patterns) {
    const tasks = await allOf(context, 'tasks', patterns, ['type', 'status', 'executing', 'dbrps']);
    const rows = tasks
      .toSorted(byId)
      .map((task: Lenient<TaskBody>) => [
        ...textsOf(task, 'id', 'type', 'status'),
        String(task['executing'] === true),
        dbrpList(objectsOf(task['dbrps'])),
      ]);
    return table({ ID: fitted(), Type: 10, Status: 10, Executing: 10, 'Databases and Retention Policies': 0 }, rows);
  },
  async templates(context, patterns) {
    const templates = await templatesOf(context, patterns, ['type', 'vars']);
    const rows = templates
      .toSorted(byId)
      .map((template: Lenient<TemplateBody>) => [
        ...textsOf(template, 'id', 'type'),
        Object.keys(objectOf(template['vars'])).sort().join(','),
      ]);
    return table({ ID: fitted(), Type: 10, Vars: 0 }, rows);
  },
  async recordings(context, patterns) {
    const recordings = await allOf(context, 'recordings', patterns, ['type', 'size', 'date', 'status']);
    const rows = recordings.map((recording: Lenient<RecordingBody>) => [
      ...textsOf(recording, 'id', 'type', 'status'),
      decimalSize(numberOf(recording, 'size')),
      localDate(textOf(recording, 'date')),
    ]);
    return table({ ID: fitted(), Type: 8, Status: 10, Size: 10, Date: 0 }, rows);
  },
  async replays(context, patterns) {
    const replays = await allOf(context, 'replays', patterns, ['task', 'recording', 'status', 'clock', 'date']);
    const rows = replays.map((replay) => [
      ...textsOf(replay, 'id', 'task', 'recording', 'status', 'clock'),
      localDate(textOf(replay, 'date')),
    ]);
    return table({ ID: fitted(), Task: fitted(), Recording: fitted(), Status: 9, Clock: 8, Date: 0 }, rows);
  },
  async topics(context, patterns) {
    const topics = await topicsOf(context, patterns);
    const rows = topics
      .toSorted(byId)
      .map((topic: Lenient<TopicBody>) => [
        ...textsOf(topic, 'id', 'level'),
        String(numberOf(topic, 'collected')).padStart(10),
      ]);
    return table({ ID: fitted(), Level: fitted({ atLeast: 9 }), ' Collected': 0 }, rows);
  },
  async 'topic-handlers'(context, [topicPattern = '', ...patterns]) {
    const rows: string[][] = [];
    for (const topic of (await topicsOf(context, [topicPattern])).toSorted(byId)) {
      const handlers = await handlersOf(context, idOf(topic), patterns);
      rows.push(
        ...handlers
          .toSorted(byId)
          .map((handler: Lenient<HandlerBody>) => [idOf(topic), ...textsOf(handler, 'id', 'kind')]),
      );
    }
    return table({ Topic: fitted({ atLeast: 11 }), ID: fitted({ atLeast: 11 }), Kind: 0 }, rows);
  },
  async 'service-tests'(context, patterns) {
    const rows = (await servicesOf(context, patterns)).map((service) => textsOf(service, 'name'));
    return table({ 'Service Name': 0 }, rows);
  },
};

export const list: Command = {
  words: 'KIND [PATTERN]...',
  text: 'Lists what matches the patterns.',
  more: [`KIND: ${Object.keys(kinds).join(', ')}.`, 'For topic-handlers, the first pattern selects topics.'],
  choices: Object.keys(kinds),
  async run(context, args) {
    const [kind, ...patterns] = args;
    if (kind === undefined) throw badArguments(`no kind given: it must be one of ${Object.keys(kinds).join(', ')}`);
    const lister = ownOf(kinds, kind);
    if (lister === undefined)
      throw failed(`cannot list ${JSON.stringify(kind)}: it must be one of ${Object.keys(kinds).join(', ')}`);
    context.out(await lister(context, patterns));
  },
};
