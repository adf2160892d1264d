/**
 * Manages gossip's two sockets, UDP and TCP on the same port. Executes the state machine's requests and passes incoming
 * data to it. No queue here grows with traffic: packets are processed as the OS delivers them. If the OS buffer is
 * full, packets are lost, as on any network.
 */
import { lookup } from 'node:dns/promises';
import { createSocket, type Socket as PacketSocket } from 'node:dgram';
import { once } from 'node:events';
import { createConnection, createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import type { LinkFault } from '../../api/private-channel.ts';
import { unreachable } from '../../base/errors/assert.ts';
import { errorText } from '../../base/errors/error-text.ts';
import type { Random } from '../../base/cores/random.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { Endpoint, GossipNetworkInput, StreamId } from '../../gossip/input.ts';
import { formatEndpoint } from '../../gossip/ip-address.ts';
import type { GossipNetworkOutput } from '../../gossip/output.ts';
import { limits } from '../../gossip/settings.ts';
import { GossipStream } from './gossip-stream.ts';
import { LinkFaults } from './link-faults.ts';

export interface GossipSocketsOptions {
  /** An IP address, or a wildcard address such as `0.0.0.0`. */
  readonly bindHost: string;
  /** 0 picks a port that is free for both UDP and TCP. */
  readonly bindPort: number;
  /**
   * The address advertised to other members: a host (names are resolved) and a port (0 means the bound port). Required
   * if `bindHost` is a wildcard.
   */
  readonly advertise: Endpoint | null;
  /** Decides which packets a lossy link drops. */
  readonly random: Random;
  /** Called for system errors that aren't specific to one packet or stream. */
  readonly onError: (text: string) => void;
}

const receiveBufferBytes = 2 * 1024 * 1024;
/**
 * Maximum number of outgoing packets that may be waiting, either for the OS to send them or because of a simulated
 * delay. Further packets are dropped.
 */
const outstandingLimit = 4_096;
const bindAttempts = 20;
/**
 * The maximum number of event loop turns that `afterPendingPackets` waits. Each turn reads about 32 packets, so this is
 * enough to drain a full receive buffer. Without a limit, a flood of packets would make it wait forever.
 */
const drainTurns = 64;

export async function openGossipSockets(options: GossipSocketsOptions): Promise<Result<GossipSockets, string>> {
  const { bindPort } = options;
  const bindHost = isWildcard(options.bindHost) ? ok(options.bindHost) : await addressOf(options.bindHost);
  if (!bindHost.ok) return err(`gossip address ${options.bindHost}: ${bindHost.error}`);
  let failure = '';
  for (let attempt = 0; attempt < (bindPort === 0 ? bindAttempts : 1); attempt++) {
    const bound = await bindBoth(bindHost.value, bindPort);
    if (!bound.ok) {
      failure = bound.error;
      continue;
    }
    const advertise = await advertisedEndpoint(options.advertise, bindHost.value, bound.value.port);
    if (advertise.ok) return ok(new GossipSockets(options, bound.value, advertise.value));
    bound.value.packets.close();
    bound.value.server.close();
    return advertise;
  }
  return err(failure);
}

interface BoundSockets {
  readonly packets: PacketSocket;
  readonly server: Server;
  readonly port: number;
}

export class GossipSockets {
  readonly advertise: Endpoint;
  readonly bindPort: number;
  /** Traffic sent and received since the member started. */
  readonly counters = {
    packetsSent: 0,
    packetBytesSent: 0,
    packetsReceived: 0,
    packetsDropped: 0,
    streamsDialled: 0,
    /** Number of outgoing streams that ended with a response. */
    streamsAnswered: 0,
    /** Bytes sent and received on the streams that this member opened. */
    dialledBytes: 0,
  };
  readonly #packets: PacketSocket;
  readonly #server: Server;
  readonly #faults: LinkFaults;
  readonly #streams = new Map<StreamId, GossipStream>();
  /** All of the state machine's streams, including closed ones whose connections are still lingering. */
  readonly #open = new Set<GossipStream>();
  readonly #delayed = new Set<NodeJS.Timeout>();
  #receive: (input: GossipNetworkInput) => void = () => {};
  #accepted = 0;
  #outstanding = 0;
  #isClosed = false;

  constructor(options: GossipSocketsOptions, bound: BoundSockets, advertise: Endpoint) {
    this.#faults = new LinkFaults(options.random);
    this.#packets = bound.packets;
    this.#server = bound.server;
    this.advertise = advertise;
    this.bindPort = bound.port;
    this.#server.maxConnections = limits.streams;
    this.#packets.on('message', (bytes, source) =>
      this.#onPacket(bytes, { host: plainIp(source.address), port: source.port }),
    );
    this.#packets.on('error', (error) => options.onError(`gossip packets: ${error.message}`));
    this.#server.on('connection', (socket) => this.#onConnection(socket));
    this.#server.on('error', (error) => options.onError(`gossip streams: ${error.message}`));
  }

  /**
   * Attaches a new state machine: passes all further input to `receive`, and closes all of the previous state machine's
   * streams.
   */
  attach(receive: (input: GossipNetworkInput) => void): void {
    this.#streams.clear();
    for (const stream of this.#open) stream.destroy();
    this.#receive = receive;
  }

  perform(output: GossipNetworkOutput): void {
    if (this.#isClosed) return;
    switch (output.kind) {
      case 'send-packet':
        this.#sendPacket(output.to, output.bytes);
        return;
      case 'dial-stream':
        this.#dial(output.stream, output.to);
        return;
      case 'write-stream':
        this.#streams.get(output.stream)?.write(output.to, output.bytes);
        return;
      case 'close-stream':
        this.#forget(output.stream)?.end();
        return;
      case 'abort-stream':
        this.#forget(output.stream)?.destroy();
        return;
      case 'resolve-host':
        void this.#resolve(output.query, output.host);
        return;
      default:
        unreachable(output);
    }
  }

  /** Sets the simulated faults of this member's links (rule D30). */
  setLinkFaults(outgoing: readonly LinkFault[], incoming: readonly LinkFault[] = []): void {
    this.#faults.replace(outgoing, incoming);
    for (const stream of this.#open) stream.flush();
  }

  /**
   * Calls `run` once every packet that has already arrived has been processed. After a pause, a member must read the
   * packets that its peers sent in the meantime before it decides whether those peers are alive.
   */
  afterPendingPackets(run: () => void, turns = drainTurns): void {
    const received = this.counters.packetsReceived;
    setImmediate(() => {
      if (this.counters.packetsReceived === received || turns <= 1) run();
      else this.afterPendingPackets(run, turns - 1);
    });
  }

  close(done: () => void): void {
    if (this.#isClosed) {
      done();
      return;
    }
    this.#isClosed = true;
    this.#receive = () => {};
    for (const timer of this.#delayed) clearTimeout(timer);
    for (const stream of this.#open) stream.destroy();
    this.#packets.close(() => this.#server.close(() => done()));
  }

  #onPacket(bytes: Uint8Array, from: Endpoint): void {
    this.counters.packetsReceived++;
    if (!this.#faults.isCutFrom(from)) this.#receive({ kind: 'packet', from, bytes });
  }

  #sendPacket(to: Endpoint, bytes: Uint8Array): void {
    const delayMs = this.#faults.packetDelayMs(to);
    if (delayMs === null || this.#outstanding >= outstandingLimit || to.port === 0) {
      this.counters.packetsDropped++;
      return;
    }
    this.#outstanding++;
    if (delayMs === 0) {
      this.#hand(to, bytes);
      return;
    }
    const timer = setTimeout(() => {
      this.#delayed.delete(timer);
      this.#hand(to, bytes);
    }, delayMs);
    this.#delayed.add(timer);
  }

  #hand(to: Endpoint, bytes: Uint8Array): void {
    this.counters.packetsSent++;
    this.counters.packetBytesSent += bytes.length;
    this.#packets.send(bytes, to.port, to.host, (error) => {
      this.#outstanding--;
      if (error !== null && !this.#isClosed) this.#receive({ kind: 'packet-failed', to, reason: error.message });
    });
  }

  #dial(id: StreamId, to: Endpoint): void {
    const stream = this.#newStream(id, to);
    this.counters.streamsDialled++;
    stream.dial(() => {
      const socket = createConnection({ host: to.host, port: to.port, allowHalfOpen: true, noDelay: true });
      stream.adopt(socket);
      socket.once('connect', () => this.#deliver(id, stream, { kind: 'stream-connected', stream: id }));
      socket.once('close', () => {
        this.counters.dialledBytes += socket.bytesRead + socket.bytesWritten;
        if (socket.bytesRead > 0) this.counters.streamsAnswered++;
      });
      this.#listen(id, stream, socket);
    });
  }

  #onConnection(socket: Socket): void {
    const id: StreamId = `accepted-${++this.#accepted}`;
    const stream = this.#newStream(id, null);
    stream.adopt(socket.setNoDelay(true));
    this.#listen(id, stream, socket);
    const from = { host: plainIp(socket.remoteAddress ?? ''), port: socket.remotePort ?? 0 };
    this.#receive({ kind: 'stream-accepted', stream: id, from });
  }

  #newStream(id: StreamId, peer: Endpoint | null): GossipStream {
    const stream = new GossipStream(peer, this.#faults, (gone) => this.#open.delete(gone));
    this.#streams.set(id, stream);
    this.#open.add(stream);
    return stream;
  }

  #listen(id: StreamId, stream: GossipStream, socket: Socket): void {
    socket.on('data', (bytes: Uint8Array) =>
      stream.take(() => this.#deliver(id, stream, { kind: 'stream-bytes', stream: id, bytes })),
    );
    socket.on('end', () => stream.take(() => this.#deliver(id, stream, { kind: 'stream-ended', stream: id })));
    socket.on('error', (error) => {
      this.#deliver(id, stream, { kind: 'stream-failed', stream: id, reason: error.message });
      if (this.#streams.get(id) === stream) this.#streams.delete(id);
    });
  }

  /**
   * Passes a stream's event to the gossip state machine. Drops it if the state machine has closed that stream, or has
   * been replaced since the stream was opened.
   */
  #deliver(id: StreamId, stream: GossipStream, input: GossipNetworkInput): void {
    if (this.#streams.get(id) === stream) this.#receive(input);
  }

  #forget(id: StreamId): GossipStream | undefined {
    const stream = this.#streams.get(id);
    this.#streams.delete(id);
    return stream;
  }

  async #resolve(query: number, host: string): Promise<void> {
    const receive = this.#receive;
    const result = await resolveHost(host);
    if (receive !== this.#receive) return;
    if (result.ok) receive({ kind: 'host-resolved', query, hosts: result.value, error: null });
    else receive({ kind: 'host-resolved', query, hosts: [], error: result.error });
  }
}

async function resolveHost(host: string): Promise<Result<readonly string[], string>> {
  try {
    return ok((await lookup(host, { all: true })).map(({ address }) => address));
  } catch (error) {
    return err(errorText(error));
  }
}

/**
 * The single address that members advertise for a host. If a name has both IPv4 and IPv6 addresses, IPv4 is used, as in
 * Go.
 */
async function addressOf(host: string): Promise<Result<string, string>> {
  const resolved = await resolveHost(host);
  if (!resolved.ok) return resolved;
  const address = resolved.value.find((one) => !isIPv6(one)) ?? resolved.value[0];
  return address === undefined ? err('no address found') : ok(address);
}

async function advertisedEndpoint(
  advertise: Endpoint | null,
  bindHost: string,
  boundPort: number,
): Promise<Result<Endpoint, string>> {
  if (advertise === null) {
    if (isWildcard(bindHost)) return err(`gossip on all interfaces (${bindHost}) requires an address to advertise`);
    return ok({ host: bindHost, port: boundPort });
  }
  const host = await addressOf(advertise.host);
  if (!host.ok) return err(`gossip advertise address ${formatEndpoint(advertise)}: ${host.error}`);
  return ok({ host: host.value, port: advertise.port === 0 ? boundPort : advertise.port });
}

async function bindBoth(host: string, port: number): Promise<Result<BoundSockets, string>> {
  const server = createServer({ allowHalfOpen: true });
  const packets = createSocket({
    type: isIPv6(host) ? 'udp6' : 'udp4',
    // Skips the DNS lookup, because every host here is already an IP address.
    lookup: (address, _options, answer) => answer(null, address, isIPv6(address) ? 6 : 4),
  });
  try {
    await once(server.listen({ host, port }), 'listening');
    const boundPort = (server.address() as AddressInfo).port;
    // Without a DNS lookup, `bind` emits its event before it returns, so the listener must be added first.
    const bound = once(packets, 'listening');
    packets.bind({ address: host, port: boundPort });
    await bound;
    growReceiveBuffer(packets);
    return ok({ packets, server, port: boundPort });
  } catch (error) {
    packets.close();
    server.close();
    return err(`gossip address ${formatEndpoint({ host, port })}: ${errorText(error)}`);
  }
}

/**
 * Requests the largest possible buffer, so that no packets are lost during a burst of traffic or while the process is
 * briefly paused.
 */
function growReceiveBuffer(packets: PacketSocket): void {
  for (let bytes = receiveBufferBytes; bytes >= 65_536; bytes /= 2) {
    try {
      packets.setRecvBufferSize(bytes);
      return;
    } catch {
      // The OS rejected this buffer size, so try half the size.
      continue;
    }
  }
}

function isWildcard(host: string): boolean {
  return host === '' || host === '0.0.0.0' || host === '::';
}

/** Removes the `::ffff:` prefix that a dual-stack socket adds to IPv4 addresses. */
function plainIp(address: string): string {
  return address.startsWith('::ffff:') && address.includes('.') ? address.slice('::ffff:'.length) : address;
}

/** `address` must be an IP address. Node's own `isIPv6` would compile a large regular expression at every start. */
function isIPv6(address: string): boolean {
  return address.includes(':');
}
