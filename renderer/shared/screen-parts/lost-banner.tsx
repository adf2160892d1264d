import { FolderX, Play, Unplug, type LucideIcon } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { storyLine } from '../../state/selectors/story.ts';
import { hasEnded } from '../../state/world.ts';
import { Button } from '../../ui/button.tsx';
import { Icon } from '../../ui/icon.tsx';
import { useNow } from '../../ui/use-now.ts';
import { useWorld } from '../app/lab-context.tsx';
import { Sentence } from '../text/sentence.tsx';
import { useActions } from '../app/use-actions.tsx';

/**
 * The delay before the banner appears. The page usually reconnects within a second, and flashing a banner would only
 * make the layout jump.
 */
const graceMs = 2_000;

/**
 * Warns that the connection is lost and the data on screen is stale, or that the lab's folder is gone. The topology
 * screen does not use this banner.
 */
export function LostBanner(): ReactElement {
  const isLost = useWorld((world) => world.connection === 'lost');
  return isLost ? <Loss /> : <FolderBanner />;
}

function Loss(): ReactElement | null {
  const world = useWorld((each) => each);
  const now = useNow(1000);
  if (now - world.connectionSince < graceMs && !hasEnded(world)) return null;
  return (
    <Banner icon={Unplug}>
      <span className="min-w-0">
        <Sentence parts={storyLine(world, now).parts} />
      </span>
      <StartAgain />
    </Banner>
  );
}

/** A button that restarts the lab in a new host. Shown only after the lab has stopped. */
export function StartAgain(): ReactElement | null {
  const isOver = useWorld(hasEnded);
  const actions = useActions();
  if (!isOver) return null;
  return (
    <Button look="primary" icon={Play} className="ml-auto" onClick={() => void actions.startLab()}>
      Start the lab again
    </Button>
  );
}

export function FolderBanner(): ReactElement | null {
  const trouble = useWorld(({ host }) => (host?.lab.status === 'running' ? host.lab.error?.message : undefined));
  return trouble === undefined ? null : <Banner icon={FolderX}>{trouble}</Banner>;
}

function Banner({ icon, children }: { readonly icon: LucideIcon; readonly children: ReactNode }): ReactElement {
  return (
    <div role="alert" className="flex shrink-0 items-center gap-3 border-b border-line-1 bg-dead-soft px-5 py-2">
      <Icon of={icon} size={16} className="text-dead" />
      {children}
    </div>
  );
}
