/** What the user can do with a project's folder. Each action reports its own failure in a toast. */
import type { Answer } from '../../../../electron/contract/bridge.ts';
import type { ProjectState } from '../../../../electron/contract/project.ts';
import { showNote } from '../../../ui/toasts.tsx';
import { readAgain } from '../../../shared/api/read-again.ts';
import { useLab } from '../../../shared/app/lab-context.tsx';

export interface ProjectActions {
  readonly trust: () => Promise<void>;
  readonly close: () => Promise<void>;
  readonly follow: (isOn: boolean) => Promise<void>;
  readonly sendAgain: () => Promise<void>;
  readonly createFolders: () => Promise<void>;
}

export function useProjectActions({ dir }: ProjectState): ProjectActions {
  const { bridge } = useLab();

  /** Waits for the answer, has the screens read the members again, and shows `title` if it has failed. */
  const reported = async (title: string, asked: Promise<Answer<unknown>>): Promise<void> => {
    const answer = await asked;
    readAgain();
    if (!answer.ok) showNote({ title, original: answer.error.message, tone: 'bad' });
  };

  return {
    trust: () => reported('The folder is still not trusted.', bridge.request('project.open', { dir, isTrusted: true })),
    close: () => reported('Could not close the folder.', bridge.request('project.close', null)),
    follow: (isOn) => reported('Could not change this.', bridge.request('project.follow', { isOn })),
    sendAgain: () => reported('Could not send the files.', bridge.request('project.refresh', { isAll: true })),
    createFolders: () => reported('Could not create the folders.', bridge.request('project.createFolders', null)),
  };
}
