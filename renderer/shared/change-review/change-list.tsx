/** The page on which changes are reviewed: a list to tick, and the chosen change beside it. */
import { FileLock2, RefreshCw } from 'lucide-react';
import type { KeyboardEvent, ReactElement, ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { hourMinute } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { useRefusal } from '../../ui/refusals.ts';
import { positionIn, VisibleRows } from '../../ui/visible-rows.tsx';
import { useFrame } from '../app/frame-context.tsx';
import { useCanChange } from '../app/lab-context.tsx';
import { useSession } from '../app/session.ts';
import { Named } from '../tasks/rule-names.tsx';

export interface ChangeRow {
  readonly key: string;
  /** The heading under which it is listed. The rows of a group must be adjacent. */
  readonly group: string;
  readonly title: string;
  readonly note: string;
  readonly tone?: 'plain' | 'warning' | 'bad';
  /** Null if it can't be made here. */
  readonly isTicked: boolean | null;
  readonly isLocked?: boolean;
}

interface ChangeListProps {
  readonly label: string;
  readonly rows: readonly ChangeRow[];
  readonly chosen: string | undefined;
  readonly onChoose: (key: string) => void;
  readonly onTick: (key: string, isOn: boolean) => void;
}

export const kindGroups = {
  task: 'Tasks',
  template: 'Templates',
  handler: 'Handlers',
  option: 'Configuration',
} as const;

const tones = { plain: 'text-ink-2', warning: 'text-suspect', bad: 'text-dead' };

export function ChangeList({ label, rows, chosen, onChoose, onTick }: ChangeListProps): ReactElement {
  const at = rows.findIndex(({ key }) => key === chosen);

  const move = (event: KeyboardEvent<HTMLElement>): void => {
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const next = by === undefined ? undefined : rows[at + by];
    if (next === undefined) return;

    event.preventDefault();
    flushSync(() => onChoose(next.key));
    event.currentTarget.querySelector<HTMLElement>('[aria-current]')?.focus();
  };

  return (
    <ul aria-label={label} onKeyDown={move} className="min-h-0 flex-1 overflow-y-auto">
      <VisibleRows as="li" rows={rows} keyOf={({ key }) => key} rowPx={53} chosen={at}>
        {({ key, group, title, note, tone = 'plain', isTicked, isLocked }, place, index) => (
          <li {...place} {...positionIn(rows, index)}>
            {group !== rows[index - 1]?.group && (
              <h2 className="px-5 pt-4 pb-1.5 text-xs font-medium text-ink-3">{group}</h2>
            )}
            <div
              className={classes(
                'flex gap-3 pl-5',
                index === at ? 'bg-focus-soft shadow-[inset_2px_0_0_var(--kl-focus)]' : 'hover:bg-hover',
              )}
            >
              {isTicked === null ? (
                <Icon of={FileLock2} size={16} className="mt-2.5 text-ink-3" />
              ) : (
                <input
                  type="checkbox"
                  aria-label={title}
                  checked={isTicked}
                  disabled={isLocked}
                  onChange={(event) => onTick(key, event.target.checked)}
                  className="mt-2.5 size-4 shrink-0 accent-(--kl-solid)"
                />
              )}
              <button
                type="button"
                aria-current={index === at || undefined}
                onClick={() => onChoose(key)}
                className="min-w-0 flex-1 py-2 pr-5 -outline-offset-2"
              >
                <span className="block truncate font-[550]">
                  <Named text={title} />
                </span>{' '}
                <span className={classes('line-clamp-2 text-xs break-words whitespace-normal', tones[tone])}>
                  {note}
                </span>
              </button>
            </div>
          </li>
        )}
      </VisibleRows>
    </ul>
  );
}

export function ReviewColumns({
  list,
  children,
}: {
  readonly list: ReactNode;
  readonly children: ReactNode;
}): ReactElement {
  const { isStacked } = useFrame();
  return (
    <div className={classes('flex min-h-0 flex-1', isStacked && 'flex-col')}>
      <div
        className={classes(
          'flex min-h-0 shrink-0 flex-col border-line-1',
          isStacked ? 'max-h-2/5 border-b' : 'w-80 max-w-2/5 border-r',
        )}
      >
        {list}
      </div>
      <div className="min-h-0 min-w-0 flex-1 overflow-y-auto">{children}</div>
    </div>
  );
}

interface ChangeDetailProps {
  readonly label: string;
  readonly title: string;
  readonly sentence: string;
  readonly link?: ReactNode;
  readonly children?: ReactNode;
}

export function ChangeDetail({ label, title, sentence, link, children }: ChangeDetailProps): ReactElement {
  return (
    <section aria-label={label} className="grid grid-cols-1 gap-4 px-6 py-4">
      <div>
        <div className="flex items-center justify-between gap-3">
          <h2 className="min-w-0 text-md font-semibold break-words">
            <Named text={title} />
          </h2>
          {link}
        </div>
        <p className="break-words text-ink-2">{sentence}</p>
      </div>
      {children}
    </section>
  );
}

/** When the last comparison was made, and the button that repeats it. */
export function CompareAgain({
  at,
  onClick,
}: {
  readonly at: number | null;
  readonly onClick: () => void | Promise<void>;
}): ReactElement {
  const { isSlim } = useFrame();
  return (
    <>
      {at !== null && !isSlim && (
        <span className="num text-xs whitespace-nowrap text-ink-3">Compared at {hourMinute(at)}</span>
      )}
      <Button
        look="ghost"
        bare
        icon={RefreshCw}
        aria-label="Compare again"
        title="Compare again"
        isOff={at === null}
        onClick={onClick}
      />
    </>
  );
}

/** A sentence that says why the user can't change this cluster. Null if they can. */
export function useWhyNoChange(): string | null {
  const cluster = useSession((state) => state.cluster);
  const refusal = useRefusal('change');
  return useCanChange() ? (refusal ?? null) : `${cluster} is read-only.`;
}
