/** Works out once what kind of rule an alert node is, from its properties and from the nodes above it. */
import type { Millis } from '../../../../base/time/deadline.ts';
import type { GlobalHandler } from '../../../environment.ts';
import { ancestorsOf } from '../../../graph/walk.ts';
import { getsWrittenPoints } from '../../../graph/written-points.ts';
import { WindowNode } from '../../window.ts';
import type { AlertNode } from '../alert.ts';
import { conditionalThreshold } from './deadman-condition.ts';
import { isOneSided } from './one-sided.ts';

export interface AlertTraits {
  /** The name of the `stats` node that all of this node's points come from. Undefined if there is no such node. */
  readonly statsNode: string | undefined;
  /** True if there is one. The node then alerts on missing data, which may be missing only on this member. */
  readonly isDeadman: boolean;
  /** Set for a `deadman` with conditions: up to this many points, only a condition keeps it from firing. */
  readonly conditionalThreshold: number | undefined;
  /** How far back the windows above the node reach. Null if there is none, and 0 if they count points. */
  readonly windowMs: Millis | null;
  /** With a reset expression, a level that is overruled may never be computed again. So a hole is no reason to ask. */
  readonly hasReset: boolean;
  /** See `one-sided.ts`. */
  readonly isOneSided: boolean;
  /** Empty unless other alerts can inhibit the node. */
  readonly category: string;
  /** From the script, or from a global handler. */
  readonly isStateChangesOnly: boolean;
  /** The interval of `stateChangesOnly`, after which a level is repeated. 0 if it has none. */
  readonly repeatEveryNs: bigint;
  /** Whether a level other than OK is sent only when it changes. */
  readonly sendsOnce: boolean;
  /** Whether the node reports every written point that is not OK. */
  readonly reportsPoints: boolean;
}

export function traitsOf(node: AlertNode, globals: readonly GlobalHandler[]): AlertTraits {
  const above = [...ancestorsOf([node])];

  const [source, ...otherSources] = above.filter(({ parents }) => parents.length === 0);
  const statsNode = source?.kind === 'stats' && otherSources.length === 0 ? source.name : undefined;

  const periodsMs = above.filter((one) => one instanceof WindowNode).map(({ periodNs }) => Number(periodNs) / 1e6);
  const isStateChangesOnly = node.isStateChangesOnly || globals.some((handler) => handler.isStateChangesOnly);

  return {
    statsNode,
    isDeadman: statsNode !== undefined,
    conditionalThreshold: node.watchedName === '' ? undefined : conditionalThreshold(node.crit),
    windowMs: periodsMs.length === 0 ? null : periodsMs.reduce((sum, periodMs) => sum + periodMs, 0),
    hasReset: (node.infoReset ?? node.warnReset ?? node.critReset) !== undefined,
    isOneSided: isOneSided(node, above),
    category: node.category,
    isStateChangesOnly,
    repeatEveryNs: node.stateChangesIntervalNs,
    sendsOnce: isStateChangesOnly && node.stateChangesIntervalNs === 0n,
    reportsPoints: !isStateChangesOnly && getsWrittenPoints(node),
  };
}
