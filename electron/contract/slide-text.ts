/** Reads the Markdown that a lesson's text may have: emphasis, code and lists. Anything else stays text. */

export interface Span {
  readonly look: 'plain' | 'strong' | 'em' | 'code';
  readonly text: string;
}

export interface Block {
  readonly kind: 'p' | 'ul' | 'ol';
  /** A paragraph has one item. */
  readonly items: readonly (readonly Span[])[];
}

const listMark = /^(?:([-*])|\d{1,3}\.) +/;
/** A sign inside a word marks nothing, so `cpu_high:*` and `disk_used_percent` stay as they are. */
const marked = /(`[^`]+`|(?<![\w*:])(?:\*\*[^\s*][^*]*\*\*|\*[^\s*][^*]*\*|_[^\s_][^_]*_)(?![\w*]))/;

export function slideBlocks(text: string): readonly Block[] {
  const blocks: { kind: Block['kind']; items: string[] }[] = [];
  let continues = false;

  for (const line of text.split('\n').map((each) => each.trim())) {
    const mark = listMark.exec(line);
    const last = blocks.at(-1);

    if (mark !== null) {
      const kind = mark[1] === undefined ? 'ol' : 'ul';
      const item = line.slice(mark[0].length);
      if (last?.kind === kind) last.items.push(item);
      else blocks.push({ kind, items: [item] });
    } else if (line !== '') {
      if (continues && last !== undefined) last.items.push(`${last.items.pop()} ${line}`);
      else blocks.push({ kind: 'p', items: [line] });
    }
    continues = line !== '';
  }
  return blocks.map(({ kind, items }) => ({ kind, items: items.map(spansOf) }));
}

function spansOf(text: string): readonly Span[] {
  const spans = text.split(marked).map((part, index): Span => {
    // `split` puts what the pattern has captured at the odd places.
    if (index % 2 === 0) return { look: 'plain', text: part };
    if (part.startsWith('**')) return { look: 'strong', text: part.slice(2, -2) };
    return { look: part.startsWith('`') ? 'code' : 'em', text: part.slice(1, -1) };
  });
  return spans.filter((span) => span.text !== '');
}
