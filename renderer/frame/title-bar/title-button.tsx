/** A button of the title bar, which shows only an icon. */
import type { LucideIcon } from 'lucide-react';
import type { ReactElement } from 'react';
import { Icon } from '../../ui/icon.tsx';

export function TitleButton({
  label,
  icon,
  onClick,
}: {
  readonly label: string;
  readonly icon: LucideIcon;
  readonly onClick: () => void;
}): ReactElement {
  return (
    <button
      type="button"
      aria-label={label}
      title={label}
      onClick={onClick}
      className="grid w-8 shrink-0 place-items-center text-ink-2 hover:text-ink-1"
    >
      <Icon of={icon} size={16} />
    </button>
  );
}
