import type { LucideIcon } from 'lucide-react';
import type { ReactElement } from 'react';

/**
 * A lucide icon with a stroke width that suits its size. It is decorative: the control around it
 * has the accessible name.
 */
export function Icon({
  of: Shape,
  size = 15,
  className,
}: {
  readonly of: LucideIcon;
  readonly size?: number;
  readonly className?: string | undefined;
}): ReactElement {
  const weight = size <= 14 ? 2.1 : size >= 17 ? 1.6 : 1.85;
  return (
    <Shape width={size} height={size} strokeWidth={weight} className={className} aria-hidden="true" focusable="false" />
  );
}
