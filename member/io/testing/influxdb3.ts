/**
 * A stand-in for InfluxDB 3's `/query`, written from its source in influxdata/influxdb: `influxdb3_server/src/http/v1.rs`
 * and `http.rs` for 3.6, and `core/iox_v1_query_api` for 3.7 and later.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';

export interface Influxdb3 {
  readonly version: '3.6.0' | '3.9.0';
  /** The only database. A name such as `d/r` stands for a retention policy. */
  readonly database: string;
  /** In Enterprise, a token needs a permission of its own for `/ping`. */
  readonly refusesPing?: boolean;
  /**
   * A token that may read lacks the permission `describe`, which `SHOW DATABASES` needs (commit d7834110,
   * `core/iox_v1_query_api/src/handler.rs`, line 298, and `influxdb3_authz/src/authorizer.rs`, line 253).
   */
  readonly hasReadToken?: boolean;
  /** By its documentation, a hosted InfluxDB names no version. */
  readonly isHosted?: boolean;
  seriesFor(statement: string): readonly object[];
}

export function answerAsInfluxdb3(server: Influxdb3, request: IncomingMessage, body: string, response: ServerResponse) {
  const { pathname, search } = new URL(request.url ?? '', 'http://localhost');
  if (pathname === '/ping' && server.refusesPing === true) return response.writeHead(403).end();
  if (pathname === '/ping' && server.isHosted === true) return response.writeHead(204).end();
  if (pathname === '/ping')
    return response.writeHead(200, { 'X-Influxdb-Version': server.version }).end(`{"version":"${server.version}"}`);
  const form = new URLSearchParams(`${search}&${body}`);
  const statements = (form.get('q') ?? '').split(';');
  if (server.hasReadToken === true && statements.includes('SHOW DATABASES'))
    return response.writeHead(401).end('{"error":"authorization failure: forbidden"}');
  const wantsPack = request.headers.accept === 'application/x-msgpack';
  const isOld = server.version === '3.6.0';
  if (isOld) {
    const [statement = ''] = statements;
    const named = databaseIn(statement);
    const refusal = wantsPack
      ? 'invalid mime type'
      : statements.length > 1
        ? 'must provide only one InfluxQl statement per query'
        : (form.get('db') ?? named) === named
          ? errorIn(statement, server)
          : 'provided a database in both the parameters and query string that do not match';
    if (refusal !== undefined) return response.writeHead(400).end(refusal);
  }
  // Its MessagePack has arrays instead of objects. This is [[[0, []]]].
  if (wantsPack)
    return response
      .writeHead(200, { 'Content-Type': 'application/x-msgpack' })
      .end(Buffer.of(0x91, 0x91, 0x92, 0, 0x90));
  const results = statements.flatMap((statement, id): object[] => {
    const error = errorIn(statement, server);
    if (error !== undefined) return [{ statement_id: id, error }];
    const chunks = (listed(statement, server) ?? server.seriesFor(statement)).map((series) => ({
      statement_id: id,
      series: [series],
    }));
    return isOld && chunks.length === 0 ? [{ statement_id: id }] : chunks;
  });
  const documents = results.map((result) => JSON.stringify({ results: [result] }) + (isOld ? '\r\n' : ''));
  return response.writeHead(200, { 'Content-Type': 'application/json' }).end(documents.join(''));
}

/**
 * From 3.7 on, the one policy is named like its database (v3.10.1, `influxdb3_internal_api/src/query_executor.rs`, and the
 * snapshot `api_v1_query_api_show_databases_and_retention_policies-2`).
 */
function listed(statement: string, { version, database }: Influxdb3): readonly object[] | undefined {
  if (statement === 'SHOW DATABASES')
    return [{ name: 'databases', columns: ['name'], values: [['_internal'], [database]] }];
  if (!statement.startsWith('SHOW RETENTION') || version === '3.6.0') return undefined;
  return [{ name: 'retention_policies', columns: ['name', 'duration', 'default'], values: [[database, '0s', true]] }];
}

function databaseIn(statement: string): string | undefined {
  const [, db, rp = 'autogen'] = / ON "([^"]+)"/.exec(statement) ?? /FROM "?(\w+)"?\."?(\w+)"?\./.exec(statement) ?? [];
  return rp === 'autogen' ? db : `${db}/${rp}`;
}

function errorIn(statement: string, { database }: Influxdb3): string | undefined {
  if (/^SHOW (SUBSCRIPTIONS|STATS)/.test(statement))
    return 'error in InfluxQL statement: parsing error: invalid SHOW statement';
  if (statement === 'SHOW DATABASES') return undefined;
  // v3.10.1, `check_features` in `core/iox_query_influxql/src/plan/rewriter.rs`.
  if (/ S(LIMIT|OFFSET) /.test(statement)) return 'This feature is not implemented: SLIMIT or SOFFSET';
  if (/^SHOW.* FROM "\w+"\./.test(statement)) return 'not implemented: retention policy in from clause';
  return databaseIn(statement) === database ? undefined : 'database not found';
}
