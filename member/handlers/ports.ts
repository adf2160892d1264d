/**
 * How handlers interact with the outside world: requests (plain values, created by pure functions) and the ports (I/O
 * interfaces) that execute them. The real ports are implemented in `member/io`. Errors are human-readable messages,
 * and nothing here throws.
 *
 * If a server requires a login, the credentials go in the request's `server` field. They must not go in `message`,
 * which may be displayed.
 */
import type { FailureKind } from '../alerts/model/handler-port.ts';
import type { Result } from '../base/errors/result.ts';

/** The default timeout, so that a hung receiver can't block its handler forever. Kapacitor 1.5.4 has no timeout. */
export const attemptTimeoutMs = 30_000;

export type OutgoingRequest =
  | HttpRequest
  | TcpRequest
  | AppendRequest
  | ExecRequest
  | MailRequest
  | MqttRequest
  | KafkaRequest
  | TrapRequest;

/** Certificate files. Empty paths are ignored. */
export interface TlsOptions {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
  /** Whether to accept any server certificate, even an invalid one. */
  readonly isInsecure: boolean;
}

export interface HttpRequest {
  readonly port: 'http';
  readonly method: 'POST' | 'PUT' | 'GET';
  readonly url: string;
  /** Each name appears at most once. Headers are sent in this order. */
  readonly headers: readonly (readonly [name: string, value: string])[];
  readonly body: string;
  /** True if the body holds a key. It then follows no redirect to another server. */
  readonly isBodySecret?: boolean;
  /** The handler's own timeout. Null if it has none. */
  readonly timeoutMs: number | null;
  readonly tls?: TlsOptions;
  /** The body to send instead, if the service answers with status 400 and a text that matches `refusal`. */
  readonly withoutMarkup?: { readonly body: string; readonly refusal: RegExp };
}

export interface HttpAnswer {
  readonly status: number;
  /** The response body. Only the first 64 KiB are kept. */
  readonly body: string;
  /** From the `Retry-After` header. */
  readonly retryAfterMs?: number | undefined;
}

/** Opens a connection, writes the body and closes the connection. */
export interface TcpRequest {
  readonly port: 'tcp';
  /** `host:port`. */
  readonly address: string;
  readonly body: string;
  /** Whether to wait until the receiver has responded and closed the connection. */
  readonly isAnswered?: boolean;
}

export interface TcpAnswer {
  /** The response text, truncated to 64 KiB. Empty unless the request waits for a response. */
  readonly text: string;
}

/** Appends to a file. If the file does not exist, it is created with the given mode. */
export interface AppendRequest {
  readonly port: 'append';
  readonly path: string;
  readonly mode: number;
  readonly body: string;
}

/** Runs a program with `input` as its standard input, and waits for it to exit. */
export interface ExecRequest {
  readonly port: 'exec';
  readonly program: string;
  readonly args: readonly string[];
  readonly input: string;
}

/** The result of running a program. If the program could not be started, the port returns an error instead. */
export interface ExecAnswer {
  /** What went wrong, such as `exit status 3` or `signal: killed`. Empty on success. */
  readonly failure: string;
  /** Standard output and standard error combined. Only the first 64 KiB are kept. */
  readonly output: string;
}

export interface MailRequest {
  readonly port: 'mail';
  readonly server: {
    readonly host: string;
    readonly port: number;
    /** Empty means no login. */
    readonly username: string;
    readonly password: string;
    /** Gets an OAuth 2 token, which replaces the password. */
    readonly tokenRequest?: HttpRequest | undefined;
    readonly isInsecure: boolean;
    /** The connection is closed if no mail has been sent for this long. */
    readonly idleMs: number;
  };
  readonly message: {
    readonly from: string;
    readonly to: readonly string[];
    readonly subject: string;
    readonly html: string;
  };
  /** Addresses that don't get the mail, spelled as in an answer's `recipients`. The `To` header still names them. */
  readonly without?: readonly string[];
  /** The same for each attempt at one mail, and for no other mail of this process. */
  readonly serial?: number;
}

export interface MqttRequest {
  readonly port: 'mqtt';
  readonly server: {
    /** The broker's URL, beginning with `tcp://`, `ssl://` or `ws://`. */
    readonly url: string;
    readonly clientId: string;
    /** An ID that no other member has. It replaces `clientId` if that turns out to be shared. */
    readonly ownClientId: string;
    /** Empty means no login. */
    readonly username: string;
    readonly password: string;
    readonly tls: TlsOptions;
  };
  readonly message: {
    readonly topic: string;
    readonly payload: string;
    readonly qos: number;
    readonly isRetained: boolean;
  };
}

export interface KafkaRequest {
  readonly port: 'kafka';
  readonly server: {
    /** The broker addresses, as `host:port`. */
    readonly brokers: readonly string[];
    readonly timeoutMs: number;
    /** Null means no TLS. */
    readonly tls: TlsOptions | null;
    /** Null means no login. */
    readonly login: KafkaLogin | null;
    /** The hash of the key that picks the partition. Null means that the partitions take turns. */
    readonly partitionHash: PartitionHash | null;
  };
  readonly message: { readonly topic: string; readonly key: string; readonly value: string };
}

export interface KafkaLogin {
  readonly mechanism: 'plain' | 'scram-sha-256' | 'scram-sha-512';
  readonly username: string;
  readonly password: string;
}

export const partitionHashes = ['crc32', 'murmur2', 'murmur3', 'fnv-1a'] as const;
export type PartitionHash = (typeof partitionHashes)[number];

export interface TrapRequest {
  readonly port: 'snmp';
  readonly server: { /** `host:port`. */ readonly address: string; readonly community: string };
  readonly message: { readonly oid: string; readonly variables: readonly TrapVariable[] };
}

export interface TrapVariable {
  readonly oid: string;
  readonly type: 'counter64' | 'integer' | 'null' | 'text' | 'timeticks';
  /** The value as a string. For the numeric types, this is the number in decimal. */
  readonly value: string;
}

/** The response from a server that uses a protocol other than HTTP. */
export interface DeliveryAnswer {
  /** Why the server rejected the login or the message. Null if it accepted the message. */
  readonly refusal: string | null;
  /** True if the server has said that it may accept the message later. */
  readonly isTemporary?: boolean;
  /** True if the server has refused the message because of its size. */
  readonly isTooLarge?: boolean;
  /** Set if a mail server has answered for each recipient. */
  readonly recipients?: Recipients;
}

export interface Recipients {
  readonly accepted: readonly string[];
  readonly refused: readonly RefusedRecipient[];
}

export interface RefusedRecipient {
  readonly address: string;
  /** The server's reply, with its code. */
  readonly reply: string;
  readonly isTemporary: boolean;
}

/** Why a request got no response. */
export interface SendFailure {
  /** `timeout` only if the request may have arrived, and `sender-refused` if this member can't make it at all. */
  readonly kind: Extract<FailureKind, 'unavailable' | 'timeout' | 'sender-refused'>;
  readonly reason: string;
}

export type Answer = HttpAnswer | TcpAnswer | ExecAnswer | DeliveryAnswer | null;

/**
 * The ports (I/O interfaces) that execute handler requests. `limitMs` is the request timeout. If it is null, the
 * request's own timeout applies, or else the default for its kind. HTTP, mail, MQTT and Kafka connections are kept
 * open for reuse.
 */
export interface HandlerPorts {
  http(request: HttpRequest, limitMs: number | null): Promise<Result<HttpAnswer, SendFailure>>;
  tcp(request: TcpRequest, limitMs: number | null): Promise<Result<TcpAnswer, SendFailure>>;
  append(request: AppendRequest): Promise<Result<null, SendFailure>>;
  exec(request: ExecRequest, limitMs: number | null): Promise<Result<ExecAnswer, SendFailure>>;
  mail(request: MailRequest, limitMs: number | null): Promise<Result<DeliveryAnswer, SendFailure>>;
  mqtt(request: MqttRequest, limitMs: number | null): Promise<Result<DeliveryAnswer, SendFailure>>;
  kafka(request: KafkaRequest, limitMs: number | null): Promise<Result<DeliveryAnswer, SendFailure>>;
  snmp(request: TrapRequest, limitMs: number | null): Promise<Result<DeliveryAnswer, SendFailure>>;
}
