/** The folder that the lab follows (projects.md). */
import { useEffect } from 'react';
import { create } from 'zustand';
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import type { FollowedFile, ProjectState } from '../../../electron/contract/project.ts';
import { taskBody } from '../../../member/api/routes/tasks.ts';
import { type ListedTask } from '../api/tasks.ts';
import { useIsLab, useLab } from '../app/lab-context.tsx';
import { openScripts } from '../app/session.ts';

const useProjects = create<ReadonlyMap<LabBridge, ProjectState | null>>(() => new Map());
const followers = new Map<LabBridge, { count: number; readonly stop: () => void }>();

/** Null if there is no project, and undefined until the host has said. All components share one subscription. */
export function useProject(): ProjectState | null | undefined {
  const { bridge } = useLab();
  const isLab = useIsLab();
  useEffect(() => {
    if (!isLab) return undefined;
    const show = (state: ProjectState | null): void =>
      useProjects.setState((all) => new Map(all).set(bridge, state), true);
    const follower = followers.get(bridge) ?? { count: 0, stop: bridge.subscribe('project', null, show) };
    followers.set(bridge, follower);
    follower.count++;
    return () => {
      if (--follower.count > 0) return;
      followers.delete(bridge);
      follower.stop();
    };
  }, [bridge, isLab]);
  return useProjects((all) => (isLab ? all.get(bridge) : null));
}

/** The name of a file's draft. It includes the folder, so that each project keeps its own drafts. */
export const fileDraftName = ({ dir }: Pick<ProjectState, 'dir'>, path: string): string => `file ${dir}/${path}`;

export const fileName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
/** The file that defines a task, if there is one. */
export function taskFile(project: ProjectState | null | undefined, id: string): FollowedFile | undefined {
  return project?.files.find(({ kind, path }) => kind === 'task' && idOfFile(path) === id);
}

export const idOfFile = (path: string): string => fileName(path).replace(/(\.test)?\.[^.]*$/, '');

const fileTask = taskBody.pick({ id: true, script: true, dbrps: true, vars: true });

/** The task that a file defines. Null for other files, and for one that has an error. */
export function taskOfFile({ definition }: FollowedFile): Pick<ListedTask, 'id' | 'script' | 'dbrps' | 'vars'> | null {
  return fileTask.safeParse(definition?.body).data ?? null;
}

interface FolderChoice {
  /** Which dialog for choosing a folder is open. */
  readonly purpose: 'open' | 'export' | null;
  /** A folder that the user has chosen outside the page, and that is still to be opened. */
  readonly picked: string | null;
}

export const useFolderDialog = create<FolderChoice>(() => ({ purpose: null, picked: null }));

export function chooseFolder(purpose: 'open' | 'export'): void {
  if (purpose === 'open' && window.desktop !== undefined) {
    void window.desktop.chooseFolder('Open folder').then((dir) => dir === null || openFolder(dir));
    return;
  }
  openScripts();
  useFolderDialog.setState({ purpose });
}

export function openFolder(picked: string): void {
  openScripts();
  useFolderDialog.setState({ picked });
}
