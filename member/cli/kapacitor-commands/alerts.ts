/** `ack` and `clear`, which do what the keys A and Delete do in the window's Firing screen. */
import { userInfo } from 'node:os';
import { isWorthAcknowledging, outlookText, willSend } from '../../api/group-outlook-text.ts';
import { acknowledgementsPath, basePath, eventPath, firingPath, clusterPath, taskAlertPath } from '../../api/paths.ts';
import type { ClusterBody } from '../../api/routes/cluster.ts';
import type { GroupOutlook } from '../../api/silences.ts';
import { option } from '../../base/commands/command-help.ts';
import { taskOfTopic } from '../../base/rules/script-topic.ts';
import { onOneLine } from '../../base/commands/terminal-text.ts';
import type { Connection } from '../client/connection.ts';
import type { Command, CommandContext } from '../client/context.ts';
import { badArguments, failed, Failure } from '../client/failure.ts';
import { flagsOf, parseFlags, type ParsedFlags } from '../client/flags.ts';
import { objectOf, objectsOf, textOf, type JsonObject, type Lenient } from '../client/shape.ts';
import { warn } from '../client/warn.ts';

export const authorOption = option('author', 'NAME', 'default: your user name');
const ackOptions = [
  option('for', 'DURATION', 'lets it expire after this time, as in 2h or 2d'),
  option('undo', null, 'takes the acknowledgement back'),
  authorOption,
];

export const ack: Command = {
  words: '[flags] TOPIC ID...',
  text: 'Acknowledges alerts: their repeats stop until their level changes.',
  more: [
    'Prints the ID of each acknowledgement, and warns of what their groups will still send.',
    'If one of the alerts is not firing, nothing is changed.',
  ],
  options: ackOptions,
  async run(context, args) {
    const flags = parseFlags(args, flagsOf(ackOptions), { interleaved: true });
    if (flags.bool.has('undo') && flags.text.has('for')) throw badArguments('give either -for or -undo');
    const alerts = await namedAlerts(context.connection, flags);
    if (!flags.bool.has('undo')) return acknowledge(context, alerts, flags);
    for (const alert of alerts) {
      const id = textOf(objectOf(alert['acknowledgement']), 'id');
      if (id === '') warn(`nothing was changed for ${JSON.stringify(alert['id'])}, because it is not acknowledged`);
      else
        await context.connection.json('DELETE', `${acknowledgementsPath}/${id}`, {
          query: { author: authorOf(flags) },
        });
    }
  },
};

const clearOptions = [
  option('task', 'NAME', 'ends only this task’s alert, if other tasks have the same ID'),
  option('reason', 'TEXT', 'continues "it was cleared by hand, because" in the OK, which adds that the fault may last'),
  authorOption,
];

export const clear: Command = {
  words: '[flags] TOPIC ID...',
  text: 'Sets alerts to OK, for example those of a retired host.',
  more: [
    'Handlers that have sent an alert send its OK. If the fault goes on, a running task raises the alert again.',
    'A deadman forgets the host until it sends data again.',
    'If one of the alerts is not firing, nothing is changed. An alert of a handler in a script is cleared on every member.',
  ],
  options: clearOptions,
  async run({ connection }, args) {
    const flags = parseFlags(args, flagsOf(clearOptions), { interleaved: true });
    const alerts = await namedAlerts(connection, flags);
    await clearOn(connection, alerts, flags);
    const local = alerts.filter((alert) => alert['local'] === true);
    if (local.length > 0) await clearOnOthers(connection, local, flags);
  },
};

export async function acknowledge(
  { connection, out }: CommandContext,
  named: readonly JsonObject[],
  flags: ParsedFlags,
): Promise<void> {
  const json = {
    alerts: named.map(({ topic, id }) => ({ topic, id })),
    author: authorOf(flags),
    for: flags.text.get('for'),
  };
  const answer = await connection.json('POST', acknowledgementsPath, { json });
  for (const one of objectsOf(answer['acknowledgements'])) out(`${textOf(one, 'id')}\n`);
  // The member's own answer is trusted to have this shape, so that the command starts without a schema library.
  for (const group of (objectsOf(answer['groups']) as unknown as GroupOutlook[]).filter(willSend))
    warn(onOneLine(outlookText(group) + (isWorthAcknowledging(group) ? ` To stop that, ${howToAck(group)}` : '')));
}

/** Shells quote differently, so a command is offered only if it needs no quotes. */
function howToAck({ topic, id }: GroupOutlook): string {
  const isPlain = [topic, id].every((word) => /^\w[\w:=./-]*$/.test(word));
  return isPlain ? `run: kapacitor ack ${topic} ${id}` : `acknowledge the group itself, in the topic ${topic}.`;
}

export function authorOf(flags: ParsedFlags): string {
  return flags.text.get('author') ?? process.env['USER'] ?? userInfo().username;
}

async function namedAlerts(
  connection: Connection,
  { words: [topic = '', ...ids] }: ParsedFlags,
): Promise<JsonObject[]> {
  if (ids.length === 0) throw badArguments('give a topic and the ID of an alert');

  // If a node's handlers are shared, its alerts are listed under the task's script topic.
  const all = await firingOn(connection);
  const task = taskOfTopic(topic);
  const names = task === undefined ? [topic] : [topic, `script:${task}`];
  const firing = names.flatMap((name) => all.filter((alert) => alert['topic'] === name));

  return [...new Set(ids)].map((id) => {
    const found = firing.find((alert) => alert['id'] === id);
    if (found !== undefined) return found;
    throw failed(
      `no alert ${JSON.stringify(id)} is firing in the topic ${JSON.stringify(topic)}; show-topic lists the IDs`,
    );
  });
}

/** A server without this list would take the request to clear one alert as one to delete the whole topic. */
async function firingOn(connection: Connection): Promise<readonly JsonObject[]> {
  const reply = await connection.call({ method: 'GET', path: basePath + firingPath });
  if (reply.status === 404)
    throw failed('this server is InfluxData’s Kapacitor, or too old to acknowledge or clear an alert');
  return objectsOf(connection.objectIn(reply, `GET ${firingPath}`)['alerts']);
}

async function clearOn(connection: Connection, alerts: readonly JsonObject[], flags: ParsedFlags): Promise<void> {
  for (const alert of alerts) {
    const [topic, id] = [textOf(alert, 'topic'), textOf(alert, 'id')];
    const [reason, task] = [flags.text.get('reason'), flags.text.get('task')];
    const query = { author: authorOf(flags), ...(reason && { reason }) };

    if (task === undefined) await connection.json('DELETE', eventPath(topic, id), { query });
    else await clearTaskOn(connection, { ...query, topic, id, task });
  }
}

async function clearTaskOn(connection: Connection, query: Readonly<Record<string, string>>): Promise<void> {
  const reply = await connection.call({ method: 'DELETE', path: basePath + taskAlertPath, query });
  if (reply.status === 404) throw failed('this server is too old for -task, so nothing was cleared');
  connection.objectIn(reply, `DELETE ${taskAlertPath}`);
}

/** Each member keeps the alerts of its scripts' handlers for itself. */
async function clearOnOthers(connection: Connection, alerts: readonly JsonObject[], flags: ParsedFlags): Promise<void> {
  const cluster: Lenient<ClusterBody> = await connection.json('GET', clusterPath);
  const isNamed = ({ topic, id }: JsonObject): boolean =>
    alerts.some((alert) => alert['topic'] === topic && alert['id'] === id);
  const problems: string[] = [];
  for (const member of objectsOf(cluster['members']).filter(({ id }) => id !== cluster['member-id'])) {
    const address = textOf(member, 'api');
    try {
      const other = connection.at(address);
      await clearOn(other, (await firingOn(other)).filter(isNamed), flags);
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      problems.push(`${address} (${error.message})`);
    }
  }
  if (problems.length > 0)
    throw failed(`cleared here, but not on ${problems.join(' and ')}; repeat the command there with -url`);
}
