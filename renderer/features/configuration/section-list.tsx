import type { ReactElement } from 'react';
import { CircleX } from 'lucide-react';
import type { TomlEntry } from '../../../member/base/toml-text.ts';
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
        <button
          key={name}
          type="button"
          aria-current={(current !== null && sectionOf(current) === name) || undefined}
          onClick={() => onChoose(first)}
          className={classes(
            'flex h-[26px] w-full items-center rounded-sm px-2 text-xs text-ink-2 hover:bg-hover hover:text-ink-1',
            'aria-current:bg-press aria-current:text-ink-1',
            name !== '' && 'mono',
          )}
        >
          <span className="min-w-0 flex-1 overflow-hidden text-ellipsis">{name === '' ? 'General' : name}</span>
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
        </button>
      ))}
    </nav>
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
