import { recordingsPath } from '../../api/paths.ts';
import { option } from '../../base/commands/command-help.ts';
import { ownOf } from '../../base/values/own-members.ts';
import type { Command } from '../client/context.ts';
import { badArguments, failed } from '../client/failure.ts';
import { parseFlags, requiredFlag, type FlagSpec, type ParsedFlags } from '../client/flags.ts';
import type { JsonObject } from '../client/shape.ts';
import { influxDurationMs, noWaitOption, queryOptions, rangeFlags, rangeOf, rangeOptions, startWork } from './work.ts';

/** For each kind of recording: its own flags, and the request body that they produce. */
const kinds: Readonly<Record<string, { readonly flags: FlagSpec; body(flags: ParsedFlags): JsonObject }>> = {
  stream: {
    flags: { task: 'text', duration: 'text' },
    body: (flags) => ({
      task: requiredFlag(flags, 'task'),
      stop: new Date(Date.now() + influxDurationMs(requiredFlag(flags, 'duration'), 'duration')).toISOString(),
    }),
  },
  batch: {
    flags: { task: 'text', ...rangeFlags },
    body: (flags) => ({ task: requiredFlag(flags, 'task'), ...rangeOf(flags) }),
  },
  query: {
    flags: { query: 'text', type: 'text', cluster: 'text' },
    body: (flags) => ({
      query: requiredFlag(flags, 'query'),
      type: requiredFlag(flags, 'type'),
      cluster: flags.text.get('cluster'),
    }),
  },
};

export const record: Command = {
  words: 'stream|batch|query FLAGS',
  text: 'Records what a task sees, and prints the ID of the recording.',
  more: [
    'record stream -task ID -duration D                    the data that the task gets from now on',
    'record batch  -task ID -start T|-past D [-stop T]     the results of its queries for a time range',
    'record query  -query Q -type stream|batch [-cluster]  the result of one query',
  ],
  options: [
    option('task', 'ID', 'the task whose data is recorded'),
    option('duration', 'DURATION', 'how long to record, as in 5m'),
    ...rangeOptions,
    ...queryOptions,
    option('type', 'stream|batch', 'the type of task that the result is recorded for'),
    option('recording-id', 'ID', 'the ID for the recording'),
    noWaitOption,
  ],
  choices: Object.keys(kinds),
  async run(context, args) {
    const [kind, ...rest] = args;
    if (kind === undefined) throw badArguments('no kind given: it must be stream, batch or query');
    const known = ownOf(kinds, kind);
    if (known === undefined) throw failed(`cannot record ${JSON.stringify(kind)}: it must be stream, batch or query`);
    const flags = parseFlags(rest, { 'no-wait': 'bool', 'recording-id': 'text', ...known.flags });
    await startWork(context, `${recordingsPath}/${kind}`, flags, {
      id: flags.text.get('recording-id'),
      ...known.body(flags),
    });
  },
};
