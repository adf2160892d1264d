/**
 * Applies state changes. The host does this before it sends a change, and the page does the same with its copy, so
 * both always hold the same state.
 */
import { publishedAt } from './alert-times.ts';
import type { Change } from './notices.ts';
import type { AlertRecord, HostState } from './state.ts';

export const keptAlerts = 1_000;
const keptCommands = 500;

/** Applies the changes in order. The alert list is rebuilt only once, because a batch can have hundreds of alerts. */
export function applyChanges(before: HostState, changes: readonly Change[]): HostState {
  const alerts = new Map<string, AlertRecord>();
  let state = before;
  for (const change of changes) {
    if (change.part === 'alerts') alerts.clear();
    if (change.part === 'alert') alerts.set(change.value.key, change.value);
    else state = applyChange(state, change);
  }
  return withAlerts(state, alerts);
}

export function applyChange(state: HostState, change: Change): HostState {
  switch (change.part) {
    case 'lab':
      return { ...state, lab: change.value };
    case 'connection':
      return { ...state, connection: change.value };
    case 'member':
      return { ...state, members: replacedOrAdded(state.members, change.value) };
    case 'member-gone':
      return { ...state, members: state.members.filter(({ name }) => name !== change.name) };
    case 'processes':
      return { ...state, processes: change.value };
    case 'topics':
      return { ...state, topics: change.value };
    case 'links':
      return { ...state, links: change.value };
    case 'faults':
      return { ...state, faults: change.value };
    case 'alert':
      return withAlerts(state, new Map([[change.value.key, change.value]]));
    case 'alerts':
      return { ...state, alerts: change.value };
    case 'data':
      return { ...state, data: change.value };
    case 'series':
      return { ...state, series: change.value };
    case 'tasks':
      return { ...state, tasks: change.value };
    case 'scenario':
      return { ...state, scenario: change.value };
    case 'scenarios':
      return { ...state, scenarios: change.value };
    case 'marks':
      return { ...state, marks: change.value };
    case 'exercise':
      return { ...state, exercise: change.value };
    case 'stir':
      return { ...state, stir: change.value };
    case 'command':
      return { ...state, commands: withCommand(state.commands, change.value) };
  }
}

function replacedOrAdded(members: HostState['members'], member: HostState['members'][number]): HostState['members'] {
  const index = members.findIndex(({ name }) => name === member.name);
  return index < 0 ? [...members, member] : members.with(index, member);
}

/** Sorts by publication time, then by key, so that the result never depends on arrival order. */
export function newestFirst(a: AlertRecord, b: AlertRecord): number {
  return publishedAt(b) - publishedAt(a) || (a.key < b.key ? -1 : 1);
}

function withAlerts(state: HostState, changed: ReadonlyMap<string, AlertRecord>): HostState {
  if (changed.size === 0) return state;
  const all = [...changed.values(), ...state.alerts.filter(({ key }) => !changed.has(key))];
  return { ...state, alerts: all.toSorted(newestFirst).slice(0, keptAlerts) };
}

/** When a command finishes, its new entry replaces the one added when it started. Commands are sorted by start time. */
function withCommand(commands: HostState['commands'], command: HostState['commands'][number]): HostState['commands'] {
  const index = commands.findIndex(({ at, line }) => at === command.at && line === command.line);
  return index >= 0 ? commands.with(index, command) : [...commands, command].slice(-keptCommands);
}
