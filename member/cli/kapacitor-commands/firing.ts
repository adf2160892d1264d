/** `firing`, which lists what the window's Firing screen shows. */
import {
  filterFiring,
  mergeFiring,
  mergeRecoveries,
  recoveriesText,
  searchTexts,
  stateFilters,
  stateText,
  type Firing,
} from '../../api/firing-account.ts';
import type { FiringAlert, RefusedRecoveries } from '../../api/firing.ts';
import { basePath, firingPath, clusterPath } from '../../api/paths.ts';
import type { ClusterBody } from '../../api/routes/cluster.ts';
import { option } from '../../base/commands/command-help.ts';
import { lengthText } from '../../base/time/duration.ts';
import { onOneLine } from '../../base/commands/terminal-text.ts';
import type { Connection } from '../client/connection.ts';
import type { Command } from '../client/context.ts';
import { badArguments, failed, Failure } from '../client/failure.ts';
import { flagsOf, parseFlags } from '../client/flags.ts';
import { fitted, localDate, table } from '../client/format.ts';
import { objectsOf, textOf, type Lenient } from '../client/shape.ts';
import { warn } from '../client/warn.ts';

const levels = ['CRITICAL', 'WARNING', 'INFO'] as const;
const states = Object.keys(stateFilters) as readonly (keyof typeof stateFilters)[];
/** A frozen member must not keep the others' alerts from being listed. */
const otherMemberMs = 5_000;

const options = [
  option('level', 'LEVEL', `only this level: ${levels.join(', ')}`),
  option('state', 'WORD', `only alerts that are ${states.join(', ')}`),
  option('json', null, 'prints JSON, with the tags and the level on each member'),
];

export const firing: Command = {
  words: '[flags] [WORD]...',
  text: 'Lists the alerts that are not OK, worst first, and whether they were delivered.',
  more: [
    'It asks every member of the cluster. Each word must occur in the ID, message, topic or task, or in a tag, as in host=web-01.',
  ],
  options,
  async run({ connection, out }, args) {
    const flags = parseFlags(args, flagsOf(options), { interleaved: true });
    const filter = {
      level: oneOf('level', levels, flags.text.get('level')),
      state: oneOf('state', states, flags.text.get('state')),
      text: flags.words.join(' '),
    };
    const { lists, unread } = await readMembers(connection);
    const all = mergeFiring(lists);
    const alerts = filterFiring(
      searchTexts(all, (task) => task),
      filter,
    );
    const recoveries = mergeRecoveries(lists);
    const json = { 'not-asked': unread, ...(recoveries.length > 0 && { 'refused-recoveries': recoveries }) };
    if (flags.bool.has('json')) out(`${JSON.stringify({ alerts: alerts.map(jsonOf), ...json }, null, 2)}\n`);
    else if (alerts.length > 0) out(tableOf(alerts, Date.now()));
    else if (all.length > 0) out(`Nothing matches. Other alerts that are firing: ${all.length}.\n`);
    else out(unread.length === 0 ? 'Nothing is firing.\n' : 'It is unknown whether anything is firing.\n');
    for (const one of flags.bool.has('json') ? [] : recoveries)
      out(`\n${onOneLine(recoveriesText(one))} To send that now, use send-again -refused.\n`);
    for (const { member, reason } of unread) warn(`what only the member ${member} knows is missing: ${reason}`);
  },
};

function oneOf<Word extends string>(flag: string, words: readonly Word[], given: string | undefined): Word | null {
  const found = words.find((word) => word.toLowerCase() === given?.toLowerCase());
  if (given !== undefined && found === undefined)
    throw badArguments(`-${flag} must be one of ${words.join(', ')}, not ${JSON.stringify(given)}`);
  return found ?? null;
}

/** Each member keeps the alerts of its scripts' handlers for itself, and knows best how its own sends have fared. */
async function readMembers(connection: Connection) {
  const own = await listOf(connection);
  const cluster: Lenient<ClusterBody> = await connection.json('GET', clusterPath);
  const members = objectsOf(cluster['members']).filter(({ status }) => status !== 'dead' && status !== 'left');
  const [self] = members.filter(({ id }) => id === cluster['member-id']).map((member) => textOf(member, 'api'));
  const others = members.map((member) => textOf(member, 'api')).filter((address) => address !== self);
  const answers = await Promise.allSettled(others.map((address) => listOf(connection.at(address), otherMemberMs)));
  const lists = new Map([[self ?? '', own]]);
  const unread: { readonly member: string; readonly reason: string }[] = [];
  for (const [index, answer] of answers.entries()) {
    const member = others[index] ?? '';
    if (answer.status === 'fulfilled') lists.set(member, answer.value);
    else if (answer.reason instanceof Failure) unread.push({ member, reason: answer.reason.message });
    else throw answer.reason;
  }
  return { lists, unread };
}

async function listOf(
  connection: Connection,
  timeoutMs?: number,
): Promise<{ readonly alerts: readonly FiringAlert[]; readonly recoveries: readonly RefusedRecoveries[] }> {
  const reply = await connection.call({ method: 'GET', path: basePath + firingPath, timeoutMs });
  if (reply.status === 404)
    throw failed(
      'this server is InfluxData’s Kapacitor, or too old to list what is firing; use list topics and show-topic',
    );
  const answer = connection.objectIn(reply, `GET ${firingPath}`);
  // The member's own answer is trusted to have this shape, so that the command starts without a schema library.
  return {
    alerts: objectsOf(answer['alerts']) as unknown as FiringAlert[],
    recoveries: objectsOf(answer['refused-recoveries']) as unknown as RefusedRecoveries[],
  };
}

function jsonOf({ key: _key, sinceMs: _sinceMs, ...alert }: Firing): object {
  return alert;
}

function tableOf(alerts: readonly Firing[], nowMs: number): string {
  const age = (time: string): string => lengthText(Math.max(0, nowMs - Date.parse(time)));
  const rows = alerts.map((alert) => {
    const { level, since, topic, id, message } = alert;
    return [level, age(since), topic, id, stateText(alert, { minute: localDate, age }), message].map(onOneLine);
  });
  const width = fitted({ gap: 2 });
  const errors = alerts.flatMap(({ topic, failure }) =>
    failure === undefined ? [] : onOneLine(`${failure.handler} of topic ${topic}: ${failure.error}`),
  );
  return [
    table({ Level: width, For: width, Topic: width, ID: width, State: width, Message: 0 }, rows),
    ...(errors.length > 0 ? ['\n'] : []),
    ...Array.from(new Set(errors), (error) => `${error}\n`),
  ].join('');
}
