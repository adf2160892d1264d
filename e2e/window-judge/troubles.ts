/** Troubles that a real cluster has while nobody looks. After its random faults, each seed plays one of them. */
import { warning } from '../../member/health/warnings/warning.ts';
import type { SimulatedCluster } from './simulated-cluster.ts';

export interface Trouble {
  readonly name: string;
  /** One of these must be among the problems. */
  readonly codes: readonly string[];
  /** How long the members may take to notice it. */
  readonly noticeSeconds: number;
  /** Sets up what it needs, and returns how many seconds that must run first. */
  readonly prepare?: (cluster: SimulatedCluster) => number;
  begin(cluster: SimulatedCluster): void;
}

export const troubles: readonly Trouble[] = [
  {
    name: 'the pager refuses',
    codes: ['alerts-refused', 'handler-behind'],
    noticeSeconds: 5,
    begin(cluster) {
      const mode = cluster.world.pick(['status-400', 'status-403'] as const) ?? 'status-400';
      cluster.world.receiver.faults.add({ mode, member: null, handler: null });
      cluster.changeLevels();
    },
  },
  {
    name: 'no member gets data',
    codes: ['no-data', 'data-awaited', 'no-input'],
    noticeSeconds: 65,
    begin: ({ stopped }) => void (stopped.isPaused = true),
  },
  {
    name: 'the task is disabled',
    codes: ['topic-unfed'],
    noticeSeconds: 3,
    begin: ({ stopped }) => void (stopped.isDisabled = true),
  },
  {
    name: 'InfluxDB is away, and a file is broken',
    codes: ['influxdb-unreachable'],
    noticeSeconds: 3,
    begin: ({ planted }) =>
      void planted.warnings.push(
        warning('influxdb-unreachable', ['default'], 'no InfluxDB'),
        warning('task-file-broken', ['a.tick'], 'a broken file'),
      ),
  },
  {
    name: 'a member is not ready',
    codes: ['not-ready'],
    noticeSeconds: 3,
    begin: ({ planted }) => void (planted.unready = 'kapacitor-2'),
  },
  {
    name: 'a member is removed',
    codes: ['several-clusters'],
    noticeSeconds: 20,
    begin: (cluster) => cluster.removeLast(),
  },
];
