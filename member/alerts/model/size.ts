/**
 * Estimates the size of an event without encoding it, for the limits of queues and messages. It also shortens an event
 * that is too large to be sent to other members.
 */
import type { DataSeries, Publication } from './publication.ts';

/** The estimated fixed size of an event, not counting its message, details and data. */
export const frameBytes = 500;
/**
 * The size of the largest event that is sent to other members in full. The size estimate counts one byte per character,
 * but a character can take three bytes. Even then, the event fits within the 16 MiB limit for messages between members.
 */
const largestEventBytes = 4_000_000;

/** Approximate size of the event in memory and in messages to other members. */
export function publicationBytes({ message, details, series, fields, tags, roster }: Publication): number {
  let bytes = frameBytes + message.length + details.length + recordBytes(fields) + recordBytes(tags);
  for (const one of series) bytes += seriesBytes(one);
  return bytes + rosterBytes(roster);
}

export function rosterBytes(roster: Publication['roster']): number {
  return roster ? 40 * roster.alerts.length + 60 * (roster.news?.length ?? 0) : 0;
}

function seriesBytes({ columns, values }: DataSeries): number {
  let bytes = 16 * columns.length;
  for (const row of values) for (const value of row) bytes += valueBytes(value);
  return bytes;
}

function recordBytes(record: Readonly<Record<string, unknown>>): number {
  let bytes = 0;
  for (const name in record) bytes += name.length + valueBytes(record[name]);
  return bytes;
}

function valueBytes(value: unknown): number {
  return typeof value === 'string' ? value.length + 8 : 16;
}

/**
 * If an event is too large to send to other members, removes its data and shortens its message and details. The alert
 * is still delivered, with a note in its details saying that it was shortened.
 */
export function fitForCluster(publication: Publication): Publication {
  const bytes = publicationBytes(publication);
  if (bytes <= largestEventBytes) return publication;

  const { message, details } = publication;
  const textLimit = largestEventBytes / 4;
  const note = `[Shortened from ${Math.round(bytes / 1e6)} MB: members of a cluster exchange events of at most ${largestEventBytes / 1e6} MB.]`;

  return {
    ...publication,
    message: message.slice(0, textLimit),
    details: `${details.slice(0, textLimit)}\n${note}`,
    series: [],
    fields: {},
  };
}
