import { basePath, previewPath, taskPath } from '../../api/paths.ts';
import { logRisk } from '../../api/relay.ts';
import type { Command, CommandContext } from '../client/context.ts';
import { failed } from '../client/failure.ts';
import { warn } from '../client/warn.ts';

/** Streams the member's log to standard output until interrupted. */
async function follow(context: CommandContext, filters: readonly string[], task: string | null): Promise<void> {
  const query: Record<string, string> = task === null ? {} : { task };
  for (const filter of filters) {
    const at = filter.indexOf('=');
    if (at <= 0 || filter.includes('=', at + 1))
      throw failed(`invalid filter ${JSON.stringify(filter)}: it must be key=value`);
    query[filter.slice(0, at)] = filter.slice(at + 1);
  }
  // The app ends the stream before the computer sleeps, but Windows doesn't always tell it in time.
  if (await context.connection.isRelayedToOriginal()) warn(logRisk);
  const response = await context.connection.open(
    { method: 'GET', path: `${previewPath}/logs`, query },
    context.interrupted,
  );
  if (response.statusCode !== 200) throw failed((await context.connection.replyOf(response)).body.toString().trim());

  try {
    // The stream decodes the text, because a character may be split between two chunks.
    for await (const text of response.setEncoding('utf8')) context.out(text);
  } catch (error) {
    if (!context.interrupted.aborted) throw error;
  }
}

export const watch: Command = {
  words: 'TASK [KEY=VALUE]...',
  text: 'Follows the log of a task. Shows only lines that match every key=value.',
  async run(context, args) {
    const [task, ...filters] = args;
    if (task === undefined) throw failed('no task ID given');
    const { status } = await context.connection.call({
      method: 'GET',
      path: basePath + taskPath(task),
    });
    if (status === 404) warn(`there is no task ${JSON.stringify(task)}, so nothing is shown until it is defined`);
    await follow(context, filters, task);
  },
};

export const logs: Command = {
  words: '[KEY=VALUE]...',
  text: 'Follows the log of the member. lvl=info+ shows that level and above.',
  run: (context, args) => follow(context, args, null),
};
