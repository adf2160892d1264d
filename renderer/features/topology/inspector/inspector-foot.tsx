/** The row of buttons that stays at the bottom of the inspector. */
import type { ReactElement, ReactNode } from 'react';

export function InspectorFoot({ children }: { readonly children: ReactNode }): ReactElement {
  return (
    <div className="sticky bottom-0 mt-auto flex items-center gap-1.5 border-t border-line-1 bg-raised px-4 py-2.5">
      {children}
    </div>
  );
}
