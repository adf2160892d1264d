/** What the Filter button of Firing offers. This module has no side effects. */
import {
  stateFilters,
  type Firing,
  type FiringFilter,
  type FiringLevel,
} from '../../../../member/api/firing-account.ts';
import { countLevels } from '../../../shared/alerts/firing.ts';
import { firingLevels } from '../../../shared/alerts/level-counts.tsx';
import type { Facet } from '../../../ui/filter.tsx';
import type { Grouping } from './firing-rows.ts';

type StateFilter = FiringFilter['state'];

const states = [
  { value: 'failing', name: 'Delivery failing' },
  { value: 'acknowledged', name: 'Acknowledged' },
  { value: 'silenced', name: 'Silenced' },
  { value: 'stale', name: 'Stale' },
] as const;

export function levelOptions(alerts: readonly Pick<Firing, 'level'>[]): Facet<FiringLevel | null>['options'] {
  const counts = countLevels(alerts);
  const levels = firingLevels.map((level) => ({ value: level, name: level, count: counts[level] }));

  return [{ value: null, name: 'All', count: alerts.length }, ...levels];
}

export function stateOptions(alerts: readonly Firing[]): Facet<StateFilter>['options'] {
  const withCounts = states.map((state) => ({ ...state, count: alerts.filter(stateFilters[state.value]).length }));

  return [{ value: null, name: 'Any state' }, ...withCounts];
}

export function groupingOptions(alerts: readonly Firing[]): Facet<Grouping>['options'] {
  const tagNames = new Set(alerts.flatMap(({ tags = {} }) => Object.keys(tags)));

  return [
    { value: 'task', name: 'Task' },
    { value: 'topic', name: 'Topic' },
    { value: 'none', name: 'Nothing' },
    ...[...tagNames].sort().map((name) => ({ value: `tag:${name}`, name: `Tag ${name}` })),
  ];
}
