/** A small HTTP server that responds like a member, for connection tests. */
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { ClusterView } from '../../../member/api/cluster-routes.ts';

export interface SomeMember {
  readonly id: string;
  readonly url: string;
  readonly api: string;
  /** What the others say of it. Without this, they list it as alive, even after it has stopped. */
  readonly status?: 'dead';
  /** The method and path of each request. */
  readonly asked: string[];
  /** The paths of the requests that came without a login. */
  readonly anonymous: string[];
  /** The statuses with which the next requests for the member list fail. */
  readonly listFailures: number[];
  /** The log streams that are open. */
  readonly logReaders: ReadonlySet<unknown>;
  readonly stop: () => Promise<void>;
}

/**
 * The `others` callback supplies the rest of the member list. If it is null, the server has no cluster routes, like
 * Kapacitor 1.5.4.
 */
export async function someMember(id: string, others: (() => readonly SomeMember[]) | null): Promise<SomeMember> {
  const asked: string[] = [];
  const anonymous: string[] = [];
  const listFailures: number[] = [];
  const logReaders = new Set<unknown>();
  // Like a real member, it forms a cluster of its own once it has been removed.
  const isRemoved = (): boolean => others?.().every((other) => other.id !== id) === true;
  const view = (): ClusterView => ({
    state: 'initialized',
    'cluster-id': isRemoved() ? `cluster-of-${id}` : 'cluster-1',
    'member-id': id,
    members: (isRemoved() ? [{ id, api }] : (others?.() ?? [])).map((other) => ({
      id: other.id,
      api: other.api,
      gossip: '',
      rpc: '',
      roles: ['worker'],
      status: 'status' in other ? other.status : 'alive',
      incarnation: 1,
      since: '2026-01-01T00:00:00Z',
    })),
  });
  const server: Server = createServer((request, response) => {
    asked.push(`${request.method} ${request.url}`);
    if (request.headers.authorization === undefined) anonymous.push(request.url ?? '');
    response.setHeader('X-Kapacitor-Version', '1.5.4');
    if (request.url === '/kapacitor/v1/ping') return void response.writeHead(204).end();
    if (request.url?.startsWith('/kapacitor/v1/tasks') === true) return void response.end('{"tasks":[]}');
    if (request.url?.includes('/logs') === true) {
      logReaders.add(response.once('close', () => logReaders.delete(response)));
      return void response.write('lvl=error msg="a line"\n');
    }
    if (others === null) return void response.writeHead(404).end('{"error":"Not Found"}');
    if (request.url?.endsWith('/ready') === true) return void response.end('{"status":"pass","reasons":[]}');
    if (request.url === '/kapacitor/v1/cluster')
      return void response.writeHead(listFailures.shift() ?? 200).end(JSON.stringify(view()));
    if (request.url === '/kapacitor/v1/cluster/topics') return void response.end('{"topics":[]}');
    response.write('\n');
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const api: string = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {
    id,
    url: `http://${api}`,
    api,
    asked,
    anonymous,
    listFailures,
    logReaders,
    async stop() {
      server.closeAllConnections();
      server.close();
      await once(server, 'close');
    },
  };
}
