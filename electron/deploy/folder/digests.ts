/**
 * A login that may only plan gets digests instead of texts, made after the secrets were removed. Here both sides get
 * that form: the files lose their secrets, and each digest becomes the text in the files that it stands for.
 */
import { createHash } from 'node:crypto';
import { digests } from '../../../member/api/hidden.ts';
import type { DefinitionName } from '../../contract/connections.ts';
import {
  asSent,
  definitionKey,
  flattenDefinitions,
  groupDefinitions,
  mapTexts,
  nameOfDefinition,
  redactDefinition,
  textsIn,
  type Definition,
} from '../definition.ts';
import { withOldMarks } from './kept-secrets.ts';
import { olderTexts, withMarkedTexts, type FileVersions } from './older-digests.ts';
import type { ComparedMember, ProjectEntry } from './project-changes.ts';

/** Stands for a text that only the cluster has. */
export const notShown = '[not shown]';

interface DigestedFiles {
  readonly entries: readonly ProjectEntry[];
  /** True if a member is older than 1.0.0. */
  readonly hasOlderDigests?: boolean;
}

interface Comparable {
  readonly entries: readonly ProjectEntry[];
  readonly members: readonly ComparedMember[];
  /** The definitions that have a secret on either side. */
  readonly uncompared: readonly DefinitionName[];
}

/** Brings a project's files and the members' digests into one form, so that they can be compared. */
export function resolveDigests(
  { entries: files, hasOlderDigests = false }: DigestedFiles,
  members: readonly ComparedMember[],
): Comparable {
  const memberDefinitions = members.flatMap(({ before }) => flattenDefinitions(before));
  const secretInCluster = new Set(memberDefinitions.filter(hasSecretDigest).map(definitionKey));

  const entries: ProjectEntry[] = [];
  const uncompared: DefinitionName[] = [];
  const forOlder = new Map<string, FileVersions>();
  for (const entry of files) {
    const { authored } = entry;
    const redacted = redactDefinition(mapTexts(authored, withOldMarks));
    entries.push({ ...entry, authored: redacted });
    if (hasOlderDigests) forOlder.set(definitionKey(authored), { authored, redacted });

    const hasSecretInFile = JSON.stringify(asSent(authored)) !== JSON.stringify(asSent(redacted));
    if (hasSecretInFile || secretInCluster.has(definitionKey(authored))) uncompared.push(nameOfDefinition(authored));
  }

  const textsByDigest = digestTexts(entries);
  return { entries, members: members.map((member) => revealTexts(member, textsByDigest, forOlder)), uncompared };
}

/** Whether one of a definition's digests says that a secret was removed from its text. */
function hasSecretDigest(definition: Definition): boolean {
  const matches = textsIn(asSent(definition)).flatMap((text) => [...text.matchAll(digests)]);
  return matches.some(([_whole, _digest, secretMark]) => secretMark !== undefined);
}

/** Every text and every line of the files, by its digest. */
function digestTexts(entries: readonly ProjectEntry[]): ReadonlyMap<string, string> {
  const texts = textsIn(entries.map(({ authored }) => authored));
  const textsAndLines = new Set(texts.flatMap((text) => [text, ...text.split(/\r?\n/)]));

  return new Map(Array.from(textsAndLines, (text) => [digestOf(text), text]));
}

const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 32);

function revealTexts(
  member: ComparedMember,
  textsByDigest: ReadonlyMap<string, string>,
  forOlder: ReadonlyMap<string, FileVersions>,
): ComparedMember {
  const revealed = flattenDefinitions(member.before).map((definition) => {
    const file = forOlder.get(definitionKey(definition));
    const older = new Map(Array.from(file ? olderTexts(file) : [], ([text, shown]) => [digestOf(text), shown]));

    // The digest itself is not printed, because it could confirm a guess.
    const textOf = (whole: string, digest: string): string =>
      older.get(digest) ?? textsByDigest.get(digest) ?? whole.replace(/\[.*/, notShown);

    const known = mapTexts(definition, (text) => text.replace(digests, textOf));
    return file ? withMarkedTexts(known, file, notShown) : known;
  });

  const { templates, tasks, handlers } = groupDefinitions(revealed);
  return { ...member, before: { ...member.before, templates, tasks, handlers } };
}
