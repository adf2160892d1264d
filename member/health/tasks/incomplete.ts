/** Finds the handlers of a task that have nowhere to send. */
import { isSetUp, roleRank, type SendingRoute } from '../routes/route.ts';
import type { TaskRecord } from './record.ts';

interface IncompleteReceiver {
  readonly route: SendingRoute;
  /** Other receivers that are at least as good get all of its alerts. */
  readonly isSpare: boolean;
}

/** The receiver with an unmet need that matters most. Undefined if there is none. */
export function findIncompleteReceiver({ receivers }: Pick<TaskRecord, 'receivers'>): IncompleteReceiver | undefined {
  const routes = receivers?.map(({ route }) => route) ?? [];
  const incomplete = routes
    .filter(({ end }) => end.unmetNeed !== undefined)
    .map((route) => ({ route, isSpare: isCovered(route, routes) }));

  return incomplete.find(({ isSpare }) => !isSpare) ?? incomplete[0];
}

function isCovered({ node, levels, end }: SendingRoute, routes: readonly SendingRoute[]): boolean {
  const coveredLevels = routes
    .filter((other) => other.node === node && isSetUp(other))
    .filter((other) => roleRank(other.end.destination.role) >= roleRank(end.destination.role))
    .flatMap((other) => other.levels);

  return levels.every((level) => level === 'OK' || coveredLevels.includes(level));
}
