/**
 * The side column of *Write points*. It shows where the data goes and which tasks read it. When the app's window is narrow,
 * the column becomes a drawer.
 */
import { PanelRightClose, PanelRightOpen } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { setInspector, useInspectorOpen } from '../../shared/app/use-inspector.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';

export function SideColumn({
  label,
  children,
}: {
  readonly label: string;
  readonly children: ReactNode;
}): ReactElement | null {
  const { isNarrow } = useFrame();
  const isOpen = useInspectorOpen();
  if (isNarrow && !isOpen) return null;
  return (
    <aside
      aria-label={label}
      tabIndex={0}
      className={classes(
        'w-[320px] overflow-y-auto bg-raised',
        isNarrow ? 'absolute inset-y-0 right-0 z-20 shadow-menu appear' : 'shrink-0 border-l border-line-1',
      )}
    >
      {isNarrow && (
        <div className="flex justify-end px-3 pt-1.5">
          <Button
            look="ghost"
            bare
            icon={PanelRightClose}
            aria-label="Close inspector"
            onClick={() => setInspector({ isOpen: false, isNarrow })}
          />
        </div>
      )}
      {children}
    </aside>
  );
}

export function OpenSideColumn(): ReactElement | null {
  const { isNarrow } = useFrame();
  const isOpen = useInspectorOpen();
  if (!isNarrow || isOpen) return null;
  return (
    <Button
      bare
      icon={PanelRightOpen}
      aria-label="Open inspector"
      onClick={() => setInspector({ isOpen: true, isNarrow })}
    />
  );
}
