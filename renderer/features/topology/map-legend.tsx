/** The controls in the map’s lower corners: the legend, and the zoom buttons. */
import { Info, Minus, Plus, Scan } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { useWorld } from '../../shared/app/lab-context.tsx';
import { session, useSession } from '../../shared/app/session.ts';
import { answers } from '../../state/selectors/sides.ts';
import { Button, SwitchButton } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { StatusGlyph, type StatusShape } from '../../ui/glyphs.tsx';

const shapes: readonly StatusShape[] = ['alive', 'suspect', 'dead', 'left', 'frozen', 'stopped'];

interface MapLegendProps {
  /** Whether the cluster is so large that one circle stands for all healthy links. */
  readonly isCircle: boolean;
  readonly hasLinks: boolean;
}

export function MapLegend(props: MapLegendProps): ReactElement {
  const [isShown, setShown] = useState(false);
  const isGossipShown = useSession((state) => state.isGossipShown);

  return (
    <div className="pointer-events-none absolute right-28 bottom-2.5 left-3 flex items-end gap-1.5">
      <Button
        look="ghost"
        bare
        icon={Info}
        aria-label="Legend"
        title="Legend"
        aria-expanded={isShown}
        className="pointer-events-auto"
        onClick={() => setShown(!isShown)}
      />
      {isShown && (
        <span className="pointer-events-auto flex text-xs">
          <SwitchButton
            label="Show gossip"
            on={isGossipShown}
            onChange={(on) => session.setState({ isGossipShown: on })}
          >
            Gossip
          </SwitchButton>
        </span>
      )}
      {isShown && <Entries {...props} />}
    </div>
  );
}

/**
 * Explains the map's symbols. Hidden from screen readers, because each member's accessible name already includes its
 * status.
 */
function Entries({ isCircle, hasLinks }: MapLegendProps): ReactElement {
  return (
    <div
      aria-hidden="true"
      className={classes(
        'flex flex-wrap items-center gap-x-3.5 gap-y-1 pb-1.5',
        'text-2xs leading-4 text-ink-3',
        '[&>span]:flex [&>span]:items-center [&>span]:gap-1.5 [&>span]:whitespace-nowrap',
      )}
    >
      {shapes.map((shape) => (
        <span key={shape}>
          <StatusGlyph of={shape} size={10} />
          {shape}
        </span>
      ))}
      {hasLinks && (isCircle ? <ManyLines /> : <LinkLines />)}
    </div>
  );
}

/**
 * Legend entries for links: a healthy link, drawn as one line for each direction, and the faults that a link can have.
 */
function LinkLines(): ReactElement {
  // If nothing responds and no link has a fault, every line on the map is grey and dotted.
  const isSilent = useWorld(({ connection, host }) => {
    if (connection === 'lost') return true;

    const hasNoLinkFault = host?.links.length === 0;
    return hasNoLinkFault && !host.members.some(answers);
  });

  if (isSilent) {
    return (
      <span className="ml-2">
        <svg width="24" height="10">
          <path d="M0 5H24" stroke="var(--kl-line-ctl)" strokeWidth="1.5" strokeDasharray="2 5" />
        </svg>
        no traffic seen
      </span>
    );
  }

  return (
    <>
      <span className="ml-2">
        <svg width="22" height="10">
          <path d="M0 3H22M0 7H22" stroke="var(--kl-link)" strokeWidth="1.4" />
        </svg>
        gossip
      </span>
      <span>
        <svg width="24" height="10">
          <path d="M0 5H8M16 5H24M8 1V9M16 1V9" stroke="var(--kl-fault)" strokeWidth="1.8" />
        </svg>
        cut
      </span>
      <span>
        <svg width="24" height="10">
          <path d="M0 5H5M19 5H24" stroke="var(--kl-fault)" strokeWidth="1.8" />
          <circle cx="12" cy="5" r="4" fill="none" stroke="var(--kl-fault)" strokeWidth="1.4" />
          <path d="M12 3V5.3H13.6" fill="none" stroke="var(--kl-fault)" strokeWidth="1.2" />
        </svg>
        delay
      </span>
      <span>
        <svg width="24" height="10">
          <path d="M0 5H24" stroke="var(--kl-fault)" strokeWidth="2.2" strokeLinecap="round" strokeDasharray="0 6" />
        </svg>
        loss
      </span>
    </>
  );
}

/** Legend entries for large clusters, where the map draws only the relevant links. */
function ManyLines(): ReactElement {
  return (
    <>
      <span className="ml-2">
        <svg width="22" height="12">
          <path d="M1 11A14 14 0 0 1 21 11" fill="none" stroke="var(--kl-link)" strokeWidth="1.5" />
        </svg>
        all healthy links
      </span>
      <span>
        <svg width="24" height="10">
          <path d="M0 5H24" stroke="var(--kl-ink-1)" strokeWidth="2.4" />
        </svg>
        delivers
      </span>
      <span>
        <svg width="24" height="10">
          <path d="M0 5H24" stroke="var(--kl-ink-3)" strokeWidth="1.6" strokeDasharray="5 4" />
        </svg>
        on standby
      </span>
    </>
  );
}

export function ZoomButtons({
  onZoom,
  onFit,
}: {
  readonly onZoom: (factor: number) => void;
  readonly onFit: () => void;
}): ReactElement {
  return (
    <div className="absolute right-4 bottom-2.5 flex items-center gap-0.5">
      <Button look="ghost" bare icon={Minus} aria-label="Zoom out" onClick={() => onZoom(1 / 1.2)} />
      <Button look="ghost" bare icon={Plus} aria-label="Zoom in" onClick={() => onZoom(1.2)} />
      <Button look="ghost" bare icon={Scan} aria-label="Fit to view" onClick={onFit} />
    </div>
  );
}
