/**
 * Where users come from: an InfluxDB Enterprise meta service, or this member's own user file. Both use the same format.
 */
import { newerFile } from '../../base/files/format-version.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { isObject } from '../../base/values/shape.ts';
import { parseJson } from '../../base/files/text-checks.ts';
import type { User } from './permissions.ts';

export interface KnownUser extends User {
  /** A bcrypt hash. Empty if the source keeps passwords elsewhere, for example in LDAP. */
  readonly hash: string;
  /** When the user was added to the file. Missing if an earlier release or another program has written the entry. */
  readonly addedMs?: number | undefined;
  /** See `ReportedUser`. */
  readonly passwordId?: string | undefined;
}

export interface UserSource {
  /** Returns a revision string that changes whenever cached results become invalid. Called for every request. */
  revision(): string;
  /** Returns undefined if there is no such user, or an error if the source can't be used. */
  find(name: string): Promise<Result<KnownUser | undefined, string>>;
  /** Asks the source to check a password. Used for users whose `hash` is empty, such as LDAP users. */
  isPassword(name: string, password: string): Promise<Result<boolean, string>>;
}

/** Parses `{"users":[{"name","hash","permissions":{"":[...]}}]}`, the meta service's response to `GET /user`. */
export function readUsers(text: string): Result<readonly KnownUser[], string> {
  const document = parse(text);
  if (!document.ok) return document;
  const newer = newerFile('users', document.value);
  if (newer !== undefined) return err(newer);
  const { users = [] } = document.value;
  if (!Array.isArray(users)) return err('"users" must be a list');
  const known: KnownUser[] = [];
  for (const [index, user] of users.entries()) {
    if (!isObject(user) || typeof user['name'] !== 'string' || user['name'] === '')
      return err(`user ${index + 1} has no name`);
    const { name, hash = '' } = user;
    const permissions = readPermissions(user['permissions']);
    if (typeof hash !== 'string' || permissions === undefined)
      return err(`the hash of ${name} must be a string, and its permissions an object of lists`);
    const passwordId = user['password-id'];
    known.push({
      name,
      hash,
      permissions,
      addedMs: timeIn(user['added']),
      passwordId: typeof passwordId === 'string' ? passwordId : undefined,
    });
  }
  return ok(known);
}

/** Undefined if the value is not a time in RFC 3339, so that an entry which is unclear stays removed. */
export function timeIn(value: unknown): number | undefined {
  const ms = typeof value === 'string' && /^\d{4}-\d\d-\d\dT.+(?:Z|[+-]\d\d:\d\d)$/.test(value) ? Date.parse(value) : 0;
  return ms > 0 ? ms : undefined;
}

/**
 * Parses `{"roles":[{"name","permissions","users":[...]}]}` and returns the permissions that a user has through roles.
 */
export function rolePermissions(text: string, name: string): Result<readonly User['permissions'][], string> {
  const document = parse(text);
  if (!document.ok) return document;
  const { roles = [] } = document.value;
  if (!Array.isArray(roles)) return err('"roles" must be a list');
  const given: User['permissions'][] = [];
  for (const role of roles.filter(isObject)) {
    if (!Array.isArray(role['users']) || !role['users'].includes(name)) continue;
    const permissions = readPermissions(role['permissions']);
    if (permissions === undefined) return err('the permissions of a role must be an object of lists');
    given.push(permissions);
  }
  return ok(given);
}

export function joined(all: readonly User['permissions'][]): User['permissions'] {
  const scopes = new Set(all.flatMap((permissions) => Object.keys(permissions)));
  return Object.fromEntries(
    [...scopes].map((scope) => [scope, all.flatMap((permissions) => permissions[scope] ?? [])]),
  );
}

function readPermissions(value: unknown): User['permissions'] | undefined {
  if (value === undefined || value === null) return {};
  if (!isObject(value)) return undefined;
  const scopes = Object.entries(value);
  if (!scopes.every(([, names]) => Array.isArray(names))) return undefined;
  return Object.fromEntries(scopes.map(([scope, names]) => [scope, Array.isArray(names) ? names.map(String) : []]));
}

function parse(text: string): Result<Readonly<Record<string, unknown>>, string> {
  const json = parseJson(text);
  if (!json.ok) return json;
  return isObject(json.value) ? ok(json.value) : err('must be a JSON object');
}
