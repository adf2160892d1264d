import { basePath, debugVarsPath } from '../../api/paths.ts';
import { errorText } from '../../base/errors/error-text.ts';
import { replaceNamedFile } from '../../io/files/replace-file.ts';
import { bytesIn, storeDamage } from '../../io/store/store-damage.ts';
import { isWholeBolt } from '../../io/store/store-file.ts';
import { refuse } from '../client/connection.ts';
import type { Command } from '../client/context.ts';
import { badArguments, failed } from '../client/failure.ts';
import { fitted, row, table } from '../client/format.ts';
import { numberOf, objectOf, selfOf, textOf, textsOf, type JsonObject } from '../client/shape.ts';
import { warn } from '../client/warn.ts';
import { servicesOf, targetsOf } from './pages.ts';

export const level: Command = {
  words: 'debug|info|error',
  text: 'Sets the log level of the member.',
  choices: ['debug', 'info', 'error'],
  async run(context, args) {
    const [word] = args;
    if (word === undefined) throw badArguments('no level given: it must be debug, info or error');
    await context.connection.json('POST', '/loglevel', { json: { level: word } });
  },
};

export const stats: Command = {
  words: 'general|ingress|unread',
  text: "Prints the member's statistics: general ones, points received, or points that no task reads.",
  choices: ['general', 'ingress', 'unread'],
  async run(context, args) {
    const [kind] = args;
    if (kind === undefined) throw failed('no kind given: it must be general, ingress or unread');
    const vars = await context.connection.json('GET', debugVarsPath);
    if (kind === 'general') context.out(general(vars));
    else if (kind === 'ingress') context.out(ingress(vars));
    else if (kind === 'unread') context.out(unread(vars));
    else warn(`there are no statistics ${JSON.stringify(kind)}: the kind must be general, ingress or unread`);
  },
};

function general(vars: JsonObject): string {
  const line = (label: string, value: string): string => `${label.padEnd(30)}${value}\n`;
  return [
    line('ClusterID:', textOf(vars, 'cluster_id')),
    line('ServerID:', textOf(vars, 'server_id')),
    line('Host:', textOf(vars, 'host')),
    line('Tasks:', String(numberOf(vars, 'num_tasks'))),
    line('Enabled Tasks:', String(numberOf(vars, 'num_enabled_tasks'))),
    line('Subscriptions:', String(numberOf(vars, 'num_subscriptions'))),
    line('Platform:', textOf(vars, 'platform')),
    line('Version:', textOf(vars, 'version')),
  ].join('');
}

function ingress(vars: JsonObject): string {
  const rows = pointCounts(vars, 'ingress', ['database', 'retention_policy', 'measurement'], 'points_received');
  return table({ Database: fitted(), 'Retention Policy': fitted(), Measurement: fitted(), 'Points Received': 0 }, rows);
}

function unread(vars: JsonObject): string {
  const rows = pointCounts(vars, 'unread', ['database', 'retention_policy'], 'points');
  return table({ Database: fitted(), 'Retention Policy': fitted(), 'Points Not Read': 0 }, rows);
}

/** Sorted rows of these tags and one value. An original also counts for its replays, under other task masters. */
function pointCounts(vars: JsonObject, name: string, tags: readonly string[], value: string): readonly string[][] {
  return Object.values(objectOf(vars['kapacitor']))
    .map(objectOf)
    .filter(
      (stat) => textOf(stat, 'name') === name && ['main', ''].includes(textOf(objectOf(stat['tags']), 'task_master')),
    )
    .map((stat) => [
      ...textsOf(objectOf(stat['tags']), ...tags),
      String(numberOf(objectOf(stat['values']), value)).padStart(15),
    ])
    .sort((a, b) => (a.join('\0') < b.join('\0') ? -1 : 1));
}

export const vars: Command = {
  words: '',
  text: 'Prints the debug variables of the member as JSON.',
  async run(context) {
    const reply = await context.connection.call({ method: 'GET', path: basePath + debugVarsPath });
    refuse(reply);
    context.out(reply.body.toString('utf8'));
  },
};

export const backup: Command = {
  words: 'FILE',
  text: "Writes a consistent copy of the member's store to a file. An old file stays unless the new one is whole.",
  async run(context, args) {
    const [path] = args;
    if (path === undefined) throw failed('no file given');
    const reply = await context.connection.call({ method: 'GET', path: '/kapacitor/v1/storage/backup' });
    refuse(reply);
    const announced = Number(reply.headers['content-length'] ?? reply.body.length);
    if (reply.body.length !== announced)
      throw failed(`the backup was interrupted after ${reply.body.length} of ${announced} bytes`);
    // An original Kapacitor sends a BoltDB file.
    const damage = isWholeBolt(reply.body) ? undefined : storeDamage(bytesIn(reply.body));
    if (damage !== undefined) throw failed(`the backup is damaged: ${damage}. Nothing was written to ${path}`);
    try {
      // A backup contains the cluster's key, so only the file's owner may read it.
      // If no temporary file can be made beside it, or given its owner, the old backup is overwritten in place. A crash
      // at that moment can spoil it.
      await replaceNamedFile(path, reply.body, 0o600);
    } catch (error) {
      throw failed(`cannot write ${path}: ${errorText(error)}`);
    }
  },
};

export const serviceTests: Command = {
  words: 'NAME...',
  text: 'Tests services with their default options; names may be patterns.',
  async run(context, args) {
    if (args.length === 0) throw failed('no service given');
    const widths = [20, 10];
    context.out(row(['Service', 'Success', 'Message'], widths));
    for (const service of await targetsOf('service', args, (one) => servicesOf(context, one))) {
      const result = await context.connection.json('POST', selfOf(service), { json: {} });
      context.out(
        row([textOf(service, 'name'), String(result['success'] === true), textOf(result, 'message')], widths),
      );
    }
  },
};
