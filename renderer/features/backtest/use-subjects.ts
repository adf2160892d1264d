/** What can be backtested. */
import type { ScriptVersion } from '../../../electron/contract/jobs/backtest.ts';
import { useCatalog } from '../../shared/api/catalog.ts';
import type { ListedTask } from '../../shared/api/tasks.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { useDrafts } from '../../shared/app/drafts.ts';
import { useBacktest } from '../../shared/backtest/backtest-run.ts';
import { fileDraftName, idOfFile, taskOfFile, useProject } from '../../shared/project/use-project.ts';

export interface Subject {
  readonly draft: ScriptVersion;
  /** Null if the members have the same as the draft, or nothing. */
  readonly deployed: ScriptVersion | null;
  /** Its file, or the file that it would have. */
  readonly path: string;
}

const versionOf = ({
  id,
  script,
  dbrps,
  vars,
}: Pick<ListedTask, 'id' | 'script' | 'dbrps' | 'vars'>): ScriptVersion => ({
  task: id,
  script,
  dbrps,
  vars: vars ?? {},
});

/** Null until the tasks have been read. */
export function useSubjects(): readonly Subject[] | null {
  const [member = null] = useAnswering();
  const tasks = useCatalog(member)?.tasks;
  const [project, drafts, { given, unsaved }] = [useProject(), useDrafts(), useBacktest()];
  const subjects = new Map<string, Subject>();
  const byId = new Map(tasks?.map((task) => [task.id, task]));
  const add = (saved: ScriptVersion, text: string | undefined, path: string): void => {
    const running = byId.get(saved.task);
    const draft = { ...saved, script: text ?? saved.script };
    subjects.set(saved.task, {
      draft,
      deployed: running === undefined || running.script === draft.script ? null : versionOf(running),
      path,
    });
  };
  for (const task of tasks ?? []) add(versionOf(task), drafts.get(task.id)?.text, `${task.id}.tick`);
  for (const file of project?.files.filter(({ kind }) => kind === 'task') ?? []) {
    const [id, isScript] = [idOfFile(file.path), file.path.endsWith('.tick')];
    const task = taskOfFile(file) ?? byId.get(id) ?? { id, script: file.text, dbrps: [], vars: {} };
    if (isScript || !subjects.get(id)?.path.includes('/'))
      add(
        versionOf(task),
        isScript && project ? (drafts.get(fileDraftName(project, file.path))?.text ?? file.text) : undefined,
        file.path,
      );
  }
  if (unsaved !== null && !subjects.has(unsaved.task)) add(unsaved, undefined, `${unsaved.task}.tick`);
  if (given !== null) subjects.set(given.draft.task, { ...given, path: `${given.draft.task}.tick` });
  return tasks === undefined && subjects.size === 0 ? null : [...subjects.values()];
}
