/** The one line that stands for all alerts of the task `heartbeat`. */
import { HeartPulse } from 'lucide-react';
import type { ReactElement } from 'react';
import type { Firing } from '../../../../member/api/firing-account.ts';
import { heartbeatTask, isHeartbeat } from '../../../../member/base/rules/heartbeat.ts';
import { whyStopped } from '../../../shared/alerts/heartbeats.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { openTask } from '../../../shared/app/session.ts';
import { TroubleLine } from '../../../shared/screen-parts/list-parts.tsx';
import { counted, listed } from '../../../state/selectors/words.ts';
import { LinkButton } from '../../../ui/button.tsx';
import { Icon } from '../../../ui/icon.tsx';

export function HeartbeatLine({ alerts }: { readonly alerts: readonly Firing[] }): ReactElement | null {
  const isLost = useAnswering().length === 0;
  const beats = alerts.filter(isHeartbeat);
  if (beats.length === 0) return null;

  const causes = beats.flatMap((beat) => whyStopped(beat) ?? []);
  if (causes.length > 0)
    return (
      <TroubleLine isBad>
        <span>
          <b className="font-semibold">{counted(causes.length, 'heartbeat has', 'heartbeats have')} stopped:</b>{' '}
          {listed([...new Set(causes)])}.
        </span>
      </TroubleLine>
    );

  const count = counted(beats.length, 'heartbeat');
  return (
    <p className="flex min-h-8 shrink-0 items-center gap-2 border-b border-line-1 pr-4 pl-5 text-xs text-ink-2">
      <Icon of={HeartPulse} size={14} className="shrink-0" />
      <span className="min-w-0 flex-1">
        {isLost
          ? `It is unknown whether the heartbeat goes on. The last reading had ${count}.`
          : `${count}. Heartbeats are not incidents.`}
      </span>
      <LinkButton onClick={() => openTask(heartbeatTask)}>Open the rule</LinkButton>
    </p>
  );
}
