import { readTagTerms, tagTermsOf } from '../../alerts/matchers/tag-terms.ts';
import { shownEnd } from '../../alerts/model/schedule.ts';
import { silencesPath } from '../../api/paths.ts';
import type { SilenceView } from '../../api/silences.ts';
import { option } from '../../base/commands/command-help.ts';
import { personText } from '../../base/alerts/history-words.ts';
import { ownOf } from '../../base/values/own-members.ts';
import { followSystemZone } from '../../io/clock/system-zone.ts';
import type { Command, CommandContext } from '../client/context.ts';
import { badArguments } from '../client/failure.ts';
import { parseFlags, requiredFlag, type ParsedFlags } from '../client/flags.ts';
import { fitted, localDate, table } from '../client/format.ts';
import { objectOf, objectsOf, textOf, warningsOf, type JsonObject, type Lenient } from '../client/shape.ts';
import { warn } from '../client/warn.ts';
import { acknowledge, authorOf, authorOption } from './alerts.ts';

const options = [
  option('topic', 'PATTERN', 'the topic of the alerts; * stands for any text'),
  option('id', 'PATTERN', 'the ID of the alerts'),
  option('task', 'PATTERN', 'the task that raises the alerts, by its ID or its exact name'),
  option(
    'tag',
    'NAME=PATTERN',
    'a tag of the alerts; repeat a name for either value; NAME!=PATTERN is any other value',
  ),
  option('start', 'TIME', 'when the silence starts, in RFC 3339; default: now'),
  option('end', 'TIME', 'when it ends'),
  option('for', 'DURATION', 'how long it lasts, as in 2h or 2d'),
  option('weekly', 'WINDOW', "days and times, as in 'sat,sun 01:00-03:00' or 'mon-fri 18:00-24:00'"),
  option('zone', 'NAME', "the time zone of -weekly, as in Europe/Berlin; default: this computer's"),
  option('reason', 'TEXT', 'why the alerts are silenced'),
  authorOption,
  option('replaces', 'ID', 'a silence that ends when this one is made'),
];

type Action = (context: CommandContext, flags: ParsedFlags) => Promise<void>;

const actions: Readonly<Record<string, Action>> = {
  async add({ connection, out }, flags) {
    wordsOf(flags, 0, 'add takes only flags; put a reason with spaces in quotes');
    const empty = ['topic', 'id', 'task', 'start', 'end'].find((name) => flags.text.get(name) === '');
    // An unset shell variable must not widen the silence.
    if (empty !== undefined) throw badArguments(`-${empty} is empty; give it a value, or leave it out`);
    const [topic, id, task, start, end, replaces] = ['topic', 'id', 'task', 'start', 'end', 'replaces'].map((name) =>
      flags.text.get(name),
    );
    const when = { start, end, for: flags.text.get('for'), weekly: weeklyOf(flags) };
    const about = { reason: requiredFlag(flags, 'reason'), author: authorOf(flags), replaces };
    const json = { match: { topic, id, task, ...tagsOf(flags) }, ...when, ...about };
    const made = objectOf(await connection.json('POST', silencesPath, { json }));
    out(`${textOf(made, 'id')}\n`);
    for (const warning of warningsOf(made)) warn(warning);
  },

  async list({ connection, out }) {
    const answer = objectOf(await connection.json('GET', silencesPath));
    const width = fitted({ gap: 2 });
    const columns = { ID: width, Status: width, Matches: width, When: width, Author: width, Reason: width };
    out(table(columns, objectsOf(answer['silences']).map(rowOf)));
  },

  async end({ connection }, flags) {
    const [id = ''] = wordsOf(flags, 1, 'give the ID of one silence or acknowledgement');
    const before = await connection.list(silencesPath, 'silences', {});
    await connection.json('DELETE', `${silencesPath}/${encodeURIComponent(id)}`, {
      query: { author: authorOf(flags) },
    });
    if (before.some((one) => one['id'] === id && one['status'] === 'ended'))
      warn('nothing was changed, because the silence has already ended');
  },

  async ack(context, flags) {
    const [topic, id] = wordsOf(flags, 2, 'give a topic and the ID of an alert');
    const other = [...flags.texts.keys()].find((name) => !['author', 'reason', 'for'].includes(name));
    if (other !== undefined)
      throw badArguments(`ack takes no -${other}: it covers one alert, from now on. Use silence add instead`);
    await acknowledge(context, [{ topic, id }], flags);
  },
};

export const silence: Command = {
  words: 'add|list|end|ack ...',
  text: 'Holds back the messages of alerts for a time.',
  more: [
    'silence add FLAGS     makes a silence and prints its ID',
    'silence list          lists the silences, with those that ended in the last 30 days',
    'silence end ID        ends a silence or an acknowledgement',
    "silence ack TOPIC ID  stops an alert's repeats until its level changes, and prints an ID",
  ],
  options,
  choices: Object.keys(actions),
  async run(context, [name = '', ...rest]) {
    const action = ownOf(actions, name);
    if (action === undefined) throw badArguments('the first word must be add, list, end or ack');
    await action(context, readFlags(rest));
  },
};

/** Other commands let the last value of a repeated flag win. Here that would drop a part of what was typed. */
function readFlags(args: readonly string[]): ParsedFlags {
  const flags = parseFlags(args, Object.fromEntries(options.map(({ name }) => [name, 'texts'])), { interleaved: true });
  const text = new Map<string, string>();
  for (const [name, [value = '', ...more]] of flags.texts) {
    if (name !== 'tag' && more.length > 0)
      throw badArguments(`-${name} is given more than once; only -tag may be repeated, so add one silence for each`);
    text.set(name, value);
  }
  return { ...flags, text };
}

function wordsOf({ words }: ParsedFlags, count: number, otherwise: string): readonly string[] {
  if (words.length !== count) throw badArguments(otherwise);
  return words;
}

function tagsOf(flags: ParsedFlags): Partial<SilenceView['match']> {
  const read = readTagTerms(flags.texts.get('tag') ?? []);
  if (read.ok) return read.value;
  throw badArguments(`invalid -tag ${JSON.stringify(read.error)}: it must be like host=web-01 or host!=web-01`);
}

function weeklyOf({ text }: ParsedFlags): JsonObject | undefined {
  const given = text.get('weekly');
  if (given === undefined && text.has('zone'))
    throw badArguments(
      '-zone applies only to -weekly; -start and -end have their own offset, as in 2027-01-31T22:00:00+01:00',
    );
  if (given === undefined) return undefined;
  const [, days, from, to] = /^(\S+) +(\S+)-([^\s-]+)$/.exec(given.trim().toLowerCase()) ?? [];
  if (days === undefined)
    throw badArguments(`invalid -weekly ${JSON.stringify(given)}: it must be like 'sat,sun 01:00-03:00'`);
  followSystemZone();
  const zone = text.get('zone') ?? new Intl.DateTimeFormat().resolvedOptions().timeZone;
  return { days: days.split(','), from, to, zone };
}

function rowOf(one: Lenient<SilenceView>): readonly string[] {
  const match = objectOf(one['match']);
  const fields = ['topic', 'id', 'task'].flatMap((name) => (match[name] ? [`${name}:${textOf(match, name)}`] : []));
  const tags = tagTermsOf(match).map((term) => term.join(''));
  const author = personText({ login: textOf(one, 'login'), author: textOf(one, 'author') });
  const matches = [...fields, ...tags].join(' ');
  return [textOf(one, 'id'), textOf(one, 'status'), matches, whenOf(one), author, textOf(one, 'reason')];
}

function whenOf(one: Lenient<SilenceView>): string {
  const weekly = objectOf(one['weekly']);
  const days = weekly['days'];
  if (Array.isArray(days))
    return `${days.join(',')} ${textOf(weekly, 'from')}-${shownEnd(textOf(weekly, 'to'))} ${textOf(weekly, 'zone')}`;
  return `${localDate(textOf(one, 'start'))} to ${localDate(textOf(one, 'ended') || textOf(one, 'end'))}`;
}
