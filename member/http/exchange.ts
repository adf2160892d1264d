/** A request as a route handler sees it, and the handler's response. Only streaming handlers use the socket. */
import type { ServerResponse } from 'node:http';
import type { Result } from '../base/errors/result.ts';
import type { GoJson } from '../io/documents/go-json.ts';
import { jsonPieces, listedCount } from '../io/documents/json-pieces.ts';
import type { Query } from '../io/network/query.ts';
import type { OperationError } from '../api/operation-error.ts';

export interface Exchange {
  readonly method: string;
  /** The decoded path. A `/v1preview` path without a route of its own has already been rewritten to `/v1`. */
  readonly path: string;
  /** The URI as sent, including the query. Some list endpoints return it as their self link. */
  readonly uri: string;
  readonly query: Query;
  /** True if the user must see no secret. The server cleans `json` replies; a route must clean any other kind itself. */
  readonly hidesSecrets?: boolean;
  /** True if the user gets digests of what is hidden in definitions. */
  readonly showsDigests?: boolean;
  /** The user who has logged in, if the member has logins. */
  readonly login?: string | undefined;
  /** Whether the caller's permissions allow a POST to this path below `/kapacitor/v1`. */
  readonly mayPost: (path: string) => boolean;
  /** True once the client has closed its connection, so that long work can stop. */
  readonly hasLeft: () => boolean;
  /** The same object for all requests that come over one connection. */
  readonly connection: object;
  header(name: string): string | undefined;
  /** The complete body, decompressed if it is gzip. Rejects with a `BodyError` if the body exceeds the limit. */
  body(limitBytes?: number): Promise<Buffer>;
}

export type Reply = PlainReply | StreamReply;

export type PlainReply =
  | { readonly kind: 'empty'; readonly status: number }
  | { readonly kind: 'json'; readonly status: number; readonly value: GoJson; readonly style: 'pretty' | 'compact' }
  /** Even for text, the default content type is JSON, as in 1.5.4's responses to `/write`. */
  | { readonly kind: 'text'; readonly status: number; readonly text: string; readonly contentType?: string }
  | {
      /** A text that is made while it is sent. Each piece must be quick to make, and may be empty. */
      readonly kind: 'pieces';
      readonly status: number;
      readonly pieces: Iterable<string>;
      /** About how many items it keeps in memory until it has been sent. */
      readonly heldItems: number;
      readonly contentType?: string;
    }
  | {
      readonly kind: 'bytes';
      readonly status: number;
      readonly bytes: Uint8Array;
      readonly contentType: string;
      /** The file name that browsers suggest when they save the body. */
      readonly fileName?: string;
    };

/** Writes its own headers and body. Resolves when the response is complete. */
export interface StreamReply {
  readonly kind: 'stream';
  readonly write: (response: ServerResponse) => Promise<void>;
}

export type Handler = (exchange: Exchange) => Reply | Promise<Reply>;

export const noContent: PlainReply = { kind: 'empty', status: 204 };

export function json(value: GoJson, status = 200): PlainReply {
  return { kind: 'json', status, value, style: 'pretty' };
}

/** Compact JSON with a newline at the end, as in responses from `/config` and `/service-tests`. */
export function compact(value: GoJson, status = 200): PlainReply {
  return { kind: 'json', status, value, style: 'compact' };
}

/** For short answers that need not look like those of 1.5.4. */
export function quickJson(value: unknown): PlainReply {
  return { kind: 'text', status: 200, text: `${JSON.stringify(value)}\n` };
}

/** Like `quickJson`, for an answer whose lists can be long. */
export function quickList(value: unknown): PlainReply {
  return { kind: 'pieces', status: 200, pieces: jsonPieces(value, 'plain'), heldItems: listedCount(value) ?? 0 };
}

/** Nobody reads this. It is for the access log. */
export const clientHasLeft = failure(408, 'the client has closed the connection');

/** Who makes a request that has no body. */
export function personOf({ login = '', query }: Exchange): { readonly login: string; readonly author: string } {
  return { login, author: query.get('author').slice(0, 200) };
}

export function failure(status: number, error: string): PlainReply {
  return { kind: 'json', status, value: { error }, style: 'pretty' };
}

/** On failure, responds with the error. On success, responds with `show(value)` (default: 204 No Content). */
export function replyOf<T>(
  result: Result<T, OperationError>,
  show: (value: T) => PlainReply = () => noContent,
): PlainReply {
  return result.ok ? show(result.value) : failure(result.error.status, result.error.message);
}
