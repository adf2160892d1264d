import { clusterPath, membersPath } from '../api/paths.ts';
import type { ClusterBody } from '../api/routes/cluster.ts';
import { option } from '../base/commands/command-help.ts';
import type { Command, CommandContext } from './client/context.ts';
import { badArguments } from './client/failure.ts';
import { flagsOf, parseFlags } from './client/flags.ts';
import { fitted, table } from './client/format.ts';
import { labAddress, labNames } from './client/lab-terminal.ts';
import { numberOf, objectsOf, textOf, textsOf, type JsonObject, type Lenient } from './client/shape.ts';
import { warn } from './client/warn.ts';

const options = [option('releases', null, 'member list: adds a column with the release that each member runs')];

export const memberCommand: Command = {
  words: 'list | add RPC-ADDRESS | remove MEMBER-ID',
  text: 'Lists, adds and removes members of the cluster.',
  more: [
    'member list                 State, cluster ID, local member ID and every member as the called member sees them.',
    "member add RPC-ADDRESS      Adds the member at that RPC address (host:9091) to the called member's cluster.",
    'member remove MEMBER-ID     Removes it; it becomes uninitialized, with a new cluster ID, and keeps its tasks. ' +
      'Before it goes, it sends the alerts it has queued, for up to 10 s.',
  ],
  options,
  choices: ['list', 'add', 'remove'],
  async run(context, args) {
    const flags = parseFlags(args, flagsOf(options), { interleaved: true });
    const [subcommand, operand, ...surplus] = flags.words;
    if (surplus.length > 0) throw badArguments(`too many arguments: ${surplus.join(' ')}`);
    switch (subcommand) {
      case 'list':
        if (operand !== undefined) throw badArguments('member list takes no argument');
        context.out(
          memberList(await context.connection.json('GET', clusterPath), {
            hasReleases: flags.bool.has('releases'),
            width: process.stdout.columns || Infinity,
            // A program that reads the list gets only the vendor's columns.
            names: process.stdout.isTTY ? labNames(process.env) : new Map(),
          }),
        );
        return;
      case 'add':
        if (operand === undefined)
          throw badArguments('member add needs the RPC address of the member to add, such as host:9091');
        await add(context, operand);
        return;
      case 'remove':
        if (operand === undefined) throw badArguments('member remove needs the ID of the member to remove');
        await remove(context, operand);
        return;
      default:
        throw badArguments(`unknown subcommand ${JSON.stringify(subcommand ?? '')}: it must be list, add or remove`);
    }
  },
};

async function add(context: CommandContext, rpc: string): Promise<void> {
  const json = { rpc: labAddress(rpc, process.env, context.connection.address) };
  const answer = await context.connection.json('POST', membersPath, { json });
  if (answer['was-already-there'] === true) warn(`nothing was changed, because ${rpc} is already a member`);
  const setAside = answer['handlers-set-aside'];
  if (Array.isArray(setAside))
    warn(
      `the cluster already has handlers with these IDs, or has deleted them, so those of ${rpc} are not used: ${setAside.join(', ')}`,
    );
}

async function remove(context: CommandContext, id: string): Promise<void> {
  const answer = await context.connection.json('DELETE', `${membersPath}/${encodeURIComponent(id)}`);
  context.out(removedText(id, numberOf(answer, 'undelivered'), answer['was-told'] !== false));
  const from = answer['history-complete-from'];
  if (typeof from === 'string') warn(`the history of the other members is complete only from ${from}`);
}

/**
 * `undelivered` is the number of alerts that the removed member did not manage to send in time. `wasTold` means that
 * the member responded and deleted the cluster's keys.
 */
export function removedText(id: string, undelivered: number, wasTold: boolean): string {
  const keys = wasTold
    ? "If you don't trust its host, replace the keys that it knew: kapacitorctl key rotate.\n"
    : 'It did not answer, so it still has the keys of the cluster. Replace them: kapacitorctl key rotate.\n';
  const subscription =
    `Removed ${id}. Its InfluxDB subscription stays, and InfluxDB keeps sending to it, until you drop the ` +
    `subscription there: SHOW SUBSCRIPTIONS, then DROP SUBSCRIPTION. A new member at the same address drops it itself.\n${keys}`;
  if (undelivered === 0) return subscription;
  const alerts = undelivered === 1 ? '1 alert was' : `${undelivered} alerts were`;
  return (
    `${subscription}${alerts} still queued there after 10 s. Other owners of their topics send those that they ` +
    'have received; the others are lost.\n'
  );
}

/** The gaps match Kapacitor Enterprise's layout (commands.md#naming-a-cluster). */
const columns = {
  'Member ID': fitted({ gap: 4 }),
  'Gossip Address': fitted({ gap: 3 }),
  'RPC Address': fitted({ gap: 3 }),
  'API Address': fitted({ gap: 3 }),
  Roles: fitted(),
};

interface ListLayout {
  readonly hasReleases?: boolean;
  readonly width?: number;
  /** Members' names by their RPC address, for a last column. */
  readonly names?: ReadonlyMap<string, string>;
}

/** In a terminal with too few columns for the table, each member gets several lines. */
export function memberList(
  view: Lenient<ClusterBody>,
  { hasReleases = false, width = Infinity, names }: ListLayout = {},
): string {
  const members = objectsOf(view['members']);
  const nameOf = (member: JsonObject): string => names?.get(textOf(member, 'rpc')) ?? '';
  const hasNames = members.some((member) => nameOf(member) !== '');
  const rows = members.map((member) => [
    ...textsOf(member, 'id', 'gossip', 'rpc', 'api'),
    Array.isArray(member['roles']) ? member['roles'].join(',') : '',
    textOf(member, 'status'),
    ...(hasReleases ? [textOf(member, 'release') || 'unknown'] : []),
    ...(hasNames ? [nameOf(member)] : []),
  ]);
  const last = ['Status', ...(hasReleases ? ['Release'] : []), ...(hasNames ? ['Name'] : [])];
  const lastColumns = Object.fromEntries(last.map((title) => [title, title === last.at(-1) ? 0 : fitted()]));
  const wide = table({ ...columns, ...lastColumns }, rows);
  return [
    `State: ${textOf(view, 'state')}\n`,
    `Cluster ID: ${textOf(view, 'cluster-id')}\n`,
    `Local Member ID: ${textOf(view, 'member-id')}\n`,
    wide.split('\n').every(({ length }) => length <= width) ? wide : rows.map((row) => stacked(row, width)).join(''),
  ].join('');
}

function stacked([id, gossip, rpc, api, ...rest]: readonly string[], width: number): string {
  const addresses = [`  Gossip ${gossip}`, `  RPC ${rpc}`, `  API ${api}`];
  const head = [id, ...rest].join(' ');
  return `${head.length <= width ? head : `${id}\n  ${rest.join(' ')}`}\n${addresses.join(addresses.join('').length <= width ? '' : '\n')}\n`;
}
