/** Planted bugs in how batch tasks get through an outage of InfluxDB (rule D47). */
import type { PlantedBug } from './planted-bugs.ts';

export const influxBugs: readonly PlantedBug[] = [
  {
    name: 'a query that has met an outage is not retried',
    file: 'pipeline/nodes/query/query-machine.ts',
    right: '!hasPassedBatch && !isNextDue',
    wrong: 'false',
    seed: 4,
  },
  {
    name: 'a retry does not wait for buffered points',
    file: 'pipeline/nodes/query/query-retry.ts',
    right: 'downtimeMs > harmlessDowntimeMs',
    wrong: 'false',
    seed: 10,
  },
];
