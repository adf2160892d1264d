/** A stand-in for InfluxDB 1, which answers queries from points in memory. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { statementsIn } from '../../../../../member/influx/influxql/tokens.ts';
import { LineProtocolParser } from '../../../../../member/influx/line-protocol/parse.ts';
import { queryResultJson } from '../../../../../member/influx/result-json.ts';
import { PointStore } from '../../../influxql-select/point-store.ts';
import { select } from '../../../influxql-select/select.ts';
import { InfluxReader } from '../influx-reader.ts';

const typeNames = { int: 'integer', float: 'float', string: 'string', bool: 'boolean' };

/** The lines are in `telegraf.autogen`. `statements` lists all that it has been asked. */
export async function startMemoryInflux(lines: string, nowMs: number) {
  const nowNs = BigInt(nowMs) * 1_000_000n;
  const write = { database: 'telegraf', retentionPolicy: 'autogen', precision: 'n', nowNs } as const;
  const body = new LineProtocolParser().parse(new TextEncoder().encode(lines), write);
  if (!body.ok) throw new Error(body.error);

  const store = new PointStore();
  store.add(body.value, nowNs);

  const statements: string[] = [];
  const server = createServer((request, response) => {
    void text(request).then((form) => {
      const asked = statementsIn(new URLSearchParams(form).get('q') ?? form).filter(Boolean);
      statements.push(...asked);

      const results = asked.map((statement, id) => ({ statement_id: id, ...answer(statement, store, nowNs) }));
      response.setHeader('X-Influxdb-Version', '1.8.10');
      return response.end(results.map((result) => `${JSON.stringify({ results: [result] })}\n`).join(''));
    });
  });
  // A long drill would let an idle connection time out just as it is used again.
  server.keepAliveTimeout = 0;
  await once(server.listen(0, '127.0.0.1'), 'listening');

  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const reader = new InfluxReader(url, () => ({}));
  const close = (): void => {
    reader.close();
    server.close();
  };
  return { url, reader, statements, close };
}

function answer(statement: string, store: PointStore, nowNs: bigint): object {
  if (statement.startsWith('SELECT')) {
    const selected = select(statement, store, { nowNs });
    if (!selected.ok) return { error: selected.error };

    const { series } = JSON.parse(queryResultJson({ series: selected.value })) as { series?: unknown };
    return { series };
  }

  if (statement === 'SHOW DATABASES') return { series: [{ name: 'databases', values: [['telegraf']] }] };
  if (!statement.includes(' ON "telegraf"')) return {};

  const tables = store.tables.filter(({ name }) => statement.includes(`."${name}"`) || statement.endsWith('/./'));
  const series = tables.map(({ name, tags, fields }) => {
    if (statement.startsWith('SHOW TAG')) return { name, values: Array.from(tags, (tag) => [tag]) };
    return { name, values: Array.from(fields, ([field, type]) => [field, typeNames[type]]) };
  });
  return { series };
}
