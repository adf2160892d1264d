/**
 * The form in which this folder declares the routes of a member's API. A declaration yields a request, which is a plain
 * value that `ApiClient.send` takes. The schemas also accept the responses of older members and of originals.
 */
import { z } from 'zod';

export interface ReadRequest<T = unknown> {
  readonly method: 'GET';
  /** The path below `/kapacitor/v1`, with its query. */
  readonly path: string;
  /** The same object for all requests of one kind, so it can be the key of a cache. */
  readonly response: z.ZodType<T>;
  /** True if the path names something that may not exist, such as one task. A 404 then says nothing about the route. */
  readonly isItem?: boolean;
  /** Set if the route needs more time than a client usually allows. */
  readonly timeoutMs?: number;
}

export interface ChangeRequest<T = unknown> extends Omit<ReadRequest<T>, 'method' | 'isItem'> {
  readonly method: 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  readonly json?: unknown;
  /** A body that is no JSON. Only the host's transport sends it. */
  readonly text?: string;
}

export type ApiRequest<T = unknown> = ReadRequest<T> | ChangeRequest<T>;

/** What a client gets for a request, or for the requests that a function makes. */
export type ResponseTo<R> = R extends (...args: never[]) => infer Request
  ? ResponseTo<Request>
  : R extends { readonly response: z.ZodType<infer T> }
    ? T
    : never;

/** What the server must send for a schema. It imports only types from this folder, so that it doesn't load zod. */
export type Sent<Schema extends z.ZodType> = DeepReadonly<z.input<Schema>>;

/** Like `Sent`, but it checks only the fields' names. It is for bodies whose values are arbitrary JSON. */
export type SentFields<Schema extends z.ZodType> = Readonly<Record<keyof z.input<Schema>, unknown>>;

type DeepReadonly<T> = T extends object ? { readonly [Key in keyof T]: DeepReadonly<T[Key]> } : T;

/** The parameters of a query. A list repeats its parameter, and undefined leaves it out. */
export type QueryParameters = Readonly<Record<string, string | number | readonly string[] | undefined>>;

/** The schema of a response whose body no client reads. */
export const ignoredBody = z.unknown();

export function read<T>(path: string, response: z.ZodType<T>, query: QueryParameters = {}): ReadRequest<T> {
  return { method: 'GET', path: withQuery(path, query), response };
}

export function readItem<T>(path: string, response: z.ZodType<T>, query: QueryParameters = {}): ReadRequest<T> {
  return { ...read(path, response, query), isItem: true };
}

export function change(method: ChangeRequest['method'], path: string, json?: unknown): ChangeRequest {
  return { method, path, response: ignoredBody, ...(json !== undefined && { json }) };
}

/** Gives a change the schema of its response. */
export function answeredWith<T>(response: z.ZodType<T>, request: ChangeRequest): ChangeRequest<T> {
  return { ...request, response };
}

export function withQuery(path: string, query: QueryParameters): string {
  const pairs: string[] = [];
  for (const [name, values = []] of Object.entries(query)) {
    for (const value of [values].flat()) {
      // Half of a surrogate pair can't be encoded.
      const text = String(value).replaceAll(/\p{Cs}/gu, '\uFFFD');
      pairs.push(`${name}=${encodeURIComponent(text)}`);
    }
  }

  return pairs.length === 0 ? path : `${path}?${pairs.join('&')}`;
}

/** A list that an original sends as null when it is empty. */
export function listOrNull<Item extends z.ZodType>(item: Item) {
  return z
    .array(item)
    .nullish()
    .transform((items) => items ?? []);
}
