import { ChevronRight, PanelRightClose, type LucideIcon } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { CopyButton } from '../../ui/copy-button.tsx';
import { Icon } from '../../ui/icon.tsx';
import { useFrame } from '../app/frame-context.tsx';
import { useHost } from '../app/lab-context.tsx';
import { setInspector } from '../app/use-inspector.ts';
import { Named } from '../tasks/rule-names.tsx';

export function InspectorHead({
  title,
  chips,
  id,
}: {
  readonly title: string;
  readonly chips?: ReactNode;
  readonly id?: string | null;
}): ReactElement {
  // An exercise in a narrow window has no tabs above, which would have the button.
  const { isNarrow } = useFrame();
  const hasTabs = useHost(({ exercise }) => exercise === undefined) || !isNarrow;
  return (
    <div className="border-b border-line-1 px-4 pt-2.5 pb-[9px]">
      <div className="flex items-center gap-2">
        <h2 className="min-w-0 overflow-hidden text-md font-semibold text-ellipsis whitespace-nowrap">{title}</h2>
        {chips}
        {!hasTabs && <CloseInspector />}
      </div>
      {id !== undefined && id !== null && (
        <div className="mt-0.5 flex items-center gap-1 text-xs text-ink-3">
          <span className="mono overflow-hidden text-ellipsis whitespace-nowrap">{id}</span>
          <CopyButton label="Copy ID" text={id} className="size-5" />
        </div>
      )}
    </div>
  );
}

export function CloseInspector(): ReactElement {
  const { isNarrow } = useFrame();
  return (
    <Button
      look="ghost"
      bare
      icon={PanelRightClose}
      iconSize={16}
      aria-label="Close inspector"
      onClick={() => setInspector({ isOpen: false, isNarrow })}
      className="ml-auto"
    />
  );
}

export function Section({
  title,
  note,
  children,
  className,
}: {
  readonly title?: ReactNode;
  readonly note?: ReactNode;
  readonly children: ReactNode;
  readonly className?: string;
}): ReactElement {
  return (
    <section className={classes('border-b border-line-1 px-4 pt-2.5 pb-[11px] last:border-b-0', className)}>
      {title !== undefined && (
        <h3 className="mb-1.5 flex items-center gap-1.5 text-xs font-medium text-ink-3">
          {title}
          {note !== undefined && <span className="num ml-auto">{note}</span>}
        </h3>
      )}
      {children}
    </section>
  );
}

interface LinkRowProps {
  readonly icon: LucideIcon;
  readonly text: string;
  readonly onClick: () => void;
}

/** A row that leads to another screen. */
export function LinkRow({ icon, text, onClick }: LinkRowProps): ReactElement {
  return (
    <button
      type="button"
      onClick={onClick}
      className="flex w-full items-center gap-2 rounded-sm py-[5px] text-xs whitespace-normal -outline-offset-2 hover:bg-hover"
    >
      <Icon of={icon} size={13} className="text-ink-3" />
      <span className="min-w-0 flex-1 break-words">
        <Named text={text} />
      </span>
      <Icon of={ChevronRight} size={13} className="text-ink-3" />
    </button>
  );
}
