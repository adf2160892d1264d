/**
 * Where our member deliberately differs from a recording of Kapacitor 1.5.4. Every recording is still played and
 * compared in full, with these values in place of the recorded ones. README.md has examples of entries.
 */
import { amend, type IntendedDifference } from './amend.ts';
import { readGroup, type Group } from './packs.ts';

const retried = 'An event that failed is retried, and the next one with its ID waits for it (rule D18).';
const timedOut =
  'An event that timed out is repeated 10 s later, and the next one with its ID waits for it (rule D18).';
const firstTwice = ([first]: readonly [never]) => [first, first];
const firstOnly = ([first]: readonly [never]) => [first];

export const intendedDifferences: readonly IntendedDifference[] = [
  {
    recordings: 'handlers/mqtt/inline',
    where: { clientId: 'default' },
    field: 'clientId',
    value: '@STR@',
    reason: "Without a client-id, each member adds a part of its ID, so that members don't disconnect each other.",
  },
  { recordings: 'handlers/slack/error-answer', where: {}, field: 'requests', value: firstTwice, reason: retried },
  { recordings: 'cases/handler/post-non-2xx', where: {}, field: 'posts.h', value: firstTwice, reason: retried },
  { recordings: 'cases/handler/post-timeout', where: {}, field: 'posts.fast', value: firstOnly, reason: timedOut },
  { recordings: 'cases/handler/inline-post-timeout', where: {}, field: 'posts.x', value: firstOnly, reason: timedOut },
];

/** Reads a group of recordings with the results that we expect from our own code. */
export function readAmended<Recording>(group: string): Group<Recording> {
  return amend(group, readGroup<Recording>(group), intendedDifferences);
}
