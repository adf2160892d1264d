import type { ReactElement } from 'react';
import { SeverityGlyph, StatusGlyph, type StatusShape } from '../../ui/glyphs.tsx';

/** A failure doesn't get a dead member's cross, which on a tab would look like a button that closes it. */
export function VerdictGlyph({
  of: shape,
  size,
}: {
  readonly of: StatusShape | 'failing';
  readonly size: number;
}): ReactElement {
  return shape === 'failing' ? <SeverityGlyph of="CRITICAL" size={size + 2} /> : <StatusGlyph of={shape} size={size} />;
}
