/** The header above every screen: the title, two or three facts (a label with a value), and actions. */
import { createContext, useContext, useEffect, useRef, type ReactElement, type ReactNode } from 'react';
import { figure } from '../../state/selectors/words.ts';
import { Segmented } from '../../ui/segmented.tsx';
import { useFrame } from '../app/frame-context.tsx';
import { useIsPast } from '../app/lab-context.tsx';
import { PastActions } from '../past-view/past-actions.tsx';
import { goTo, useSession } from '../app/session.ts';
import { classes } from '../../ui/class-names.ts';
import { useKeptFocus } from './use-kept-focus.ts';

/** The current screen's views. Empty if it has only one. */
export const ViewsContext = createContext<readonly { readonly id: string; readonly name: string }[]>([]);

export function ScreenHeader({
  title,
  isTitleHidden = false,
  lead,
  choice,
  counts,
  facts,
  actions,
}: {
  readonly title: string;
  /** True if `choice` shows the title, for example as a field. */
  readonly isTitleHidden?: boolean;
  /** Shown before the title, for example a back button. */
  readonly lead?: ReactNode;
  /** A control shown instead of the screen's view tabs. */
  readonly choice?: ReactNode;
  /** Counts shown beside the view names, by view ID. Null reserves space for a count that is not known yet. */
  readonly counts?: Readonly<Record<string, number | null>>;
  readonly facts?: ReactNode;
  readonly actions?: ReactNode;
}): ReactElement {
  const isPast = useIsPast();
  const header = useKeptFocus();
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    // The button that opened this screen may have disappeared with the previous screen. If so, focus the heading so
    // that Tab continues from there.
    if (document.activeElement === document.body) heading.current?.focus({ preventScroll: true });
  }, []);
  return (
    <header
      ref={header}
      data-region="header"
      className="flex h-(--kl-h-header) shrink-0 items-center gap-2.5 border-b border-line-1 pr-4 pl-5"
    >
      {lead}
      <h1
        ref={heading}
        tabIndex={-1}
        className={
          isTitleHidden ? 'sr-only' : 'text-lg font-semibold tracking-[-.016em] whitespace-nowrap outline-none'
        }
      >
        {title}
      </h1>
      {choice ?? <Views counts={counts ?? {}} />}
      <div
        className={classes(
          'flex h-7 min-w-0 flex-1 flex-wrap content-start items-center gap-x-2 gap-y-3 overflow-hidden',
          'pl-1.5 text-xs whitespace-nowrap text-ink-3 [&>*]:h-7 [&>*]:leading-7',
          // A `Fact` that doesn't fit wraps onto a second, hidden line. The first item of a flex row never wraps, so an
          // empty pseudo-element comes first. That lets even the first `Fact` wrap.
          "before:-mr-2 before:h-7 before:w-0 before:content-['']",
        )}
      >
        {facts}
      </div>
      <div className="ml-auto flex min-w-0 items-center gap-2">{isPast ? <PastActions /> : actions}</div>
    </header>
  );
}

/** The views of one screen, as tabs after its title. */
function Views({ counts }: { readonly counts: Readonly<Record<string, number | null>> }): ReactElement | null {
  const views = useContext(ViewsContext);
  const { isNarrow } = useFrame();
  const isPast = useIsPast();
  const screen = useSession((state) => state.screen);
  const chosen = useSession((state) => state.views[state.screen]);
  // A screen that is one page needs no tab. In the past, a lone tab says which view is left.
  if (views.length < (isPast ? 1 : 2)) return null;
  const shown = views.find(({ id }) => id === chosen) ?? views[0];
  return (
    <Segmented
      label="Views"
      areTabs
      isTight={isNarrow}
      value={shown?.id ?? ''}
      onChange={(view) => goTo(screen, view)}
      segments={views.map(({ id, name }) => {
        const count = counts[id];
        if (count === undefined) return { value: id, label: name };
        const label = (
          <>
            {name}{' '}
            <span className={classes('num text-ink-3', count === null && 'invisible')}>{figure(count ?? 0)}</span>
          </>
        );
        return { value: id, name: count === null ? name : `${name} ${count}`, label };
      })}
    />
  );
}

/** A fact in the header: a label and its value. Facts that don't fit are hidden completely, never cut off. */
export function Fact({ children }: { readonly children: ReactNode }): ReactElement {
  return (
    <span
      className={classes(
        '[&_b]:font-medium [&_b]:text-ink-1 [&+&]:before:mr-3 [&+&]:before:ml-1',
        '[&+&]:before:inline-block [&+&]:before:h-3 [&+&]:before:w-px [&+&]:before:bg-line-2',
        '[&+&]:before:align-[-1px]',
      )}
    >
      {children}
    </span>
  );
}
