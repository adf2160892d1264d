/** Syntax colours, for editors and for read-only code. */
import type { Language } from '@codemirror/language';
import { highlightTree, tagHighlighter, tags } from '@lezer/highlight';

export const codeColours = tagHighlighter([
  { tag: [tags.keyword, tags.heading], class: 'text-(--kl-code-key)' },
  { tag: [tags.function(tags.name), tags.propertyName, tags.attributeName], class: 'text-(--kl-code-fn)' },
  { tag: [tags.string, tags.regexp], class: 'text-(--kl-code-str)' },
  { tag: [tags.number, tags.bool, tags.atom, tags.literal], class: 'text-(--kl-code-num)' },
  { tag: tags.comment, class: 'text-(--kl-code-com)' },
  { tag: [tags.operator, tags.punctuation], class: 'text-(--kl-code-op)' },
]);

export interface ColouredSpan {
  readonly from: number;
  readonly to: number;
  readonly className: string;
}

/** The coloured ranges of a text, in order. */
export function coloursIn(text: string, language: Language): readonly ColouredSpan[] {
  const spans: ColouredSpan[] = [];
  highlightTree(language.parser.parse(text), codeColours, (from, to, className) => spans.push({ from, to, className }));
  return spans;
}
