import { replaysPath } from '../../api/paths.ts';
import { option } from '../../base/commands/command-help.ts';
import type { Command, CommandContext } from '../client/context.ts';
import { badArguments, failed } from '../client/failure.ts';
import { flagsOf, parseFlags, requiredFlag, type ParsedFlags } from '../client/flags.ts';
import type { JsonObject } from '../client/shape.ts';
import { noWaitOption, queryOptions, rangeFlags, rangeOf, rangeOptions, startWork } from './work.ts';

const sharedOptions = [
  option('task', 'ID', 'the task to play the data into'),
  option('real-clock', null, 'replay at the recorded pace (default: as fast as possible)'),
  option('rec-time', null, 'keep the recorded times (default: shift them so that the first point is now)'),
  option('replay-id', 'ID', 'the ID for the replay'),
  noWaitOption,
];
const shared = flagsOf(sharedOptions);
const replayOptions = [option('recording', 'ID', 'the recording to play'), ...sharedOptions];

export const replay: Command = {
  words: '-recording ID -task ID [flags]',
  text: 'Plays a recording into a private copy of a task, and prints the ID of the replay.',
  options: replayOptions,
  async run(context, args) {
    const flags = parseFlags(args, flagsOf(replayOptions));
    await startWork(context, replaysPath, flags, { ...common(flags), recording: requiredFlag(flags, 'recording') });
  },
};

export const replayLive: Command = {
  words: 'batch|query FLAGS',
  text: 'Plays data straight from InfluxDB into a private copy of a task, without a recording.',
  more: [
    "replay-live batch -task ID -start T|-past D [-stop T]   the task's queries for a time range",
    'replay-live query -task ID -query Q [-cluster NAME]     the result of one query',
    'The copy sends real alerts, and its influxDBOut writes. To fill a gap in a roll-up, add -rec-time.',
  ],
  options: [...sharedOptions, ...rangeOptions, ...queryOptions],
  choices: ['batch', 'query'],
  async run(context, args) {
    const [kind, ...rest] = args;
    if (kind === undefined) throw badArguments('no kind given: it must be batch or query');
    if (kind === 'batch') return batch(context, rest);
    if (kind === 'query') return query(context, rest);
    throw failed(`cannot replay ${JSON.stringify(kind)} live: it must be batch or query`);
  },
};

async function batch(context: CommandContext, args: readonly string[]): Promise<void> {
  const flags = parseFlags(args, { ...shared, ...rangeFlags });
  await startWork(context, `${replaysPath}/batch`, flags, { ...common(flags), ...rangeOf(flags) });
}

async function query(context: CommandContext, args: readonly string[]): Promise<void> {
  const flags = parseFlags(args, { ...shared, ...flagsOf(queryOptions) });
  const body = { ...common(flags), query: requiredFlag(flags, 'query'), cluster: flags.text.get('cluster') };
  await startWork(context, `${replaysPath}/query`, flags, body);
}

function common(flags: ParsedFlags): JsonObject {
  return {
    id: flags.text.get('replay-id'),
    task: requiredFlag(flags, 'task'),
    'recording-time': flags.bool.has('rec-time'),
    clock: flags.bool.has('real-clock') ? 'real' : 'fast',
  };
}
