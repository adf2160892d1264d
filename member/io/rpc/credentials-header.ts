/** Writes and reads gRPC metadata that says who is calling, or why a call is refused. */
import { Metadata, status, type StatusObject } from '@grpc/grpc-js';
import type { Credentials, Refusal } from '../../cluster/credentials.ts';
import { readCredentials, readRefusal, refusalMessage } from '../../cluster/message-reader.ts';
import { ownVersionRanges } from '../../cluster/versions.ts';
import { decodeMessage, encodeMessage } from './protobuf.ts';

const names = {
  clusterId: 'kapacitor-cluster-id',
  /** Members up to 0.11.0 send this instead while their list of members has a release before 0.5.0. */
  olderClusterId: 'kapacitor-cluster',
  versions: 'kapacitor-versions',
  member: 'kapacitor-member',
  epoch: 'kapacitor-epoch',
  callee: 'kapacitor-callee',
  /**
   * The caller's own address. If the lab has injected a fault on the link to that address, the receiver applies the
   * fault to its response as well.
   */
  from: 'kapacitor-from',
  /** Used with user-supplied certificates. Proves that the caller knows a cluster key or the join secret. */
  proof: 'kapacitor-proof',
} as const;
const refusalHeader = 'kapacitor-refusal-bin';

export function callHeaders(credentials: Credentials | null, from: string, proof = ''): Metadata {
  const headers = new Metadata();
  headers.set(names.from, from);
  if (proof !== '') headers.set(names.proof, proof);
  if (credentials === null) return headers;
  const { versions } = credentials;
  if (versions !== undefined) headers.set(names.versions, `${versions.min}-${versions.max}`);
  headers.set(names.clusterId, credentials.clusterId);
  headers.set(names.member, credentials.member);
  headers.set(names.epoch, String(credentials.epoch));
  if (credentials.callee !== undefined) headers.set(names.callee, credentials.callee);
  return headers;
}

/**
 * Reads the caller's credentials, or returns null if the headers do not identify the caller. `key` is the cluster key
 * that the caller authenticated with.
 */
export function credentialsOf(headers: Metadata, key: string): Credentials | null {
  const read = readCredentials({
    clusterId: text(headers, names.clusterId) || text(headers, names.olderClusterId),
    key,
    member: text(headers, names.member),
    epoch: Number(text(headers, names.epoch)),
  });
  if (!read.ok) return null;
  const [, min, max] = /^(\d{1,4})-(\d{1,4})$/.exec(text(headers, names.versions)) ?? [];
  const callee = text(headers, names.callee);
  return {
    ...read.value,
    ...(min === undefined ? {} : { versions: { min: Number(min), max: Number(max) } }),
    ...(callee === '' ? {} : { callee }),
  };
}

export function proofIn(headers: Metadata): string {
  return text(headers, names.proof);
}

export function callerAddress(headers: Metadata): string {
  return text(headers, names.from);
}

export function refusedStatus(refusal: Refusal): StatusObject {
  const metadata = new Metadata();
  metadata.set(refusalHeader, encodeMessage(refusalMessage, refusal));
  return { code: status[statusNames[refusal.kind]], details: refusal.kind, metadata };
}

export function refusalOf(metadata: Metadata | undefined): Refusal | undefined {
  const [bytes] = metadata?.get(refusalHeader) ?? [];
  if (!(bytes instanceof Uint8Array)) return undefined;
  try {
    const read = readRefusal(decodeMessage(refusalMessage, bytes));
    return read.ok ? read.value : undefined;
  } catch {
    // A header that can't be decoded did not come from a member. The gRPC status still shows that the call failed.
    return undefined;
  }
}

/** Members have used TLS since version 2 of the RPC service, so a caller without TLS must be on version 1 (rule D7). */
export const earlierVersion: Refusal = {
  kind: 'versions',
  service: 'rpc',
  ours: ownVersionRanges.rpc,
  theirs: { min: 1, max: 1 },
};

/** With the codes themselves, this table would load gRPC at every start. */
const statusNames: Readonly<Record<Refusal['kind'], keyof typeof status>> = {
  unauthenticated: 'UNAUTHENTICATED',
  removed: 'PERMISSION_DENIED',
  departed: 'PERMISSION_DENIED',
  versions: 'FAILED_PRECONDITION',
  failed: 'ABORTED',
};

function text(headers: Metadata, name: string): string {
  const [value] = headers.get(name);
  return typeof value === 'string' ? value : '';
}
