/** A rule's groups: those that fire, and then the others by how near they are to it. */
import { Check, Hourglass, Minus, type LucideIcon } from 'lucide-react';
import { useId, type KeyboardEvent, type ReactElement } from 'react';
import type { RuleView } from '../../../../member/base/rules/rule-view.ts';
import type { Claim } from '../../../shared/rule-view/claims.ts';
import { spanWords, valueWords } from '../../../shared/rule-view/view-words.ts';
import { figure } from '../../../state/selectors/words.ts';
import { classes } from '../../../ui/class-names.ts';
import { wallNow } from '../../../ui/clock.ts';
import { SeverityGlyph } from '../../../ui/glyphs.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { rowWords } from './row-words.ts';

const mostRows = 100;
const inks = { CRITICAL: 'text-critical', WARNING: 'text-warning', INFO: 'text-info' } as const;

/** The same columns for the heads, which stand beside the tabs. */
export const figureCell = 'num w-(--figure-width) shrink-0 truncate text-right';
export const nameCell = 'flex w-[clamp(120px,30%,260px)] shrink-0 items-center gap-2 @max-[620px]:flex-1';
export const rowLook =
  'flex min-h-[31px] w-full items-center gap-x-2 border-t border-line-1 px-6 text-start @max-[620px]:flex-wrap @max-[620px]:px-4 @max-[620px]:py-1';

/** The width in pixels that `figureCell` needs to show every number of these rows whole. */
export function figureWidth(rows: readonly Claim[]): number {
  const numbers = rows.slice(0, mostRows).flatMap(({ value, group }) => [value, group?.extreme ?? null]);
  const lengths = numbers.filter((value) => typeof value === 'number').map((value) => valueWords(value).length);
  return Math.max(72, ...lengths.map((length) => 9 * length));
}

/**
 * Each row is a claim about one group: its level on the members, its replay in `group`, and whether the two agree.
 */
interface GroupsTableProps {
  readonly rows: readonly Claim[];
  readonly view: RuleView | undefined;
  readonly chosen: string | undefined;
  readonly onChoose: (row: Claim) => void;
}

export function GroupsTable({ rows, view, chosen, onChoose }: GroupsTableProps): ReactElement {
  const shown = rows.slice(0, mostRows);
  const index = shown.findIndex(({ key }) => key === chosen);
  const id = useId();

  const onKeyDown = (event: KeyboardEvent): void => {
    const at = { ArrowDown: index + 1, ArrowUp: index - 1, Home: 0, End: shown.length - 1 }[event.key];
    const next = at === undefined ? undefined : shown[at];
    if (next === undefined) return;

    event.preventDefault();
    onChoose(next);
    document.getElementById(`${id}-${at}`)?.scrollIntoView({ block: 'nearest' });
  };

  if (rows.length === 0) return <p className="border-t border-line-1 px-6 py-3 text-ink-2">No group to show.</p>;

  return (
    <>
      <div
        role="listbox"
        aria-label="Groups"
        tabIndex={0}
        aria-activedescendant={index < 0 ? undefined : `${id}-${index}`}
        onKeyDown={onKeyDown}
        className="-outline-offset-2"
      >
        {shown.map((row, at) => (
          <div
            key={row.key}
            id={`${id}-${at}`}
            role="option"
            aria-selected={at === index}
            onClick={() => onChoose(row)}
            className={classes(
              rowLook,
              'cursor-default',
              at === index ? 'bg-focus-soft shadow-[inset_2px_0_0_var(--kl-focus)]' : 'hover:bg-hover',
            )}
          >
            <Cells row={row} view={view} />
          </div>
        ))}
      </div>
      {rows.length > mostRows && (
        <p className="border-t border-line-1 px-6 py-2 text-xs text-ink-3">
          {figure(rows.length - mostRows)} more are not listed. Search for one.
        </p>
      )}
    </>
  );
}

/**
 * For a group that is not raised. Only one that is known to be fine gets a tick. `holding` is past a threshold, but
 * not for long enough yet, and `beyond` is past it without an alert.
 */
function calmIcon({ group, verdict }: Claim): LucideIcon {
  if (group?.standing.kind === 'holding') return Hourglass;

  const isDoubtful = group?.isOld === true || verdict === 'differs' || group?.standing.kind === 'beyond';
  return isDoubtful ? Minus : Check;
}

function Cells({ row, view }: { readonly row: Claim } & Pick<GroupsTableProps, 'view'>): ReactElement {
  const { name, level, value, verdict } = row;
  // A replay that differs must not speak for the members' alert.
  const contradictsAlert = verdict === 'differs' && level !== undefined;
  const group = contradictsAlert ? undefined : row.group;

  const words = rowWords(row, view, wallNow());
  const [first, ...rest] = name.split(' ');
  const age = group?.isOld === true && view !== undefined ? `${spanWords(view.toMs - group.atMs)} old. ` : '';

  return (
    <>
      <span className={nameCell} title={name}>
        {level === undefined ? (
          <Icon of={calmIcon(row)} size={14} className="shrink-0 text-ink-2" />
        ) : (
          <SeverityGlyph of={level} size={14} />
        )}
        {level !== undefined && <span className="sr-only">{level} </span>}
        <span className="truncate">
          <b className="font-[550]">{first}</b> {rest.join(' ')}
        </span>
      </span>{' '}
      <span className={classes(figureCell, 'font-semibold')} title={String(value ?? '')}>
        {valueWords(value)}
      </span>{' '}
      <span className={classes(figureCell, 'text-ink-2')}>{valueWords(group?.extreme ?? null)}</span>{' '}
      <span
        title={age + (words.strong ?? '') + words.text}
        className="min-w-0 flex-1 truncate pl-7 text-ink-2 @max-[620px]:basis-full @max-[620px]:pl-[22px] @max-[620px]:text-xs"
      >
        {age}
        <b className={classes('font-[550]', words.level === undefined ? 'text-ink-1' : inks[words.level])}>
          {words.strong}
        </b>
        {words.text}
      </span>
    </>
  );
}
