/** The lines that differ between two texts, with a few unchanged lines of context. */
import type { Language } from '@codemirror/language';
import { structuredPatch } from 'diff';
import { Fragment, useMemo, type ReactElement } from 'react';
import { classes } from './class-names.ts';
import { HiddenText, hiddenLines, type FindSecrets } from './hidden-text.tsx';

interface DiffLine {
  /** Line number in the new text, or in the old one for a removed line. */
  readonly number: number;
  readonly kind: 'same' | 'added' | 'removed';
  readonly text: string;
}

export interface TextDiff {
  readonly added: number;
  readonly removed: number;
  /** The diff's hunks. `skipped` is the number of unchanged lines omitted before the hunk. */
  readonly parts: readonly { readonly skipped: number; readonly lines: readonly DiffLine[] }[];
}

export function textDiff(before: string, after: string, context = 1): TextDiff {
  const { hunks } = structuredPatch('', '', before, after, '', '', { context });
  let end = 1;
  const parts = hunks.map((hunk) => {
    let [old, now] = [hunk.oldStart, hunk.newStart];
    const skipped = Math.max(0, now - end);
    const lines = hunk.lines
      .filter((line) => !line.startsWith('\\'))
      .map((line): DiffLine => {
        const text = line.slice(1);
        if (line.startsWith('-')) return { number: old++, kind: 'removed', text };
        if (line.startsWith('+')) return { number: now++, kind: 'added', text };
        old += 1;
        return { number: now++, kind: 'same', text };
      });
    end = now;
    return { skipped, lines };
  });
  const count = (kind: DiffLine['kind']): number =>
    parts.reduce((sum, { lines }) => sum + lines.filter((line) => line.kind === kind).length, 0);
  return { added: count('added'), removed: count('removed'), parts };
}

/** Every line of both texts. Equal texts have no hunks, so their lines are listed directly. */
function wholeDiff(before: string, after: string): TextDiff['parts'] {
  if (before !== after) return textDiff(before, after, Infinity).parts;
  const lines = after.replace(/\n$/, '').split('\n');
  return [{ skipped: 0, lines: lines.map((text, index) => ({ number: index + 1, kind: 'same', text })) }];
}

const looks = { same: '', added: 'bg-(--kl-add-bg)', removed: 'bg-(--kl-del-bg)' } as const;
const signs = { same: ' ', added: '+', removed: '−' } as const;
const words = { same: '', added: 'added: ', removed: 'removed: ' } as const;

const nothing: FindSecrets = () => [];

export function TextDiffView({
  before,
  after,
  secrets = nothing,
  language = null,
  isWhole = false,
  context = 1,
  className,
}: {
  readonly before: string;
  readonly after: string;
  readonly secrets?: FindSecrets;
  readonly language?: Language | null;
  /** Whether to show all unchanged lines too. */
  readonly isWhole?: boolean;
  /** How many unchanged lines to show around a change. */
  readonly context?: number;
  readonly className?: string;
}): ReactElement {
  const parts = useMemo(
    () => (isWhole ? wholeDiff(before, after) : textDiff(before, after, context).parts),
    [before, after, isWhole, context],
  );
  const [old, now] = useMemo(
    () => [hiddenLines(before, secrets, language), hiddenLines(after, secrets, language)] as const,
    [before, after, secrets, language],
  );
  return (
    <div
      className={classes(
        'overflow-auto font-mono text-[length:var(--kl-text-code)] leading-(--kl-lead-code)',
        '[--kl-code-com:var(--kl-ink-2)]',
        className,
      )}
    >
      {parts.map(({ skipped, lines }) => (
        <Fragment key={`${lines[0]?.kind} ${lines[0]?.number}`}>
          {skipped > 0 && (
            <div className="pl-[58px] font-sans text-xs text-ink-3">
              {skipped === 1 ? '1 line unchanged' : `${skipped} lines unchanged`}
            </div>
          )}
          {lines.map(({ kind, number, text }) => (
            <div key={`${kind} ${number}`} className={classes('flex whitespace-pre-wrap', looks[kind])}>
              <span
                className={classes(
                  'w-11 shrink-0 pr-3.5 text-right text-2xs leading-(--kl-lead-code)',
                  kind === 'same' ? 'text-ink-3' : 'text-ink-2',
                )}
              >
                {number}
              </span>
              <span aria-hidden="true" className="w-3.5 shrink-0 text-ink-2">
                {signs[kind]}
              </span>
              <span className="min-w-0 break-words">
                <span className="sr-only">{words[kind]}</span>
                <HiddenText secrets={[]} colours={[]} {...(kind === 'removed' ? old : now)[number - 1]} text={text} />
              </span>
            </div>
          ))}
        </Fragment>
      ))}
    </div>
  );
}
