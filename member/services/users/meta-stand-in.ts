/**
 * A fake InfluxDB Enterprise meta service, because the real one needs a licence. Users and roles are kept in memory. It
 * implements the documented part of the API (`/user`, `/role`, `/authorized`).
 */
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text as readAll } from 'node:stream/consumers';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { hashPassword, isPassword } from './bcrypt.ts';
import type { User } from './permissions.ts';

export interface StandInOptions {
  readonly port: number;
  readonly bcryptCost: number;
  /** The `Authorization` header that every request must have. */
  readonly authorization?: string;
}

export interface MetaStandIn {
  readonly address: string;
  close(): Promise<void>;
}

interface Named {
  readonly name: string;
  readonly hash?: string;
  readonly permissions: User['permissions'];
  readonly users?: readonly string[];
}

interface Reply {
  readonly status: number;
  readonly body?: object;
}

/** Starts the fake service. It listens only on loopback, because anyone who can reach it can create administrators. */
export function startMetaStandIn(options: StandInOptions): Promise<Result<MetaStandIn, string>> {
  const state = { user: new Map<string, Named>(), role: new Map<string, Named>() };
  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '/', 'http://meta');
    const answer = async (): Promise<Reply> => {
      const body = await readAll(request);
      if (options.authorization !== undefined && request.headers.authorization !== options.authorization)
        return refusal(401, 'authorization failed');
      if (pathname === '/authorized') return authorized(state.user, searchParams);
      const kind = pathname.slice(1);
      if (kind !== 'user' && kind !== 'role') return refusal(404, 'Not Found');
      if (request.method === 'GET') return listed(kind, state[kind], searchParams.get('name'));
      return changed(kind, state[kind], body, options.bcryptCost);
    };
    const send = ({ status, body }: Reply): void => {
      response.writeHead(status, { 'Content-Type': 'application/json' });
      response.end(body === undefined ? '' : `${JSON.stringify(body)}\n`);
    };
    answer().then(send, (error: unknown) => send(refusal(400, String(error))));
  });
  return new Promise((resolve) => {
    server.once('error', (error) => resolve(err(error.message)));
    server.listen(options.port, '127.0.0.1', () => {
      const { port } = server.address() as AddressInfo;
      const close = (): Promise<void> =>
        new Promise((closed) => {
          server.close(() => closed());
          server.closeAllConnections();
        });
      resolve(ok({ address: `127.0.0.1:${port}`, close }));
    });
  });
}

function refusal(status: number, error: string): Reply {
  return { status, body: { error } };
}

async function authorized(users: ReadonlyMap<string, Named>, query: URLSearchParams): Promise<Reply> {
  const hash = users.get(query.get('name') ?? '')?.hash ?? '';
  const isRight = await isPassword(query.get('password') ?? '', hash);
  return isRight ? { status: 200 } : refusal(401, 'authorization failed');
}

function listed(kind: string, records: ReadonlyMap<string, Named>, name: string | null): Reply {
  const found = [...records.values()].filter((record) => name === null || record.name === name);
  if (name !== null && found.length === 0) return refusal(404, `${kind} not found`);
  return { status: 200, body: found.length === 0 ? {} : { [`${kind}s`]: found } };
}

type Change = (list?: readonly string[], names?: readonly string[]) => readonly string[];

/**
 * Handles bodies such as `{"action":"add-permissions","user":{"name":"me","permissions":{"":["KapacitorAPI"]}}}`, and
 * the same for roles.
 */
async function changed(kind: string, records: Map<string, Named>, body: string, bcryptCost: number): Promise<Reply> {
  const { action, [kind]: given } = JSON.parse(body) as Readonly<Record<string, unknown>>;
  const { name, password, permissions, users } = given as Partial<Named> & { readonly password?: string };
  const held = records.get(name ?? '');
  if (name === undefined || name === '') return refusal(400, `${kind} name is missing`);
  if (action === 'create' && held !== undefined) return refusal(409, `${kind} already exists`);
  if (action !== 'create' && held === undefined) return refusal(404, `${kind} not found`);
  const record = held ?? { name, permissions: {} };
  const hash = password === undefined ? {} : { hash: await hashPassword(password, bcryptCost) };
  const without: Change = (list = [], left = []) => list.filter((item) => !left.includes(item));
  const joined: Change = (list = [], added = []) => [...new Set([...list, ...added])];
  const withPermissions = (change: Change): User['permissions'] => ({
    ...record.permissions,
    ...Object.fromEntries(
      Object.entries(permissions ?? {}).map(([scope, names]) => [scope, change(record.permissions[scope], names)]),
    ),
  });
  switch (action) {
    case 'create':
    case 'change-password':
      records.set(name, { ...record, ...hash });
      break;
    case 'delete':
      records.delete(name);
      break;
    case 'add-permissions':
    case 'remove-permissions':
      records.set(name, { ...record, permissions: withPermissions(action === 'add-permissions' ? joined : without) });
      break;
    case 'add-users':
    case 'remove-users':
      records.set(name, { ...record, users: (action === 'add-users' ? joined : without)(record.users, users) });
      break;
    default:
      return refusal(400, `unknown action ${JSON.stringify(action)}`);
  }
  return { status: 200 };
}
