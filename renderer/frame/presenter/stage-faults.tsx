/** The fault switches in a presentation, where they take the place of the text. */
import { Zap } from 'lucide-react';
import { useEffect, useRef, type ReactElement } from 'react';
import { FaultPanel } from '../../features/topology/faults/fault-panel.tsx';
import { useCanBreak } from '../../shared/app/lab-context.tsx';
import { openFaults, session, useSession } from '../../shared/app/session.ts';
import { Button } from '../../ui/button.tsx';
import { useSize } from '../../ui/use-size.ts';

/** The room that all twelve switches need before they are enlarged. */
const panelSize = { width: 330, height: 474 };

const hide = (): void => session.setState({ areFaultsOnStage: false });

export function StageFaults({ className }: { readonly className: string }): ReactElement {
  const box = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(box) ?? panelSize;
  const zoom = Math.max(1, Math.min(width / panelSize.width, height / panelSize.height));

  return (
    <div className={`flex shrink-0 py-2! ${className}`}>
      <section
        ref={box}
        aria-label="Faults"
        className="min-w-0 flex-1 overflow-y-auto rounded-[14px] bg-raised shadow-line"
      >
        <div style={{ zoom }}>
          <FaultPanel />
        </div>
      </section>
    </div>
  );
}

/** Shows or hides the switches. They also go when this button unmounts, which a scenario makes it do at each step. */
export function FaultsButton(): ReactElement | null {
  const isShown = useSession((state) => state.areFaultsOnStage);
  useEffect(() => hide, []);
  if (!useCanBreak()) return null;

  return (
    <Button
      large
      icon={Zap}
      look={isShown ? 'fault' : 'plain'}
      aria-expanded={isShown}
      onClick={isShown ? hide : () => openFaults('member')}
    >
      Faults
    </Button>
  );
}
