/** The list of all tasks, or the page of one. */
import { Ellipsis, FileCode2, FolderOpen, FolderOutput, GitPullRequestArrow, ListChecks, Plus } from 'lucide-react';
import { useMemo, useState, type ReactElement } from 'react';
import { uncompiledCause } from '../../../member/api/odd-entries.ts';
import { catalogs, useCatalogs, useUnreadCatalogs } from '../../shared/api/catalog.ts';
import { readAgain } from '../../shared/api/read-again.ts';
import { useAnswering, useLastHeard } from '../../shared/api/use-live.ts';
import { useLives } from '../../shared/api/use-source.ts';
import { useCanChange, useHasOriginalApi, useIsLab, useMemberNames } from '../../shared/app/lab-context.tsx';
import { goTo, openScripts, session, templateKey, useSession } from '../../shared/app/session.ts';
import { chooseFolder, useProject } from '../../shared/project/use-project.ts';
import { discardNewTask, openNewRule, useIsNewRuleOpen, useNewTask } from '../../shared/rules/new-task.ts';
import { greyWhenStale, ReadAge, UnknownList } from '../../shared/screen-parts/list-parts.tsx';
import { Fact, ScreenHeader } from '../../shared/screen-parts/screen-header.tsx';
import { Named } from '../../shared/tasks/rule-names.tsx';
import { useReportedDifference } from '../../shared/verdict/known-differences.ts';
import { counted, listed } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { OfferCommand } from '../../ui/command-offer.tsx';
import { FilterButton, FilterChips } from '../../ui/filter.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { EmptyPanel, ErrorPanel, LoadingPanel } from '../../ui/panels.tsx';
import { SearchField } from '../../ui/search-field.tsx';
import type { HealthRow } from './health/health-rows.ts';
import { HealthTable } from './health/health-table.tsx';
import { RowlessProblems } from './health/task-problems.tsx';
import { useHealth, useOldestReading } from './health/use-health.ts';
import { taskFacets, useListView } from './health/use-list-view.ts';
import { NewRuleDialog } from './new-rule/new-rule-dialog.tsx';
import { TaskPage } from './page/task-page.tsx';
import { useRunTests } from './project/run-tests.tsx';
import { mergeTemplates, type TemplateRow } from './task-rows.ts';

const differs = ({ diagnoses }: HealthRow): boolean => diagnoses.some(({ kind }) => kind === 'differs');

export default function TasksScreen(): ReactElement {
  const isNewTaskShown = useNewTask()?.isShown === true;
  const isNewRuleOpen = useIsNewRuleOpen();
  const opened = useSession((state) => state.task);
  const pageKey = usePageKey();
  const members = useMembersToRead({ isList: opened === null });

  // A row says how a task or template fares on all members. Its `model` is the definition that most of them have.
  const taskRows = useHealth(members);
  useReportedDifference('tasks', taskRows?.some(differs) ?? null);
  const templateRows = useTemplateRows(members);
  const taskModels = useMemo(() => (taskRows ?? []).map(({ model }) => model), [taskRows]);
  const templateModels = useMemo(() => templateRows.map(({ model }) => model), [templateRows]);

  const onCreated = (task: string): void => {
    pageKey.passOnTo(task);
    discardNewTask();
    session.setState({ task, isFolderHidden: true });
  };

  const page = { rows: taskRows ?? [], templates: templateModels, onCreated };
  if (isNewTaskShown) return <TaskPage key={pageKey.ofNewTask} {...page} />;

  const task = taskRows?.find(({ id }) => id === opened);
  const template = templateRows.find(({ id }) => templateKey(id) === opened);
  if (task !== undefined || template !== undefined)
    return <TaskPage key={pageKey.ofSaved(opened)} {...page} task={task} template={template} />;

  return (
    <>
      <TaskList rows={taskRows} templates={templateRows} members={members} />
      {isNewRuleOpen && <NewRuleDialog tasks={taskModels} templates={templateModels} />}
    </>
  );
}

/** The React keys of task pages. A new task keeps its key when it is saved, and so its focus and scroll position. */
function usePageKey() {
  // The tasks that were made on this screen, oldest first. Each new task's key has the number of its place in this list.
  const [created, setCreated] = useState<readonly string[]>([]);
  const keyOfNew = (place: number): string => `new ${place}`;

  return {
    ofNewTask: keyOfNew(created.length),
    ofSaved: (task: string | null) => (task === created.at(-1) ? keyOfNew(created.length - 1) : task),
    /** Gives the new task's key to the saved task that it has become. */
    passOnTo: (task: string) => setCreated([...created, task]),
  };
}

/** The list compares only the members that were heard last. A task's page needs them all, because they still have the task. */
function useMembersToRead({ isList }: { readonly isList: boolean }): readonly string[] {
  const heard = useLastHeard();
  const allMembers = useMemberNames();

  // InfluxData's servers don't stand in for each other.
  const areOriginals = useHasOriginalApi();
  return isList && !areOriginals ? heard : allMembers;
}

function useTemplateRows(members: readonly string[]): readonly TemplateRow[] {
  const byMember = useCatalogs(members);
  return useMemo(
    () => mergeTemplates(new Map(Array.from(byMember, ([name, { templates }]) => [name, templates]))),
    [byMember],
  );
}

interface TaskListProps {
  /** Null until a member's tasks have been read. */
  readonly rows: readonly HealthRow[] | null;
  readonly templates: readonly TemplateRow[];
  readonly members: readonly string[];
}

function TaskList({ rows, templates, members }: TaskListProps): ReactElement {
  const canChange = useCanChange();
  const isLab = useIsLab();
  const unread = useUnreadCatalogs();
  const view = useListView();

  const tasks = rows ?? [];
  const facets = taskFacets(tasks, view);
  const isEmpty = tasks.length + templates.length === 0;
  const isLoading = rows === null || (isEmpty && unread.length > 0);

  return (
    <div className={classes('flex min-h-0 flex-1 flex-col', greyWhenStale)}>
      <ScreenHeader
        title="Tasks"
        facts={rows !== null && unread.length > 0 && <Fact>still reading {counted(unread.length, 'member')}</Fact>}
        actions={
          <>
            {!isEmpty && (
              <SearchField
                label={`Search ${counted(tasks.length, 'task')}`}
                value={view.text}
                onChange={(text) => view.change({ text })}
                className="w-[220px] min-w-16 [&>input]:text-ellipsis"
              />
            )}
            {!isEmpty && <FilterButton facets={facets} />}
            <ListMenu />
            {!isLab && (
              <Button icon={GitPullRequestArrow} onClick={() => goTo('tasks', 'rollout')}>
                Roll out
              </Button>
            )}
            {canChange && (
              <Button needs="change" look="primary" icon={Plus} onClick={openNewRule}>
                New rule
              </Button>
            )}
          </>
        }
      />
      <BrokenTemplates members={members} />
      {isLoading && <TasksUnread members={unread.length > 0 ? unread : members} />}
      {!isLoading && isEmpty && <NoTasks members={members} />}
      {!isLoading && !isEmpty && (
        <div data-region="canvas" className="flex min-h-0 flex-1 flex-col">
          <ReadingNotice />
          <RowlessProblems />
          <FilterChips facets={facets} />
          <HealthTable tasks={tasks} templates={templates} view={view} />
        </div>
      )}
      <OfferCommand line="kapacitor list tasks" />
    </div>
  );
}

/** Hides an element unless a `ReadAge` inside it is overdue, which that marks with `data-stale`. */
const hiddenUnlessOverdue = 'not-has-data-stale:hidden';

/** Appears while a member doesn't respond, or a reading is overdue. */
function ReadingNotice(): ReactElement {
  const answering = useAnswering();
  const allMembers = useMemberNames();
  const away = allMembers.filter((name) => !answering.includes(name));
  const isAnyAway = away.length > 0;
  const known = useCatalogs(away);
  const unread = away.filter((name) => !known.has(name));

  const readAt = useOldestReading(useLastHeard());
  const hasReading = readAt !== Infinity;

  return (
    <p
      className={classes(
        'shrink-0 border-b border-line-1 px-5 py-1.5 text-xs text-ink-2',
        !isAnyAway && hiddenUnlessOverdue,
      )}
    >
      {isAnyAway && <Named text={`The figures of ${listed(away)} are unknown. `} />}
      {unread.length > 0 && <Named text={`A task that is only on ${listed(unread)} is not listed. `} />}
      {hasReading && (
        <span className={hiddenUnlessOverdue}>
          This list was <ReadAge at={readAt} />.
        </span>
      )}
    </p>
  );
}

function BrokenTemplates({ members }: { readonly members: readonly string[] }): ReactElement | null {
  const ids = new Set([...useCatalogs(members).values()].flatMap(({ brokenTemplates }) => brokenTemplates));
  if (ids.size === 0) return null;

  return (
    <p className="shrink-0 border-b border-line-1 px-5 py-1.5 text-xs break-words text-suspect">
      {Array.from(ids, (id) => `The template ${id} is left out: ${uncompiledCause}.`).join(' ')}
    </p>
  );
}

function ListMenu(): ReactElement {
  const isLab = useIsLab();
  const project = useProject();
  const tests = useRunTests();

  const items = [
    isLab && { name: 'Run tests', icon: ListChecks, run: () => void tests.run() },
    project && { name: 'Show the folder’s files', icon: FileCode2, run: openScripts },
    isLab && { name: 'Open folder', icon: FolderOpen, run: () => chooseFolder('open') },
    { name: 'Export as a folder', icon: FolderOutput, run: () => chooseFolder('export') },
  ];

  return (
    <>
      <ButtonMenu
        label="Tests and folder"
        groups={[items.flatMap((item) => item || [])]}
        trigger={<Button look="ghost" bare icon={Ellipsis} aria-label="Tests and folder" title="Tests and folder" />}
      />
      {tests.dialog}
    </>
  );
}

/** Shown until the first member's tasks have been read. */
function TasksUnread({ members }: { readonly members: readonly string[] }): ReactElement {
  const lives = [...useLives(catalogs, members).values()];
  const progress = lives.find((live) => live.progress !== undefined)?.progress;
  const error = lives.find((live) => live.error !== null)?.error ?? null;
  if (error === null || progress !== undefined)
    return <LoadingPanel what={progress ?? 'Reading tasks from each member'} />;

  return (
    <ErrorPanel
      title="The tasks could not be read."
      original={error.message}
      next="Start a member, or check its log."
      onRetry={readAgain}
    />
  );
}

function NoTasks({ members }: { readonly members: readonly string[] }): ReactElement {
  const canChange = useCanChange();
  const isLost = useAnswering().length === 0;
  const readAt = Math.max(0, ...Array.from(useLives(catalogs, members).values(), (live) => live.readAt ?? 0));
  if (isLost) return <UnknownList what="tasks" emptyAt={readAt || null} />;

  return (
    <div data-region="canvas" className="min-h-0 flex-1">
      <EmptyPanel
        icon={FileCode2}
        title="No tasks yet"
        action={
          canChange && (
            <Button needs="change" icon={Plus} onClick={openNewRule}>
              New rule
            </Button>
          )
        }
      >
        A task watches data and raises alerts.
      </EmptyPanel>
    </div>
  );
}
