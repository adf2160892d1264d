import type { Command } from '../client/context.ts';
import { badArguments } from '../client/failure.ts';
import { selfOf } from '../client/shape.ts';
import { warn } from '../client/warn.ts';
import { allOf } from './pages.ts';

/**
 * Builds the `enable`, `disable` or `reload` command, which accepts patterns and sends one PATCH per task. A pattern
 * that matches nothing is only a warning, so that scripts written for Kapacitor 1.5.4 go on.
 */
function statusCommand(statuses: readonly ('enabled' | 'disabled')[], text: string): Command {
  return {
    words: 'PATTERN...',
    text,
    async run(context, args) {
      if (args.length === 0) throw badArguments('no task ID or pattern given');
      const tasks: string[] = [];
      for (const pattern of args) {
        const found = await allOf(context, 'tasks', [pattern]);
        if (found.length === 0) warn(`no task matches ${JSON.stringify(pattern)}`);
        for (const task of found) tasks.push(selfOf(task));
      }
      for (const status of statuses) {
        for (const task of tasks) await context.connection.json('PATCH', task, { json: { status } });
      }
    },
  };
}

export const enable = statusCommand(['enabled'], 'Starts every task whose ID matches one of the patterns.');
export const disable = statusCommand(['disabled'], 'Stops every task whose ID matches one of the patterns.');
export const reload = statusCommand(
  ['disabled', 'enabled'],
  'Stops, then starts every task whose ID matches one of the patterns.',
);
