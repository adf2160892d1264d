import type { ReactElement } from 'react';
import { historyOutcomes } from '../../../../member/base/alerts/history-words.ts';
import { Choice } from '../../../shared/screen-parts/list-parts.tsx';
import { fieldTime, readFieldTime, zone } from '../../../state/selectors/words.ts';
import { wallNow } from '../../../ui/clock.ts';
import { control } from '../../../ui/fields.tsx';
import { SearchField } from '../../../ui/search-field.tsx';
import { Segmented } from '../../../ui/segmented.tsx';
import { outcomeLooks } from './entry-words.ts';
import { wholeHistory, type HistoryFilter } from './history-filter.ts';
import { setHistoryFilter } from './open-history.ts';
import { useHasOriginalApi } from '../../../shared/app/lab-context.tsx';

const times = [
  { value: '1h', name: 'Last hour' },
  { value: '12h', name: 'Last 12 hours' },
  { value: '24h', name: 'Last 24 hours' },
  { value: '7d', name: 'Last 7 days' },
  { value: wholeHistory, name: 'Last 30 days' },
  { value: 'between', name: 'Between' },
];

const outcomes = [
  { value: 'any', name: 'Any' },
  ...historyOutcomes.map((value) => ({ value, name: outcomeLooks[value].name })),
];

function lastDay(): HistoryFilter['time'] {
  const to = Math.ceil(wallNow() / 60_000) * 60_000;
  return { from: to - 86_400_000, to };
}

const levels = ['CRITICAL', 'WARNING', 'INFO', 'OK'] as const;

const forms = [
  { value: 'entries', label: 'Entries' },
  { value: 'rules', label: 'By rule' },
];

const sourcesOf = (areOriginals: boolean) => [
  { value: 'members', name: areOriginals ? 'InfluxDB' : 'Members' },
  { value: 'window', name: 'This app' },
];

interface FiltersProps {
  readonly filter: HistoryFilter;
  /** False if there is only what the window saw. */
  readonly hasHistory: boolean;
}

export function HistoryFilters({ filter, hasHistory }: FiltersProps): ReactElement {
  const { text, topic, task, level, isSeen } = filter;
  const areOriginals = useHasOriginalApi();
  const set = (part: Partial<HistoryFilter>): void => setHistoryFilter({ ...filter, ...part });
  return (
    <>
      {hasHistory && !isSeen && (
        <Segmented
          label="Show"
          isTight
          value={filter.isSummary ? 'rules' : 'entries'}
          segments={forms}
          onChange={(form) => set({ isSummary: form === 'rules' })}
        />
      )}
      <SearchField
        label="Search ID or tag=value"
        value={text}
        onChange={(text) => set({ text })}
        className="min-w-44 flex-[3_1_0]"
      />
      {(!areOriginals || isSeen || !hasHistory) && (
        <SearchField label="Topic" value={topic} onChange={(topic) => set({ topic })} className="min-w-24 flex-1" />
      )}
      <SearchField label="Task" value={task} onChange={(task) => set({ task })} className="min-w-24 flex-1" />
      {isSeen || !hasHistory ? (
        <Choice
          label="Level"
          value={level ?? 'Any'}
          options={['Any', ...levels].map((name) => ({ value: name, name }))}
          onChange={(value) => set({ level: levels.find((one) => one === value) ?? null })}
        />
      ) : (
        <MemberFilters filter={filter} />
      )}
      {hasHistory && !filter.isSummary && (
        <Choice
          label="From"
          value={isSeen ? 'window' : 'members'}
          options={sourcesOf(areOriginals)}
          onChange={(value) => set({ isSeen: value === 'window' })}
        />
      )}
    </>
  );
}

function MemberFilters({ filter }: Pick<FiltersProps, 'filter'>): ReactElement {
  const { outcome, time } = filter;
  const areOriginals = useHasOriginalApi();
  const set = (part: Partial<HistoryFilter>): void => setHistoryFilter({ ...filter, ...part });
  return (
    <>
      {!filter.isSummary && !areOriginals && (
        <Choice
          label="Outcome"
          value={outcome ?? 'any'}
          options={outcomes}
          onChange={(value) => set({ outcome: historyOutcomes.find((one) => one === value) ?? null })}
        />
      )}
      <Choice
        label="Time"
        value={typeof time === 'string' ? time : 'between'}
        options={times}
        onChange={(value) => set({ time: value === 'between' ? lastDay() : value })}
      />
      {typeof time !== 'string' && (
        <span className="flex items-center gap-2 text-xs text-ink-2">
          <TimeField label="Start" at={time.from} onChange={(from) => set({ time: { ...time, from } })} /> and
          <TimeField label="End" at={time.to} onChange={(to) => set({ time: { ...time, to } })} /> {zone(time.to)}
        </span>
      )}
    </>
  );
}

interface TimeFieldProps {
  readonly label: string;
  readonly at: number;
  readonly onChange: (at: number) => void;
}

function TimeField({ label, at, onChange }: TimeFieldProps): ReactElement {
  return (
    <input
      type="datetime-local"
      aria-label={label}
      max="9999-12-31T00:00"
      value={fieldTime(at)}
      onChange={({ target }) => !Number.isNaN(readFieldTime(target.value)) && onChange(readFieldTime(target.value))}
      className={`${control} h-7 px-[9px]`}
    />
  );
}
