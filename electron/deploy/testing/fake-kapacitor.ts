/**
 * A fake Kapacitor for import tests. It keeps definitions in memory, lists them in pages of a hundred, and records the
 * requests.
 */
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

type Json = Readonly<Record<string, unknown>>;

export interface FakeKapacitor {
  readonly url: string;
  /** The definitions, keyed by path relative to `/kapacitor/v1`. */
  readonly definitions: Map<string, Json>;
  readonly asked: {
    readonly method: string;
    readonly path: string;
    readonly body: Json;
    /**
     * The credentials as `user:password`, taken from the `u` and `p` parameters. Falls back to the `Authorization`
     * header.
     */
    readonly credentials: string;
  }[];
  /** Called before each response. If it returns a string, the request is rejected with status 500. */
  onRequest: (method: string, path: string, body: Json) => string | null;
  /** The servers that get the tasks and templates that are saved on this one. */
  sharers: readonly FakeKapacitor[];
  close(): Promise<void>;
}

/** Makes these servers one cluster with `[cluster] share-tasks`. */
export function shareTasks(members: readonly FakeKapacitor[], lists: Json = {}): void {
  const none = { tasks: [], templates: [] };
  for (const member of members) {
    member.sharers = members;
    member.definitions.set('/cluster', { 'cluster-id': members[0]?.url });
    member.definitions.set('/cluster/shared-tasks', {
      enabled: true,
      active: true,
      shared: none,
      loaded: none,
      ...lists,
    });
  }
}

const isPlaced = (task: Json | undefined): boolean => Array.isArray(task?.['members']) && task['members'].length > 0;

function spread({ definitions, sharers }: FakeKapacitor, path: string): void {
  const saved = definitions.get(path);
  if (!/^\/(tasks|templates)\//.test(path) || isPlaced(saved)) return;
  for (const other of sharers)
    if (isPlaced(other.definitions.get(path))) continue;
    else if (saved === undefined) other.definitions.delete(path);
    else other.definitions.set(path, saved);
}

export async function fakeKapacitor(
  definitions: Readonly<Record<string, Json>> = {},
  listenPort = 0,
): Promise<FakeKapacitor> {
  const server = createServer((request, response) => void serve(fake, request, response));
  await new Promise<void>((resolve) => server.listen(listenPort, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const fake: FakeKapacitor = {
    url: `http://127.0.0.1:${port}`,
    definitions: new Map(Object.entries(definitions)),
    asked: [],
    onRequest: () => null,
    sharers: [],
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
  return fake;
}

async function serve(fake: FakeKapacitor, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const chunks: Buffer[] = [];
  for await (const chunk of request) chunks.push(Buffer.from(chunk));
  const text = Buffer.concat(chunks).toString();
  const body: Json = text === '' ? {} : JSON.parse(text);
  const { method = '' } = request;
  const url = new URL(request.url ?? '', fake.url);
  const path = decodeURIComponent(url.pathname.replace('/kapacitor/v1', ''));
  const [u, p] = [url.searchParams.get('u'), url.searchParams.get('p')];
  fake.asked.push({
    method,
    path,
    body,
    credentials: u === null ? (request.headers.authorization ?? '') : `${u}:${p}`,
  });
  const refusal = fake.onRequest(method, path, body);
  if (response.destroyed) return;
  const [status, answer] = refusal === null ? answerTo(fake, method, path, url, body) : [500, { error: refusal }];
  if (method !== 'GET' && status < 300) spread(fake, method === 'POST' ? `${path}/${String(body['id'])}` : path);
  response.writeHead(status).end(answer === null ? '' : JSON.stringify(answer));
}

function answerTo(fake: FakeKapacitor, method: string, path: string, url: URL, body: Json): [number, Json | null] {
  const { definitions } = fake;
  // Like an original, it has no cluster routes to write to.
  if (method === 'PUT' && path.startsWith('/cluster/')) return [404, { error: `no ${path}` }];
  switch (method) {
    case 'GET': {
      const listed = list(fake, path, url);
      if (listed !== null) return [200, listed];
      const found = definitions.get(path);
      return found === undefined ? [404, { error: `no ${path}` }] : [200, found];
    }
    case 'DELETE':
      definitions.delete(path);
      return [204, null];
    case 'POST':
      definitions.set(`${path}/${String(body['id'])}`, path === '/tasks' ? wholeTask(fake, body) : body);
      return [200, body];
    default: {
      const { members, ...rest }: Json = { ...definitions.get(path), ...body };
      definitions.set(path, isPlaced({ members }) ? { ...rest, members } : rest);
      return [200, body];
    }
  }
}

function list({ definitions }: FakeKapacitor, path: string, url: URL): Json | null {
  const below = [...definitions].flatMap(([key, value]) => (key.startsWith(`${path}/`) ? [value] : []));
  if (path.endsWith('/handlers')) return { handlers: below };
  if (path === '/alerts/topics') {
    const topics = [...definitions.keys()].flatMap((key) => /^\/alerts\/topics\/([^/]+)/.exec(key)?.[1] ?? []);
    const collected = (id: string): unknown => definitions.get(`/alerts/topics/${id}`)?.['collected'] ?? 0;
    return { topics: [...new Set(topics)].map((id) => ({ id, collected: collected(id) })) };
  }
  if (path === '/api/v2/tasks' && below.length > 0) {
    const start = below.findIndex(({ id }) => id === url.searchParams.get('after')) + 1;
    return { tasks: below.slice(start, start + Number(url.searchParams.get('limit'))) };
  }
  if (path !== '/tasks' && path !== '/templates') return null;
  const offset = Number(url.searchParams.get('offset'));
  const limit = Number(url.searchParams.get('limit'));
  const page = below.slice(offset, limit < 0 ? undefined : offset + Math.min(100, limit));
  return { [path.slice(1)]: page.map(({ id, error }) => ({ id, error })) };
}

/** Fills in the fields that the task derives from its template or script. */
function wholeTask({ definitions }: FakeKapacitor, task: Json): Json {
  const { type, script } = definitions.get(`/templates/${String(task['template-id'])}`) ?? {};
  return { type, script, dbrps: [{ db: 'telegraf', rp: 'autogen' }], ...task };
}
