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
import type { ComparedMember, ProjectEntry } from './project-changes.ts';

/** Stands for a text that only the cluster has. */
export const notShown = '[not shown]';

interface Comparable {
  readonly entries: readonly ProjectEntry[];
  readonly members: readonly ComparedMember[];
  /** The definitions that have a secret on either side. */
  readonly uncompared: readonly DefinitionName[];
}

/** Brings a project's files and the members' digests into one form, so that they can be compared. */
export function resolveDigests(files: readonly ProjectEntry[], members: readonly ComparedMember[]): Comparable {
  const memberDefinitions = members.flatMap(({ before }) => flattenDefinitions(before));
  const secretInCluster = new Set(memberDefinitions.filter(hasSecretDigest).map(definitionKey));

  const entries: ProjectEntry[] = [];
  const uncompared: DefinitionName[] = [];
  for (const entry of files) {
    const { authored } = entry;
    const redacted = redactDefinition(mapTexts(authored, withOldMarks));
    entries.push({ ...entry, authored: redacted });

    const hasSecretInFile = JSON.stringify(asSent(authored)) !== JSON.stringify(asSent(redacted));
    if (hasSecretInFile || secretInCluster.has(definitionKey(authored))) uncompared.push(nameOfDefinition(authored));
  }

  const textsByDigest = digestTexts(entries);
  return { entries, members: members.map((member) => revealTexts(member, textsByDigest)), uncompared };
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

  const digest = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 32);
  return new Map(Array.from(textsAndLines, (text) => [digest(text), text]));
}

function revealTexts(member: ComparedMember, textsByDigest: ReadonlyMap<string, string>): ComparedMember {
  // The digest itself is not printed, because it could confirm a guess.
  const reveal = (text: string): string =>
    text.replace(digests, (whole, digest: string) => textsByDigest.get(digest) ?? whole.replace(/\[.*/, notShown));

  const revealed = flattenDefinitions(member.before).map((definition) => mapTexts(definition, reveal));
  const { templates, tasks, handlers } = groupDefinitions(revealed);
  return { ...member, before: { ...member.before, templates, tasks, handlers } };
}
