/** Says in a few words where each file of a project stands. */
import {
  Check,
  CircleDot,
  CircleX,
  GitCompare,
  LoaderCircle,
  Minus,
  TriangleAlert,
  X,
  type LucideIcon,
} from 'lucide-react';
import type { FollowedFile, ProjectState } from '../../../../electron/contract/project.ts';
import type { TestResult } from '../../../../electron/contract/requests.ts';
import type { Draft } from '../../../shared/app/drafts.ts';
import { fileDraftName, taskOfFile } from '../../../shared/project/use-project.ts';
import { counted } from '../../../state/selectors/words.ts';
import type { TaskRow } from '../task-rows.ts';

export interface FileState {
  readonly kind: 'conflict' | 'unsaved' | 'error' | 'partial' | 'fine';
  readonly text: string;
  readonly icon: LucideIcon;
  readonly ink: string;
}

export interface ShownFile extends FollowedFile {
  /** False for a file that exists only as a draft, because it is new or was deleted. */
  readonly isOnDisk: boolean;
  readonly draft: Draft | undefined;
  readonly state: FileState;
}

interface Surroundings {
  /** All drafts of this lab, by name. */
  readonly drafts: ReadonlyMap<string, Draft>;
  readonly members: number;
  readonly rows: readonly TaskRow[];
  readonly tests: readonly TestResult[];
}

export const resultOf = (path: string, tests: readonly TestResult[]): TestResult | undefined =>
  tests.find(({ name }) => name.replaceAll('\\', '/') === path.replace(/\.test\.ya?ml$/i, ''));

/** The project's files and those that exist only as drafts. A draft's `base` is the text that it began with. */
export function shownFiles(project: ProjectState, around: Surroundings): readonly ShownFile[] {
  const prefix = fileDraftName(project, '');
  const draftNames = [...around.drafts.keys()].filter((name) => name.startsWith(prefix));
  const draftPaths = draftNames.map((name) => name.slice(prefix.length));
  const draftOnlyFiles = draftPaths.filter((path) => !project.files.some((file) => file.path === path)).map(emptyFile);

  return [...project.files, ...draftOnlyFiles].map((file) => {
    const stored = around.drafts.get(prefix + file.path);
    const isEdited = stored !== undefined && stored.text !== stored.base && stored.text !== file.text;
    const draft = isEdited ? stored : undefined;
    return { ...file, draft, isOnDisk: !draftOnlyFiles.includes(file), state: fileState(file, draft, project, around) };
  });
}

function kindByPath(path: string): FollowedFile['kind'] {
  if (/\.test\.ya?ml$/.test(path)) return 'test';
  if (path.startsWith('templates/')) return 'template';
  return path.startsWith('handlers/') ? 'handler' : 'task';
}

function emptyFile(path: string): FollowedFile {
  return {
    path,
    kind: kindByPath(path),
    text: '',
    definition: null,
    error: null,
    uses: [],
    definedOn: [],
    refusal: null,
    keepsEarlier: false,
  };
}

const fine = (text: string, icon = Check): FileState => ({ kind: 'fine', text, icon, ink: 'text-ink-2' });
const partial = (text: string): FileState => ({ kind: 'partial', text, icon: TriangleAlert, ink: 'text-suspect' });

function fileState(
  file: FollowedFile,
  draft: Draft | undefined,
  { isBusy, isFollowed }: ProjectState,
  { members, rows, tests }: Surroundings,
): FileState {
  if (draft !== undefined && draft.base !== file.text)
    return { kind: 'conflict', text: 'changed on disk', icon: GitCompare, ink: 'text-suspect' };
  if (draft !== undefined) return { kind: 'unsaved', text: 'unsaved', icon: CircleDot, ink: 'text-focus' };

  const isRefusedByAll = file.refusal !== null && file.definedOn.length === 0;
  if (file.error !== null || isRefusedByAll)
    return { kind: 'error', text: 'has an error', icon: CircleX, ink: 'text-dead' };
  if (file.kind === 'settings' || file.kind === 'silence') return fine(file.kind, Minus);
  if (file.kind === 'test') return testState(resultOf(file.path, tests));

  if (file.definedOn.length < members) {
    if (isBusy) return fine('sending', LoaderCircle);
    if (!isFollowed) return fine('not sent', Minus);
    return partial(`on ${file.definedOn.length} of ${counted(members, 'member')}`);
  }

  // Somebody may have changed the task on a member since the file was sent.
  const task = taskOfFile(file);
  const row = rows.find(({ id }) => id === task?.id);
  const differsOnMember =
    row !== undefined && (row.differing.length > 0 || row.model.script.trim() !== task?.script.trim());
  if (differsOnMember) return partial('differs on a member');
  if (row?.model.status === 'disabled') return partial('disabled');
  return fine(members === 1 ? 'on the member' : `same on ${members} members`);
}

function testState(result: TestResult | undefined): FileState {
  if (result === undefined) return fine('not run', Minus);
  return result.passed ? fine('passes') : { ...fine('fails', X), ink: 'text-dead' };
}
