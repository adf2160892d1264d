import type { ReactElement, ReactNode } from 'react';
import { CircleX, type LucideIcon } from 'lucide-react';
import type { TomlEntry } from '../../../member/base/config/toml-text.ts';
import { classes } from '../../ui/class-names.ts';
import type { LineNote } from '../../ui/editor/line-notes.ts';
import { Icon } from '../../ui/icon.tsx';

interface SectionListProps {
  readonly entries: readonly TomlEntry[];
  readonly notes: ReadonlyMap<number, LineNote>;
  readonly wrongLine: number | null;
  /** The option or section at the cursor. */
  readonly current: TomlEntry | null;
  readonly onChoose: (entry: TomlEntry) => void;
}

interface Section {
  readonly name: string;
  readonly first: TomlEntry;
  readonly edited: number;
  readonly isWrong: boolean;
}

/** The file's sections, each with a count of edited options. Clicking one jumps to it in the editor. */
export function SectionList({ entries, notes, wrongLine, current, onChoose }: SectionListProps): ReactElement {
  return (
    <nav aria-label="Sections" className="w-[148px] shrink-0 overflow-y-auto border-r border-line-1 px-2 py-2.5">
      {sectionsOf(entries, notes, wrongLine).map(({ name, first, edited, isWrong }) => (
        <SectionButton
          key={name}
          title={name === '' ? 'General' : name}
          isMono={name !== ''}
          isCurrent={current !== null && sectionOf(current) === name}
          onClick={() => onChoose(first)}
        >
          {isWrong ? (
            <span role="img" aria-label="has an error" className="flex text-dead">
              <Icon of={CircleX} size={13} />
            </span>
          ) : (
            edited > 0 && (
              <span className="num text-alive" title={`${edited} edited`}>
                {edited}
              </span>
            )
          )}
        </SectionButton>
      ))}
    </nav>
  );
}

export const sectionRow =
  'flex h-7 w-full items-center gap-2.5 rounded-sm px-3 text-ink-2 hover:bg-hover hover:text-ink-1 ' +
  'aria-current:bg-press aria-current:font-medium aria-current:text-ink-1';

interface SectionButtonProps {
  readonly title: string;
  readonly icon?: LucideIcon;
  readonly isMono?: boolean;
  readonly isCurrent: boolean;
  readonly onClick: () => void;
  /** Shown at the right end. */
  readonly children: ReactNode;
}

export function SectionButton({ title, icon, isMono, isCurrent, onClick, children }: SectionButtonProps): ReactElement {
  return (
    <button type="button" title={title} aria-current={isCurrent || undefined} onClick={onClick} className={sectionRow}>
      {icon !== undefined && <Icon of={icon} className="text-ink-3" />}
      <span className={classes('min-w-0 flex-1 truncate', isMono && 'mono')}>{title}</span> {children}
    </button>
  );
}

/** The section that an entry belongs to. Empty for options above the first section. */
function sectionOf({ kind, path }: TomlEntry): string {
  return kind === 'key' && !path.includes('.') ? '' : (path.split('.')[0] ?? '');
}

function sectionsOf(
  entries: readonly TomlEntry[],
  notes: SectionListProps['notes'],
  wrongLine: number | null,
): readonly Section[] {
  const sections = new Map<string, Section>();
  for (const entry of entries) {
    const name = sectionOf(entry);
    const known = sections.get(name) ?? { name, first: entry, edited: 0, isWrong: false };
    sections.set(name, {
      ...known,
      edited: known.edited + (notes.get(entry.line)?.tone === 'changed' ? 1 : 0),
      isWrong: known.isWrong || entry.line === wrongLine,
    });
  }
  return [...sections.values()];
}
