/**
 * The part of the running member that `SharedTasks` and `SharedServices` need. The member's wiring implements it, so
 * that this folder doesn't have to import the wiring.
 */
import type { ClusterView } from '../../api/cluster-routes.ts';
import type { ClusterId } from '../../base/cluster/ids.ts';
import type { TaskTable } from './task-table.ts';

export interface SharingMember {
  readonly taskTable: TaskTable;
  clusterId(): ClusterId;
  /** The members and their status, as this member sees them. */
  clusterView(): ClusterView;
}
