/** `/users`: this member's users file, in the terms of Kapacitor 1.8 (http-api.md#users). */
import { basePath } from '../../api/paths.ts';
import { byteOrder } from '../../base/go/byte-order.ts';
import { ownOf } from '../../base/values/own-members.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { isWireList, isWireObject, type WireValue } from '../../base/values/wire-value.ts';
import { readListQuery, selectPage } from '../../tasks/list-query.ts';
import type { GoJson } from '../../io/documents/go-json.ts';
import {
  adminPermission,
  grantedNames,
  knownPermissions,
  permissionWords,
  type User,
} from '../../services/users/permissions.ts';
import type { Access } from '../../services/users/open-admission.ts';
import type { SharedLogins } from '../../services/users/shared-logins.ts';
import type { UserAccounts } from '../../services/users/user-accounts.ts';
import { failure, json, noContent, replyOf, type Exchange, type PlainReply } from '../exchange.ts';
import { readJson } from '../json-body.ts';
import type { Method, Route } from '../router.ts';
import { selfLink } from './task-view.ts';

const usersPath = `${basePath}/users`;
const userFields = ['link', 'name', 'permissions', 'type'];

export function userRoutes({
  accounts,
  logins,
  hasSignOn,
}: Pick<Access, 'accounts' | 'logins' | 'hasSignOn'>): readonly Route[] {
  const route = (
    method: Method,
    pattern: string,
    handle: (accounts: UserAccounts, exchange: Exchange, name: string) => PlainReply | Promise<PlainReply>,
  ): Route => ({
    method,
    pattern,
    handle: (exchange) => {
      if (accounts === null)
        return failure(409, 'the users come from the meta service at [auth] meta-addr; change them there');
      const name = exchange.path.slice(pattern.length);
      return name === '' && pattern !== usersPath
        ? failure(400, 'must specify username on path')
        : handle(accounts, exchange, name);
    },
  });
  /** A changed password or a removal has ended the page's logins on all members when the answer leaves. */
  const shared = async (change: Promise<PlainReply>): Promise<PlainReply> => {
    const reply = await change;
    if (reply.status < 300) await logins.share();
    return reply;
  };
  return [
    route('GET', usersPath, (users, exchange) =>
      exchange.query.get('view') === 'full' ? fullList(users, logins) : list(users, exchange),
    ),
    route('POST', usersPath, create),
    route('GET', `${usersPath}/`, (users, _exchange, name) => replyOf(users.find(name), show)),
    route('PATCH', `${usersPath}/`, (users, exchange, name) => shared(update(users, exchange, name))),
    route('DELETE', `${usersPath}/`, (users, { query }, name) => {
      const members = query.get('members');
      if (members === '') return shared(users.remove(name).then(replyOf));
      if (members === 'all') return removeEverywhere(users, logins, name, hasSignOn);
      return failure(400, `members must be all, not ${JSON.stringify(members)}`);
    }),
    {
      method: 'POST',
      pattern: `${usersPath}/`,
      handle: async ({ path }) => {
        const name = /^(.+)\/logout$/.exec(path.slice(usersPath.length + 1))?.[1];
        if (name === undefined) return failure(404, 'Not Found');
        const confirmed = await logins.logOut(name);
        const wasUser = await isUser(logins, name);
        return json({ confirmed, 'was-user': wasUser, 'has-sign-on': hasSignOn });
      },
    },
    { method: 'OPTIONS', pattern: `${usersPath}/`, handle: () => noContent },
  ];
}

/** `confirmed` has the IDs of the other members that have saved the removal. The rest get it when they have contact. */
async function removeEverywhere(
  accounts: UserAccounts,
  logins: SharedLogins,
  name: string,
  hasSignOn: boolean,
): Promise<PlainReply> {
  await logins.share();
  const own = accounts.find(name);
  const wasUser = own.ok || logins.othersNamed(name).length > 0;
  const wasKnown = wasUser || logins.removedMs(name) > 0;
  const confirmed = await logins.remove(name, own.ok ? (own.value.addedMs ?? 0) : 0);
  return json({ confirmed, 'was-known': wasKnown, 'was-user': wasUser, 'has-sign-on': hasSignOn });
}

/** Null if that is unknown, as while the meta service is down. */
async function isUser(logins: SharedLogins, name: string): Promise<boolean | null> {
  if (logins.othersNamed(name).length > 0) return true;
  const source = logins.source();
  const found = source === 'anybody' ? undefined : await source.find(name);
  return found?.ok === true ? found.value !== undefined : null;
}

/** With the permissions as the users file has them, and the names that stay removed. */
function fullList(accounts: UserAccounts, logins: SharedLogins): PlainReply {
  return replyOf(accounts.all(), (users) =>
    json({
      users: users.map((user) => ({ ...viewOf(user), granted: grantedNames(user) })),
      removed: [...logins.removals().keys()].filter((name) => users.every((user) => user.name !== name)),
    }),
  );
}

function list(accounts: UserAccounts, exchange: Exchange): PlainReply {
  const query = readListQuery(exchange.query, userFields);
  if (!query.ok) return replyOf(query);
  const asked = exchange.query.all('fields');
  const unknown = asked.find((field) => !userFields.includes(field));
  if (unknown !== undefined) return failure(400, `unsupported field ${JSON.stringify(unknown)}`);
  const isAsked = ([field]: readonly [string, GoJson]): boolean =>
    field === 'name' || query.value.fields.includes(field);
  return replyOf(accounts.all(), (users) => {
    const page = selectPage(
      users.toSorted((a, b) => byteOrder(a.name, b.name)),
      query.value,
      ({ name }) => name,
    );
    return json({ users: page.map((user) => Object.fromEntries(Object.entries(viewOf(user)).filter(isAsked))) });
  });
}

async function create(accounts: UserAccounts, exchange: Exchange): Promise<PlainReply> {
  const request = readUserRequest(await readJson(exchange));
  if (!request.ok) return failure(400, request.error);
  const { name, password, passwordId, permissions } = request.value;
  return replyOf(await accounts.add({ name, permissions: permissions({}) }, password, passwordId), show);
}

async function update(accounts: UserAccounts, exchange: Exchange, name: string): Promise<PlainReply> {
  const request = readUserRequest(await readJson(exchange));
  if (!request.ok) return failure(400, request.error);
  const { password, passwordId, permissions } = request.value;
  return replyOf(await accounts.change(name, { password: password || undefined, passwordId, permissions }), show);
}

interface UserRequest {
  readonly name: string;
  readonly password: string;
  readonly passwordId: string | undefined;
  /** Applies `type` and `permissions`. What the request leaves out stays as it is. */
  readonly permissions: (held: User['permissions']) => User['permissions'];
}

function readUserRequest(body: Result<WireValue, string>): Result<UserRequest, string> {
  if (!body.ok || !isWireObject(body.value)) return err(`invalid JSON: ${body.ok ? 'expected an object' : body.error}`);
  const { name = '', password = '', type = null, permissions = null, 'password-id': passwordId } = body.value;
  if (typeof name !== 'string' || typeof password !== 'string') return err('name and password must be strings');
  if (passwordId !== undefined && (typeof passwordId !== 'string' || passwordId.length > 64))
    return err('password-id must be a string of at most 64 characters');
  if (type !== null && type !== 'admin' && type !== 'normal') return err('type must be admin or normal');
  const granted = permissions === null ? null : readPermissions(permissions);
  if (granted === undefined)
    return err(
      'permissions must be a list of none, api, config_api, write_points, write_points:DATABASE, read, silence, plan and all',
    );
  return ok({
    name,
    password,
    passwordId,
    permissions: (held) => {
      const isAdmin = type === null ? held['']?.includes(adminPermission) === true : type === 'admin';
      const scopes = granted ?? held;
      const everywhere = (scopes[''] ?? []).filter((permission) => permission !== adminPermission);
      return { ...scopes, '': isAdmin ? [...everywhere, adminPermission] : everywhere };
    },
  });
}

function readPermissions(words: WireValue): User['permissions'] | undefined {
  if (!isWireList(words)) return undefined;
  const granted = new Map<string, readonly string[]>();
  for (const word of words.filter((one) => one !== 'none')) {
    if (typeof word !== 'string') return undefined;
    const scope = /^write_points:(.+)$/.exec(word)?.[1] ?? '';
    const own = scope === '' ? ownOf<string>(permissionWords, word) : permissionWords.write_points;
    if (own === undefined && word !== 'all') return undefined;
    granted.set(scope, [
      ...new Set([...(granted.get(scope) ?? []), ...(own === undefined ? knownPermissions : [own])]),
    ]);
  }
  return Object.fromEntries(granted);
}

function show(user: User): PlainReply {
  return json(viewOf(user));
}

/** A permission for a single database is not shown, because Kapacitor 1.8 has no word for it. */
function viewOf({ name, permissions }: User): Readonly<Record<string, GoJson>> {
  const held = permissions[''] ?? [];
  const words = Object.entries(permissionWords).flatMap(([word, own]) => (held.includes(own) ? [word] : []));
  return {
    link: selfLink(`${usersPath}/${name}`),
    name,
    type: held.includes(adminPermission) ? 'admin' : 'normal',
    permissions: knownPermissions.every((permission) => held.includes(permission)) ? ['all'] : words,
  };
}
