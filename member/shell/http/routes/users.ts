/** `/users`: this member's users file, in the terms of Kapacitor 1.8 (http-api.md#users). */
import { basePath } from '../../../api/paths.ts';
import { byteOrder } from '../../../base/byte-order.ts';
import { ownOf } from '../../../base/own-members.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import { isWireList, isWireObject, type WireValue } from '../../../base/wire-value.ts';
import { readListQuery, selectPage } from '../../../tasks/list-query.ts';
import type { GoJson } from '../../json/go-json.ts';
import { adminPermission, knownPermissions, type User } from '../../users/permissions.ts';
import type { UserAccounts } from '../../users/user-accounts.ts';
import { failure, json, noContent, replyOf, type Exchange, type PlainReply } from '../exchange.ts';
import { readJson } from '../json-body.ts';
import type { Method, Route } from '../router.ts';
import { selfLink } from './task-view.ts';

const usersPath = `${basePath}/users`;
const userFields = ['link', 'name', 'permissions', 'type'];
const ownNames = {
  api: 'KapacitorAPI',
  config_api: 'KapacitorConfigAPI',
  write_points: 'WriteData',
  read: 'KapacitorRead',
  silence: 'KapacitorSilence',
  plan: 'KapacitorPlan',
} as const;

/** `accounts` is null if the users come from a meta service. */
export function userRoutes(accounts: UserAccounts | null): readonly Route[] {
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
  return [
    route('GET', usersPath, list),
    route('POST', usersPath, create),
    route('GET', `${usersPath}/`, (users, _exchange, name) => replyOf(users.find(name), show)),
    route('PATCH', `${usersPath}/`, update),
    route('DELETE', `${usersPath}/`, async (users, _exchange, name) => replyOf(await users.remove(name))),
    { method: 'OPTIONS', pattern: `${usersPath}/`, handle: () => noContent },
  ];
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
  const { name, password, permissions } = request.value;
  return replyOf(await accounts.add({ name, permissions: permissions({}) }, password), show);
}

async function update(accounts: UserAccounts, exchange: Exchange, name: string): Promise<PlainReply> {
  const request = readUserRequest(await readJson(exchange));
  if (!request.ok) return failure(400, request.error);
  const { password, permissions } = request.value;
  return replyOf(await accounts.change(name, { password: password || undefined, permissions }), show);
}

interface UserRequest {
  readonly name: string;
  readonly password: string;
  /** Applies `type` and `permissions`. What the request leaves out stays as it is. */
  readonly permissions: (held: User['permissions']) => User['permissions'];
}

function readUserRequest(body: Result<WireValue, string>): Result<UserRequest, string> {
  if (!body.ok || !isWireObject(body.value)) return err(`invalid JSON: ${body.ok ? 'expected an object' : body.error}`);
  const { name = '', password = '', type = null, permissions = null } = body.value;
  if (typeof name !== 'string' || typeof password !== 'string') return err('name and password must be strings');
  if (type !== null && type !== 'admin' && type !== 'normal') return err('type must be admin or normal');
  const granted = permissions === null ? null : readPermissions(permissions);
  if (granted === undefined)
    return err('permissions must be a list of none, api, config_api, write_points, read, silence and all');
  return ok({
    name,
    password,
    permissions: (held) => {
      const isAdmin = type === null ? held['']?.includes(adminPermission) === true : type === 'admin';
      const scopes = granted === null ? held : { '': granted };
      const everywhere = (scopes[''] ?? []).filter((permission) => permission !== adminPermission);
      return { ...scopes, '': isAdmin ? [...everywhere, adminPermission] : everywhere };
    },
  });
}

function readPermissions(words: WireValue): readonly string[] | undefined {
  if (!isWireList(words)) return undefined;
  const granted = new Set<string>();
  for (const word of words.filter((one) => one !== 'none')) {
    const own = typeof word === 'string' ? ownOf<string>(ownNames, word) : undefined;
    if (own === undefined && word !== 'all') return undefined;
    for (const permission of own === undefined ? knownPermissions : [own]) granted.add(permission);
  }
  return [...granted];
}

function show(user: User): PlainReply {
  return json(viewOf(user));
}

/** A permission for a single database has no name in this API, and is not shown. */
function viewOf({ name, permissions }: User): Readonly<Record<string, GoJson>> {
  const held = permissions[''] ?? [];
  const words = Object.entries(ownNames).flatMap(([word, own]) => (held.includes(own) ? [word] : []));
  return {
    link: selfLink(`${usersPath}/${name}`),
    name,
    type: held.includes(adminPermission) ? 'admin' : 'normal',
    permissions: knownPermissions.every((permission) => held.includes(permission)) ? ['all'] : words,
  };
}
