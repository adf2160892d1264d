import { expect, test } from 'vitest';
import { slideBlocks } from './slide-text.ts';

const shown = (text: string): string[] =>
  slideBlocks(text).map(({ kind, items }) => {
    const lines = items.map((spans) =>
      spans.map(({ look, text: own }) => (look === 'plain' ? own : `${look}(${own})`)),
    );
    return `${kind}: ${lines.map((parts) => parts.join('')).join(' | ')}`;
  });

test.each([
  ['A **b c**, *d*, _e_ and `f*g*`', ['p: A strong(b c), em(d), em(e) and code(f*g*)']],
  ['disk_used_percent, cpu_high:* and 2 * 3 * 4 <b>', ['p: disk_used_percent, cpu_high:* and 2 * 3 * 4 <b>']],
  ['One\nline:\n- a\n  b\n- **c**\n\n1. d\n\nEnd', ['p: One line:', 'ul: a b | strong(c)', 'ol: d', 'p: End']],
])('%j', (text, blocks) => expect(shown(text)).toEqual(blocks));
