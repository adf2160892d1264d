/** The list of all tasks and templates. A row opens its page. */
import { ArrowDown, ChevronDown, ChevronRight, ChevronsUpDown } from 'lucide-react';
import { useCallback, useEffect, useRef, useState, type KeyboardEvent, type ReactElement } from 'react';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { openTask, session } from '../../../shared/app/session.ts';
import { idOfFile, taskFile, useProject } from '../../../shared/project/use-project.ts';
import { NoMatches } from '../../../shared/screen-parts/list-parts.tsx';
import { HeadCell, RowGrid } from '../../../shared/screen-parts/row-grid.tsx';
import { figure } from '../../../state/selectors/words.ts';
import { Icon } from '../../../ui/icon.tsx';
import type { TemplateRow } from '../task-rows.ts';
import type { HealthRow } from './health-rows.ts';
import { TaskCells, TemplateCells } from './task-cells.tsx';
import { listRows, noTaskFilter, type ListRow, type SectionHeading } from './task-sections.ts';
import { useKnowsAllAlerts } from './task-state.ts';
import type { ListView } from './use-list-view.ts';
import { useWirings } from './use-sending.ts';

interface HealthTableProps {
  readonly tasks: readonly HealthRow[];
  readonly templates: readonly TemplateRow[];
  readonly view: ListView;
}

const wideColumns = 'minmax(0,186fr) minmax(0,256fr) minmax(0,281fr) minmax(0,204fr) 60px 56px';
const slimColumns = 'minmax(0,3fr) minmax(0,4fr) minmax(0,3fr) 56px';

export function HealthTable({ tasks, templates, view }: HealthTableProps): ReactElement {
  const { isSlim } = useFrame();
  const wirings = useWirings();
  const knowsAllAlerts = useKnowsAllAlerts();
  const project = useProject();

  // `parked` are the headings of folded sections that wait in a bar below the list.
  const { rows, parked } = listRows(tasks, templates, view, view.folded);
  const showsErrors = view.order === 'Errors';

  // The key of the heading to scroll to, after the user has opened a parked section.
  const [revealed, setRevealed] = useState<string | null>(null);

  const box = useRef<HTMLDivElement>(null);
  const focusGrid = useCallback(() => box.current?.querySelector<HTMLElement>('[role=grid]')?.focus(), []);

  // A row that is chosen from the start means that the user has come back from its page.
  const [isReturn] = useState(view.chosen !== null);

  useEffect(() => {
    // After Back, the keyboard goes on from the task's row.
    if (isReturn && document.activeElement?.matches('body, h1') === true) focusGrid();
  }, [focusGrid, isReturn]);

  // A task that has a file in the lab's folder opens as that file, and any other as a page.
  const hasFile = (row: ListRow): boolean => {
    if (row.kind !== 'template') return taskFile(project, row.key) !== undefined;
    return project?.files.some(({ kind, path }) => kind === 'template' && idOfFile(path) === row.template.id) === true;
  };

  const toggleSection = (row: SectionHeading): void => {
    const others = view.folded.filter((section) => section !== row.section);
    view.change({ folded: row.isOpen ? [...others, row.section] : others });
    setRevealed(parked.includes(row) ? row.key : null);
    focusGrid();
  };

  const activate = (row: ListRow): void => {
    view.change({ chosen: row.key });
    if (row.kind === 'heading') toggleSection(row);
    else if (hasFile(row)) openTask(row.key);
    else session.setState({ task: row.key });
  };

  // Returns whether it has used the key.
  const onKey = ({ key }: KeyboardEvent, row: ListRow | undefined): boolean => {
    if (row === undefined) return false;

    const togglesSection = row.kind === 'heading' && key === (row.isOpen ? 'ArrowLeft' : 'ArrowRight');
    const activates = togglesSection || key === 'Enter' || key === ' ';
    if (activates) activate(row);
    return activates;
  };

  if (rows.length === 0) return <NoMatches what="tasks" onClear={() => view.change(noTaskFilter)} />;

  return (
    <div ref={box} className="flex min-h-0 flex-1 flex-col">
      <RowGrid
        label="Task health"
        columns={isSlim ? slimColumns : wideColumns}
        head={
          <>
            <HeadCell className="pl-[22px]">Task</HeadCell>
            <HeadCell>Now</HeadCell>
            {!isSlim && <HeadCell>Watches</HeadCell>}
            <HeadCell>Sends to</HeadCell>
            {!isSlim && <HeadCell className="text-right">{showsErrors ? 'Errors' : 'Points/s'}</HeadCell>}
            <CostHead view={view} />
          </>
        }
        rows={rows}
        rowPx={33}
        chosen={view.chosen}
        revealed={revealed}
        initialTop={view.top}
        onScroll={view.onScroll}
        onChoose={({ key }) => view.change({ chosen: key })}
        onKey={onKey}
        isHeading={({ kind }) => kind === 'heading'}
        propsOf={(row) => ({
          onClick: () => activate(row),
          className: row.kind === 'heading' ? 'bg-backdrop' : 'cursor-pointer',
        })}
      >
        {(row) => {
          if (row.kind === 'task') return <TaskCells row={row.task} {...{ wirings, knowsAllAlerts, showsErrors }} />;
          if (row.kind === 'template') return <TemplateCells row={row.template} />;

          return (
            <div role="gridcell" aria-expanded={row.isOpen} className="col-span-full">
              <Heading of={row} />
            </div>
          );
        }}
      </RowGrid>
      {parked.length > 0 && (
        <div className="flex h-[29px] shrink-0 gap-10 border-t border-line-1 bg-backdrop px-5">
          {parked.map((heading) => (
            <button key={heading.key} type="button" aria-expanded={false} onClick={() => activate(heading)}>
              <Heading of={heading} />
            </button>
          ))}
        </div>
      )}
    </div>
  );
}

function CostHead({ view }: { readonly view: ListView }): ReactElement {
  const isSorted = view.order === 'Cost';

  return (
    <HeadCell className="text-right">
      <button
        type="button"
        aria-pressed={isSorted}
        title="Sort by the share of one core that a task uses"
        onClick={() => view.change({ order: isSorted ? noTaskFilter.order : 'Cost' })}
        className="inline-flex h-6 items-center gap-0.5 hover:text-ink-1 aria-pressed:text-ink-1"
      >
        Cost <Icon of={isSorted ? ArrowDown : ChevronsUpDown} size={12} />
      </button>
    </HeadCell>
  );
}

function Heading({ of: { section, count, isOpen } }: { readonly of: SectionHeading }): ReactElement {
  return (
    <span className="flex items-center gap-2 text-xs">
      <Icon of={isOpen ? ChevronDown : ChevronRight} size={14} className="text-ink-2" />
      <b className="font-semibold">{section}</b> <span className="num text-ink-2">{figure(count)}</span>
    </span>
  );
}
