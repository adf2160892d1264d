/**
 * The command palette's entries for tasks. The host's state doesn't include tasks, so they are fetched from the members
 * when the palette opens.
 */
import { CircleDot, FileCode2, FolderOpen, Pause, Play, Plus, RotateCw, Trash2, type LucideIcon } from 'lucide-react';
import { useMemo } from 'react';
import { useTaskActions, type TaskActions } from '../../features/tasks/change-rule/use-task-actions.ts';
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
import type { PaletteEntry } from './palette-entry.ts';
import { openRecordings } from './palette-recordings.tsx';

/** Builds a `kapacitor` command from these words and one task's ID, addressed to a member that has the task. */
type TaskCommand = (...words: readonly string[]) => string;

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
  const answering = useAnswering();
  const canChange = useCanChange();
  const isPast = useIsPast();
  const isOnHome = useSession((state) => state.isListShown);
  const openedTask = useSession((state) => state.task);
  const actions = useTaskActions();

  const canListTasks = !isOnHome && !isPast && host.lab.status === 'running';
  const catalogs = useCatalogs(canListTasks ? answering : []);

  // One row for each task ID. Its `holders` are the members that have it, and its `model` is one of their copies.
  const rows = useMemo(() => {
    const tasksByMember = new Map([...catalogs].map(([name, { tasks }]) => [name, tasks]));
    return taskRows(tasksByMember);
  }, [catalogs]);

  const commandFor = ({ id, holders }: TaskRow): TaskCommand => {
    const member = host.members.find(({ name }) => name === holders[0]);
    return (...words) => kapacitorCommand(member, ...words, id);
  };

  const viewingEntries = rows.map((row) => viewingEntry(row, commandFor(row)));

  // Recordings belong to no task, but their dialog replays them into one. That is the open task, or else the first.
  const replayTarget = rows.find(({ id }) => id === openedTask) ?? rows[0];
  const recordings = replayTarget === undefined ? [] : [recordingsEntry(replayTarget, canChange)];
  if (!canListTasks || !canChange) return [...recordings, ...viewingEntries];

  // Offer no actions until all members have responded. Otherwise an action could skip a member that has the task.
  const haveAllAnswered = catalogs.size >= answering.length;
  const rowsWithActions = haveAllAnswered ? rows : [];
  const isLab = host.connection === null;

  return [
    newTask,
    ...(isLab ? [openFolder] : []),
    ...recordings,
    ...viewingEntries,
    ...rowsWithActions.flatMap((row) => actionEntries(row, actions, commandFor(row))),
  ];
}

function recordingsEntry({ model }: TaskRow, canRecord: boolean): PaletteEntry {
  return {
    id: 'tasks.recordings',
    group: 'Tasks',
    icon: CircleDot,
    title: 'Recordings',
    detail: canRecord ? 'record the stream or a query, and replay it' : 'replay recorded data',
    run: () => openRecordings(model),
  };
}

function viewingEntry({ id, model }: TaskRow, command: TaskCommand): PaletteEntry {
  const { name } = factsOf(model);
  const state = `${model.type} task, ${model.status}`;

  return {
    id: `task.show.${id}`,
    group: 'Tasks',
    icon: FileCode2,
    title: name,
    detail: name === id ? state : `${state}, ${id}`,
    command: command('show'),
    run: () => openTask(id),
  };
}

function actionEntries(row: TaskRow, actions: TaskActions, command: TaskCommand): readonly PaletteEntry[] {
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

  const entries: PaletteEntry[] = [];
  if (enabledOn.length < holders.length) entries.push(entry('Enable', Play, command('enable'), actions.enable));

  if (enabledOn.length > 0) {
    entries.push(entry('Disable', Pause, command('disable'), actions.disable));
    entries.push(entry('Reload', RotateCw, command('reload'), actions.reload));
  }

  entries.push(entry('Delete', Trash2, command('delete', 'tasks'), actions.remove));
  return entries;
}
