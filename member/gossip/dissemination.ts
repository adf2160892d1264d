/**
 * Sends periodic gossip packets and direct messages. Any space left in a direct message's packet is filled with
 * broadcasts.
 */
import type { BroadcastToken } from './broadcast-queue.ts';
import type { Endpoint } from './input.ts';
import { formatIp, isIpAddress } from './ip-address.ts';
import type { MemberRecord } from './member-table.ts';
import { transmitLimit } from './scaling.ts';
import { limits } from './settings.ts';
import { finishBroadcasts, type GossipState } from './state.ts';
import { versionOf } from './versions.ts';
import { compoundPartOverhead, writeCompound } from './wire/compound.ts';
import type { Alive, Dead, MessageSource, PacketMessage, Suspect } from './wire/message.ts';
import { writePacketMessage } from './wire/message-codec.ts';
import { broadcastBudget, writePacket } from './wire/packet-codec.ts';

const userTypeBytes = 1;

/**
 * Queues a broadcast about a member. The queue is keyed by member name, so only the latest update about each member is
 * gossiped.
 */
export function broadcast(
  state: GossipState,
  message: Alive | Suspect | Dead,
  token: BroadcastToken | null = null,
): void {
  finishBroadcasts(state, state.broadcasts.enqueue(message.node, writePacketMessage(message), token));
}

/** Sends a message to an address, together with as many broadcasts as fit into the packet. */
export function sendMessage(state: GossipState, to: Endpoint, message: PacketMessage): void {
  const bytes = writePacketMessage(message);
  const passengers = fillPacket(state, bytes.length);
  for (const packet of inCompounds([bytes, ...passengers])) sendBytes(state, to, packet, false);
}

/** Sends encoded messages to a known member, without adding broadcasts. */
export function sendToMember(state: GossipState, member: MemberRecord, messages: readonly Uint8Array[]): void {
  for (const bytes of inCompounds(messages))
    sendBytes(state, endpointOf(member), bytes, member.versions.protocolMax >= versionOf.crc);
}

export function endpointOf(record: { readonly address: Uint8Array; readonly port: number }): Endpoint {
  return { host: formatIp(record.address), port: record.port };
}

/** The address to respond to. Null if the message does not contain one. */
export function sourceEndpoint({ sourceAddress, sourcePort }: MessageSource): Endpoint | null {
  if (sourcePort === 0 || !isIpAddress(sourceAddress)) return null;
  return { host: formatIp(sourceAddress), port: sourcePort };
}

/**
 * Sends queued broadcasts to a few random members. Each packet counts as one transmission of every broadcast in it. If
 * there are no broadcasts, nothing is sent.
 */
export function gossipToSome(state: GossipState): void {
  const targets = state.members.pick(state.settings.gossipMembers, (record) => {
    if (record.name === state.name || record.status === 'left') return false;
    return record.status !== 'dead' || state.nowMs - record.sinceMs <= state.settings.gossipToTheDeadMs;
  });
  for (const target of targets) {
    const messages = fillPacket(state, 0);
    if (messages.length === 0) return;
    sendToMember(state, target, messages);
  }
}

/**
 * Selects broadcasts for a packet that already contains `usedBytes`. Gossip's own broadcasts come first, then the
 * application's.
 */
function fillPacket(state: GossipState, usedBytes: number): readonly Uint8Array[] {
  const budget = broadcastBudget(state.envelope, state.settings.packetSizeLimit, usedBytes);
  const limit = transmitLimit(state.settings.retransmitMult, state.members.size);
  const own = state.broadcasts.fill(compoundPartOverhead, budget, limit);
  finishBroadcasts(state, own.finished);
  const left = own.messages.reduce((bytes, message) => bytes - message.length - compoundPartOverhead, budget);
  const userOverhead = compoundPartOverhead + userTypeBytes;
  if (left <= userOverhead) return own.messages;
  const user = state.userBroadcasts.fill(userOverhead, left, limit);
  finishBroadcasts(state, user.finished);
  return [...own.messages, ...user.messages.map((payload) => writePacketMessage({ kind: 'user', payload }))];
}

/** A single message is sent as is. Multiple messages are combined into one or more compound messages. */
function inCompounds(messages: readonly Uint8Array[]): readonly Uint8Array[] {
  if (messages.length === 1) return messages;
  const compounds: Uint8Array[] = [];
  for (let i = 0; i < messages.length; i += limits.compoundPartsWritten) {
    compounds.push(writeCompound(messages.slice(i, i + limits.compoundPartsWritten)));
  }
  return compounds;
}

function sendBytes(state: GossipState, to: Endpoint, message: Uint8Array, hasCrc: boolean): void {
  state.outputs.push({ kind: 'send-packet', to, bytes: writePacket(state.envelope, message, hasCrc) });
}
