/** The task list. It is either narrow, beside a script, or a table of all that is known about each task's health. */
import { ChevronDown, FileCode2, Plus } from 'lucide-react';
import { useMemo, useState, type ReactElement } from 'react';
import { commandLine } from '../../../electron/contract/shell-word.ts';
import { readAgain } from '../../shared/api/read-again.ts';
import { catalogs, useCatalogs, useUnreadCatalogs } from '../../shared/api/catalog.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { useLives } from '../../shared/api/use-source.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useCanChange, useLacks, useMemberNames } from '../../shared/app/lab-context.tsx';
import { greyWhenStale, NoMatches } from '../../shared/screen/list-parts.tsx';
import { Fact, ScreenHeader } from '../../shared/screen/screen-header.tsx';
import { openNewTask } from '../../shared/rules/new-task.ts';
import { goTo, session, templateKey, useSession } from '../../shared/app/session.ts';
import { TableToggle, useIsTaskTable } from '../../shared/tasks/table-toggle.tsx';
import { RowlessProblems } from './health/task-problems.tsx';
import { RunTests } from './project/run-tests.tsx';
import { counted, figure } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { OfferCommand } from '../../ui/command-offer.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { EmptyPanel, ErrorPanel, LoadingPanel } from '../../ui/panels.tsx';
import { SearchField } from '../../ui/search-field.tsx';
import { filtered, Filters, noFilter, Summary } from './health/health-filters.tsx';
import { HealthTable, Problems } from './health/health-table.tsx';
import { MemberDifferences } from './health/member-differences.tsx';
import { useHealth, type HealthRow } from './health/use-health.ts';
import { TaskList } from './task-list.tsx';
import { templateRows, type TaskRow, type TemplateRow } from './task-rows.ts';
import { TaskView } from './task-view.tsx';
import { TemplateView } from './template-view.tsx';
import { FolderButton } from '../../shared/project/folder-dialog.tsx';

export default function TasksScreen(): ReactElement {
  const answering = useAnswering();
  const all = useMemberNames();
  const [canChange, isTable, areOriginals] = [useCanChange(), useIsTaskTable(), useLacks('alerts')];
  // The table shows old figures only if no member responds. A script is still defined on a member that is down.
  // Originals don't stand in for each other, so the tasks of one that is down stay in the table.
  const members = isTable && !areOriginals && answering.length > 0 ? answering : all;
  const rows = useHealth(members);
  const read = useCatalogs(members);
  const unread = useUnreadCatalogs();
  const known = useMemo(() => members.filter((name) => !unread.includes(name)), [members, unread]);
  const templates = useMemo(
    () => templateRows(new Map(Array.from(read, ([name, one]) => [name, one.templates]))),
    [read],
  );
  const chosen = useSession((state) => state.task);
  const [filter, setFilter] = useState(noFilter);
  // The narrow list has no room for the other filters.
  const shown = useMemo(
    () => filtered(rows ?? [], isTable ? filter : { ...noFilter, text: filter.text }),
    [rows, filter, isTable],
  );
  const isEmpty = (rows?.length ?? 0) + templates.length === 0;
  const clear = (): void => setFilter(noFilter);
  const body = (tasks: readonly HealthRow[]): ReactElement => {
    const wanted = templates.filter(({ id }) => id.toLowerCase().includes(filter.text.trim().toLowerCase()));
    if (!isTable) return <TaskBody rows={shown} templates={wanted} members={known} onClear={clear} />;
    return (
      <>
        <Summary rows={tasks} away={all.filter((name) => !answering.includes(name))} />
        <RowlessProblems />
        <MemberDifferences members={members} />
        <Filters rows={tasks} members={answering.length > 0 ? answering : all} filter={filter} onFilter={setFilter} />
        {shown.length === 0 ? (
          <NoMatches what="tasks" onClear={clear} />
        ) : (
          <HealthTable rows={shown} members={known} chosen={chosen} onChoose={(task) => session.setState({ task })} />
        )}
      </>
    );
  };
  return (
    <div className={classes('flex min-h-0 flex-1 flex-col', greyWhenStale)}>
      <ScreenHeader
        title="Tasks"
        facts={
          rows !== null &&
          (unread.length > 0 ? (
            <Fact>still reading {counted(unread.length, 'member')}</Fact>
          ) : (
            <TaskFacts rows={rows} />
          ))
        }
        actions={
          <>
            {isEmpty ? (
              <FolderButton />
            ) : (
              <SearchField
                label="Filter tasks"
                value={filter.text}
                onChange={(text) => setFilter({ ...filter, text })}
                className="w-40 min-w-16 [&>input]:text-ellipsis"
              />
            )}
            <TableToggle />
            {canChange && <NewTaskButton />}
          </>
        }
      />
      {rows === null || (isEmpty && unread.length > 0) ? (
        <TasksUnread members={unread.length > 0 ? unread : members} />
      ) : isEmpty ? (
        <NoTasks />
      ) : (
        <div data-region="canvas" className="flex min-h-0 flex-1 flex-col">
          {body(rows)}
        </div>
      )}
      <OfferCommand
        line={
          chosen !== null && shown.some(({ id }) => id === chosen)
            ? commandLine('kapacitor', 'show', chosen)
            : 'kapacitor list tasks'
        }
      />
    </div>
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

const starts = [
  ['shipped', 'From a ready-made rule'],
  ['rule', 'From a rule of your own'],
  ['template', 'From a template'],
  ['script', 'From an empty script'],
] as const;

function NewTaskButton(): ReactElement {
  return (
    <span className="flex">
      <Button needs="change" icon={Plus} className="rounded-r-none" onClick={() => openNewTask()}>
        New task
      </Button>
      <ButtonMenu
        label="Other ways to create a task"
        groups={[
          starts.map(([from, name]) => ({
            name,
            needs: 'change',
            run: () => openNewTask({ from, isTemplate: false }),
          })),
          [{ name: 'New template', needs: 'change', run: () => openNewTask({ from: 'script', isTemplate: true }) }],
        ]}
        trigger={
          <Button
            bare
            icon={ChevronDown}
            aria-label="Other ways to create a task"
            title="Other ways to create a task"
            className="-ml-px rounded-l-none"
          />
        }
      />
    </span>
  );
}

function TaskFacts({ rows }: { readonly rows: readonly TaskRow[] }): ReactElement | null {
  const { isSlim } = useFrame();
  const differing = rows.filter((row) => row.differing.length > 0).length;
  // The slim layout has no room for the task counts.
  if (isSlim) return null;
  return (
    <>
      <Fact>
        <b className="num">{figure(rows.length)}</b> {rows.length === 1 ? 'task' : 'tasks'}
      </Fact>
      <Fact>
        <b className="num">{figure(rows.filter(({ model }) => model.status === 'enabled').length)}</b> enabled
      </Fact>
      {differing > 0 && (
        <Fact>
          <button
            type="button"
            onClick={() => goTo('tasks', 'differences')}
            className="text-suspect underline-offset-2 hover:underline"
          >
            {differing} {differing === 1 ? 'differs' : 'differ'} between members
          </button>
        </Fact>
      )}
    </>
  );
}

function NoTasks(): ReactElement {
  const canChange = useCanChange();
  return (
    <div data-region="canvas" className="min-h-0 flex-1">
      <EmptyPanel
        icon={FileCode2}
        title="No tasks yet"
        action={
          canChange && (
            <Button needs="change" icon={Plus} onClick={() => openNewTask()}>
              New task
            </Button>
          )
        }
      >
        A task watches data and raises alerts.
      </EmptyPanel>
    </div>
  );
}

interface TaskBodyProps {
  readonly rows: readonly HealthRow[];
  readonly templates: readonly TemplateRow[];
  readonly members: readonly string[];
  readonly onClear: () => void;
}

function TaskBody({ rows: shown, templates: shownTemplates, members, onClear }: TaskBodyProps): ReactElement {
  const { isStacked } = useFrame();
  const wanted = useSession((state) => state.task);
  const template =
    shownTemplates.find(({ id }) => templateKey(id) === wanted) ?? (shown.length === 0 ? shownTemplates[0] : undefined);
  const task = template === undefined ? (shown.find(({ id }) => id === wanted) ?? shown[0]) : undefined;
  return (
    <div className={classes('flex min-h-0 flex-1', isStacked && 'flex-col')}>
      <div
        className={classes(
          'flex min-h-0 shrink-0 flex-col border-line-1',
          isStacked ? 'h-1/3 border-b' : 'w-[200px] border-r',
        )}
      >
        {task === undefined && template === undefined ? (
          <NoMatches what="tasks" onClear={onClear} />
        ) : (
          <TaskList
            tasks={shown}
            templates={shownTemplates}
            members={members}
            chosen={template === undefined ? (task?.id ?? null) : templateKey(template.id)}
            onChoose={(key) => session.setState({ task: key })}
          />
        )}
        <div className="mt-auto flex shrink-0 items-center justify-between gap-2 border-t border-line-1 p-2">
          <RunTests />
          <FolderButton />
        </div>
      </div>
      {task !== undefined && <TaskView key={task.id} row={task} notice={<Problems row={task} />} />}
      {template !== undefined && <TemplateView key={template.id} row={template} />}
    </div>
  );
}
