/** The inspector sections for a lab that a network partition has split. */
import type { ReactElement, ReactNode } from 'react';
import { startOf } from '../../../../electron/contract/alert-times.ts';
import { useWorld } from '../../../shared/app/lab-context.tsx';
import { openAlert } from '../../../shared/app/session.ts';
import { useTopicScene } from '../../../shared/map/use-topic-scene.ts';
import { Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { doubledSteps } from '../../../state/selectors/takeover-steps.ts';
import { shortEvent } from '../../../state/selectors/topics.ts';
import { counted, inWords } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { InspectorFoot } from './inspector-foot.tsx';

/** Shows the most recent alert that was delivered by more than one side of a split, and explains why. */
export function DoubledSection(): ReactElement | null {
  const { doubled } = useTopicScene();
  const host = useWorld((world) => world.host);
  const alert = host?.alerts.find(({ key }) => key === doubled?.key);
  if (host === null || doubled === null || alert === undefined) return null;

  return (
    <Section
      title={`What happened to ${shortEvent(doubled.event)}`}
      note={<span className="text-suspect">{counted(doubled.from.length, 'delivery', 'deliveries')}</span>}
    >
      <ol className="grid grid-cols-[44px_1fr] gap-y-[5px] text-xs">
        <Step at="0.0 s">The alert is raised, and reaches an owner on each side.</Step>
        {doubledSteps(host, alert).map(({ at, member, text }) => (
          <Step key={member} at={seconds(at - startOf(alert))}>
            <b className="font-[550]">{member}</b> {text}
          </Step>
        ))}
      </ol>
    </Section>
  );
}

const seconds = (ms: number): string => `${(ms / 1000).toFixed(2)} s`;

function Step({ at, children }: { readonly at: string; readonly children: ReactNode }): ReactElement {
  return (
    <li className="contents">
      <span className="num text-ink-3">{at}</span>
      <span>{children}</span>
    </li>
  );
}

export function HealSection(): ReactElement {
  return (
    <Section title="When the partition is healed" className="flex-1">
      <p className="text-xs text-ink-2">Members tell each other which alerts they have sent, so none is sent again.</p>
    </Section>
  );
}

export function SplitFoot(): ReactElement | null {
  const { doubled } = useTopicScene();
  if (doubled === null) return null;

  return (
    <InspectorFoot>
      <Button onClick={() => openAlert(doubled.key)}>Show {inWords(doubled.from.length)} deliveries</Button>
    </InspectorFoot>
  );
}
