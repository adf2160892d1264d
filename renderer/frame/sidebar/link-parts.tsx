/** What the sidebar’s links to screens and to members have in common. */
import { Tooltip } from 'radix-ui';
import type { ReactElement, ReactNode } from 'react';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useOverlayPlace } from '../../ui/overlays.tsx';

export const wideLinkLook = 'flex h-7 w-full shrink-0 items-center gap-[9px] rounded-sm px-2 text-ink-2 hover:bg-hover';

/** In a short window, these links shrink before the sidebar starts to scroll. */
export const railLinkLook =
  'relative flex h-[34px] min-h-7 w-9 items-center justify-center gap-1 rounded-sm text-ink-2 hover:bg-hover';

/**
 * The narrow sidebar shows each label as a tooltip. The wide sidebar needs none, because labels are beside the icons.
 */
export function RailTip({ label, children }: { readonly label: string; readonly children: ReactNode }): ReactElement {
  const { isNarrow } = useFrame();
  const place = useOverlayPlace();
  if (!isNarrow) return <>{children}</>;

  return (
    <Tooltip.Root delayDuration={200}>
      <Tooltip.Trigger asChild>{children}</Tooltip.Trigger>
      <Tooltip.Portal container={place}>
        <Tooltip.Content
          side="right"
          sideOffset={8}
          className="rezoomed z-50 rounded-sm bg-overlay px-2 py-1 text-xs shadow-menu"
        >
          {label}
        </Tooltip.Content>
      </Tooltip.Portal>
    </Tooltip.Root>
  );
}
