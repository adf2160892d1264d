import type { ReactElement, ReactNode } from 'react';

/** A section of a side column, or of an expanded row. */
export function SideSection({
  title,
  note,
  children,
}: {
  readonly title: string;
  readonly note?: ReactNode;
  readonly children: ReactNode;
}): ReactElement {
  return (
    <section aria-label={title} className="border-b border-line-1 px-4 pt-3 pb-3.5 last:border-b-0">
      <h2 className="mb-2 flex items-center text-xs font-medium text-ink-3">
        {title}
        {note !== undefined && <span className="ml-auto font-normal">{note}</span>}
      </h2>
      {children}
    </section>
  );
}
