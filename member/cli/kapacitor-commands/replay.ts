import type { Command, CommandContext } from '../client/context.ts';
import { badArguments, failed } from '../client/failure.ts';
import { parseFlags, requiredFlag, type ParsedFlags } from '../client/flags.ts';
import type { JsonObject } from '../client/shape.ts';
import { rangeFlags, rangeOf, startWork } from './work.ts';

const shared = {
  'real-clock': 'bool',
  'rec-time': 'bool',
  'no-wait': 'bool',
  'replay-id': 'text',
  task: 'text',
} as const;

export const replay: Command = {
  usage: 'replay -recording ID -task ID [-real-clock] [-rec-time] [-no-wait] [-replay-id ID]',
  help: [
    'Plays a recording into a private copy of a task, and prints the ID of the replay.',
    '',
    '  -real-clock   replay at the recorded pace (default: as fast as possible)',
    '  -rec-time     keep the recorded times (default: shift them so that the first point is now)',
  ].join('\n'),
  async run(context, args) {
    const flags = parseFlags(args, { ...shared, recording: 'text' });
    await startWork(context, '/replays', flags, { ...common(flags), recording: requiredFlag(flags, 'recording') });
  },
};

export const replayLive: Command = {
  usage: 'replay-live batch|query FLAGS',
  help: [
    'Plays data straight from InfluxDB into a private copy of a task, without a recording.',
    '',
    "  replay-live batch -task ID -start T|-past D [-stop T]   the task's queries for a time range",
    '  replay-live query -task ID -query Q [-cluster NAME]     the result of one query',
  ].join('\n'),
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
  await startWork(context, '/replays/batch', flags, { ...common(flags), ...rangeOf(flags) });
}

async function query(context: CommandContext, args: readonly string[]): Promise<void> {
  const flags = parseFlags(args, { ...shared, query: 'text', cluster: 'text' });
  const body = { ...common(flags), query: requiredFlag(flags, 'query'), cluster: flags.text.get('cluster') };
  await startWork(context, '/replays/query', flags, body);
}

function common(flags: ParsedFlags): JsonObject {
  return {
    id: flags.text.get('replay-id'),
    task: requiredFlag(flags, 'task'),
    'recording-time': flags.bool.has('rec-time'),
    clock: flags.bool.has('real-clock') ? 'real' : 'fast',
  };
}
