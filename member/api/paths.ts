/** The prefixes of the HTTP API's routes. */
export const basePath = '/kapacitor/v1';
export const previewPath = '/kapacitor/v1preview';

/** These are relative to `basePath`. */
export const loadedPath = '/cluster/loaded';
export const wholeTasksPath = '/cluster/tasks';
export const carriedAlertsPath = '/cluster/carried-alerts';
export const firingPath = '/alerts/firing';
export const silencesPath = '/alerts/silences';
export const acknowledgementsPath = '/alerts/acknowledgements';
export const loginPath = '/login';
export const historyPath = '/alerts/history';
export const summaryPath = '/alerts/history/summary';
export const sendAgainPath = '/alerts/send-again';
