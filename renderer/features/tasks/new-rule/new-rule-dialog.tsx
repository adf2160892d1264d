/** Asks what a new rule starts from. One click opens the rule's page. */
import { Activity, Code, LayoutTemplate, PencilLine, Plus, X, type LucideIcon } from 'lucide-react';
import { useMemo, useState, type KeyboardEvent, type ReactElement, type ReactNode } from 'react';
import type { ListedTask, ListedTemplate } from '../../../shared/api/tasks.ts';
import { useHost, useIsLab } from '../../../shared/app/lab-context.tsx';
import { closeNewRule, openNewTask, openRuleFor, startNewTask, useNewTask } from '../../../shared/rules/new-task.ts';
import { counted } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { FoldButton } from '../../../ui/fold.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { SearchField } from '../../../ui/search-field.tsx';
import { useRuleData } from '../form/use-rule-data.ts';
import { enteredNewTask } from '../page/task-content.ts';
import { dataStarts, shippedStarts, templateStarts, type DataStart, type ShippedStart } from './rule-starts.ts';

interface NewRuleDialogProps {
  readonly tasks: readonly ListedTask[];
  readonly templates: readonly ListedTemplate[];
}

type Matcher = (...texts: readonly string[]) => boolean;

const recentSeconds = 300;
/** How many measurements fill their column, and how many are shown if templates need room below them. */
const firstRows = { alone: 9, aboveTemplates: 5 };

export function NewRuleDialog({ tasks, templates }: NewRuleDialogProps): ReactElement {
  const [search, setSearch] = useState('');
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  const isSearching = words.length > 0;
  const matches: Matcher = (...texts) => words.every((word) => texts.join(' ').toLowerCase().includes(word));

  const { known, data, error } = useRuleData(null, recentSeconds);
  const isRead = data !== null && error === null;
  const measurements = useMemo(() => dataStarts(known, tasks), [known, tasks]);
  const shipped = useMemo(() => shippedStarts(isRead ? known : null, tasks), [isRead, known, tasks]);
  const matchingTemplates = templateStarts(templates, tasks).filter(({ id }) => matches(id));
  const matchingData = measurements.filter(({ name, measurement }) => matches(name, ...measurement.fields));

  const roomForData = matchingTemplates.length > 0 ? firstRows.aboveTemplates : firstRows.alone;

  const foot = (
    <>
      <Button icon={Code} onClick={() => startNewTask({ from: 'script' })}>
        Empty script
      </Button>
      <span className="min-w-0 flex-1 pl-1 text-xs text-ink-3">For any task, even one that raises no alerts.</span>
      <Button look="ghost" onClick={() => startNewTask({ from: 'script', isTemplate: true })}>
        New template
      </Button>
    </>
  );

  return (
    <Dialog
      label="New rule"
      isOpen
      hasHeading={false}
      width={880}
      className="h-[563px]"
      foot={foot}
      onClose={closeNewRule}
    >
      <div role="presentation" className="@container flex min-h-0 flex-1 flex-col" onKeyDown={moveAmongRows}>
        <div className="flex shrink-0 items-center gap-2.5 border-b border-line-1 py-4 pr-3.5 pl-6">
          <span aria-hidden="true" className="mr-auto shrink-0 text-lg font-semibold tracking-[-.012em]">
            New rule
          </span>
          <SearchField
            label="Search measurements, rules and templates"
            value={search}
            onChange={setSearch}
            className="w-[394px] min-w-0"
          />
          <Button look="ghost" bare icon={X} iconSize={16} aria-label="Close New rule" onClick={closeNewRule} />
        </div>
        <div className="flex min-h-0 flex-1 @max-[640px]:flex-col @max-[640px]:overflow-y-auto">
          <div className={classes(column, '@min-[640px]:w-[46.5%] @min-[640px]:border-r')}>
            {!isSearching && <UnsavedDraft templates={templates} />}
            <Group
              title="From your data"
              note={dataNote({
                error: error?.message,
                isRead,
                measurements: known.length,
                matching: matchingData.length,
              })}
            >
              <DataRows starts={matchingData} foldAfter={isSearching ? Infinity : roomForData} />
            </Group>
            {matchingTemplates.length > 0 && (
              <Group title="From a template">
                {matchingTemplates.map(({ id, tasks: users }) => (
                  <StartRow
                    key={id}
                    icon={LayoutTemplate}
                    name={id}
                    note={users === 0 ? 'no task yet' : counted(users, 'task')}
                    onClick={() => startNewTask({ from: 'template', template: id })}
                  />
                ))}
              </Group>
            )}
          </div>
          <div className={classes(column, '@min-[640px]:flex-1')}>
            <ShippedGroup
              starts={shipped.filter(({ id, summary, measurement }) => matches(id, summary, measurement))}
              isRead={isRead}
              isSearching={isSearching}
            />
          </div>
        </div>
      </div>
    </Dialog>
  );
}

const column = 'flex min-w-0 flex-col gap-6 border-line-1 px-3 pt-4 pb-3 @min-[640px]:overflow-y-auto';
const rowShape = 'h-[34px] rounded-sm px-3';

interface DataState {
  readonly error: string | undefined;
  readonly isRead: boolean;
  readonly measurements: number;
  readonly matching: number;
}

function dataNote({ error, isRead, measurements, matching }: DataState): string {
  if (error !== undefined) return `The data could not be read: ${error.replace(/\.?$/, '.')}`;
  if (!isRead) return 'Reading the measurements…';
  if (measurements === 0) return 'No measurement is known yet.';
  if (matching === 0) return 'No measurement matches your search.';
  return 'Choose a measurement, and set a threshold on its chart.';
}

/** The arrow keys move through the rows. In the search field, Enter takes the first match. */
function moveAmongRows(event: KeyboardEvent<HTMLElement>): void {
  const { key, target, currentTarget } = event;
  const stops = [...currentTarget.querySelectorAll<HTMLElement>('input, section button')];

  if (key === 'Enter' && target instanceof HTMLInputElement && target.value.trim() !== '') {
    event.preventDefault();

    // The first stop is the search field. A fallback row is shown whatever the search finds.
    const rows = stops.slice(1);
    const firstMatch = rows.find((row) => row.dataset['fallback'] === undefined);
    (firstMatch ?? rows[0])?.click();
  }

  if (key === 'ArrowDown' || key === 'ArrowUp') {
    event.preventDefault();
    stops[stops.findIndex((stop) => stop === target) + (key === 'ArrowDown' ? 1 : -1)]?.focus();
  }
}

function UnsavedDraft({ templates }: Pick<NewRuleDialogProps, 'templates'>): ReactElement | null {
  const draft = useNewTask();
  if (draft === null || draft.isSaved) return null;

  const { id } = enteredNewTask(draft, templates).content;

  return (
    <Group title="Your draft">
      <StartRow icon={PencilLine} name={id} note="not saved" onClick={() => openNewTask()} />
    </Group>
  );
}

function DataRows({
  starts,
  foldAfter,
}: {
  readonly starts: readonly DataStart[];
  readonly foldAfter: number;
}): ReactElement {
  const rows = starts.map(({ name, measurement: { db, rp, name: measurement, fields }, rules }) => (
    <StartRow
      key={name}
      icon={Activity}
      name={name}
      detail={fields.slice(0, 6).join(', ')}
      note={rules === 0 ? 'no rule yet' : counted(rules, 'rule')}
      onClick={() => openRuleFor({ db, rp, measurement })}
    />
  ));

  // A fold for a single row would save no room.
  const shown = rows.length <= foldAfter + 1 ? rows.length : foldAfter;

  return (
    <>
      {rows.slice(0, shown)}
      <FoldedRows title={`${rows.length - shown} more`} rows={rows.slice(shown)} />
      <StartRow icon={Plus} name="Another measurement" isFallback onClick={() => openRuleFor()} />
    </>
  );
}

interface ShippedGroupProps {
  readonly starts: readonly ShippedStart[];
  readonly isRead: boolean;
  readonly isSearching: boolean;
}

function ShippedGroup({ starts, isRead, isSearching }: ShippedGroupProps): ReactElement {
  const isLab = useIsLab();
  const name = useHost((host) => host.connection?.settings.name);
  if (starts.length === 0) return <Group title="Ready-made" note="No ready-made rule matches your search." />;

  const inState = (wanted: ShippedStart['state']) => starts.filter(({ state }) => state === wanted);
  const offered = inState('offered');
  const used = inState('in use');
  const lacking = inState('lacks data');

  const rowsOf = (group: readonly ShippedStart[]): readonly ReactElement[] =>
    group.map(({ id, summary }) => (
      <StartRow key={id} name={summary} note={id} onClick={() => startNewTask({ from: 'shipped', shipped: id })} />
    ));

  if (isSearching) return <Group title="Ready-made">{rowsOf([...offered, ...used, ...lacking])}</Group>;

  const hasData = isRead && offered.length > 0;
  const note = hasData ? `${isLab ? 'This lab' : name} already has the data for these.` : 'For Telegraf’s data.';

  return (
    <Group title="Ready-made" note={note}>
      {rowsOf(offered)}
      <FoldedRows title={`${used.length} ${used.length === 1 ? 'is' : 'are'} already in use`} rows={rowsOf(used)} />
      <FoldedRows
        title={`${lacking.length} ${lacking.length === 1 ? 'needs' : 'need'} other data`}
        note={[...new Set(lacking.map(({ measurement }) => measurement))].join(', ')}
        rows={rowsOf(lacking)}
      />
    </Group>
  );
}

interface GroupProps {
  readonly title: string;
  readonly note?: string;
  readonly children?: ReactNode;
}

function Group({ title, note, children }: GroupProps): ReactElement {
  return (
    <section aria-label={title}>
      <div className="px-3 pb-2">
        <h3 className="text-md font-semibold">{title}</h3>
        <p className="text-xs wrap-anywhere text-ink-3 empty:hidden">{note}</p>
      </div>
      {children}
    </section>
  );
}

interface FoldedRowsProps {
  readonly title: string;
  readonly note?: string;
  readonly rows: readonly ReactElement[];
}

function FoldedRows({ title, note, rows }: FoldedRowsProps): ReactElement | null {
  const [isOpen, setOpen] = useState(false);
  if (rows.length === 0) return null;

  return (
    <>
      <FoldButton isOpen={isOpen} onChange={setOpen} className={rowShape}>
        <span className="shrink-0">{title}</span>{' '}
        <span className="ml-auto max-w-[45%] truncate text-xs text-ink-3">{note}</span>
      </FoldButton>
      {isOpen && rows}
    </>
  );
}

interface StartRowProps {
  readonly icon?: LucideIcon;
  readonly name: string;
  readonly detail?: string;
  readonly note?: string;
  /** True for the row that is offered whatever the search finds. */
  readonly isFallback?: boolean;
  readonly onClick: () => void;
}

function StartRow({ icon, name, detail, note, isFallback, onClick }: StartRowProps): ReactElement {
  return (
    <button
      type="button"
      data-fallback={isFallback}
      onClick={onClick}
      className={classes(
        rowShape,
        'flex w-full items-center gap-2.5 text-start -outline-offset-2 hover:bg-hover focus-visible:bg-focus-soft',
        isFallback === true && 'text-ink-2',
      )}
    >
      {icon !== undefined && <Icon of={icon} size={14} className="shrink-0 text-ink-2" />}
      <span title={name} className={classes('truncate', detail !== undefined && 'w-[42%] shrink-0')}>
        {name}
      </span>{' '}
      <span title={detail} className="min-w-0 flex-1 truncate text-xs text-ink-3">
        {detail}
      </span>{' '}
      <span className="shrink-0 text-xs text-ink-3">{note}</span>
    </button>
  );
}
