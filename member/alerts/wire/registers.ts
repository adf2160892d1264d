/** Converts the state of one event ID to and from its row in the store and its form in calls. */
import { groupOf, sourceOf } from '../model/event-key.ts';
import { noFollowers, type Register } from '../model/register.ts';
import { noSends } from '../model/sends.ts';
import { toWirePlace } from './events.ts';
import type { StoredRegister } from './message-reader.ts';
import type { WireRegister } from './messages.ts';

export function toStoredRegister(topic: string, event: string, register: Register): StoredRegister {
  const wire = toWireRegister(topic, event, register);
  if (register.ownSend === null) return wire;
  const { unchangedAfter: _, ...ownSend } = register.ownSend;
  return Object.assign(wire, { ownSend });
}

export function toWireRegister(topic: string, event: string, register: Register): WireRegister {
  const { level, timeNs, durationNs, message, details, member, key, previousLevel, updatedWallMs, source } = register;
  const wire: WireRegister = {
    topic,
    event,
    level,
    timeNs: timeNs.toString(),
    placeNs: toWirePlace(register),
    durationNs: durationNs.toString(),
    message,
    details,
    member,
    key,
    previousLevel,
    updatedWallMs,
    completedMs: register.completedMs === updatedWallMs ? null : register.completedMs,
    group: register.origin === null || source === null ? source : groupOf(register.origin),
    sends: register.sends,
    origin: register.origin,
  };

  return register.followers.length === 0 ? wire : Object.assign(wire, { followers: register.followers });
}

export function fromWireRegister(wire: StoredRegister): Register {
  const { level, message, details, member, key, previousLevel, updatedWallMs, group = null, origin = null } = wire;
  return {
    level,
    timeNs: BigInt(wire.timeNs),
    placeNs: BigInt(wire.placeNs ?? wire.timeNs),
    durationNs: BigInt(wire.durationNs),
    message,
    details,
    member,
    key,
    previousLevel,
    updatedWallMs,
    completedMs: wire.completedMs ?? updatedWallMs,
    source: origin === null ? group : sourceOf(origin),
    confirmedMs: null,
    origin,
    followers: wire.followers === undefined || wire.followers.length === 0 ? noFollowers : wire.followers,
    sends: wire.sends ?? noSends,
    ownSend: wire.ownSend ?? null,
  };
}
