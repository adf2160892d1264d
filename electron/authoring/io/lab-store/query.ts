/** Answers a lab's `/query` in the form of InfluxDB 1.x. */
import type { QueryParameters, QueryReply } from '../../../../member/api/lab-store.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { needsInflux } from '../../../../member/base/influx/needs-influx.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { invalidDuration, tokensOf } from '../../../../member/influx/influxql/tokens.ts';
import { precisionNs, precisionOf } from '../../../../member/influx/line-protocol/scan-time.ts';
import { rowJson } from '../../../../member/influx/result-json.ts';
import type { ResultRow } from '../../../../member/influx/result.ts';
import type { PointStore } from '../../influxql-select/point-store.ts';
import { selectInSteps } from '../../influxql-select/select.ts';
import type { TableName } from '../../influxql-select/table.ts';
import { WorkLimit } from '../../influxql-select/work-limit.ts';
import type { Databases } from './databases.ts';
import { isOpenToAll, statementsIn, withParameters, type Listing, type Statement } from './statements.ts';

interface Stored {
  readonly points: PointStore;
  readonly databases: Databases;
  readonly nowNs: bigint;
}

/** The login is checked before, and the last two don't change an answer's content. */
const knownParameters = new Set([
  'q',
  'db',
  'rp',
  'epoch',
  'chunked',
  'chunk_size',
  'params',
  'u',
  'p',
  'pretty',
  'precision',
]);
const usualChunkRows = 10_000;
/** In bytes. The host passes an answer on in one step, during which its window waits. */
const longestAnswer = 6_000_000;

const refused = (status: number, error: string): QueryReply => ({ status, body: `${JSON.stringify({ error })}\n` });

/** Yields wherever the work may pause or end. */
export function* answerQuery(parameters: QueryParameters, stored: Stored): Generator<void, QueryReply> {
  const given = new Map(parameters.filter(([, value]) => value !== ''));
  const text = withParameters(given.get('q') ?? '', given.get('params') ?? '');
  if (!text.ok) return refused(400, `error parsing query: ${text.error}`);
  const statements = statementsIn(text.value);
  if (statements.length === 0) return refused(400, 'missing required parameter "q"');
  const unknown = [...given.keys()].find((name) => !knownParameters.has(name));
  if (unknown !== undefined && !statements.every(isOpenToAll))
    return refused(400, needsInflux(`the parameter ${unknown}`));
  const wanted = Number(given.get('chunk_size'));
  const chunkRows =
    given.get('chunked') !== 'true' ? null : Number.isInteger(wanted) && wanted > 0 ? wanted : usualChunkRows;
  const results: string[] = [];
  const work = new WorkLimit();
  let length = 0;
  for (const [id, statement] of statements.entries()) {
    yield;
    const found = yield* run(statement, given, stored, work);
    // As in InfluxDB, the statements after one that has failed don't run.
    if (!found.ok) {
      results.push(JSON.stringify({ statement_id: id, error: found.error }));
      break;
    }
    for (const result of resultsOf(id, withEpoch(found.value, given.get('epoch')), chunkRows)) {
      results.push(result);
      length += Buffer.byteLength(result);
    }
    if (length > longestAnswer) return refused(400, needsInflux(`an answer of more than ${longestAnswer / 1e6} MB`));
  }
  const documents = chunkRows === null ? [results.join(',')] : results;
  return { status: 200, body: documents.map((one) => `{"results":[${one}]}\n`).join('') };
}

function* run(
  statement: Statement,
  given: ReadonlyMap<string, string>,
  { points, databases, nowNs }: Stored,
  work: WorkLimit,
): Generator<void, Result<readonly ResultRow[], string>> {
  switch (statement.kind) {
    case 'unknown':
      return err(needsInflux(statement.text));
    case 'select': {
      const duration = invalidDuration(tokensOf(statement.text));
      if (duration !== undefined) return err(`invalid duration ${duration}; the units are ms, s, m, h, d and w`);
      const policyOf = (db: string): string => given.get('rp') ?? databases.policyOf(db);
      return yield* selectInSteps(statement.text, points, { nowNs, db: given.get('db') ?? '', policyOf, work });
    }
    case 'listing':
      return ok(listNames(statement, points, statement.db ?? given.get('db') ?? ''));
    case 'databases':
      return ok([{ name: 'databases', tags: {}, columns: ['name'], values: databases.names.map((name) => [name]) }]);
    case 'create':
      databases.create(statement.db, statement.policy);
      return ok([]);
    case 'default-policy':
      databases.setDefault(statement.db, statement.policy);
      return ok([]);
    case 'drop':
      databases.drop(statement.db);
      points.dropDatabase(statement.db);
      return ok([]);
    case 'users':
      return ok([]);
  }
}

const typeNames = { float: 'float', int: 'integer', string: 'string', bool: 'boolean' } as const;

function listNames({ of, sources }: Listing, points: PointStore, db: string): readonly ResultRow[] {
  const isNamed = (table: TableName): boolean =>
    sources.length === 0 ||
    sources.some(({ rp = table.rp, name = table.name }) => rp === table.rp && name === table.name);
  const tables = points.tables.filter((table) => table.db === db && table.fields.size > 0 && isNamed(table));
  const byName = [...grouped(tables, ({ name }) => name)].sort(([a], [b]) => (a < b ? -1 : 1));

  if (of === 'measurements') {
    const values = byName.slice(0, 1_000).map(([name]) => [name]);
    return values.length === 0 ? [] : [{ name: 'measurements', tags: {}, columns: ['name'], values }];
  }

  const rows = byName.map(([name, own]) => {
    if (of === 'tags') {
      const keys = new Set(own.flatMap(({ tags }) => [...tags]));
      return { name, tags: {}, columns: ['tagKey'], values: [...keys].sort().map((key) => [key]) };
    }

    const fields = [...new Map(own.flatMap((table) => [...table.fields]))].sort(([a], [b]) => (a < b ? -1 : 1));
    return {
      name,
      tags: {},
      columns: ['fieldKey', 'fieldType'],
      values: fields.map(([key, type]) => [key, typeNames[type]]),
    };
  });
  return rows.filter(({ values }) => values.length > 0);
}

function withEpoch(series: readonly ResultRow[], epoch: string | undefined): readonly ResultRow[] {
  if (epoch === undefined) return series;
  const unitNs = precisionNs[precisionOf(epoch)];
  return series.map((one) => ({
    ...one,
    values: one.values.map((row) =>
      row.map((cell) => (typeof cell === 'object' && cell !== null ? cell.timeNs / unitNs : cell)),
    ),
  }));
}

/** A chunk has rows of one series. `partial` says that its series, or its statement, goes on in the next chunk. */
function* resultsOf(id: number, series: readonly ResultRow[], chunkRows: number | null): Generator<string> {
  const partial = (goesOn: boolean): string => (goesOn ? ',"partial":true' : '');
  if (series.length === 0) yield `{"statement_id":${id}}`;
  else if (chunkRows === null) yield `{"statement_id":${id},"series":[${series.map(rowJson).join(',')}]}`;
  else
    for (const one of series)
      for (let from = 0; from === 0 || from < one.values.length; from += chunkRows) {
        const goesOn = from + chunkRows < one.values.length;
        const members = rowJson({ ...one, values: one.values.slice(from, from + chunkRows) }).slice(1, -1);
        yield `{"statement_id":${id},"series":[{${members}${partial(goesOn)}}]${partial(goesOn || one !== series.at(-1))}}`;
      }
}
