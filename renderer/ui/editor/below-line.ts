import type { Range, Text } from '@codemirror/state';
import { Decoration, type WidgetType } from '@codemirror/view';

/**
 * Shows a message below the line that has this position. It is attached to the start of the next line, because
 * CodeMirror 6.44.3 loses the line break after a block at the end of a line as soon as somebody types in that line. Place
 * it again after each edit, or it may end up inside a line.
 */
export function belowLine(doc: Text, at: number, widget: WidgetType): Range<Decoration> {
  const { to } = doc.lineAt(at);
  const isLast = to === doc.length;
  return Decoration.widget({ widget, block: true, side: isLast ? 1 : -1 }).range(isLast ? to : to + 1);
}
