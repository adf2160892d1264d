/** Serves what two real originals and their InfluxDB have answered. `.tools/record-originals.mjs` has their scripts and troubles. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { listCounters, listScripts } from '../../watch/survey/requests.ts';

type Answers = Readonly<Record<string, { readonly tasks?: readonly object[] } | undefined>>;
interface Reading {
  readonly date: string;
  readonly servers: readonly Answers[];
  readonly statements: Answers;
}

export interface RecordedServer {
  readonly url: string;
  /** The method and the path of each request. */
  readonly asked: string[];
  /** The statuses with which a path fails, one for each of its next requests. */
  readonly failures: Map<string, number[]>;
  readonly stop: () => void;
}

const [first, second]: [Reading, Reading] = JSON.parse(
  readFileSync(new URL('../testdata/originals.json', import.meta.url), 'utf8'),
);

/** A request gets the first reading's answer, and from then on that of the second. An empty answer is a 404. */
async function serve(answer: (url: URL, reading: Reading) => string): Promise<RecordedServer> {
  const asked: string[] = [];
  const failures = new Map<string, number[]>();
  const server = createServer((request, response) => {
    const [line, url] = [`${request.method} ${request.url}`, new URL(request.url ?? '', 'http://localhost')];
    const failure = failures.get(url.pathname.replace('/kapacitor/v1', ''))?.shift();
    if (failure !== undefined) return void response.writeHead(failure).end();

    const reading = asked.includes(line) ? second : first;
    asked.push(line);
    const body = answer(url, reading) || answer(url, first);
    const status = url.pathname.endsWith('/ping') ? 204 : body === '' ? 404 : 200;
    response
      .writeHead(status, { 'X-Kapacitor-Version': '1.5.4', Date: reading.date })
      .end(body || '{"error":"Not Found"}');
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  return { url: `http://127.0.0.1:${port}`, asked, failures, stop: () => server.close().closeAllConnections() };
}

const textOf = (answer: unknown): string => (answer === undefined ? '' : JSON.stringify(answer));

export async function recordedOriginals() {
  const influx = await serve(({ searchParams }, { statements }) =>
    textOf(statements[searchParams.get('q')?.replace(/^SELECT .*/, 'SELECT') ?? '']),
  );
  const servers = await Promise.all(
    first.servers.map((whole, index) =>
      serve(({ pathname, search }, reading) => {
        const [path, answers] = [decodeURIComponent(pathname).replace('/kapacitor/v1', ''), reading.servers[index]];
        // The screens ask for other fields than a survey does, and get all.
        const tasks = whole[listCounters.path]?.tasks?.map((task, at) => ({
          ...task,
          ...whole[listScripts(0).path]?.tasks?.[at],
        }));
        const answer = answers?.[path + search] ?? (path === '/tasks' ? { tasks } : answers?.[path]);
        return textOf(answer).replaceAll('http://127.0.0.1:8086', influx.url);
      }),
    ),
  );
  return { influx, servers, stop: () => [influx, ...servers].forEach(({ stop }) => stop()) };
}
