/**
 * A login that may only plan gets digests instead of texts, made after the secrets were removed. Here both sides get
 * that form: the files lose their secrets, and each digest becomes the text in the files that it stands for.
 */
import { createHash } from 'node:crypto';
import { digests } from '../../../member/api/hidden.ts';
import type { DefinitionName } from '../../contract/connections.ts';
import {
  asSent,
  redactDefinition,
  groupDefinitions,
  keyOfName,
  flattenDefinitions,
  nameOfDefinition,
  textsIn,
  type Definition,
} from '../definition.ts';
import { withOldMarks } from './kept-secrets.ts';
import type { ComparedMember, ProjectEntry } from './project-changes.ts';

/** Stands for a text that only the cluster has. */
export const notShown = '[not shown]';

const withTexts = (one: Definition, map: (text: string) => string): Definition =>
  JSON.parse(JSON.stringify(one), (_, value: unknown) => (typeof value === 'string' ? map(value) : value));

interface Comparable {
  readonly entries: readonly ProjectEntry[];
  readonly members: readonly ComparedMember[];
  /** The definitions that have a secret on either side. */
  readonly uncompared: readonly DefinitionName[];
}

export function resolveDigests(given: readonly ProjectEntry[], members: readonly ComparedMember[]): Comparable {
  const entries = given.map((entry) => ({ ...entry, own: redactDefinition(withTexts(entry.own, withOldMarks)) }));
  const texts = textsIn(entries.map(({ own }) => own)).flatMap((text) => [text, ...text.split(/\r?\n/)]);
  const known = new Map(
    [...new Set(texts)].map((text) => [createHash('sha256').update(text).digest('hex').slice(0, 32), text]),
  );
  // The digest itself is not printed, because it could confirm a guess.
  const revealed = (text: string): string =>
    text.replace(digests, (whole, digest: string) => known.get(digest) ?? whole.replace(/\[.*/, notShown));
  const hasSecret = (one: Definition): boolean =>
    textsIn(asSent(one)).some((text) => [...text.matchAll(digests)].some(([, , secret]) => secret !== undefined));
  const theirs = new Set(
    members
      .flatMap(({ before }) => flattenDefinitions(before).filter(hasSecret))
      .map((one) => keyOfName(nameOfDefinition(one))),
  );
  const isOwnSecret = ({ own }: ProjectEntry, at: number): boolean =>
    JSON.stringify(asSent(own)) !== JSON.stringify(asSent(entries[at]?.own ?? null));
  return {
    entries,
    members: members.map((member) => ({
      ...member,
      before: {
        ...member.before,
        ...groupDefinitions(flattenDefinitions(member.before).map((one) => withTexts(one, revealed))),
        unreadable: member.before.unreadable,
      },
    })),
    uncompared: given
      .filter((entry, at) => isOwnSecret(entry, at) || theirs.has(keyOfName(nameOfDefinition(entry.own))))
      .map(({ own }) => nameOfDefinition(own)),
  };
}
