/**
 * The interface for calls between members. The cluster and alert logic decides what is sent and who may send it. An
 * implementation of this interface only sends the request, returns the response, and enforces the timeout.
 */
import type { Millis } from '../base/time/deadline.ts';
import type { Result } from '../base/errors/result.ts';
import type { Credentials, Refusal } from './credentials.ts';

export interface RpcCall<Request> {
  /** `host:port` of the called member's RPC service. */
  readonly address: string;
  readonly request: Request;
  /** Null if the caller does not identify itself, because it is not yet a member. */
  readonly credentials: Credentials | null;
  /**
   * The `[rpc] join-secret` that both sides must know, for calls without credentials. If undefined, the called member
   * does not have to prove anything.
   */
  readonly joinSecret?: string | undefined;
  /**
   * If true, open connections to this address are replaced, because the host name may now resolve to a different IP
   * address.
   */
  readonly reconnects?: boolean;
  readonly timeoutMs: Millis;
}

/**
 * The secrets that a member checks incoming calls against. A call is accepted only if both sides have proved that they
 * know the same secret.
 */
export interface KnownSecrets {
  /** The cluster's current keys. */
  keys(): readonly string[];
  readonly joinSecret: string;
}

export type RpcFailure =
  /**
   * There was no response: the connection was refused or reset, the host does not exist, or the message was unreadable.
   * The called member may have processed the request anyway.
   */
  | {
      readonly kind: 'unreachable';
      readonly reason: string;
      /** The called member is running but can't accept this message, because it is too large or unreadable. */
      readonly isRejected?: boolean;
    }
  | { readonly kind: 'timeout' }
  /** The program at that address does not know the caller's key or join secret. The request was not sent. */
  | { readonly kind: 'untrusted' }
  /** The called member responded, but rejected the call. */
  | { readonly kind: 'refused'; readonly refusal: Refusal };

export interface IncomingCall<Request> {
  readonly request: Request;
  /** Set if the caller has proved that it knows the cluster's key. */
  readonly credentials: Credentials | null;
  /** True if the caller has proved that it knows this member's `[rpc] join-secret`, which may be empty. */
  readonly isAdder: boolean;
}

export type RpcAnswer<Response> = Result<Response, Refusal>;

export type CallHandler<Request, Response> = (
  call: IncomingCall<Request>,
  answer: (answer: RpcAnswer<Response>) => void,
) => void;

export interface RpcPort<Request, Response> {
  /** Calls `done` exactly once, no later than the timeout, and never before `call` has returned. */
  call(call: RpcCall<Request>, done: (result: Result<Response, RpcFailure>) => void): void;
  /** Passes all subsequent incoming calls to `handler`, which must respond to each call exactly once. */
  serve(handler: CallHandler<Request, Response>, known: KnownSecrets): void;
  /** Aborts all incoming and outgoing calls. In-flight calls fail. */
  close(done: () => void): void;
}
