/**
 * The inspector while no member of a lab is running: what is safe on disk, and how much data the tasks have missed.
 */
import { Check, Minus, Play, ScrollText } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { useCanBreak, useHost } from '../../../shared/app/lab-context.tsx';
import { openLog } from '../../../shared/app/session.ts';
import { useActions } from '../../../shared/app/use-actions.tsx';
import { Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { shortEvent } from '../../../state/selectors/topics.ts';
import { age, figure, listed } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { useNow } from '../../../ui/use-now.ts';
import { InspectorFoot } from './inspector-foot.tsx';
import { LargeFigure } from './large-figure.tsx';

export function DownSections(): ReactElement {
  const downSince = useHost((host) => Math.max(0, ...host.members.map((member) => member.processSince)));
  const data = useHost((host) => host.data);
  const downMs = useNow(1000) - downSince;

  const missedPoints = (data.pointsPerSecond * downMs) / 1000;
  const whereTheyAre =
    data.kind === 'generator' ? 'No task has seen them.' : 'They are in InfluxDB, but no task has seen them.';

  return (
    <>
      <Section>
        <LargeFigure value={age(downMs)}>without a running member</LargeFigure>
      </Section>
      <Section title="Saved data">
        <ul className="flex flex-col gap-1.5 text-xs">
          <Item isSafe>Tasks, handlers and the state of every topic are on disk.</Item>
          <PendingAlerts />
        </ul>
      </Section>
      {missedPoints >= 1 && (
        <Section title="Missed data" className="flex-1">
          <ul className="text-xs">
            <Item isSafe={false}>
              About {figure(missedPoints)} points so far. {whereTheyAre}
            </Item>
          </ul>
        </Section>
      )}
      <DownFoot />
    </>
  );
}

const mostNamedAlerts = 3;

function PendingAlerts(): ReactElement | null {
  const pending = useHost((host) => host.alerts).filter((alert) => alert.outcome === 'pending');
  if (pending.length === 0) return null;

  const names = [...new Set(pending.map((alert) => shortEvent(alert.event)))];
  const areCounted = pending.length > mostNamedAlerts;
  const subject = areCounted ? `${pending.length} alerts` : listed(names);
  const verb = areCounted || names.length > 1 ? 'were' : 'was';

  return (
    <Item isSafe>
      <b className="font-[550]">{subject}</b> {verb} raised but not delivered. The owners will resume delivery when they
      restart.
    </Item>
  );
}

function Item({ isSafe, children }: { readonly isSafe: boolean; readonly children: ReactNode }): ReactElement {
  return (
    <li className="flex gap-2">
      <Icon of={isSafe ? Check : Minus} size={14} className={isSafe ? 'mt-px text-alive' : 'mt-px text-suspect'} />
      <span>{children}</span>
    </li>
  );
}

function DownFoot(): ReactElement {
  const canStart = useCanBreak();
  const firstMember = useHost((host) => host.members[0]?.name ?? null);
  const actions = useActions();

  return (
    <InspectorFoot>
      {canStart && firstMember !== null && (
        <Button icon={Play} onClick={() => actions.process('start', firstMember)}>
          Start only {firstMember}
        </Button>
      )}
      <Button icon={ScrollText} onClick={() => openLog(null)}>
        Logs
      </Button>
    </InspectorFoot>
  );
}
