/**
 * Positions the labels in an alert's lifecycle diagram. Members may act within a few milliseconds of each other, so
 * marks are often close together.
 */
export interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export interface Label {
  readonly kind: 'text';
  /** The x coordinate where the text starts, or where it ends if `isEnd` is true. */
  readonly x: number;
  /** The text's baseline. */
  readonly y: number;
  readonly text: string;
  readonly isStrong: boolean;
  readonly isEnd?: boolean;
  /** Used if there is no room for the whole text. */
  readonly short?: string;
}

const letterPx = 6;
const gapPx = 5;
/** The farthest that a label may be shifted. Any farther, and it would be unclear which mark it belongs to. */
const farthestPx = 130;

/**
 * Shifts labels to the right until they overlap nothing. A label that doesn't fit is omitted, because the table below
 * the diagram has the same information. `labels` is sorted by importance.
 */
export function placeLabels(labels: readonly Label[], taken: readonly Box[], right: number): readonly Label[] {
  const boxes = [...taken];
  return labels.flatMap((label) => {
    const texts = label.short === undefined ? [label.text] : [label.text, label.short];
    for (const text of texts) {
      const placed = placeOf({ ...label, text }, boxes, right);
      if (placed === null) continue;
      boxes.push(boxOf(placed));
      return [placed];
    }
    return [];
  });
}

function placeOf(label: Label, boxes: readonly Box[], right: number): Label | null {
  let { x } = label;
  while (x - label.x <= farthestPx) {
    const box = boxOf({ ...label, x });
    if (box.right > right + gapPx) return null;
    const covered = boxes.filter((other) => overlap(box, other));
    if (covered.length === 0) return { ...label, x };
    if (label.isEnd === true) return null;
    x = Math.max(...covered.map((other) => other.right)) + gapPx;
  }
  return null;
}

function boxOf({ x, y, text, isEnd }: Label): Box {
  const width = text.length * letterPx;
  const left = isEnd === true ? x - width : x;
  return { left, right: left + width, top: y - 9, bottom: y + 3 };
}

function overlap(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}
