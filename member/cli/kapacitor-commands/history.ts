/** `history`, which prints what became of alerts, and `send-again`. */
import { tagTermsOf } from '../../alerts/matchers/tag-terms.ts';
import { actText, lastedText, remarksOn, resultText } from '../../api/history-text.ts';
import type { HistoryAct, HistoryChange, HistoryPage, SentAgain } from '../../api/history.ts';
import { basePath, historyPath, sendAgainPath } from '../../api/paths.ts';
import { option } from '../../base/commands/command-help.ts';
import { historyOutcomes } from '../../base/alerts/history-words.ts';
import { onOneLine } from '../../base/commands/terminal-text.ts';
import type { Command } from '../client/context.ts';
import { badArguments, failed } from '../client/failure.ts';
import { flagsOf, parseFlags } from '../client/flags.ts';
import { localSecond } from '../client/format.ts';
import { warn } from '../client/warn.ts';
import { authorOf, authorOption } from './alerts.ts';

/** `summary` has these too. */
export const alertFilters = [
  option('since', 'TIME', 'a time in RFC 3339, or how long ago, as in 12h or 2d'),
  option('until', 'TIME', 'the same, for the end'),
  option('topic', 'PATTERN', 'the topic of the alerts; * stands for any text'),
  option('id', 'PATTERN', 'the ID of the alerts'),
  option('task', 'PATTERN', 'the task that raises the alerts, by its ID or its exact name'),
  option('tag', 'NAME=PATTERN', 'a tag of the alerts; may be repeated, as for a silence'),
];
const filters = [
  ...alertFilters,
  option('outcome', 'WORD', `what a handler did: ${historyOutcomes.join(', ')}`),
  option('before', 'PLACE', 'where the previous page has ended'),
];

export const history: Command = {
  words: '[flags]',
  text: 'Lists changes of level, and what each handler did with them.',
  more: [
    'It also lists who silenced, acknowledged or cleared. The newest entry comes first, and a page has 100.',
    'Any member answers for the whole cluster, for the last 30 days.',
  ],
  options: [...filters, option('json', null, "prints the member's answer as it is")],
  async run({ connection, out }, args) {
    const { query, bool } = readFilters('history', args, filters, ['json']);
    const reply = await connection.call({ method: 'GET', path: basePath + historyPath, query });
    if (reply.status === 404) throw failed('this server keeps no history; members of Kapacitor Lab do');
    // The member's own answer is trusted to have this shape, so that the command starts without a schema library.
    const page = connection.objectIn(reply, `GET ${historyPath}`) as unknown as HistoryPage;
    out(bool.has('json') ? `${JSON.stringify(page, null, 2)}\n` : pageText(page));
    for (const warning of page.warnings ?? []) warn(warning);
    if (page['complete-from'] !== undefined)
      warn(
        `the history is complete only from ${page['complete-from']}, because the members that had the rest are gone`,
      );
    for (const { member, reason } of page['not-asked'])
      warn(`what only the member ${page.members[member] ?? member} knows is missing, because ${reason}`);
  },
};

const sendAgainOptions = [
  option(
    'refused',
    null,
    'takes no ID, and sends all that the handler has refused or given up on, and that still holds',
  ),
  authorOption,
];

export const sendAgain: Command = {
  words: '[flags] TOPIC [ID] HANDLER',
  text: "Gives one handler an alert's current level again.",
  more: [
    'Members do that by themselves after most refusals. Use it after other failures, or to send it at once. The history then shows what the handler did.',
  ],
  options: sendAgainOptions,
  async run({ connection, out }, args) {
    const flags = parseFlags(args, flagsOf(sendAgainOptions), { interleaved: true });
    const [topic, id, handler] = flags.words;
    const author = authorOf(flags);
    if (!flags.bool.has('refused')) {
      if (flags.words.length !== 3) throw badArguments('give a topic, the ID of an alert and the ID of a handler');
      await connection.json('POST', sendAgainPath, { json: { topic, id, handler, author } });
      return out('Queued. The command history, with -id, shows whether the receiver accepts it.\n');
    }
    if (flags.words.length !== 2) throw badArguments('with -refused, give a topic and the ID of a handler');
    const json = { topic, handler: flags.words[1], refused: true, author };
    const sent = (await connection.json('POST', sendAgainPath, { json })) as unknown as SentAgain;
    for (const one of sent.queued) out(`${one.level.padEnd(8)}  ${one.id.replaceAll(/\s/g, ' ')}\n`);
    if (sent.queued.length > 0)
      out(`Queued ${sent.queued.length}. The command history shows whether the receiver accepts them.\n`);
    else if (sent.skipped.length === 0)
      out('Nothing to send: the history has no refusal by this handler that still holds.\n');
    for (const one of sent.skipped) warn(`${JSON.stringify(one.id)} was not queued, because ${one.reason}`);
    for (const { member, reason } of sent['not-asked'])
      warn(`what only the member ${member} knows is missing, because ${reason}`);
  },
};

/** The member checks the values, and refuses one that is given twice. */
export function readFilters(
  command: string,
  args: readonly string[],
  known: readonly { readonly name: string }[],
  switches: readonly string[],
) {
  const kinds = [
    ...known.map(({ name }) => [name, 'texts'] as const),
    ...switches.map((name) => [name, 'bool'] as const),
  ];
  const { words, texts, bool } = parseFlags(args, Object.fromEntries(kinds), { interleaved: true });
  if (words.length > 0) throw badArguments(`${command} takes only flags, as in -tag host=web-01`);
  const query = Object.fromEntries(texts);
  const empty = Object.entries(query).find(([, values]) => values.includes(''));
  // An unset shell variable must not widen the search.
  if (empty !== undefined) throw badArguments(`-${empty[0]} is empty; give it a value, or leave it out`);
  return { query, bool };
}

function pageText({ entries, members, next, oldest }: HistoryPage): string {
  const lines = entries.flatMap((entry) => (entry.kind === 'change' ? changeLines(entry, members) : [actLine(entry)]));
  if (entries.length === 0)
    lines.push(
      oldest === null ? 'The history is empty.' : `Nothing matches. The history begins on ${localSecond(oldest)}.`,
    );
  if (next !== null) lines.push(`There is more. For the next page, add: -before ${next}`);
  return lines.map((line) => `${onOneLine(line).trimEnd()}\n`).join('');
}

function changeLines(change: HistoryChange, members: HistoryPage['members']): readonly string[] {
  const { time, level, topic, id, message, handlers } = change;
  const width = Math.max(0, ...handlers.map(({ handler }) => handler.length));
  const results = handlers.map((result) => {
    const isTry = ['accepted', 'refused', 'given-up'].includes(result.outcome);
    const when = isTry ? ` (${localSecond(result.time)}, through ${members[result.member] ?? result.member})` : '';
    return `${result.handler.padEnd(width)}  ${resultText(result)}${when}`;
  });
  const lasted = lastedText(change);
  const head = `${localSecond(time)}  ${level.padEnd(8)}  ${topic}  ${id}  ${message}${lasted && `  (${lasted})`}`;
  return [head, ...[...results, ...remarksOn(change)].map((line) => `    ${line}`)];
}

function actLine(act: HistoryAct): string {
  const { kind, time, topic, id, reason } = act;
  if (kind !== 'silenced' && kind !== 'silence-ended') return `${localSecond(time)}  ${actText(act)}: ${topic}  ${id}`;
  const fields = (['topic', 'id', 'task'] as const).flatMap((name) => (act[name] ? [`${name}:${act[name]}`] : []));
  const matches = [...fields, ...tagTermsOf(act).map((term) => term.join(''))].join(' ');
  return `${localSecond(time)}  ${actText(act)} for ${matches}: ${reason}`;
}
