/** The prefixes of the HTTP API's routes. */
export const basePath = '/kapacitor/v1';
export const previewPath = '/kapacitor/v1preview';

/** These are relative to `basePath`. */
export const pingPath = '/ping';
export const tasksPath = '/tasks';
export const templatesPath = '/templates';
export const topicsPath = '/alerts/topics';
export const recordingsPath = '/recordings';
export const replaysPath = '/replays';
export const configPath = '/config';
export const serviceTestsPath = '/service-tests';
export const subscriptionsPath = '/subscriptions';
export const writePath = '/write';
export const debugVarsPath = '/debug/vars';
export const fluxTasksPath = '/api/v2/tasks';
export const clusterPath = '/cluster';
export const membersPath = '/cluster/members';
export const clusterTopicsPath = '/cluster/topics';
export const trafficPath = '/cluster/traffic';
export const handlerTestsPath = '/cluster/handler-tests';
export const loadedPath = '/cluster/loaded';
export const dutiesPath = '/cluster/duties';
export const eventsPath = '/cluster/events';
export const loadHistoryPath = '/cluster/load-history';
export const taskCostsPath = '/cluster/task-costs';
export const intendedPath = '/cluster/intended';
export const receiversPath = '/cluster/receivers';
export const sharedTasksPath = '/cluster/shared-tasks';
export const sourcesPath = '/cluster/sources';
export const wholeTasksPath = '/cluster/tasks';
export const taskVersionsPath = '/cluster/task-versions';
export const taskBacklogsPath = '/cluster/task-backlogs';
export const carriedAlertsPath = '/cluster/carried-alerts';
export const firingPath = '/alerts/firing';
export const silencesPath = '/alerts/silences';
export const acknowledgementsPath = '/alerts/acknowledgements';
export const effectiveConfigPath = '/config/effective';
export const loginPath = '/login';
export const historyPath = '/alerts/history';
export const summaryPath = '/alerts/history/summary';
/** A path of its own, because an earlier server would ignore a parameter of `eventPath`, and clear every task's alert. */
export const taskAlertPath = '/alerts/task-alert';
export const sendAgainPath = '/alerts/send-again';

export const taskPath = (id: string): string => `${tasksPath}/${encodeURIComponent(id)}`;
export const templatePath = (id: string): string => `${templatesPath}/${encodeURIComponent(id)}`;
export const wholeTaskPath = (id: string): string => `${wholeTasksPath}/${encodeURIComponent(id)}`;
export const versionsOfTaskPath = (id: string): string => `${taskVersionsPath}/${encodeURIComponent(id)}`;

/** Like the paths above. A topic and an alert's ID can be any text (http-api.md#alert-topics). */
export const topicPath = (topic: string): string => `${topicsPath}/${segmentOf(topic)}`;
export const handlersPath = (topic: string): string => `${topicPath(topic)}/handlers`;
export const eventPath = (topic: string, id: string): string => `${topicPath(topic)}/events/${segmentOf(id)}`;
export const handlerPath = (topic: string, id: string): string => `${topicPath(topic)}/handlers/${segmentOf(id)}`;

/** Clients and proxies resolve `.` and `..` even if they are escaped. Clearing such an alert would delete its topic. */
const dotsMark = '@';

export function segmentOf(name: string): string {
  if (name === '.' || name === '..') return dotsMark + name;
  return encodeURIComponent(name.replaceAll(/\p{Cs}/gu, '\uFFFD'));
}

export function withoutDotsMark(segment: string): string {
  return segment === `${dotsMark}.` || segment === `${dotsMark}..` ? segment.slice(dotsMark.length) : segment;
}
