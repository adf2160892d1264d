/** Stands in for InfluxDB, receivers and autoscaled clusters. It takes every post, and answers a query with one window of points. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { firstSecond } from './points.ts';

export interface StandIn {
  readonly url: string;
  close(): void;
}

const pointsPerSeries = 20;
/** One replica, as Kubernetes and Swarm say it. */
const scales = [
  { path: '/apis/', answer: { metadata: { name: 'x' }, spec: { replicas: 1 } } },
  { path: '/v1.30/', answer: { ID: 'x', Version: { Index: 1 }, Spec: { Mode: { Replicated: { Replicas: 1 } } } } },
];

const fieldKeys = { columns: ['fieldKey', 'fieldType'], values: ['v', 'w'].map((name) => [name, 'float']) };
const tagKeys = { columns: ['tagKey'], values: [['host']] };

/** The name of the query's measurement says how many series it has, as in `hosts200`. */
function answerTo(query: string): string {
  const shown = [...query.matchAll(/SHOW\W*(?:20)?(FIELD|TAG)/g)].map(([, part]) => [
    { name: /hosts\d+/.exec(query)?.[0], ...(part === 'FIELD' ? fieldKeys : tagKeys) },
  ]);
  const answers = shown.length > 0 ? shown : [seriesOf(query)];
  return JSON.stringify({ results: answers.map((series, index) => ({ statement_id: index, series })) });
}

function fluxAnswerTo(query: string): string {
  const head = [
    '#datatype,string,long,dateTime:RFC3339,double,long,string',
    '#group,false,false,false,false,false,true',
    '#default,_result,,,,,',
    ',result,table,_time,v,w,host',
  ];
  const rows = seriesOf(query).flatMap(({ tags, values }, table) =>
    values.map((row) => `,,${table},${row.join()},${tags.host}`),
  );
  return `${[...head, ...rows].join('\r\n')}\r\n`;
}

function seriesOf(query: string) {
  const [name, hosts = 0] = /hosts(\d+)/.exec(query) ?? [];
  return Array.from({ length: Number(hosts) }, (_, host) => ({
    name,
    tags: { host: `h${host}` },
    columns: ['time', 'v', 'w'],
    values: Array.from({ length: pointsPerSeries }, (__, row) => [
      new Date(1_000 * (firstSecond + row)).toISOString().replace('.000', ''),
      ((host * 31 + row * 17) % 1_000) / 10,
      row,
    ]),
  }));
}

export async function startStandIn(): Promise<StandIn> {
  const server = createServer((request, response) => {
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.on('end', () => {
      response.setHeader('X-Influxdb-Version', '1.8.10');
      const scale = scales.find(({ path }) => request.url?.startsWith(path));
      if (scale !== undefined) return void response.end(JSON.stringify(scale.answer));
      if (request.url?.startsWith('/api/v2/query') === true)
        return void response
          .writeHead(200, { 'Content-Type': 'text/csv' })
          .end(fluxAnswerTo(Buffer.concat(chunks).toString()));
      if (request.url?.startsWith('/query') !== true) return void response.writeHead(204).end();
      const answer = answerTo(request.url + Buffer.concat(chunks).toString());
      response.writeHead(200, { 'Content-Type': 'application/json' }).end(`${answer}\n`);
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');

  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('the stand-in has no port');
  return { url: `http://127.0.0.1:${address.port}`, close: () => server.close().closeAllConnections() };
}
