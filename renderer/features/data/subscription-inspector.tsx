import { Trash2, X } from 'lucide-react';
import type { ReactElement } from 'react';
import type { ShownSubscription, SubscriptionState } from '../../../electron/contract/requests.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useCanChange, useIsLost, useLab } from '../../shared/app/lab-context.tsx';
import { capital, counted } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { CopyButton } from '../../ui/copy-button.tsx';
import { influxOf } from './influx-subscriptions.ts';
import { SideSection } from './side-section.tsx';

const effects: Readonly<Record<SubscriptionState, string>> = {
  receives: 'Each point written to this database is forwarded immediately.',
  duplicate: 'This member’s counts and sums are higher than the other members’, so its alerts can differ.',
  stale: 'InfluxDB tries to send each point, fails, and writes an error to its log.',
  unreachable: 'InfluxDB tries to send each point and keeps unsent points in memory.',
};

/** Explains why a subscription is in its current state and what that means, and shows the statement that drops it. */
export function SubscriptionInspector({
  subscription,
  onDrop,
}: {
  readonly subscription: ShownSubscription;
  readonly onDrop: () => void;
}): ReactElement {
  const store = influxOf(useLab());
  const { isNarrow } = useFrame();
  const { state, name, reason, dropStatement, sent } = subscription;
  const canChange = useCanChange();
  const isLost = useIsLost();
  return (
    <aside
      aria-label="Subscription"
      tabIndex={0}
      className={classes(
        'w-[320px] shrink-0 overflow-y-auto border-l border-line-1 bg-raised',
        isNarrow && 'absolute inset-y-0 right-0 z-20 shadow-menu',
      )}
    >
      <div className="border-b border-line-1 px-4 pt-2.5 pb-2.5">
        <div className="flex items-center">
          <h2 className="text-md font-semibold">{capital(state)}</h2>
          <Button
            look="ghost"
            bare
            icon={X}
            aria-label="Close inspector"
            className="ml-auto"
            onClick={() => store.setState({ selected: null })}
          />
        </div>
        <p title={name} className="mono truncate text-xs text-ink-3">
          {name}
        </p>
      </div>
      <SideSection title="Why">
        <p className="text-xs text-ink-1">{reason}</p>
      </SideSection>
      <SideSection title="Effect">
        <p className="text-xs text-ink-1">{effects[state]}</p>
        {sent !== null && (
          <p className="num mt-1.5 text-xs text-ink-2">
            {counted(sent.points, 'point')} sent and {counted(sent.failures, 'failed write')} since InfluxDB started.
          </p>
        )}
      </SideSection>
      <SideSection title="If you drop it">
        <p className="text-xs text-ink-1">
          InfluxDB stops sending immediately. Data, databases and other subscriptions are not affected.
        </p>
        <div className="mt-2 flex items-start rounded-sm bg-sunken py-1 pr-1 pl-2 shadow-line">
          <span className="mono min-w-0 text-xs break-words text-ink-2">{dropStatement}</span>
          <CopyButton label="Copy statement" text={dropStatement} className="ml-auto" />
        </div>
        <Button icon={Trash2} className="mt-3" isOff={!canChange || isLost} onClick={onDrop}>
          Drop this subscription
        </Button>
      </SideSection>
    </aside>
  );
}
