/** The dialog *Recordings*, when the palette has opened it for a task. */
import { lazy, Suspense, type ReactElement } from 'react';
import { create } from 'zustand';
import type { ListedTask } from '../../shared/api/tasks.ts';
import { openTask, session, useSession } from '../../shared/app/session.ts';

const RecordingsDialog = lazy(async () => ({
  default: (await import('../../features/tasks/recordings/recordings-dialog.tsx')).RecordingsDialog,
}));

/** The task that the dialog is open for, and its cluster. Null while it is closed. */
const useOpened = create<{ readonly cluster: string; readonly task: ListedTask } | null>(() => null);

/** The task's page opens too, because it shows what the task makes of the chosen recording. */
export function openRecordings(task: ListedTask): void {
  openTask(task.id);
  useOpened.setState({ cluster: session.getState().cluster, task }, true);
}

export function PaletteRecordings(): ReactElement | null {
  const opened = useOpened();
  const cluster = useSession((state) => state.cluster);
  if (opened?.cluster !== cluster) return null;

  return (
    <Suspense>
      <RecordingsDialog task={opened.task} onClose={() => useOpened.setState(null, true)} />
    </Suspense>
  );
}
