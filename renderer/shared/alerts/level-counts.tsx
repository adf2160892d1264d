import type { ReactElement } from 'react';
import type { Firing } from '../../../member/api/firing-account.ts';
import { figure } from '../../state/selectors/words.ts';
import { SeverityGlyph } from '../../ui/glyphs.tsx';
import { countLevels } from './firing.ts';

export const firingLevels = ['CRITICAL', 'WARNING', 'INFO'] as const;

/** How many of these alerts have each level. Levels without any are left out. */
export function LevelCounts({ of: alerts }: { readonly of: readonly Pick<Firing, 'level'>[] }): ReactElement {
  const counts = countLevels(alerts);
  return (
    <span className="num inline-flex items-center gap-3 text-xs font-normal text-ink-1">
      {firingLevels.map(
        (level) =>
          counts[level] > 0 && (
            <span key={level} className="flex items-center gap-1.5">
              <SeverityGlyph of={level} size={13} />
              {figure(counts[level])}
              <span className="sr-only"> {level}</span>
            </span>
          ),
      )}
    </span>
  );
}
