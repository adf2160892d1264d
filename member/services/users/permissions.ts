/**
 * What a user may do (rule D27). These are the InfluxDB Enterprise permissions that are relevant to Kapacitor. They
 * apply to all databases (scope "") or to a single one; the distinction matters only for writing points.
 *
 * By route, `/config` needs `KapacitorConfigAPI`, writing needs `WriteData`, and `KapacitorAPI` allows everything else
 * except `/users`. That needs all three, with `WriteData` for all databases. `KapacitorRead`, `KapacitorSilence` and
 * `KapacitorPlan` can read tasks, templates, topics, handlers, alerts, their history, silences, statistics and the
 * cluster's state. Logs, backups, recordings and service tests are closed to them.
 */
import { handlerChecksPath } from '../../api/handler-check.ts';
import {
  acknowledgementsPath,
  basePath,
  loginPath,
  sendAgainPath,
  silencesPath,
  sourcesPath,
  wholeTasksPath,
} from '../../api/paths.ts';
import { writePaths } from '../../io/network/write-target.ts';

export const knownPermissions = ['KapacitorAPI', 'KapacitorConfigAPI', 'WriteData'] as const;

/** Parts of `KapacitorAPI` that show no secret. The others include the first. InfluxDB Enterprise has none of them. */
export const limitedPermissions = ['KapacitorRead', 'KapacitorSilence', 'KapacitorPlan'] as const;

/** Marks a user of the type `admin`, who has every permission. InfluxDB Enterprise has no permission of this name. */
export const adminPermission = 'KapacitorAdmin';

/** What `/users` calls each permission. */
export const permissionWords = {
  api: 'KapacitorAPI',
  config_api: 'KapacitorConfigAPI',
  write_points: 'WriteData',
  read: 'KapacitorRead',
  silence: 'KapacitorSilence',
  plan: 'KapacitorPlan',
} as const;

export interface User {
  readonly name: string;
  /** Keyed by scope: a database name, or "" for all databases. Permissions that matter only to InfluxDB are ignored. */
  readonly permissions: Readonly<Record<string, readonly string[]>>;
}

export const everything: User['permissions'] = { '': knownPermissions };

export interface Refusal {
  readonly status: 401 | 403 | 503;
  readonly message: string;
  /**
   * Whether the response is plain text instead of JSON. As in 1.5.4, plain text is used when a user lacks permission to
   * write to the requested database.
   */
  readonly isPlainText?: boolean;
  /** Set if the credentials were right, and only a permission is missing. */
  readonly login?: string;
  /** Set if the credentials were wrong, but name a user that exists, or a subscription. No response may show this. */
  readonly wrongLogin?: { readonly kind: 'password'; readonly user: string } | { readonly kind: 'subscription' };
}

/**
 * The part of the API that a path belongs to. Unlisted paths, such as those for tasks and handlers, belong to `api`.
 */
export type Area = 'ping' | 'write' | 'config' | 'users' | 'api';

export function areaOf(path: string): Area {
  const place = path.startsWith(`${basePath}/`) ? path.slice(basePath.length) : path;
  // Treat `/metrics` like `/ping`: the user must be authenticated, but any permission to read or write is enough.
  if (path === '/metrics') return 'ping';
  if (place === '/ping' || path === basePath + loginPath) return 'ping';
  if (writePaths.has(path)) return 'write';
  if (place === '/users' || place.startsWith('/users/')) return 'users';
  return place === '/config' || place.startsWith('/config/') ? 'config' : 'api';
}

/**
 * Returns the reason for rejecting the request, or null if the user may make it. `database` is the target database for
 * a write.
 */
export function refusalOf(user: User, method: string, path: string, database: string): Refusal | null {
  if (method === 'HEAD' || method === 'OPTIONS') return null;
  const area = areaOf(path);
  if (!mayEnter(user, area) && !isWithinLimits(user, method, path)) {
    if (isLimited(user) && area === 'api') return { status: 403, message: beyondLimits(user, method, path) };
    const message = `user ${user.name} does not have "${privilegeOf(method)}" privilege for API endpoint ${JSON.stringify(path)}`;
    return { status: 403, message };
  }
  if (area !== 'write' || database === '' || has(user, 'WriteData', '') || has(user, 'WriteData', database))
    return null;
  const message = `${JSON.stringify(user.name)} user is not authorized to write to database ${JSON.stringify(database)}`;
  return { status: 401, message, isPlainText: true };
}

/**
 * What a limited user may read, with everything below a path that ends in `/`. Any other route stays closed. Before you
 * add one, make sure that `without-secrets.ts` covers its answers.
 */
const readablePaths = [
  '/alerts/firing',
  '/alerts/history',
  '/alerts/history/summary',
  '/alerts/silences',
  '/alerts/topics',
  '/alerts/topics/',
  '/cluster',
  '/cluster/duties',
  '/cluster/events',
  '/cluster/loaded',
  '/cluster/observations',
  '/cluster/receivers',
  '/cluster/shared-tasks',
  '/cluster/task-versions/',
  '/cluster/topics',
  '/cluster/traffic',
  '/debug/vars',
  '/tasks',
  '/tasks/',
  '/templates',
  '/templates/',
];
/** A plan asks whether a task can be replaced without deleting it, whether a handler can send, and where the data is. */
const planningPaths = [`${wholeTasksPath}/`, handlerChecksPath, sourcesPath];
/** The route of `sendAgainPath` lets such a user send only what a handler has refused. */
const silencingPaths = [sendAgainPath, ...[silencesPath, acknowledgementsPath].flatMap((path) => [path, `${path}/`])];

function isWithinLimits(user: User, method: string, path: string): boolean {
  const paths = seesDigests(user) ? [...readablePaths, ...planningPaths] : readablePaths;
  if (method === 'GET') return isLimited(user) && isAmong(path, paths);
  return has(user, 'KapacitorSilence', '') && isAmong(path, silencingPaths);
}

function isAmong(path: string, paths: readonly string[]): boolean {
  return paths.some((one) => (one.endsWith('/') ? path.startsWith(basePath + one) : path === basePath + one));
}

/** The original has no limited logins, so no client expects its wording here. */
function beyondLimits(user: User, method: string, path: string): string {
  const allowed = has(user, 'KapacitorSilence', '') ? 'read, silence and acknowledge' : 'read';
  const limit =
    method === 'GET'
      ? 'may not read this, because it could show a secret'
      : `may only ${allowed}, so nothing was changed`;
  const needed = method !== 'GET' && isAmong(path, silencingPaths) ? 'KapacitorSilence' : 'KapacitorAPI';
  return `the login ${JSON.stringify(user.name)} ${limit}; ask an admin for the permission ${needed}`;
}

/** Even a login that only writes points may read `/metrics`, where a handler's error can quote a secret. */
export function maySeeSecrets(user: User): boolean {
  return mayEnter(user, 'api');
}

export function seesDigests(user: User): boolean {
  return isLimited(user) && has(user, 'KapacitorPlan', '');
}

/** True if the user reads the API only through one of the limited permissions. */
function isLimited(user: User): boolean {
  return limitedPermissions.some((permission) => has(user, permission, '')) && !mayEnter(user, 'api');
}

function mayEnter(user: User, area: Area): boolean {
  const hasAnywhere = (permission: string): boolean =>
    Object.keys(user.permissions).some((scope) => has(user, permission, scope));
  switch (area) {
    case 'ping':
      return [...knownPermissions, ...limitedPermissions, 'ReadData'].some(hasAnywhere);
    case 'write':
      return hasAnywhere('KapacitorAPI') || hasAnywhere('WriteData');
    case 'config':
      return hasAnywhere('KapacitorConfigAPI');
    case 'users':
      // Whoever can change users can grant any permission, and so must have them all.
      return knownPermissions.every((permission) => has(user, permission, ''));
    case 'api':
      return hasAnywhere('KapacitorAPI');
  }
}

function has({ permissions }: User, permission: string, scope: string): boolean {
  if (permissions['']?.includes(adminPermission) === true) return true;
  return Object.hasOwn(permissions, scope) && permissions[scope]?.includes(permission) === true;
}

function privilegeOf(method: string): string {
  if (method === 'GET') return 'read';
  return method === 'DELETE' ? 'delete' : 'write';
}

/** As `-permissions` takes them, such as `WriteData:telegraf`. */
export function grantedNames({ permissions }: User): readonly string[] {
  return Object.entries(permissions).flatMap(([scope, names]) =>
    names.map((name) => (scope === '' ? name : `${name}:${scope}`)),
  );
}
