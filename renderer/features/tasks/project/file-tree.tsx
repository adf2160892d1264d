/** The list of a project's files, each with its state, and the folder's menu. */
import {
  Ellipsis,
  FileCode2,
  FileText,
  FolderOpen,
  FolderOutput,
  FolderSync,
  FolderX,
  GitPullRequestArrow,
  ListChecks,
  ShieldCheck,
} from 'lucide-react';
import type { KeyboardEvent, ReactElement } from 'react';
import type { ProjectState } from '../../../../electron/contract/project.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { chooseFolder, fileName } from '../../../shared/project/use-project.ts';
import { Button, SwitchButton } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { Icon } from '../../../ui/icon.tsx';
import { ButtonMenu } from '../../../ui/menu.tsx';
import { grouped } from '../../../../member/base/values/grouped.ts';
import type { ShownFile } from './file-state.ts';
import { useProjectActions } from './use-project-actions.ts';
import { Spoken } from '../../../ui/spoken.tsx';
import { positionIn, VisibleRows } from '../../../ui/visible-rows.tsx';

export interface TreeRow {
  /** A file's path, or the ID of a task that has no file. */
  readonly key: string;
  readonly group: string;
  readonly file: ShownFile | null;
}

const folderName = (path: string): string => (path.includes('/') ? path.slice(0, path.lastIndexOf('/')) : 'scripts');

const folderOrder = ['scripts', 'tasks', 'templates', 'handlers', 'tests'];

function folderRank({ path }: ShownFile): number {
  const rank = folderOrder.indexOf(folderName(path).split('/')[0] ?? '');
  return rank < 0 ? folderOrder.length : rank;
}

function byFolder(a: ShownFile, b: ShownFile): number {
  return (
    folderRank(a) - folderRank(b) ||
    folderName(a.path).localeCompare(folderName(b.path)) ||
    a.path.localeCompare(b.path)
  );
}

/** Files by folder, each followed by its tests. The lab's other tasks come last. */
export function treeRows(files: readonly ShownFile[], otherTasks: readonly string[]): readonly TreeRow[] {
  const paths = new Set(files.map(({ path }) => path));

  // The first file that a test `uses` is the script that it tests.
  const testsByScript = grouped(files, ({ uses }) => uses[0] ?? '');
  const followsItsScript = (test: ShownFile): boolean => test.kind === 'test' && paths.has(test.uses[0] ?? '');

  const rowsWithTests = (file: ShownFile): readonly TreeRow[] => {
    const tests = testsByScript.get(file.path) ?? [];
    return [file, ...tests].map((shown) => ({ key: shown.path, group: folderName(file.path), file: shown }));
  };

  const leading = files.filter((file) => !followsItsScript(file)).toSorted(byFolder);
  const withoutFile = otherTasks.map((key) => ({ key, group: 'only on the members', file: null }));
  return [...leading.flatMap(rowsWithTests), ...withoutFile];
}

interface FileTreeProps {
  readonly project: ProjectState;
  readonly rows: readonly TreeRow[];
  readonly chosen: string | undefined;
  readonly onChoose: (key: string) => void;
  /** Null unless a task's file is chosen. */
  readonly deploy: { readonly task: string; readonly run: () => void } | null;
}

export function FileTree({ project, rows, chosen, onChoose, deploy }: FileTreeProps): ReactElement {
  const { isNarrow, isStacked } = useFrame();
  const actions = useProjectActions(project);
  const chosenIndex = rows.findIndex(({ key }) => key === chosen);

  const move = (event: KeyboardEvent): void => {
    const to = { ArrowDown: chosenIndex + 1, ArrowUp: chosenIndex - 1, Home: 0, End: rows.length - 1 }[event.key] ?? -1;
    const next = rows[to];
    if (next === undefined) return;
    event.preventDefault();
    onChoose(next.key);
  };

  const menu = [
    ...(deploy === null ? [] : [[{ name: `Deploy ${deploy.task} to…`, icon: GitPullRequestArrow, run: deploy.run }]]),
    [
      { name: 'Open another folder', icon: FolderOpen, run: () => chooseFolder('open') },
      { name: 'Export the lab as a folder', icon: FolderOutput, run: () => chooseFolder('export') },
      ...(project.isTrusted ? [] : [{ name: 'Trust this folder', icon: ShieldCheck, run: () => void actions.trust() }]),
    ],
    [
      {
        name: 'Close folder',
        icon: FolderX,
        command: 'kapacitor-lab project --close',
        run: () => void actions.close(),
      },
    ],
  ];

  const besideEditor = isNarrow ? 'w-[210px] border-r' : 'w-[300px] border-r';

  return (
    <div
      className={classes('flex min-h-0 shrink-0 flex-col border-line-1', isStacked ? 'h-1/3 border-b' : besideEditor)}
    >
      <div className="flex h-11 shrink-0 items-center gap-2 border-b border-line-1 pr-2 pl-5">
        <Icon of={FolderOpen} size={15} className="text-ink-2" />
        <h2 title={project.dir} className="flex-1 truncate font-semibold">
          {project.name}
        </h2>
        <ButtonMenu
          label="Folder"
          groups={menu}
          width={280}
          trigger={<Button look="ghost" bare icon={Ellipsis} aria-label="Folder" />}
        />
      </div>
      <div
        role="listbox"
        aria-label="Files"
        tabIndex={0}
        aria-activedescendant={chosenIndex === -1 ? undefined : `file-${chosenIndex}`}
        onKeyDown={move}
        className="min-h-0 flex-1 overflow-y-auto pb-2 -outline-offset-2"
      >
        <VisibleRows rows={rows} keyOf={({ key }) => key} rowPx={30} chosen={chosenIndex}>
          {(row, place, index) => (
            <div role="presentation" {...place}>
              {row.group !== rows[index - 1]?.group && (
                <div role="presentation" className="px-5 pt-3 pb-1 font-[550]">
                  {row.group}
                </div>
              )}
              <FileRow
                id={`file-${index}`}
                row={row}
                position={positionIn(rows, index)}
                isChosen={index === chosenIndex}
                hasWords={!isNarrow || isStacked}
                onChoose={() => onChoose(row.key)}
              />
            </div>
          )}
        </VisibleRows>
      </div>
      <div className="flex h-11 shrink-0 items-center gap-2 border-t border-line-1 pr-3 pl-5 text-xs text-ink-2">
        <Icon of={FolderSync} size={14} />
        <span className="flex-1">
          {project.isFollowed ? 'The lab follows this folder' : 'Saved files are not sent'}
        </span>
        <SwitchButton
          label="The lab follows this folder"
          on={project.isFollowed}
          onChange={(isOn) => void actions.follow(isOn)}
        />
      </div>
    </div>
  );
}

interface FileRowProps {
  readonly id: string;
  readonly row: TreeRow;
  readonly position: ReturnType<typeof positionIn>;
  readonly isChosen: boolean;
  readonly hasWords: boolean;
  readonly onChoose: () => void;
}

function FileRow({ id, row: { key, file }, position, isChosen, hasWords, onChoose }: FileRowProps): ReactElement {
  const isTest = file?.kind === 'test';
  const fileIcon = file === null || key.endsWith('.tick') ? FileCode2 : FileText;

  return (
    <div
      id={id}
      {...position}
      role="option"
      aria-selected={isChosen}
      title={`${key}, ${file?.state.text ?? 'has no file'}`}
      onClick={onChoose}
      className={classes(
        'flex h-7 items-center gap-1.5 pr-3.5',
        isTest ? 'pl-9 text-ink-2' : 'pl-5',
        isChosen ? 'bg-focus-soft font-[550] shadow-[inset_2px_0_0_var(--kl-focus)]' : 'hover:bg-hover',
      )}
    >
      <Spoken layout="through" name={`${key}, ${file?.state.text ?? 'has no file'}`}>
        <Icon of={isTest ? ListChecks : fileIcon} size={14} className="text-ink-3" />
        <span className="min-w-0 flex-1 truncate">{fileName(key)}</span>
        {file !== null && (
          <span className={classes('flex shrink-0 items-center gap-1 text-2xs', file.state.ink)}>
            <Icon of={file.state.icon} size={12} />
            {hasWords && file.state.text}
          </span>
        )}
      </Spoken>
    </div>
  );
}
