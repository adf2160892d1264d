/** A time in large digits, with the words that say what it measures. */
import type { ReactElement, ReactNode } from 'react';

export function LargeFigure({
  value,
  children,
}: {
  readonly value: string;
  readonly children: ReactNode;
}): ReactElement {
  return (
    <div className="flex items-baseline gap-2">
      <span className="num shrink-0 whitespace-nowrap text-[32px] leading-9 font-semibold tracking-[-.03em]">
        {value}
      </span>
      <span className="text-ink-2">{children}</span>
    </div>
  );
}
