/** The Scripts view of a lab that follows a folder (projects.md). */
import { FolderOpen, FolderX, List, PanelRightOpen, Plus, ShieldAlert } from 'lucide-react';
import { useMemo, useState, type ReactElement } from 'react';
import type { ProjectState } from '../../../../electron/contract/project.ts';
import { useCatalogs } from '../../../shared/api/catalog.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useDrafts } from '../../../shared/app/drafts.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { session, templateKey, useSession } from '../../../shared/app/session.ts';
import { setInspector, useInspectorOpen } from '../../../shared/app/use-inspector.ts';
import { chooseFolder, idOfFile } from '../../../shared/project/use-project.ts';
import { Fact, ScreenHeader } from '../../../shared/screen-parts/screen-header.tsx';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { Icon } from '../../../ui/icon.tsx';
import { EmptyPanel } from '../../../ui/panels.tsx';
import { SearchField } from '../../../ui/search-field.tsx';
import { DeployDialog } from '../page/deploy-dialog.tsx';
import { taskRows } from '../task-rows.ts';
import { shownFiles, type ShownFile } from './file-state.ts';
import { FileTree, treeRows, type TreeRow } from './file-tree.tsx';
import { FileView } from './file-view.tsx';
import { NewFileDialog } from './new-file-dialog.tsx';
import { RunTests } from './run-tests.tsx';
import { useCurrentResults } from './test-results.ts';
import { useProjectActions } from './use-project-actions.ts';

export default function ProjectScreen({ project }: { readonly project: ProjectState }): ReactElement {
  const catalogs = useCatalogs(useAnswering());
  const tasks = useMemo(
    () => taskRows(new Map(Array.from(catalogs, ([name, catalog]) => [name, catalog.tasks]))),
    [catalogs],
  );
  const members = useHost((host) => host.members.length);
  const files = shownFiles(project, { drafts: useDrafts(), members, rows: tasks, tests: useCurrentResults(project) });
  const wanted = useSession((state) => state.task);
  const [filter, setFilter] = useState('');
  const [isCreating, setCreating] = useState(false);
  const [deploying, setDeploying] = useState<string | null>(null);
  const { isNarrow, isSlim, isStacked } = useFrame();
  const isInspectorOpen = useInspectorOpen();

  const hasFile = (id: string): boolean => files.some(({ kind, path }) => kind === 'task' && idOfFile(path) === id);
  const withoutFile = tasks.map(({ id }) => id).filter((id) => !hasFile(id));
  const searched = filter.trim().toLowerCase();
  const rows = treeRows(files, withoutFile).filter(({ key }) => key.toLowerCase().includes(searched));

  // A row's key is its file's path. For a task that only the members have, `file` is null, and the key is the task's ID.
  const chosen = findRow(rows, wanted);
  const taskId = chosen?.file?.kind === 'task' ? idOfFile(chosen.key) : chosen?.key;
  const task = tasks.find(({ id }) => id === taskId);
  const deploy =
    chosen?.file?.kind === 'task' && taskId !== undefined ? { task: taskId, run: () => setDeploying(taskId) } : null;

  return (
    <>
      <ScreenHeader
        title="Tasks"
        facts={!isSlim && <FileFacts files={files} />}
        actions={
          <>
            <SearchField label="Find a file" value={filter} onChange={setFilter} className="w-36 min-w-16" />
            <Button
              icon={List}
              bare={isSlim}
              aria-label="All tasks"
              onClick={() => session.setState({ task: null, isFolderHidden: true })}
            >
              {isSlim ? null : 'All tasks'}
            </Button>
            <RunTests />
            <Button icon={Plus} bare={isSlim} aria-label="New file" onClick={() => setCreating(true)}>
              {isSlim ? null : 'New file'}
            </Button>
            {!isInspectorOpen && (
              <Button
                bare
                icon={PanelRightOpen}
                aria-label="Open inspector"
                onClick={() => setInspector({ isOpen: true, isNarrow })}
              />
            )}
          </>
        }
      />
      <FolderNotice project={project} />
      <div data-region="canvas" className={classes('flex min-h-0 flex-1', isStacked && 'flex-col')}>
        <FileTree
          project={project}
          rows={rows}
          chosen={chosen?.key}
          onChoose={(key) => session.setState({ task: key })}
          deploy={deploy}
        />
        {chosen === undefined && (
          <NoFiles project={project} onClearFilter={filter === '' ? null : () => setFilter('')} />
        )}
        {chosen?.file === null && <TaskWithoutFile id={chosen.key} />}
        {chosen?.file && (
          <FileView
            key={`${project.dir} ${chosen.key}`}
            project={project}
            files={files}
            file={chosen.file}
            row={task}
          />
        )}
      </div>
      {isCreating && <NewFileDialog project={project} onClose={() => setCreating(false)} />}
      {deploying !== null && <DeployDialog task={deploying} onClose={() => setDeploying(null)} />}
    </>
  );
}

/** The row with this path or ID, or else the first file. Other screens ask for a task or a template by its ID. */
function findRow(rows: readonly TreeRow[], wanted: string | null): TreeRow | undefined {
  return (
    rows.find(({ key }) => key === wanted) ??
    rows.find(({ file }) => file !== null && sessionKey(file) === wanted) ??
    rows.find(({ file }) => file !== null)
  );
}

function sessionKey({ kind, path }: ShownFile): string {
  if (kind === 'template') return templateKey(idOfFile(path));
  return kind === 'task' ? idOfFile(path) : path;
}

function TaskWithoutFile({ id }: { readonly id: string }): ReactElement {
  return (
    <div className="min-w-0 flex-1">
      <EmptyPanel
        icon={FolderX}
        title={`${id} has no file in this folder`}
        action={<Button onClick={() => session.setState({ isFolderHidden: true })}>Open the task</Button>}
      />
    </div>
  );
}

/** Counts the files that are unsaved, wrong or in conflict. A click opens the first of them. */
function FileFacts({ files }: { readonly files: readonly ShownFile[] }): ReactElement {
  return (
    <>
      {(['unsaved', 'error', 'conflict'] as const).map((kind) => {
        const inState = files.filter(({ state }) => state.kind === kind);
        const [first] = inState;
        if (first === undefined) return null;

        const words = kind === 'error' && inState.length > 1 ? 'have errors' : first.state.text;
        return (
          <Fact key={kind}>
            <button
              type="button"
              className={classes('underline-offset-2 hover:underline', first.state.ink)}
              onClick={() => session.setState({ task: first.path })}
            >
              {inState.length} {words}
            </button>
          </Fact>
        );
      })}
    </>
  );
}

function FolderNotice({ project }: { readonly project: ProjectState }): ReactElement | null {
  const actions = useProjectActions(project);
  const { problem, isTrusted, isGone } = project;
  if (problem === null && isTrusted) return null;

  const line = 'flex shrink-0 items-center gap-2.5 border-b border-line-1 py-1.5 pr-3.5 pl-5';
  if (problem === null)
    return (
      <div role="status" className={classes(line, 'bg-suspect-soft')}>
        <Icon of={ShieldAlert} size={15} className="text-suspect" />
        <p className="min-w-0 flex-1 break-words">
          <b className="font-semibold">This folder is not trusted yet.</b> All alerts go to the inbox, and no handler
          runs a program.
        </p>
        <Button onClick={actions.trust}>Trust this folder</Button>
      </div>
    );

  return (
    <div role="status" className={classes(line, 'bg-dead-soft')}>
      <Icon of={FolderX} size={15} className="text-dead" />
      <p className="min-w-0 flex-1 break-words">
        <b className="font-semibold">{isGone === true ? 'The folder is gone.' : 'The folder can’t be read.'}</b> The
        members keep what they have, and your drafts stay: {problem}.
      </p>
      <Button onClick={() => chooseFolder('open')}>Locate it</Button>
    </div>
  );
}

function NoFiles({
  project,
  onClearFilter,
}: {
  readonly project: ProjectState;
  readonly onClearFilter: (() => void) | null;
}): ReactElement {
  const actions = useProjectActions(project);
  const [isCreated, setCreated] = useState(false);
  const create = (
    <Button onClick={() => actions.createFolders().then(() => setCreated(true))}>
      Create tasks, templates and handlers folders
    </Button>
  );

  return (
    <div className="min-w-0 flex-1">
      {onClearFilter === null ? (
        <EmptyPanel icon={FolderOpen} title="No scripts in this folder yet" action={!isCreated && create}>
          Press New file, or save a .tick file here with any editor.
        </EmptyPanel>
      ) : (
        <EmptyPanel
          icon={FolderOpen}
          title="No matching files"
          action={<Button onClick={onClearFilter}>Clear filter</Button>}
        />
      )}
    </div>
  );
}
