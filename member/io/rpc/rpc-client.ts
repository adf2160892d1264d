/**
 * Makes RPC calls to other members. There is one gRPC channel for each combination of address and TLS identity.
 * Channels are kept open, and replaced when they break.
 */
import { Client, ChannelCredentials, connectivityState, status, type ServiceError } from '@grpc/grpc-js';
import { errorText } from '../../base/errors/error-text.ts';
import { err, type Result } from '../../base/errors/result.ts';
import { hasInOrder } from '../../base/text/text-search.ts';
import type { RpcCall, RpcFailure } from '../../cluster/rpc-port.ts';
import { callHeaders, earlierVersion, refusalOf } from './credentials-header.ts';
import type { LinkGate } from './link-gate.ts';
import { definitionOf, methodOf, type MemberRequest, type MemberResponse } from './rpc-methods.ts';
import { channelOptions } from './rpc-options.ts';
import type { TlsIdentities, TlsIdentity } from './tls-identity.ts';

type Done = (result: Result<MemberResponse, RpcFailure>) => void;

/** Maximum number of open channels. Beyond this, the least recently used one is closed. */
const channelLimit = 64;

export class RpcClient {
  readonly #gate: LinkGate;
  readonly #identities: TlsIdentities;
  readonly #from: () => string;
  /** Ordered from least to most recently used. */
  readonly #channels = new Map<string, Client>();
  readonly #pending = new Set<(failure: RpcFailure) => void>();
  #isClosed = false;

  constructor(gate: LinkGate, identities: TlsIdentities, from: () => string) {
    this.#gate = gate;
    this.#identities = identities;
    this.#from = from;
  }

  call(call: RpcCall<MemberRequest>, done: Done): void {
    let isDone = false;
    const end = (result: Result<MemberResponse, RpcFailure>): void => {
      if (isDone) return;
      isDone = true;
      clearTimeout(timer);
      this.#pending.delete(fail);
      // Either the timer below or gRPC's own deadline can report the time-out first.
      if (!result.ok && result.error.kind === 'timeout') this.#disconnect(call.address, isNotReady);
      done(result);
    };
    const fail = (failure: RpcFailure): void => end(err(failure));
    // If a simulated fault has cut the link, the call is held back before it reaches gRPC, so gRPC's own deadline never
    // starts. This timer covers that case.
    const timer = setTimeout(() => fail({ kind: 'timeout' }), Math.max(0, call.timeoutMs));
    this.#pending.add(fail);
    if (this.#isClosed) {
      setImmediate(() => fail({ kind: 'unreachable', reason: 'this member is stopping' }));
      return;
    }
    const deadline = Date.now() + call.timeoutMs;
    this.#gate.pass(call.address, () => {
      if (!isDone && !this.#isClosed) this.#send(call, deadline, end);
    });
  }

  close(): void {
    this.#isClosed = true;
    for (const fail of this.#pending) fail({ kind: 'unreachable', reason: 'this member is stopping' });
    for (const channel of this.#channels.values()) channel.close();
    this.#channels.clear();
  }

  #send(call: RpcCall<MemberRequest>, deadline: number, done: Done): void {
    const method = methodOf(call.request);
    const { path, requestSerialize, responseDeserialize } = definitionOf(method);
    const answered = (error: ServiceError | null, bytes?: Buffer): void => {
      if (error !== null) return done(err(failureOf(error)));
      const response = method.readResponse(bytes ?? Buffer.alloc(0));
      done(
        response.ok ? response : err({ kind: 'unreachable', reason: `its answer cannot be read: ${response.error}` }),
      );
    };
    let bytes: Buffer;
    try {
      bytes = method.writeRequest(call.request);
    } catch (error) {
      const reason = `cannot encode the call: ${errorText(error)}`;
      setImmediate(() => done(err({ kind: 'unreachable', reason, isRejected: true })));
      return;
    }
    const identity = this.#identityFor(call);
    if (call.reconnects === true) this.#disconnect(call.address, () => true);
    this.#channel(call.address, identity).makeUnaryRequest(
      path,
      requestSerialize,
      responseDeserialize,
      bytes,
      callHeaders(call.credentials, this.#from(), identity.proof),
      { deadline },
      answered,
    );
  }

  /** Closes the matching channels, so that the next call to this address reconnects. */
  #disconnect(address: string, isMeant: (channel: Client) => boolean): void {
    for (const [id, channel] of this.#channels) {
      if (!id.startsWith(`${address} `) || !isMeant(channel)) continue;
      this.#channels.delete(id);
      channel.close();
    }
  }

  #identityFor({ credentials, joinSecret }: RpcCall<MemberRequest>): TlsIdentity {
    if (credentials !== null) return this.#identities.member(credentials.key);
    return joinSecret === undefined ? this.#identities.stranger() : this.#identities.adder(joinSecret);
  }

  #channel(address: string, { id: identity, serverName, context }: TlsIdentity): Client {
    const id = `${address} ${identity}`;
    const channel =
      this.#channels.get(id) ??
      new Client(
        address,
        ChannelCredentials.createFromSecureContext(context, this.#identities.own === undefined ? {} : anyName),
        {
          ...channelOptions,
          'grpc.ssl_target_name_override': serverName,
        },
      );
    this.#channels.delete(id);
    this.#channels.set(id, channel);
    const [oldest] = this.#channels;
    if (this.#channels.size > channelLimit && oldest !== undefined) {
      this.#channels.delete(oldest[0]);
      oldest[1].close();
    }
    return channel;
  }
}

/**
 * Selects the channels to close after a call times out: those that are not connected. If a member becomes unreachable
 * during a connection attempt, the operating system keeps retrying with a backoff of up to a minute. Closing the
 * channel avoids that wait, because a new one connects as soon as the member is back.
 */
function isNotReady(channel: Client): boolean {
  return channel.getChannel().getConnectivityState(false) !== connectivityState.READY;
}

/**
 * Skips hostname verification. The user's certificate authority signs certificates only for members, so any name in a
 * certificate is acceptable.
 */
const anyName = { checkServerIdentity: (): undefined => undefined };

function failureOf(error: ServiceError): RpcFailure {
  const refusal = refusalOf(error.metadata);
  if (refusal !== undefined) return { kind: 'refused', refusal };
  if (error.code === status.UNAUTHENTICATED) return { kind: 'untrusted' };
  if (error.code === status.DEADLINE_EXCEEDED) return { kind: 'timeout' };
  if (error.code === status.UNAVAILABLE && /wrong[ _]version[ _]number/i.test(error.details))
    return { kind: 'refused', refusal: earlierVersion };
  if (error.code === status.UNAVAILABLE && hasInOrder(error.details, /Last error: /i, /certificate/i))
    return { kind: 'untrusted' };
  const isRejected = error.code === status.RESOURCE_EXHAUSTED || error.code === status.INVALID_ARGUMENT;
  return { kind: 'unreachable', reason: reasonOf(error), ...(isRejected ? { isRejected } : {}) };
}

/** The operating system's error, without the text that gRPC adds. */
function reasonOf({ details, code }: ServiceError): string {
  const ofSystem = /Last error: (?:Error: )?(.{1,1000}?)\. Resolution note:/.exec(details)?.[1];
  return ofSystem ?? (details === '' ? (status[code] ?? 'failed') : details);
}
