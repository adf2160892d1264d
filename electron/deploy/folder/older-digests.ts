/**
 * Members before 1.0.0 take other parts of a text for secrets before they make its digest. They leave some keys in, and
 * remove some long words from URLs. A plan must show no change for that while a cluster is upgraded. Has no side effects.
 */
import { diffArrays } from 'diff';
import { placeholder } from '../../../member/base/secrets/find-secrets.ts';
import { ownOf } from '../../../member/base/values/own-members.ts';
import { isObject } from '../../../member/base/values/shape.ts';
import { mapTexts, textsIn, type Definition } from '../definition.ts';
import { longWords, secretMark, withOldMarks } from './kept-secrets.ts';

/** A file's definition as it is written, and without its secrets. Both have the same form. */
export interface FileVersions {
  readonly authored: Definition;
  readonly redacted: Definition;
}

const linesOf = (text: string): string[] => text.split(/\r?\n/);

/** For each text that such a member may have made a digest of, the redacted text or line that it stands for. */
export function olderTexts({ authored, redacted }: FileVersions): ReadonlyMap<string, string> {
  const redactedTexts = textsIn(redacted);
  const texts = new Map<string, string>();
  const add = (written: string, shown: string): void => {
    for (const form of [written, shown].flatMap(withoutSomeLongWords)) texts.set(form, shown);
  };

  for (const [index, written] of textsIn(mapTexts(authored, withOldMarks)).entries()) {
    const shown = redactedTexts[index] ?? '';
    const writtenLines = linesOf(written);
    const shownLines = linesOf(shown);
    add(written, shown);

    // A secret that spans lines makes the two differ in length.
    const areAligned = writtenLines.length === shownLines.length;
    for (const [number, line] of shownLines.entries()) add(areAligned ? (writtenLines[number] ?? '') : line, line);
  }
  return texts;
}

const mostLongWords = 5;

/** The text with every choice of its long words removed. */
function withoutSomeLongWords(text: string): readonly string[] {
  const words = text.includes('://') ? (text.match(longWords) ?? []) : [];
  let forms = [text];
  for (const word of words.slice(0, mostLongWords))
    forms = forms.flatMap((form) => [form, form.replace(word, placeholder)]);
  return forms;
}

/**
 * No file can explain the digest of a key that it has only a mark for. So an unexplained text in the place of a marked
 * one counts as that one. This hides no change: `apply` blocks a marked text that differs from the member's.
 */
export function withMarkedTexts(
  revealed: Definition,
  { authored, redacted }: FileVersions,
  unknown: string,
): Definition {
  const fill = (held: unknown, written: unknown, shown: unknown): unknown => {
    if (Array.isArray(held)) return held.map((item, index) => fill(item, partOf(written, index), partOf(shown, index)));
    if (isObject(held)) {
      const entries = Object.entries(held).map(([key, one]) => [
        key,
        fill(one, partOf(written, key), partOf(shown, key)),
      ]);
      return Object.fromEntries(entries);
    }

    const isMarked = typeof written === 'string' && written.includes(secretMark);
    if (!isMarked || typeof held !== 'string' || typeof shown !== 'string') return held;
    return held === unknown ? shown : withMarkedLines(held, written, shown, `// ${unknown}`);
  };

  // The cast is safe, because only texts are replaced.
  return fill(revealed, authored, redacted) as Definition;
}

function partOf(whole: unknown, key: string | number): unknown {
  if (Array.isArray(whole)) return whole[Number(key)];
  return isObject(whole) ? ownOf(whole, String(key)) : undefined;
}

function withMarkedLines(held: string, written: string, shown: string, unknownLine: string): string {
  const writtenLines = linesOf(written);
  const shownLines = linesOf(shown);
  if (writtenLines.length !== shownLines.length) return held;

  const marked = new Set(shownLines.filter((_, index) => writtenLines[index]?.includes(secretMark)));
  const comparator = (old: string, line: string): boolean => old === line || (old === unknownLine && marked.has(line));

  // The parts that both have get the file's lines.
  const parts = diffArrays(linesOf(held), shownLines, { comparator });
  return parts.flatMap(({ added, value }) => (added ? [] : value)).join('\n');
}
