/** Two texts in two columns, with the lines that differ tinted. */
import type { Language } from '@codemirror/language';
import { structuredPatch } from 'diff';
import { useMemo, type ReactElement } from 'react';
import { classes } from '../../ui/class-names.ts';
import { hiddenLines, HiddenText, type FindSecrets } from '../../ui/hidden-text.tsx';

/** The 0-based numbers of two lines shown side by side. Null if a side has no corresponding line. */
interface Pair {
  readonly old: number | null;
  readonly now: number | null;
  readonly isSame: boolean;
}

export function SideBySide({
  before,
  after,
  secrets,
  language,
}: {
  readonly before: string;
  readonly after: string;
  readonly secrets: FindSecrets;
  readonly language: Language | null;
}): ReactElement {
  const pairs = useMemo(() => pairsOf(before, after), [before, after]);
  const texts = useMemo(
    () => [before, after].map((text) => hiddenLines(text, secrets, language)),
    [before, after, secrets, language],
  );
  return (
    <div
      className={classes(
        'grid min-h-0 grid-cols-2 overflow-auto',
        'font-mono text-[length:var(--kl-text-code)] leading-(--kl-lead-code) [--kl-code-com:var(--kl-ink-2)]',
      )}
    >
      {pairs.map(({ old, now, isSame }, index) =>
        [old === null ? undefined : texts[0]?.[old], now === null ? undefined : texts[1]?.[now]].map((line, side) => (
          <div
            key={`${index} ${side === 0 ? 'old' : 'new'}`}
            className={classes(
              'min-h-(--kl-lead-code) min-w-0 px-3.5 break-words whitespace-pre-wrap',
              side === 1 && 'border-l border-line-1',
              !isSame && line !== undefined && (side === 0 ? 'bg-(--kl-del-bg)' : 'bg-(--kl-add-bg)'),
            )}
          >
            {line !== undefined && <HiddenText {...line} />}
          </div>
        )),
      )}
    </div>
  );
}

/** Pairs up lines for a side-by-side diff, so that removed lines appear next to their replacements. */
function pairsOf(before: string, after: string): readonly Pair[] {
  const pairs: Pair[] = [];
  const { hunks } = structuredPatch('', '', before, after, '', '', { context: Number.MAX_SAFE_INTEGER });
  let old = 0;
  let now = 0;
  let gone: number[] = [];
  let came: number[] = [];
  const flush = (): void => {
    for (let i = 0; i < Math.max(gone.length, came.length); i++)
      pairs.push({ old: gone[i] ?? null, now: came[i] ?? null, isSame: false });
    [gone, came] = [[], []];
  };
  for (const line of hunks.flatMap(({ lines }) => lines)) {
    if (line.startsWith('-')) gone.push(old++);
    else if (line.startsWith('+')) came.push(now++);
    else if (!line.startsWith('\\')) {
      flush();
      pairs.push({ old: old++, now: now++, isSame: true });
    }
  }
  flush();
  return pairs;
}
