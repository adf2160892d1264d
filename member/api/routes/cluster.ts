/** The routes below `/cluster` (http-api.md#cluster). An original has none of them. */
import { z } from 'zod';
import type { CarryOrder } from '../carried-alerts.ts';
import { memberDuties } from '../duties.ts';
import { loadedList } from '../loaded.ts';
import { memberEvents } from '../member-events.ts';
import { memberReport } from '../member-report.ts';
import {
  carriedAlertsPath,
  clusterPath,
  clusterTopicsPath,
  dutiesPath,
  eventsPath,
  intendedPath,
  loadedPath,
  membersPath,
  receiversPath,
  segmentOf,
  sharedTasksPath,
  sourcesPath,
  trafficPath,
} from '../paths.ts';
import { listedReceivers } from '../receivers.ts';
import { sharedTasksView } from '../shared-tasks.ts';
import { memberSources } from '../sources.ts';
import { intentionAnswer, type Intention } from '../task-health.ts';
import { FieldTable } from './field-table.ts';
import { answeredWith, change, read, type QueryParameters } from './route.ts';

const memberStatus = z.enum(['alive', 'suspect', 'dead', 'left']);

const clusterMember = z.object({
  id: z.string(),
  gossip: z.string(),
  rpc: z.string(),
  api: z.string(),
  roles: z.array(z.string()),
  release: z.string().optional(),
  'may-own': z.boolean().optional(),
  status: memberStatus,
  incarnation: z.number(),
  since: z.string(),
});

const comparison = z.object({
  result: z.string(),
  differences: z.array(z.string()),
  inline: z.array(z.string()).default([]),
  unknown: z.array(z.object({ api: z.string(), reason: z.string(), code: z.string().optional() })).default([]),
});

export const clusterBody = z.object({
  state: z.enum(['uninitialized', 'initialized']),
  'cluster-id': z.string(),
  'member-id': z.string(),
  members: z.array(clusterMember),
  warnings: z.array(z.string()).optional(),
  /** A member that is too old may have none. */
  report: memberReport.optional(),
  /** Whether the members' tasks and services are alike. A standalone member has none. */
  comparison: comparison.optional(),
  /** Set if the handlers in scripts are shared (rule D13). `except` has the kinds that each member still runs. */
  'shared-script-handlers': z.object({ except: z.array(z.string()).readonly() }).optional(),
  /** `hidden` or `digests` if this login doesn't see scripts and options. */
  definitions: z.string().optional(),
});

export type ClusterBody = z.output<typeof clusterBody>;

const clusterTable = new FieldTable(clusterBody);

export function getCluster<Field extends keyof ClusterBody>(fields: readonly Field[]) {
  return read(clusterPath, clusterTable.pick(fields));
}

/** The member's list of members, with what it reports about itself. */
export const getClusterView = getCluster(['state', 'cluster-id', 'member-id', 'members', 'warnings', 'report']);

const memberAddresses = clusterBody
  .pick({ 'cluster-id': true, 'member-id': true, definitions: true })
  .extend({ members: z.array(clusterMember.pick({ id: true, api: true, release: true })) });

/** The part of `getCluster` that leads from one member to the others. */
export const getMemberAddresses = read(clusterPath, memberAddresses);

const memberAbilities = clusterBody
  .pick({ 'shared-script-handlers': true })
  .extend({ members: z.array(clusterMember.pick({ release: true })) });

/** The part of `getCluster` that says what the members can do. */
export const getMemberAbilities = read(clusterPath, memberAbilities);

const taskStateCounts = z.object({
  report: z.object({ tasks: memberReport.shape.tasks.pick({ states: true }) }).optional(),
});

/** The part of `getCluster` that only a member has that judges its tasks. */
export const getTaskStateCounts = read(clusterPath, taskStateCounts);

const comparedMembers = memberAddresses.pick({ members: true }).extend({ comparison: clusterBody.shape.comparison });

/** The part of `getCluster` that says how the members differ. It names them by their addresses. */
export const getComparison = read(clusterPath, comparedMembers);

/** Adding a member can take up to 10 s to fail. */
export const addMember = (rpc: string) => ({ ...change('POST', membersPath, { rpc }), timeoutMs: 15_000 });

/** The member first spends up to 10 s on its queued alerts. */
export function removeMember(id: string) {
  return { ...change('DELETE', `${membersPath}/${segmentOf(id)}`), timeoutMs: 20_000 };
}

const ownedTopic = z.object({
  topic: z.string(),
  level: z.string(),
  owners: z.array(z.object({ id: z.string(), rank: z.number(), status: memberStatus })),
  pending: z.number(),
  handlers: z.number(),
});

const handlerBacklog = z.object({
  topic: z.string(),
  handler: z.string(),
  kind: z.string(),
  waiting: z.number(),
  'oldest-event': z.string().nullable(),
  'oldest-ms': z.number(),
  failing: z.boolean(),
  'last-error': z.string().nullable(),
  'last-error-time': z.string().nullable(),
  'given-up': z.number(),
});

export const clusterTopicsBody = z.object({
  topics: z.array(ownedTopic),
  backlogs: z.array(handlerBacklog).default([]),
});

const topicsTable = new FieldTable(clusterTopicsBody);

export function getClusterTopics<Field extends 'topics' | 'backlogs'>(fields: readonly Field[]) {
  return read(clusterTopicsPath, topicsTable.pick(fields));
}

export const trafficBody = z.object({
  packets: z.number(),
  'packet-bytes': z.number(),
  syncs: z.number(),
  'sync-bytes': z.number(),
});

export const getTraffic = read(trafficPath, trafficBody);
export const getDuties = { ...read(dutiesPath, memberDuties), timeoutMs: 30_000 };
export const listLoaded = read(loadedPath, loadedList);
export const getSharedTasks = read(sharedTasksPath, sharedTasksView);
export const getSources = read(sourcesPath, memberSources);
export const listMemberEvents = (range: QueryParameters = {}) => read(eventsPath, memberEvents, range);

export function listReceivers(query: { readonly topic?: string | undefined; readonly inbox: string }) {
  return read(receiversPath, listedReceivers, query);
}

/** Says that what some tasks lack is meant to be missing. */
export function declareIntended(intention: Intention) {
  return answeredWith(intentionAnswer, change('POST', intendedPath, intention));
}

export const carryResult = z.object({ running: z.array(z.string()) });

/** Hands over the open alerts of the server that the member replaces. */
export const putCarriedAlerts = (order: CarryOrder) =>
  answeredWith(carryResult, change('PUT', carriedAlertsPath, order));
