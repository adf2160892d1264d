/** The layout of a rule's form: its sections, their notes, and the lock of a read-only connection. */
import type { LucideIcon } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { useCanChange } from '../../../shared/app/lab-context.tsx';
import { Icon } from '../../../ui/icon.tsx';

/** One of the three parts of a rule. */
export function RuleStep({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactElement {
  return (
    <section aria-label={title} className="grid gap-y-2 border-line-1 pt-4 pr-4 pb-[19px] pl-5 not-last:border-b">
      <h2 className="text-xs font-medium text-ink-3">{title}</h2>
      <div className="grid grid-cols-2 content-start gap-x-4 gap-y-3.5">{children}</div>
    </section>
  );
}

/** A line below a step's fields. */
export function StepNote({
  icon,
  children,
}: {
  readonly icon: LucideIcon;
  readonly children: ReactNode;
}): ReactElement {
  return (
    <p className="col-span-full -mt-0.5 flex gap-1.5 text-xs wrap-anywhere text-ink-2">
      <Icon of={icon} size={14} className="mt-px shrink-0" />
      <span>{children}</span>
    </p>
  );
}

/** Disables its fields on a read-only connection. */
export function Editable({ children }: { readonly children: ReactNode }): ReactElement {
  return (
    <fieldset role="presentation" disabled={!useCanChange()} className="contents">
      {children}
    </fieldset>
  );
}
