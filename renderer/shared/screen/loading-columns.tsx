import type { ReactElement, ReactNode } from 'react';
import { classes } from '../../ui/class-names.ts';
import { LoadingPanel } from '../../ui/panels.tsx';
import { useFrame } from '../app/frame-context.tsx';
import { useInspectorOpen } from '../app/use-inspector.ts';

interface LoadingColumnsProps {
  readonly what: string;
  /** The classes that set the width of the list on the left. */
  readonly list: string;
  /** The width classes for the inspector on the right, if the screen has one. */
  readonly inspector?: string;
  /** How far the work has got. */
  readonly note?: string;
  readonly children?: ReactNode;
}

/** A placeholder shown while a screen's data loads. Its columns line up with the screen's. */
export function LoadingColumns({ what, list, inspector, note = '', children }: LoadingColumnsProps): ReactElement {
  const { isNarrow, isSlim } = useFrame();
  const isInspectorOpen = useInspectorOpen();
  const panel = (
    <div className="min-w-0 flex-1">
      <LoadingPanel what={what} note={note} />
      {children}
    </div>
  );
  if (isSlim) return panel;
  return (
    <div data-region="canvas" className="flex min-h-0 flex-1 overflow-hidden">
      <div aria-hidden="true" className={classes('shrink-0 border-r border-line-1 py-4 pr-4 pl-5', list)}>
        {['w-4/5', 'w-3/5', 'w-full', 'w-2/3'].map((width) => (
          <div key={width} className="mb-6 grid gap-2.5">
            <div className={classes('h-2.5 rounded-xs bg-press', width)} />
            <div className="h-2 w-2/5 rounded-xs bg-press opacity-60" />
          </div>
        ))}
      </div>
      {panel}
      {inspector !== undefined && isInspectorOpen && !isNarrow && (
        <div aria-hidden="true" className={classes('shrink-0 border-l border-line-1', inspector)} />
      )}
    </div>
  );
}
