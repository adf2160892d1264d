import { slashCause } from '../../api/odd-entries.ts';
import { handlerPath, topicPath, taskPath, templatePath } from '../../api/paths.ts';
import type { TaskBody, TemplateBody } from '../../api/routes/tasks.ts';
import type { TopicBody, HandlerBody } from '../../api/routes/topics.ts';
import { option } from '../../base/commands/command-help.ts';
import { formatGoDuration } from '../../base/time/duration.ts';
import { onOneLine } from '../../base/commands/terminal-text.ts';
import type { Command } from '../client/context.ts';
import { badArguments, failed } from '../client/failure.ts';
import { parseFlags } from '../client/flags.ts';
import { dbrpList, fitted, localDate, sentDate, table } from '../client/format.ts';
import {
  numberOf,
  objectOf,
  objectsOf,
  textOf,
  textsOf,
  warningsOf,
  type JsonObject,
  type Lenient,
} from '../client/shape.ts';
import { handlersOf, isHiddenTopic } from './pages.ts';

export const show: Command = {
  words: '[-replay REPLAY-ID] ID',
  text: 'Prints a task: its state, when it was last changed and enabled, its script, variables and graph.',
  options: [option('replay', 'REPLAY-ID', 'the task as it runs inside that replay')],
  async run(context, args) {
    const flags = parseFlags(args, { replay: 'text' });
    const id = onlyWord(flags.words, 'task ID');
    const query = { 'replay-id': flags.text.get('replay') };
    context.out(taskText(await context.connection.json('GET', taskPath(id), { query })));
  },
};

function taskText(task: Lenient<TaskBody>): string {
  const vars = sortedVars(task).map(([name, variable]) => [name, textOf(variable, 'type'), varText(variable), '']);
  return [
    labelled('ID', textOf(task, 'id')),
    labelled('Error', textOf(task, 'error')),
    ...warningsOf(task).map((warning) => labelled('Warning', warning)),
    ...Object.entries(objectOf(task['last-errors'])).map(([node, last]) =>
      labelled(`Last error of ${node}`, textOf(objectOf(last), 'error')),
    ),
    labelled('Template', textOf(task, 'template-id')),
    labelled('Type', textOf(task, 'type')),
    labelled('Status', textOf(task, 'status')),
    labelled('Executing', String(task['executing'] === true)),
    labelled('Created', sentDate(textOf(task, 'created'))),
    labelled('Modified', sentDate(textOf(task, 'modified'))),
    labelled('LastEnabled', sentDate(textOf(task, 'last-enabled'))),
    labelled('Databases Retention Policies', dbrpList(objectsOf(task['dbrps']))),
    `TICKscript:\n${textOf(task, 'script')}\n`,
    // The empty last column is there to pad the values, as in Kapacitor 1.5.4.
    vars.length === 0 ? '' : `Vars:\n${table({ Name: 30, Type: 10, Value: 40, '': 0 }, vars)}`,
    `DOT:\n${textOf(task, 'dot')}\n`,
  ].join('');
}

function labelled(label: string, value: string): string {
  return `${label}: ${onOneLine(value)}\n`;
}

function sortedVars(taskOrTemplate: JsonObject): readonly (readonly [name: string, variable: JsonObject])[] {
  const vars = objectOf(taskOrTemplate['vars']);
  return Object.keys(vars)
    .sort()
    .map((name) => [name, objectOf(vars[name])]);
}

/**
 * Formats a variable's value: durations as Go prints them, lists in brackets, and the wildcard (type `star`) as `*`.
 */
function varText(variable: JsonObject): string {
  const { value } = variable;
  switch (textOf(variable, 'type')) {
    case 'duration':
      return typeof value === 'number' ? formatGoDuration(BigInt(Math.trunc(value))) : String(value);
    case 'list':
      return `[${objectsOf(value).map(varText).join(', ')}]`;
    case 'star':
      return '*';
    default:
      return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
        ? String(value)
        : JSON.stringify(value ?? null);
  }
}

export const showTemplate: Command = {
  words: 'ID',
  text: 'Prints a template: its script, variables with defaults and descriptions, and graph.',
  async run(context, args) {
    const id = onlyWord(args, 'template ID');
    const template: Lenient<TemplateBody> = await context.connection.json('GET', templatePath(id));
    const vars = sortedVars(template).map(([name, variable]) => {
      const value = (variable['value'] ?? null) === null ? '<required>' : varText(variable);
      return [name, textOf(variable, 'type'), value, textOf(variable, 'description')];
    });
    context.out(
      [
        labelled('ID', textOf(template, 'id')),
        labelled('Error', textOf(template, 'error')),
        labelled('Type', textOf(template, 'type')),
        labelled('Created', sentDate(textOf(template, 'created'))),
        labelled('Modified', sentDate(textOf(template, 'modified'))),
        `TICKscript:\n${textOf(template, 'script')}\n`,
        'Vars:\n',
        table({ Name: 30, Type: 10, 'Default Value': 40, Description: 0 }, vars),
        `DOT:\n${textOf(template, 'dot')}\n`,
      ].join(''),
    );
  },
};

export const showTopicHandler: Command = {
  words: 'TOPIC ID',
  text: 'Prints a topic handler.',
  async run(context, args) {
    const [topic, id, ...surplus] = args;
    if (topic === undefined || id === undefined) throw badArguments('a topic and a handler ID are required');
    if (surplus.length > 0) throw badArguments(`too many arguments: ${surplus.join(' ')}`);
    const path = handlerPath(topic, id);
    const handler: Lenient<HandlerBody> = await context.connection.json('GET', path);
    context.out(
      [
        labelled('ID', textOf(handler, 'id')),
        labelled('Topic', topic),
        labelled('Kind', textOf(handler, 'kind')),
        labelled('Match', textOf(handler, 'match')),
        labelled('Options', JSON.stringify(sortedKeys(handler['options'] ?? null))),
      ].join(''),
    );
  },
};

function sortedKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortedKeys);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, item]) => [key, sortedKeys(item)]),
  );
}

export const showTopic: Command = {
  words: 'TOPIC',
  text: 'Prints a topic: its level, handlers and events.',
  async run(context, args) {
    const id = onlyWord(args, 'topic');
    if (await isHiddenTopic(context, id)) throw failed(slashCause);

    const path = topicPath(id);
    const topic: Lenient<TopicBody> = await context.connection.json('GET', path);
    const events = await context.connection.list(`${path}/events`, 'events', { 'min-level': 'OK' });
    const handlers = await handlersOf(context, id, []);
    context.out(
      [
        labelled('ID', textOf(topic, 'id')),
        labelled('Level', textOf(topic, 'level')),
        labelled('Collected', String(numberOf(topic, 'collected'))),
        labelled('Handlers', `[${handlers.map((handler) => textOf(handler, 'id')).join(', ')}]`),
        'Events:\n',
        eventsTable(events),
      ].join(''),
    );
  },
};

function eventsTable(events: readonly JsonObject[]): string {
  const rows = events
    .toSorted((a, b) => (timeOf(a) < timeOf(b) ? -1 : 1))
    .map((event) => [
      textOf(event, 'id'),
      ...textsOf(objectOf(event['state']), 'level', 'message'),
      localDate(timeOf(event)),
    ]);
  return table({ Event: fitted(), Level: 9, Message: fitted(), Date: 0 }, rows);
}

function timeOf(event: JsonObject): string {
  return textOf(objectOf(event['state']), 'time');
}

function onlyWord(words: readonly string[], what: string): string {
  const [word, ...surplus] = words;
  if (word === undefined) throw badArguments(`no ${what} given`);
  if (surplus.length > 0) throw badArguments(`too many arguments: ${surplus.join(' ')}`);
  return word;
}
