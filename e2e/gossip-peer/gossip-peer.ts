#!/usr/bin/env node
/**
 * gossip-peer runs our gossip layer as a standalone program. Its flags, stdin commands and JSON lines on stdout match
 * those of memberlist-peer, which runs HashiCorp's memberlist library. The two can therefore be mixed in one cluster
 * and compared. Additional commands: `cut NAME in|out|both` and `heal`.
 *
 * Unlike a member, it accepts everybody, and encrypts only if it is given a key.
 */
import { randomBytes } from 'node:crypto';
import { createInterface } from 'node:readline';
import { asksForHelp } from '../../member/base/commands/command-help.ts';
import { standardAnswer } from '../../member/base/commands/standard-answer.ts';
import { parseGoDuration } from '../../member/base/time/duration.ts';
import type { GossipObservation } from '../../member/base/cores/observation.ts';
import { ownOf } from '../../member/base/values/own-members.ts';
import { seededRandom } from '../../member/base/cores/random.ts';
import { GossipLink } from '../../member/runtime/links/gossip-link.ts';
import type { GossipNetworkPort } from '../../member/runtime/ports.ts';
import { memberClock } from '../../member/daemon/member-clock.ts';
import type { GossipCommand, GossipNetworkInput, StreamId } from '../../member/gossip/input.ts';
import { formatEndpoint } from '../../member/gossip/ip-address.ts';
import type { GossipEvent, GossipMember, GossipNetworkOutput } from '../../member/gossip/output.ts';
import { limits } from '../../member/gossip/settings.ts';
import { versionBytes } from '../../member/gossip/versions.ts';
import { openGossipSockets, type GossipSockets } from '../../member/io/gossip/gossip-sockets.ts';
import { nodeAesGcm } from '../../member/io/gossip/node-aes-gcm.ts';
import {
  gossipPeerHelp,
  gossipPeerUsage,
  parseGossipPeerFlags,
  splitList,
  type GossipPeerFlags,
} from './gossip-peer-flags.ts';
import { healthyLink } from '../../member/api/link-settings.ts';

const defaultWaitMs = 5_000;

/** Prints one line. `t` is Unix time in fractional milliseconds. */
function emit(ev: string, fields: Readonly<Record<string, unknown>> = {}): void {
  const t = Math.round((performance.timeOrigin + performance.now()) * 1_000) / 1_000;
  process.stdout.write(`${JSON.stringify({ ev, t, ...fields })}\n`);
}

/** Exits once all lines have been written. */
function exit(code: number): void {
  process.stdout.write('', () => process.exit(code));
}

function textOf(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString();
}

function hexOf(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('hex');
}

function payloadFields(bytes: Uint8Array): Record<string, unknown> {
  return { data: textOf(bytes), hex: hexOf(bytes), bytes: bytes.length };
}

function memberFields(member: GossipMember): Record<string, unknown> {
  const { name, host, port, meta, versions, status, incarnation } = member;
  return {
    node: name,
    addr: host,
    port,
    meta: textOf(meta),
    vsn: [...versionBytes(versions)],
    state: status,
    incarnation,
  };
}

class GossipPeer {
  readonly #flags: GossipPeerFlags;
  readonly #sockets: GossipSockets;
  readonly #gossip: GossipLink;
  readonly #streams = new Map<StreamId, { readonly to: string; sent: string; received: string }>();
  readonly #cuts = new Map<string, 'in' | 'out' | 'both'>();
  /** The commands accepted on standard input. Each command receives the rest of the input line as its argument. */
  readonly #commands: Readonly<Record<string, (argument: string) => void>> = {
    members: () => this.#printMembers(),
    stats: () => this.#printStats(),
    join: (addresses) => this.#join(splitList(addresses)),
    leave: (timeout) => this.#leave(timeout),
    'update-meta': (text) => this.#updateMeta(text),
    'set-state': (text) => this.#command('set-state', { kind: 'set-user-state', state: Buffer.from(text) }),
    'user-broadcast': (text) =>
      this.#command('user-broadcast', { kind: 'broadcast-user-message', payload: Buffer.from(text), name: null }),
    send: (argument) => this.#send('send', argument),
    'send-udp': (argument) => this.#send('send-udp', argument),
    cut: (argument) => this.#cut(argument),
    heal: () => {
      this.#cuts.clear();
      this.#applyCuts();
      emit('healed');
    },
    quit: (how) => this.quit(how === 'leave'),
  };

  constructor(flags: GossipPeerFlags, sockets: GossipSockets) {
    this.#flags = flags;
    this.#sockets = sockets;
    this.#gossip = new GossipLink({
      name: flags.name,
      settings: flags.settings,
      label: flags.label,
      aesGcm: nodeAesGcm,
      keys: () => flags.keys,
      metadata: () => flags.meta,
      clock: memberClock(sockets),
      network: flags.isTracing ? this.#traced(sockets) : sockets,
      random: seededRandom(randomBytes(4).readUInt32LE()),
      onEvent: (event) => this.#onEvent(event),
      onObservation: (observation) => {
        if (flags.log !== 'none') this.#log(observation);
      },
    });
    this.#gossip.start();
    if (flags.userState.length > 0) this.#gossip.command({ kind: 'set-user-state', state: flags.userState }, () => {});
  }

  start(): void {
    const { host: addr, port } = this.#sockets.advertise;
    emit('ready', {
      name: this.#flags.name,
      addr,
      port,
      pid: process.pid,
      protocol: this.#flags.settings.protocolVersion,
    });
    if (this.#flags.join.length > 0) this.#joinAtStart();
    if (this.#flags.watchMs > 0) this.#watch(this.#flags.watchMs);
  }

  handleLine(line: string): void {
    const match = /^(\S+)\s*(.*)/s.exec(line.trim());
    if (match === null) return;
    const [, command = '', argument = ''] = match;
    const run = ownOf(this.#commands, command);
    if (run === undefined) this.#fail(command, 'unknown command');
    else run(argument);
  }

  /** Shuts down. With `isLeaving`, tells the other peers first. Otherwise they find out when their probes fail. */
  quit(isLeaving: boolean): void {
    if (!isLeaving) {
      this.#shutDown();
      return;
    }
    this.#gossip.command({ kind: 'leave', timeoutMs: defaultWaitMs }, (result) => {
      if (result.ok) emit('left');
      else emit('leave-error', { error: result.error });
      this.#shutDown();
    });
  }

  #shutDown(): void {
    this.#gossip.stop();
    this.#sockets.close(() => {
      emit('exit');
      exit(0);
    });
  }

  #onEvent(event: GossipEvent): void {
    switch (event.kind) {
      case 'join':
      case 'leave':
      case 'update':
        emit(event.kind, memberFields(event.member));
        return;
      case 'conflict':
        emit('conflict', { node: event.name, mine: formatEndpoint(event.ours), theirs: formatEndpoint(event.theirs) });
        return;
      case 'user-message':
        emit('user', payloadFields(event.payload));
        return;
      case 'user-state':
        emit('remote-state', { ...payloadFields(event.state), join: event.isJoin });
        return;
      case 'status':
      case 'forgotten':
        // The output must match that of HashiCorp's memberlist, which has no `status` or `forgotten` events. So they
        // are not printed. Use `-watch` to see status changes.
        return;
    }
  }

  #joinAtStart(): void {
    const { join, joinRetryMs } = this.#flags;
    this.#join(join, () => {
      if (joinRetryMs > 0) setTimeout(() => this.#joinAtStart(), joinRetryMs);
    });
  }

  #join(addresses: readonly string[], onFailure: () => void = () => {}): void {
    this.#gossip.command({ kind: 'join', addresses }, (result) => {
      if (!result.ok) {
        emit('join-error', { error: result.error });
        onFailure();
      } else if (result.value.kind === 'joined') {
        emit('joined', { contacted: result.value.contacted, members: this.#living().length });
      }
    });
  }

  #leave(argument: string): void {
    const ns = argument === '' ? BigInt(defaultWaitMs) * 1_000_000n : parseGoDuration(argument);
    if (ns === undefined) {
      this.#fail('leave', `invalid duration "${argument}"`);
      return;
    }
    this.#command('leave', { kind: 'leave', timeoutMs: Number(ns / 1_000_000n) }, () => emit('left'));
  }

  #updateMeta(text: string): void {
    const meta = new Uint8Array(Buffer.from(text));
    if (meta.length > limits.metaBytes) this.#fail('update-meta', `longer than ${limits.metaBytes} bytes`);
    else
      this.#command('update-meta', { kind: 'update-meta', meta, timeoutMs: defaultWaitMs }, () =>
        emit('updated', { meta: text }),
      );
  }

  #send(command: 'send' | 'send-udp', argument: string): void {
    const [member = '', ...words] = argument.split(' ');
    const payload = Buffer.from(words.join(' '));
    this.#command(command, {
      kind: 'send-user-message',
      member,
      payload,
      via: command === 'send' ? 'stream' : 'packet',
    });
  }

  #cut(argument: string): void {
    const [name = '', direction = 'both'] = argument.split(/\s+/);
    if (!this.#gossip.core.members().some((member) => member.name === name)) {
      this.#fail('cut', `no member "${name}"`);
    } else if (direction !== 'in' && direction !== 'out' && direction !== 'both') {
      this.#fail('cut', `direction "${direction}": must be in, out or both`);
    } else {
      this.#cuts.set(name, direction);
      this.#applyCuts();
      emit('cut', { node: name, direction });
    }
  }

  #applyCuts(): void {
    const cutPeers = (direction: 'in' | 'out'): string[] =>
      this.#gossip.core
        .members()
        .filter(({ name }) => [direction, 'both'].includes(this.#cuts.get(name) ?? ''))
        .map((member) => formatEndpoint(member));
    const cut = { ...healthyLink, cut: true };
    this.#sockets.setLinkFaults(
      [{ ...cut, peerAddresses: cutPeers('out') }],
      [{ ...cut, peerAddresses: cutPeers('in') }],
    );
  }

  #printMembers(): void {
    const nodes = this.#gossip.core.members().map(memberFields);
    emit('members', { alive: this.#living().map((member) => member.name), nodes });
  }

  #printStats(): void {
    const { packetsSent, packetBytesSent, streamsDialled, dialledBytes } = this.#sockets.counters;
    emit('stats', {
      health: this.#gossip.core.healthScore(),
      members: this.#living().length,
      udpSentPackets: packetsSent,
      udpSentBytes: packetBytesSent,
      tcpDials: streamsDialled,
      tcpDialedBytes: dialledBytes,
    });
  }

  #living(): readonly GossipMember[] {
    return this.#gossip.core.members().filter((member) => member.status === 'alive' || member.status === 'suspect');
  }

  #command(name: string, command: GossipCommand, onDone: () => void = () => {}): void {
    this.#gossip.command(command, (result) => {
      if (result.ok) onDone();
      else this.#fail(name, result.error);
    });
  }

  #fail(cmd: string, error: string): void {
    emit('error', { cmd, error });
  }

  #watch(intervalMs: number): void {
    const seen = new Map<string, string>();
    setInterval(() => {
      for (const { name, status, incarnation } of this.#gossip.core.members()) {
        const key = `${status}/${incarnation}`;
        if (seen.get(name) === key) continue;
        seen.set(name, key);
        emit('state', { node: name, state: status, incarnation });
      }
    }, intervalMs);
  }

  #log(observation: GossipObservation): void {
    const { kind, ...fields } = observation;
    const level =
      kind === 'packet-rejected' || kind === 'address-conflict' ? 'WARN' : kind.startsWith('probe') ? 'DEBUG' : 'INFO';
    const details = Object.entries(fields).map(([key, value]) => `${key}=${JSON.stringify(value)}`);
    const msg = [kind, ...details].join(' ');
    if (this.#flags.log === 'json') emit('log', { level, msg });
    else process.stderr.write(`${new Date().toISOString()} [${level}] ${msg}\n`);
  }

  #traced(network: GossipNetworkPort): GossipNetworkPort {
    return {
      advertise: network.advertise,
      bindPort: network.bindPort,
      attach: (receive) =>
        network.attach((input) => {
          this.#traceInput(input);
          receive(input);
        }),
      perform: (output) => {
        this.#traceOutput(output);
        network.perform(output);
      },
      close: (done) => network.close(done),
    };
  }

  #traceOutput(output: GossipNetworkOutput): void {
    switch (output.kind) {
      case 'send-packet':
        emit('packet', { to: formatEndpoint(output.to), hex: hexOf(output.bytes) });
        return;
      case 'dial-stream':
        this.#streams.set(output.stream, { to: formatEndpoint(output.to), sent: '', received: '' });
        return;
      case 'write-stream': {
        const traced = this.#streams.get(output.stream);
        if (traced !== undefined) traced.sent += hexOf(output.bytes);
        return;
      }
      case 'close-stream':
      case 'abort-stream': {
        const traced = this.#streams.get(output.stream);
        this.#streams.delete(output.stream);
        if (traced !== undefined) emit('stream', traced);
        return;
      }
      case 'resolve-host':
        return;
    }
  }

  #traceInput(input: GossipNetworkInput): void {
    if (input.kind === 'stream-failed') this.#streams.delete(input.stream);
    if (input.kind !== 'stream-bytes') return;
    const traced = this.#streams.get(input.stream);
    if (traced !== undefined) traced.received += hexOf(input.bytes);
  }
}

async function main(): Promise<void> {
  process.stdout.on('error', () => process.exit(1));
  const args = process.argv.slice(2);
  const answer = standardAnswer(gossipPeerHelp, args, process.env);
  if (answer?.ok === true) return void process.stdout.write(answer.value);
  if (asksForHelp(args, gossipPeerHelp.options)) return void process.stderr.write(`${gossipPeerUsage}\n`);
  const flags = answer ?? parseGossipPeerFlags(args);
  if (!flags.ok) {
    process.stderr.write(`${flags.error}\n${gossipPeerUsage}\n`);
    process.exitCode = 2;
    return;
  }
  const { bind, port, advertise } = flags.value;
  const sockets = await openGossipSockets({
    bindHost: bind,
    bindPort: port,
    advertise,
    random: seededRandom(randomBytes(4).readUInt32LE()),
    onError: (error) => emit('log', { level: 'ERR', msg: error }),
  });
  if (!sockets.ok) {
    emit('fatal', { error: sockets.error });
    exit(1);
    return;
  }
  const peer = new GossipPeer(flags.value, sockets.value);
  peer.start();
  process.on('SIGINT', () => peer.quit(false));
  process.on('SIGTERM', () => peer.quit(false));
  createInterface({ input: process.stdin })
    .on('line', (line) => peer.handleLine(line))
    .on('close', () => peer.quit(false));
}

void main();
