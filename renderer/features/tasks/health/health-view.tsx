/** Every task with one sentence about its health, the worst first. */
import { useMemo, useState, type ReactElement } from 'react';
import { commandLine } from '../../../../electron/contract/shell-word.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useCanChange, useHost, useLacks } from '../../../shared/app/lab-context.tsx';
import { session, useSession } from '../../../shared/app/session.ts';
import {
  Choice,
  countedSegment,
  FilterBar,
  greyWhenStale,
  NoMatches,
  ReadAge,
  TroubleLine,
} from '../../../shared/screen/list-parts.tsx';
import { ScreenHeader } from '../../../shared/screen/screen-header.tsx';
import { counted, figure, listed } from '../../../state/selectors/words.ts';
import { classes } from '../../../ui/class-names.ts';
import { CommandFoot } from '../../../ui/command-foot.tsx';
import { SearchField } from '../../../ui/search-field.tsx';
import { Segmented } from '../../../ui/segmented.tsx';
import { NewTaskButton, NoTasks, TaskFacts, TasksUnread } from '../tasks-screen.tsx';
import { isProblem, problems, type Diagnosis } from './diagnosis.ts';
import { HealthTable } from './health-table.tsx';
import { MemberDifferences } from './member-differences.tsx';
import { useHealth, useOldestReading, type HealthRow } from './use-health.ts';

const parts = {
  all: () => true,
  attention: ({ diagnoses }: HealthRow) => isProblem(diagnoses[0].kind),
  firing: ({ firing }: HealthRow) => firing !== null && firing.length > 0,
  disabled: ({ enabledOn }: HealthRow) => enabledOn.length === 0,
};

const noFilter = { part: 'all' as keyof typeof parts, problem: '', source: '', text: '' };
type Filter = typeof noFilter;

function filtered(rows: readonly HealthRow[], { part, problem, source, text }: Filter): readonly HealthRow[] {
  const wanted = text.trim().toLowerCase();
  return rows.filter(
    (row) =>
      parts[part](row) &&
      (problem === '' || row.diagnoses.some(({ kind }) => kind === problem)) &&
      (source === '' || row.source === source) &&
      [row.id, row.facts.name, ...row.facts.topics].some((one) => one.toLowerCase().includes(wanted)),
  );
}

export default function HealthView(): ReactElement {
  const answering = useAnswering();
  const names = useHost((host) => host.members.map(({ name }) => name).join('\n'));
  const all = useMemo(() => (names === '' ? [] : names.split('\n')), [names]);
  // If no member responds, the last figures stay, with their age.
  const members = answering.length > 0 ? answering : all;
  const { rows, deliveryReadAt } = useHealth(members);
  const [filter, setFilter] = useState(noFilter);
  const canChange = useCanChange();
  const { isSlim } = useFrame();
  const chosen = useSession((state) => state.task);
  const shown = useMemo(() => filtered(rows ?? [], filter), [rows, filter]);
  return (
    <div className={classes('flex min-h-0 flex-1 flex-col', greyWhenStale)}>
      <ScreenHeader
        title="Tasks"
        facts={rows !== null && <TaskFacts rows={rows} />}
        actions={
          <>
            <SearchField
              label="Search name, ID or topic"
              value={filter.text}
              onChange={(text) => setFilter({ ...filter, text })}
              className="w-56 min-w-20 [&>input]:text-ellipsis"
            />
            {canChange && !isSlim && <NewTaskButton />}
          </>
        }
      />
      {rows === null ? (
        <TasksUnread members={members} />
      ) : rows.length === 0 ? (
        <NoTasks />
      ) : (
        <div data-region="canvas" className="flex min-h-0 flex-1 flex-col">
          <Summary rows={rows} away={all.filter((name) => !answering.includes(name))} />
          <MemberDifferences members={members} />
          <Filters rows={rows} members={members} deliveryReadAt={deliveryReadAt} filter={filter} onFilter={setFilter} />
          {shown.length === 0 ? (
            <NoMatches what="tasks" onClear={() => setFilter(noFilter)} />
          ) : (
            <HealthTable
              rows={shown}
              members={members}
              chosen={chosen}
              onChoose={(task) => session.setState({ task })}
            />
          )}
          <Foot task={shown.find(({ id }) => id === chosen)?.id} />
        </div>
      )}
    </div>
  );
}

function Foot({ task }: { readonly task: string | undefined }): ReactElement {
  const areOriginals = useLacks('alerts');
  return (
    <CommandFoot line={task === undefined ? 'kapacitor list tasks' : commandLine('kapacitor', 'show', task)}>
      {areOriginals && 'This Kapacitor doesn’t report failing or missing handlers.'}
    </CommandFoot>
  );
}

const effects: readonly (readonly [kinds: readonly Diagnosis['kind'][], text: string])[] = [
  [['failing', 'stopped', 'silent'], 'can’t raise alerts'],
  [['undelivered', 'untold'], 'can’t deliver alerts'],
  [['differs', 'outdated', 'loaded'], 'may not run the script you expect'],
  [['filtered'], 'may filter out too much'],
  [['errors'], 'can’t use some points'],
];

function Summary({
  rows,
  away,
}: {
  readonly rows: readonly HealthRow[];
  readonly away: readonly string[];
}): ReactElement | null {
  const ailing = rows.filter(parts.attention);
  if (ailing.length === 0 && away.length === 0) return null;
  const said = effects.flatMap(([kinds, text]) => {
    const count = ailing.filter(({ diagnoses }) => kinds.includes(diagnoses[0].kind)).length;
    return count === 0 ? [] : [`${figure(count)} ${text}`];
  });
  return (
    <TroubleLine isBad={false}>
      <span>
        {ailing.length > 0 && (
          <>
            <b className="font-semibold">
              {figure(ailing.length)} of {counted(rows.length, 'task')} {ailing.length === 1 ? 'needs' : 'need'}{' '}
              attention.
            </b>{' '}
            {listed(said)}.{' '}
          </>
        )}
        {away.length > 0 && `The figures of ${listed(away)} are unknown.`}
      </span>
    </TroubleLine>
  );
}

interface FiltersProps {
  readonly rows: readonly HealthRow[];
  readonly members: readonly string[];
  readonly deliveryReadAt: number;
  readonly filter: Filter;
  readonly onFilter: (filter: Filter) => void;
}

function Filters({ rows, members, deliveryReadAt, filter, onFilter }: FiltersProps): ReactElement {
  const readAt = Math.min(useOldestReading(members), deliveryReadAt);
  const segment = (part: keyof typeof parts, name: string) =>
    countedSegment(part, name, rows.filter(parts[part]).length);
  const any = { value: '', name: 'Any' };
  return (
    <FilterBar>
      <Segmented
        label="Which tasks"
        value={filter.part}
        onChange={(part) => onFilter({ ...filter, part })}
        segments={[
          segment('all', 'All'),
          segment('attention', 'Need attention'),
          ...(rows.some(({ firing }) => firing !== null) ? [segment('firing', 'Firing')] : []),
          segment('disabled', 'Disabled'),
        ]}
      />
      <Choice
        label="Problem"
        value={filter.problem}
        options={[any, ...Object.entries(problems).map(([value, name]) => ({ value, name }))]}
        onChange={(problem) => onFilter({ ...filter, problem })}
      />
      <Choice
        label="Source"
        value={filter.source}
        options={[any, ...[...new Set(rows.map(({ source }) => source))].sort().map((name) => ({ value: name, name }))]}
        onChange={(source) => onFilter({ ...filter, source })}
      />
      {readAt !== Infinity && (
        <span className="ml-auto text-xs text-ink-3">
          Errors since each task started, on the worst member, <ReadAge at={readAt} />
        </span>
      )}
    </FilterBar>
  );
}
