/**
 * Where our member deliberately differs from a recording of Kapacitor 1.5.4. Every recording is still played and
 * compared in full, with these values in place of the recorded ones. README.md has examples of entries.
 */
import { amend, type IntendedDifference } from './amend.ts';
import { readGroup, type Group } from './packs.ts';

export const intendedDifferences: readonly IntendedDifference[] = [
  {
    recordings: 'handlers/mqtt/inline',
    where: { clientId: 'default' },
    field: 'clientId',
    value: '@STR@',
    reason: "Without a client-id, each member adds a part of its ID, so that members don't disconnect each other.",
  },
];

/** Reads a group of recordings with the results that we expect from our own code. */
export function readAmended<Recording>(group: string): Group<Recording> {
  return amend(group, readGroup<Recording>(group), intendedDifferences);
}
