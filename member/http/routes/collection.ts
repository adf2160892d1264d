/** Code shared by the task, template, recording and replay routes (http-api.md#lists). */
import type { Result } from '../../base/errors/result.ts';
import { LazyList } from '../../base/values/lazy-list.ts';
import type { WireValue } from '../../base/values/wire-value.ts';
import { resultPieces, type LongResult } from '../../influx/long-result.ts';
import type { ApiError } from '../../tasks/api-error.ts';
import { readListQuery, selectPage } from '../../tasks/list-query.ts';
import { failure, json, noContent, replyOf, type Exchange, type PlainReply } from '../exchange.ts';
import type { GoJson } from '../../io/documents/go-json.ts';
import { readJson } from '../json-body.ts';
import type { Route } from '../router.ts';

export type Work<T> = (body: WireValue) => Promise<Result<T, ApiError>>;

interface Collection {
  readonly path: string;
  /** The kind of object in the collection, such as `task`. */
  readonly kind: string;
  readonly list: (exchange: Exchange) => PlainReply | Promise<PlainReply>;
  readonly show: (id: string, exchange: Exchange) => PlainReply | Promise<PlainReply>;
  readonly remove: (id: string) => Promise<Result<void, ApiError>>;
  /** Handles PATCH requests. Undefined if the collection's objects can't be modified. */
  readonly patch?: (id: string, exchange: Exchange) => Promise<PlainReply>;
}

export function collectionRoutes({ path, kind, list, show, remove, patch }: Collection): readonly Route[] {
  const pattern = `${path}/`;
  const withId =
    (handle: (id: string, exchange: Exchange) => PlainReply | Promise<PlainReply>): Route['handle'] =>
    (exchange) => {
      const id = exchange.path.slice(pattern.length);
      return id === '' ? failure(400, `must specify ${kind} id on path`) : handle(id, exchange);
    };
  return [
    { method: 'GET', pattern: path, handle: list },
    { method: 'GET', pattern, handle: withId(show) },
    ...(patch === undefined ? [] : [{ method: 'PATCH', pattern, handle: withId(patch) } as const]),
    { method: 'DELETE', pattern, handle: withId(async (id) => replyOf(await remove(id))) },
    { method: 'OPTIONS', pattern, handle: () => noContent },
  ];
}

/** What an `httpOut` node shows. */
export function outputReply(output: LongResult): PlainReply {
  return { kind: 'pieces', status: 200, pieces: resultPieces(output), heldItems: output.count };
}

/** Parses the request body and passes it to `work`. `show` turns the result into the response. */
export async function workOn<T>(
  exchange: Exchange,
  work: Work<T>,
  show: (value: T) => PlainReply,
  complaint = '',
): Promise<PlainReply> {
  const body = await readJson(exchange);
  return body.ok ? replyOf(await work(body.value), show) : failure(400, complaint + body.error);
}

/**
 * Returns one page of a paginated list, with the default fields unless the request specifies others. Each object's
 * properties are sorted by name. Requesting an unknown field is an error, unless the page is empty.
 */
export function listPage<T extends { readonly id: string }>(
  exchange: Exchange,
  name: string,
  usualFields: readonly string[],
  all: readonly T[],
  valueOf: (item: T, field: string) => GoJson,
  knownFields = usualFields,
): PlainReply {
  const query = readListQuery(exchange.query, usualFields);
  if (!query.ok) return failure(query.error.status, query.error.message);
  const fields = [...query.value.fields].sort();
  const page = selectPage(all, query.value, ({ id }) => id);
  const unknown = fields.find((field) => !knownFields.includes(field));
  if (page.length > 0 && unknown !== undefined) return failure(400, `unsupported field ${JSON.stringify(unknown)}`);
  const items = LazyList.of(page, (item) => Object.fromEntries(fields.map((field) => [field, valueOf(item, field)])));
  return json({ [name]: items });
}
