/** The parameters shared by the lists of tasks, templates, recordings and replays (http-api.md#lists). */
import { err, ok, type Result } from '../base/errors/result.ts';
import { badRequest, type ApiError } from './api-error.ts';
import { compileGlob } from '../base/go/glob.ts';

export interface ListQuery {
  readonly pattern: string;
  readonly offset: number;
  readonly limit: number;
  /** The requested fields without duplicates. Always includes `id` and `link`. */
  readonly fields: readonly string[];
}

export interface ListParameters {
  get(name: string): string;
  all(name: string): readonly string[];
}

export function readListQuery(parameters: ListParameters, allFields: readonly string[]): Result<ListQuery, ApiError> {
  const offset = integer(parameters.get('offset'), 0);
  if (offset === undefined)
    return err(badRequest(`invalid offset parameter ${JSON.stringify(parameters.get('offset'))} must be an integer`));
  const limit = integer(parameters.get('limit'), 100);
  if (limit === undefined)
    return err(badRequest(`invalid limit parameter ${JSON.stringify(parameters.get('limit'))} must be an integer`));
  const asked = parameters.all('fields');
  const fields = asked.length === 0 ? allFields : [...new Set([...asked, 'id', 'link'])];
  return ok({ pattern: parameters.get('pattern'), offset, limit, fields });
}

function integer(text: string, otherwise: number): number | undefined {
  if (text === '') return otherwise;
  return /^[+-]?\d{1,15}$/.test(text) ? Number(text) : undefined;
}

/**
 * Returns one page of `items`, which are already sorted. A malformed pattern matches nothing. A negative limit returns
 * everything and ignores pattern and offset, as in 1.5.4.
 */
export function selectPage<T>(items: readonly T[], query: ListQuery, idOf: (item: T) => string): readonly T[] {
  if (query.limit < 0) return items;
  const matcher = compileGlob(query.pattern);
  if (!matcher.ok) return [];
  const start = Math.max(0, query.offset);
  const matching = query.pattern === '' ? items : items.filter((item) => matcher.value(idOf(item)));
  return matching.slice(start, start + query.limit);
}
