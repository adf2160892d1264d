/** The table *Who believes what*: how each member sees every other member. */
import type { ReactElement } from 'react';
import { useWorld } from '../../../shared/app/lab-context.tsx';
import { Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { MemberName } from '../../../shared/text/member-name.tsx';
import { beliefMatrix, type Cell, type Matrix } from '../../../state/selectors/members.ts';
import { age, numberOf, span } from '../../../state/selectors/words.ts';
import { classes } from '../../../ui/class-names.ts';
import { StatusGlyph } from '../../../ui/glyphs.tsx';
import { Spoken } from '../../../ui/spoken.tsx';
import { useNow } from '../../../ui/use-now.ts';

/**
 * Shows each member's view of the other members, with a row per observer and a column per member.
 * Disagreements are highlighted, along with how long they have lasted.
 */
export function BeliefSection(): ReactElement | null {
  const host = useWorld((world) => world.host);
  const isLost = useWorld((world) => world.connection === 'lost');
  if (host === null || host.members.length === 0) return null;

  const matrix = beliefMatrix(host);

  return (
    <Section title="Who believes what" note={isLost ? undefined : <Agreement matrix={matrix} />}>
      <MatrixTable matrix={matrix} />
    </Section>
  );
}

/** Says for how long the members have agreed, disagreed, or been partitioned. */
function Agreement({ matrix: { verdict, since } }: { readonly matrix: Matrix }): ReactElement | null {
  const now = useNow(verdict === 'differs' ? 100 : 1000);
  if (since === null || verdict === null) return null;
  if (verdict === 'differs') return <span className="text-suspect">disagreed for {span(now - since)}</span>;

  const duration = age(now - since);
  if (verdict === 'split') return <span className="text-ink-2">for {duration}</span>;
  return <span className="text-alive">agreed for {duration}</span>;
}

/**
 * How a cell shows a status. Clusters of up to four members use words, clusters of up to nine use symbols, and larger
 * ones use small symbols. This keeps the table from scrolling horizontally.
 */
type Density = 'words' | 'shapes' | 'small';

function chooseDensity(count: number): Density {
  if (count <= 4) return 'words';
  return count <= 9 ? 'shapes' : 'small';
}

/** Rotates the column headings. With more than twelve columns, a two-digit member number only fits sideways. */
const sideways = 'flex w-full rotate-180 items-center leading-none [writing-mode:vertical-rl]';

/**
 * During a network split, rows and columns are grouped by side, with a divider between the sides. Members that can
 * reach each other then form blocks along the diagonal.
 */
function MatrixTable({ matrix }: { readonly matrix: Matrix }): ReactElement {
  const names = matrix.rows.map((row) => row.observer);
  const density = chooseDensity(names.length);
  const gap = density === 'small' ? 'border-spacing-px' : 'border-spacing-[3px]';

  // At most twenty column numbers fit, even sideways. Larger clusters show every second or third number.
  const numberEvery = Math.ceil(names.length / 20);

  return (
    <table
      aria-label="Who believes what"
      className={classes('-mx-[3px] w-[calc(100%+6px)] table-fixed border-separate text-xs', gap)}
    >
      <thead>
        <tr>
          <th scope="col" className="w-[86px] text-2xs leading-[18px] text-ink-3">
            observer
          </th>
          {names.map((name, index) => (
            <th key={name} scope="col" className="!text-center text-2xs leading-[18px] text-ink-3">
              <Spoken name={name}>
                <span className={names.length > 12 ? sideways : undefined}>
                  {index % numberEvery === 0 ? numberOf(name) : null}
                </span>
              </Spoken>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {matrix.rows.map((row) => (
          <tr key={row.observer} className={row.startsSide ? '[&>*]:border-t [&>*]:border-line-3' : undefined}>
            <th scope="row" className="overflow-hidden text-ellipsis whitespace-nowrap text-ink-2">
              <MemberName name={row.observer} />
            </th>
            {row.cells.map((cell, index) => (
              <MatrixCell key={names[index]} cell={cell} density={density} />
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

const tones = {
  alive: 'bg-hover text-ink-2',
  suspect: 'bg-suspect-soft font-[550] text-suspect',
  dead: 'bg-dead-soft font-[550] text-dead',
  left: 'bg-hover text-ink-2',
} as const;

const noReplyTexts: Readonly<Record<Density, string>> = { words: 'no reply', shapes: '–', small: '' };

function MatrixCell({ cell, density }: { readonly cell: Cell; readonly density: Density }): ReactElement {
  const isSmall = density === 'small';

  const base = classes(
    'overflow-hidden text-center whitespace-nowrap',
    isSmall ? 'h-4 rounded-xs' : 'h-[26px] rounded-sm',
  );
  if (cell.kind === 'self') return <td className={classes(base, 'text-ink-3')}>{isSmall ? '·' : 'self'}</td>;
  if (cell.kind === 'silent') {
    return (
      <td aria-label="no reply" className={classes(base, 'hatch-grey text-ink-3')}>
        {noReplyTexts[density]}
      </td>
    );
  }

  // The observer responds, but has no view of this member.
  if (cell.kind === 'none') return <td className={classes(base, 'text-ink-3')}>{isSmall ? '' : '–'}</td>;

  return (
    <td aria-label={cell.status} className={classes(base, tones[cell.status])}>
      <span className="inline-flex items-center gap-1.5 align-middle">
        <StatusGlyph of={cell.status} size={isSmall ? 7 : 10} />
        {density === 'words' ? cell.status : null}
      </span>
    </td>
  );
}
