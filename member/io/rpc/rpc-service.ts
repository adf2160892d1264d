/**
 * Implements RPC between members, with gRPC over mutual TLS. It carries validated messages, lets callers prove which
 * secret they know, enforces timeouts, and applies link faults. It does not decide whose calls to accept; the cores
 * that use it do.
 */
import {
  logVerbosity,
  Server,
  ServerCredentials,
  setLogVerbosity,
  status,
  type ConnectionInjector,
  type sendUnaryData,
  type ServerUnaryCall,
} from '@grpc/grpc-js';
import type { LinkFault } from '../../api/private-channel.ts';
import { errorText } from '../../base/errors/error-text.ts';
import type { Random } from '../../base/cores/random.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { CallHandler, RpcPort } from '../../cluster/rpc-port.ts';
import { CallerProofs } from './caller-proofs.ts';
import { callerAddress, credentialsOf, earlierVersion, proofIn, refusedStatus } from './credentials-header.ts';
import { LinkGate } from './link-gate.ts';
import { RpcClient } from './rpc-client.ts';
import { allMethods, definitionOf, type MemberRequest, type MemberResponse, type RpcMethod } from './rpc-methods.ts';
import { serverOptions, widenWindows } from './rpc-options.ts';
import { SecureListener } from './secure-listener.ts';
import { TlsIdentities, type OwnCertificates } from './tls-identity.ts';

export type MemberCalls = RpcPort<MemberRequest, MemberResponse>;

export interface RpcServiceOptions {
  /** Used to add jitter when a fault delays a link. */
  readonly random: Random;
  /** Called for errors that are not tied to a single call, such as a response that can't be written. */
  readonly onError?: (text: string) => void;
  /** Whether gRPC's own log messages are written to standard error (`[rpc] enable-grpc-logging`). */
  readonly isLogging?: boolean;
  /** The TLS certificates and key configured in `[rpc] ssl-ca`, `ssl-cert` and `ssl-key`. */
  readonly certificates?: OwnCertificates | undefined;
}

export interface RpcService {
  /** The IP address and the port that were bound. */
  readonly ip: string;
  readonly port: number;
  readonly calls: MemberCalls;
  /** Sets the simulated faults of this member's links (rule D30). */
  setLinkFaults(outgoing: readonly LinkFault[], incoming?: readonly LinkFault[]): void;
}

/** The grace period for in-flight calls when the member stops. */
const shutdownMs = 500;

/** Binds to the address. Port 0 selects a free port. Errors come from the operating system. */
export async function openRpc(
  bind: { readonly host: string; readonly port: number },
  options: RpcServiceOptions,
): Promise<Result<RpcService, string>> {
  const service = new GrpcService(options);
  try {
    await service.listen(bind);
    return ok(service);
  } catch (error) {
    return err(errorText(error));
  }
}

interface Grpc {
  readonly server: Server;
  readonly injector: ConnectionInjector;
}

class GrpcService implements RpcService {
  readonly calls: MemberCalls;
  readonly #isLogging: boolean;
  #grpc: Grpc | undefined;
  readonly #listener: SecureListener;
  readonly #callers: CallerProofs;
  readonly #gate: LinkGate;
  readonly #client: RpcClient;
  readonly #onError: (text: string) => void;
  #serve: CallHandler<MemberRequest, MemberResponse> | undefined;
  #bound = { address: '', port: 0 };
  #address = '';
  #closing: Promise<void> | undefined;

  constructor({ random, onError, isLogging = false, certificates }: RpcServiceOptions) {
    this.#isLogging = isLogging;
    const identities = new TlsIdentities(certificates);
    this.#callers = new CallerProofs(identities);
    this.#onError = onError ?? ((): void => {});
    this.#gate = new LinkGate(random);
    this.#client = new RpcClient(this.#gate, identities, () => this.#address);
    this.#listener = new SecureListener({
      identityOf: (serverName) => this.#callers.identityOf(serverName),
      onConnection: (socket, serverName) => {
        this.#callers.connected(socket, serverName);
        this.#startGrpc().injector.injectConnection(socket);
      },
    });
    this.calls = {
      call: (call, done) => {
        this.#startGrpc();
        this.#client.call(call, done);
      },
      serve: (handler, known) => {
        this.#serve = handler;
        this.#callers.known = known;
      },
      close: (done) => {
        this.#closing ??= this.#close();
        void this.#closing.then(done);
      },
    };
  }

  get ip(): string {
    return this.#bound.address;
  }

  get port(): number {
    return this.#bound.port;
  }

  async listen({ host, port }: { readonly host: string; readonly port: number }): Promise<void> {
    this.#bound = await this.#listener.listen(host === '' ? '0.0.0.0' : host, port);
    this.#address = `${host}:${this.port}`;
  }

  setLinkFaults(outgoing: readonly LinkFault[], incoming: readonly LinkFault[] = []): void {
    this.#gate.replace(outgoing, incoming);
  }

  /** A member that stays alone never needs gRPC, so the first call or connection loads it. */
  #startGrpc(): Grpc {
    if (this.#grpc !== undefined) return this.#grpc;

    setLogVerbosity(this.#isLogging ? logVerbosity.INFO : logVerbosity.NONE);
    const server = new Server(serverOptions);
    const injector = server.createConnectionInjector(ServerCredentials.createInsecure());
    widenWindows(server);
    for (const method of allMethods) {
      const definition = definitionOf(method);
      server.addService(
        { [method.path]: definition },
        { [method.path]: (call: Unary, answer: sendUnaryData<Buffer>) => this.#arrived(method, call, answer) },
      );
    }

    this.#grpc = { server, injector };
    return this.#grpc;
  }

  /** A caller that has just been thawed may not know yet that its link is cut, so requests are held on this side too. */
  #arrived(method: RpcMethod, call: Unary, answer: sendUnaryData<Buffer>): void {
    let wasHeld = false;
    this.#gate.whenOpen(callerAddress(call.metadata), () => {
      if (!(wasHeld && call.cancelled)) this.#called(method, call, answer);
    });
    wasHeld = true;
  }

  #called(method: RpcMethod, call: Unary, answer: sendUnaryData<Buffer>): void {
    const request = method.readRequest(call.request);
    if (!request.ok) return answer({ code: status.INVALID_ARGUMENT, details: request.error });
    if (this.#serve === undefined) return answer({ code: status.UNAVAILABLE, details: 'this member is starting' });
    const proof = this.#callers.of(call.getPeer(), proofIn(call.metadata));
    if (proof.kind === 'wrong') return answer({ code: status.UNAUTHENTICATED, details: 'unknown key' });
    if (proof.kind === 'none' && request.value.message.kind !== 'hello') return answer(refusedStatus(earlierVersion));
    const incoming = {
      request: request.value,
      credentials: proof.kind === 'key' ? credentialsOf(call.metadata, proof.key) : null,
      isAdder: proof.kind === 'join-secret',
    };
    const from = callerAddress(call.metadata);
    this.#serve(incoming, (result) => {
      this.#gate.pass(from, () => {
        if (result.ok) this.#answer(method, result.value, answer);
        else answer(refusedStatus(result.error));
      });
    });
  }

  #answer(method: RpcMethod, response: MemberResponse, answer: sendUnaryData<Buffer>): void {
    let bytes: Buffer;
    try {
      bytes = method.writeResponse(response);
    } catch (error) {
      const details = `cannot encode the response to ${method.path}: ${errorText(error)}`;
      this.#onError(details);
      return answer({ code: status.INTERNAL, details });
    }
    answer(null, bytes);
  }

  async #close(): Promise<void> {
    this.#client.close();
    this.#gate.close();
    this.#listener.stopListening();
    if (this.#grpc !== undefined) await shutDown(this.#grpc.server);
    this.#listener.destroyConnections();
  }
}

function shutDown(server: Server): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => {
      server.forceShutdown();
      resolve();
    }, shutdownMs);
    server.tryShutdown(() => {
      clearTimeout(timer);
      resolve();
    });
  });
}

type Unary = ServerUnaryCall<Buffer, Buffer>;
