/**
 * The metadata that a member announces in gossip. memberlist limits it to 512 bytes, so the format is binary: magic
 * bytes, cluster ID, epoch, revision, then the `MemberProfile`. Numbers use LEB128, and strings are length-prefixed.
 * The RPC and API addresses omit their host if it is the same as the gossip host.
 */
import { clusterId, uuidBytes, type ClusterId } from '../base/cluster/ids.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import { decodeUtf8 } from '../base/bytes/utf8.ts';
import type { MemberProfile } from './member-record.ts';
import type { VersionRange } from './versions.ts';

export interface Metadata {
  readonly clusterId: ClusterId;
  readonly epoch: number;
  readonly revision: number;
  readonly profile: MemberProfile;
}

export const metadataLimitBytes = 512;

/** The letters "KL" and the version of this format. */
const magic = Uint8Array.of(0x4b, 0x4c, 0x01);

/**
 * If the encoded metadata exceeds gossip's 512-byte limit, the error says what is too long, and the member does not
 * start (rule D29).
 */
export function encodeMetadata({ clusterId, epoch, revision, profile }: Metadata): Result<Uint8Array, string> {
  const writer = new MetadataWriter();
  writer.bytes(magic);
  writer.bytes(uuidBytes(clusterId));
  writer.number(epoch);
  writer.number(revision);
  for (const range of [profile.versions.rpc, profile.versions.metadata, profile.versions.store]) {
    writer.number(range.min);
    writer.number(range.max);
  }
  writer.number(profile.redundancy);
  writer.number(profile.delayPerMemberMs);
  writer.number(profile.mayOwn ? 1 : 0);
  const gossipHost = hostOf(profile.gossip);
  writer.text(profile.gossip);
  for (const address of [profile.rpc, profile.api]) {
    writer.text(hostOf(address) === gossipHost ? address.slice(gossipHost.length) : address);
  }
  writer.number(profile.roles.length);
  for (const role of profile.roles) writer.text(role);
  const encoded = writer.done();
  if (encoded.length <= metadataLimitBytes) return ok(encoded);
  const addresses = [profile.gossip, profile.rpc, profile.api].join(', ');
  const size = `the metadata of this member takes ${encoded.length} bytes, but the limit is ${metadataLimitBytes}`;
  return err(`${size}: shorten the advertised addresses (${addresses}) or the roles`);
}

/** Undefined if the bytes are not metadata, or have an unsupported version. */
export function decodeMetadata(bytes: Uint8Array): Metadata | undefined {
  const reader = new MetadataReader(bytes);
  if (!magic.every((byte) => reader.byte() === byte)) return undefined;
  const id = reader.uuid();
  const epoch = reader.number();
  const revision = reader.number();
  const range = (): VersionRange => ({ min: reader.number(), max: reader.number() });
  const versions = { rpc: range(), metadata: range(), store: range() };
  const redundancy = reader.number();
  const delayPerMemberMs = reader.number();
  const mayOwn = reader.number() === 1;
  const gossip = reader.text();
  const address = (text: string): string => (text.startsWith(':') ? hostOf(gossip) + text : text);
  const rpc = address(reader.text());
  const api = address(reader.text());
  const roles: string[] = [];
  for (let left = reader.number(); left > 0 && reader.isIntact(); left--) roles.push(reader.text());
  if (!reader.isIntact()) return undefined;
  return {
    clusterId: clusterId(id),
    epoch,
    revision,
    profile: { gossip, rpc, api, roles, versions, redundancy, delayPerMemberMs, mayOwn },
  };
}

function hostOf(address: string): string {
  return address.slice(0, Math.max(0, address.lastIndexOf(':')));
}

class MetadataWriter {
  readonly #bytes: number[] = [];

  bytes(values: Uint8Array): void {
    for (const value of values) this.#bytes.push(value);
  }

  number(value: number): void {
    let rest = Math.max(0, Math.floor(value));
    while (rest >= 0x80) {
      this.#bytes.push((rest % 0x80) | 0x80);
      rest = Math.floor(rest / 0x80);
    }
    this.#bytes.push(rest);
  }

  text(value: string): void {
    const encoded = new TextEncoder().encode(value);
    this.number(encoded.length);
    this.bytes(encoded);
  }

  done(): Uint8Array {
    return Uint8Array.from(this.#bytes);
  }
}

/** Returns zeros when reading past the end. `isIntact` then returns false. */
class MetadataReader {
  readonly #bytes: Uint8Array;
  #at = 0;
  #isBroken = false;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  isIntact(): boolean {
    return !this.#isBroken;
  }

  byte(): number {
    const value = this.#bytes[this.#at];
    if (value === undefined) {
      this.#isBroken = true;
      return 0;
    }
    this.#at++;
    return value;
  }

  number(): number {
    let value = 0;
    // Read at most 7 bytes of 7 bits each. That keeps the value below 2^53, so it is exact.
    for (let group = 0; group < 7; group++) {
      const byte = this.byte();
      value += (byte & 0x7f) * 2 ** (7 * group);
      if (byte < 0x80) return value;
    }
    this.#isBroken = true;
    return 0;
  }

  text(): string {
    const length = this.number();
    if (this.#at + length > this.#bytes.length) {
      this.#isBroken = true;
      return '';
    }
    const slice = this.#bytes.subarray(this.#at, this.#at + length);
    this.#at += length;
    return decodeUtf8(slice);
  }

  uuid(): string {
    const hex = Array.from({ length: 16 }, () => this.byte().toString(16).padStart(2, '0')).join('');
    return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-${hex.slice(12, 16)}-${hex.slice(16, 20)}-${hex.slice(20)}`;
  }
}
