/**
 * The command palette's entries for tasks. The host's state doesn't include tasks, so they are fetched from the members
 * when the palette opens.
 */
import { FileCode2, FolderOpen, Pause, Play, Plus, RotateCw, Trash2, type LucideIcon } from 'lucide-react';
import { useMemo } from 'react';
import { useTaskActions, type TaskActions } from '../../features/tasks/life/use-task-actions.ts';
import { taskRows, type TaskRow } from '../../features/tasks/task-rows.ts';
import { useCatalogs } from '../../shared/api/catalog.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { presentHost, useCanChange, useIsPast, useLab } from '../../shared/app/lab-context.tsx';
import { openTask, useSession } from '../../shared/app/session.ts';
import { chooseFolder } from '../../shared/project/use-project.ts';
import { openNewRule } from '../../shared/rules/new-task.ts';
import { factsOf } from '../../shared/tasks/task-facts.ts';
import { kapacitorCommand } from '../../state/selectors/commands.ts';
import { counted } from '../../state/selectors/words.ts';
import type { PaletteEntry } from './palette-entries.ts';

/**
 * The polling interval is deliberately long, so that tasks are effectively fetched once. Otherwise a refresh could move
 * the palette's rows just as the user is about to click one.
 */

const newTask: PaletteEntry = {
  id: 'tasks.new',
  group: 'Tasks',
  icon: Plus,
  title: 'New rule',
  run: openNewRule,
};

const openFolder: PaletteEntry = {
  id: 'tasks.folder',
  group: 'Tasks',
  icon: FolderOpen,
  title: 'Open folder',
  run: () => chooseFolder('open'),
};

export function useTaskEntries(): readonly PaletteEntry[] {
  const host = presentHost(useLab().feed.store.getState());
  const [answering, canChange, isPast, actions] = [useAnswering(), useCanChange(), useIsPast(), useTaskActions()];
  const hasTasks = !useSession((state) => state.isListShown) && !isPast && host.lab.status === 'running';
  const lives = useCatalogs(hasTasks ? answering : []);
  const rows = useMemo(() => taskRows(new Map([...lives].map(([name, { tasks }]) => [name, tasks]))), [lives]);
  const commandFor = ({ id, holders }: TaskRow): Command => {
    const member = host.members.find(({ name }) => name === holders[0]);
    return (...words) => kapacitorCommand(member, ...words, id);
  };
  const shown = rows.map((row): PaletteEntry => ({
    id: `task.show.${row.id}`,
    group: 'Tasks',
    icon: FileCode2,
    title: factsOf(row.model).name,
    detail: `${row.model.type} task, ${row.model.status}${factsOf(row.model).name === row.id ? '' : `, ${row.id}`}`,
    command: commandFor(row)('show'),
    run: () => openTask(row.id),
  }));
  if (!hasTasks || !canChange) return shown;
  // Offer no actions until all members have responded. Otherwise an action could skip a member that has the task.
  const known = lives.size < answering.length ? [] : rows;
  return [
    newTask,
    ...(host.connection === null ? [openFolder] : []),
    ...shown,
    ...known.flatMap((row) => actionEntries(row, actions, commandFor(row))),
  ];
}

/** Builds a `kapacitor` command that ends with the task's ID. */
type Command = (...words: readonly string[]) => string;

function actionEntries(row: TaskRow, actions: TaskActions, command: Command): readonly PaletteEntry[] {
  const { id, holders, enabledOn } = row;
  const entry = (verb: string, icon: LucideIcon, line: string, run: TaskActions['enable']): PaletteEntry => ({
    id: `task.${verb}.${id}`,
    group: 'Tasks',
    icon,
    title: `${verb} ${factsOf(row.model).name}`,
    detail: `enabled on ${enabledOn.length} of ${counted(holders.length, 'member')}`,
    command: line,
    run: () => void run(row),
  });
  return [
    ...(enabledOn.length < holders.length ? [entry('Enable', Play, command('enable'), actions.enable)] : []),
    ...(enabledOn.length > 0
      ? [
          entry('Disable', Pause, command('disable'), actions.disable),
          entry('Reload', RotateCw, command('reload'), actions.reload),
        ]
      : []),
    entry('Delete', Trash2, command('delete', 'tasks'), actions.remove),
  ];
}
