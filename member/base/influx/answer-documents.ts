/** How InfluxDB's versions arrange the JSON documents of a chunked answer to `/query`. */
import { hideSent, type SentRequest } from '../secrets/hide-sent.ts';

/** This can't be part of a string, because its quotes would be escaped there. */
const seam = /\}(?=\{"(?:results|error)":)/g;

/** If a text ends in the middle of a seam, at most this many of its characters belong to the seam. */
export const seamLength = '}{"results"'.length;

/** Puts each document on a line of its own. From 3.7 on, InfluxDB writes them back to back. */
export function withDocumentLines(text: string): string {
  return text.replace(seam, '}\n');
}

/**
 * Whether an empty body with these headers is an empty result. From 3.7 on, InfluxDB sends no document if nothing
 * matches. Versions 1 and 2 always send one, and name themselves in each answer.
 */
export function mayBeEmpty(headers: Readonly<Record<string, unknown>>): boolean {
  const version = headers['x-influxdb-version'];
  return typeof version === 'string' ? isInfluxdb3(version) : String(headers['content-type']).includes('json');
}

/** A proxy may answer with status 200 and a page of its own, which errors then quote. Results stay as they are. */
export function hideSentUnlessResults(answer: string, request: SentRequest): string {
  return startsWithResults(answer) ? answer : hideSent(answer, request);
}

export function startsWithResults(answer: string): boolean {
  return /^\s*\{\s*"results"/.test(answer);
}

export function isInfluxdb3(version: string): boolean {
  return /^v?3\./.test(version);
}
