/** The deliveries in the lab's inbox, shown as their recipients would see them. */
import { Eraser, Flame, Inbox } from 'lucide-react';
import { useMemo, useRef, useState, type ReactElement } from 'react';
import type { InboxDelivery } from '../../../electron/contract/inbox.ts';
import { handlerKind } from '../../../member/handlers/registry.ts';
import { readAgain } from '../../shared/api/read-again.ts';
import { useInbox } from '../../shared/deliveries/use-inbox.ts';
import { useAlertViewCounts } from '../../shared/alerts/use-firing.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { handlerIcon } from '../../shared/icons/handler-icons.ts';
import { useHost } from '../../shared/app/lab-context.tsx';
import { LoadingColumns } from '../../shared/screen/loading-columns.tsx';
import { Fact, ScreenHeader } from '../../shared/screen/screen-header.tsx';
import { useActions } from '../../shared/app/use-actions.tsx';
import { useHeldList } from '../../shared/screen/use-held-list.ts';
import { figure } from '../../state/selectors/words.ts';
import { Button, SwitchButton } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { EmptyPanel, ErrorPanel } from '../../ui/panels.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { DeliveryDetail } from './delivery-detail.tsx';
import { DeliveryList } from './delivery-list.tsx';
import { groupByEvent, messageBefore } from './groups.ts';
import { OutsideTargets } from './outside-targets.tsx';

export default function InboxView(): ReactElement {
  const { deliveries, error } = useInbox();
  const counts = useAlertViewCounts();
  const count = useHost((host) => host.lab.deliveries);
  const plan = useHost((host) => host.lab.plan);
  const { isNarrow } = useFrame();
  const isCatching = plan.keepsAlerts || plan.catchesAlerts;
  return (
    <>
      <ScreenHeader
        title="Alerts"
        counts={counts}
        facts={
          <>
            {deliveries !== null && deliveries.length > 0 && <DeliveryFact count={count} deliveries={deliveries} />}
            {isCatching ? <Fact>nothing leaves this computer</Fact> : <OutsideTargets />}
          </>
        }
        actions={<InboxActions isEmpty={deliveries === null || deliveries.length === 0} />}
      />
      {deliveries === null && error !== null ? (
        <ErrorPanel
          title="The inbox could not be read."
          original={error}
          next="Retrying shortly."
          onRetry={readAgain}
        />
      ) : deliveries === null ? (
        <LoadingColumns what="Reading the inbox" list={isNarrow ? 'w-[300px]' : 'w-[372px]'} />
      ) : deliveries.length === 0 ? (
        <NoDeliveries />
      ) : (
        <Body deliveries={deliveries} />
      )}
    </>
  );
}

/** Shows the delivery count and the event count. The two differ if several handlers or members send the same event. */
function DeliveryFact({
  count,
  deliveries,
}: {
  readonly count: number;
  readonly deliveries: readonly InboxDelivery[];
}): ReactElement {
  const alerts = useHost((host) => host.alerts);
  const events = useMemo(() => groupByEvent(deliveries, alerts).length, [deliveries, alerts]);
  return (
    <Fact>
      <b className="num">{figure(count)}</b> {count === 1 ? 'delivery' : 'deliveries'} of{' '}
      <b className="num">{figure(events)}</b> {events === 1 ? 'event' : 'events'}
    </Fact>
  );
}

function InboxActions({ isEmpty }: { readonly isEmpty: boolean }): ReactElement {
  const actions = useActions();
  const { isBundled, keepsAlerts: isSandboxed, catchesAlerts: redirectsOutside } = useHost((host) => host.lab.plan);
  const { isSlim } = useFrame();
  const label = 'Redirect this lab’s alerts to the inbox';
  const why = !isBundled
    ? 'This lab runs a custom kapacitord, which always sends to the real targets.'
    : isSandboxed
      ? 'Always on, so that this lab’s imported tasks don’t alert the real targets.'
      : 'Applies only to alerts sent to other computers. Local programs still get their alerts.';
  return (
    <>
      <SwitchButton
        label={label}
        title={why}
        on={isSandboxed || redirectsOutside}
        isOff={!isBundled || isSandboxed}
        onChange={(isOn) => void actions.catchAlerts(isOn)}
      >
        {isSlim ? 'Redirect' : label}
      </SwitchButton>
      <Button
        icon={Eraser}
        isOff={isEmpty}
        onClick={async () => {
          await actions.emptyInbox();
          readAgain();
        }}
      >
        Empty
      </Button>
    </>
  );
}

function NoDeliveries(): ReactElement {
  const actions = useActions();
  const host = useHost(
    (state) => state.data.hosts.find((each) => each.host === 'web-03')?.host ?? state.data.hosts[0]?.host ?? null,
  );
  return (
    <div data-region="canvas" className="min-h-0 flex-1">
      <EmptyPanel
        icon={Inbox}
        title="Nothing has been delivered yet"
        action={
          host !== null && (
            <Button icon={Flame} onClick={() => actions.incident(host, 'hot')}>
              Make {host} run hot
            </Button>
          )
        }
      >
        While the switch above is on, alerts for Slack, email and other services arrive here. Nobody is paged.
      </EmptyPanel>
    </div>
  );
}

const everyKind = 'All';

function Body({ deliveries }: { readonly deliveries: readonly InboxDelivery[] }): ReactElement | null {
  const host = useHost((state) => state);
  const { isNarrow, isStacked } = useFrame();
  const [kind, setKind] = useState(everyKind);
  const [chosenSeq, setChosen] = useState<number | null>(null);
  const body = useRef<HTMLDivElement>(null);
  const items = useMemo(() => deliveries.map((delivery) => ({ key: String(delivery.seq), delivery })), [deliveries]);
  const held = useHeldList(items);
  const shown = useMemo(
    () => held.list.map((item) => item.delivery).filter((one) => kind === everyKind || one.kind === kind),
    [held.list, kind],
  );
  const groups = useMemo(() => groupByEvent(shown, host.alerts), [shown, host.alerts]);
  const chosen = shown.find(({ seq }) => seq === chosenSeq) ?? groups[0]?.deliveries[0] ?? null;
  const kinds = [...new Set(deliveries.map((delivery) => delivery.kind))].toSorted();
  const width = isStacked ? 'h-2/5 border-b' : isNarrow ? 'w-[300px] border-r' : 'w-[372px] border-r';
  return (
    <div data-region="canvas" className={classes('flex min-h-0 flex-1', isStacked && 'flex-col')}>
      <div className={classes('flex min-h-0 shrink-0 flex-col border-line-1', width)}>
        <div className="flex h-10 shrink-0 items-center overflow-x-auto border-b border-line-1 pr-3 pl-5">
          <Segmented
            label="Type"
            isTight
            value={kinds.includes(kind) ? kind : everyKind}
            onChange={setKind}
            segments={[
              { value: everyKind, label: everyKind },
              ...kinds.map((one) => ({
                value: one,
                name: handlerKind(one)?.form.title ?? one,
                title: handlerKind(one)?.form.title ?? one,
                label: <Icon of={handlerIcon(one)} size={13} />,
              })),
            ]}
          />
          {!isNarrow && <span className="ml-auto pl-2 text-xs whitespace-nowrap text-ink-3">newest first</span>}
        </div>
        <DeliveryList
          host={host}
          groups={groups}
          chosen={chosen}
          onChoose={({ seq }) => setChosen(seq)}
          unseen={held.unseen}
          onShowNew={held.release}
          onScrolled={held.setAtTop}
          onEnter={() => body.current?.focus()}
        />
      </div>
      {chosen !== null && (
        <DeliveryDetail
          key={chosen.seq}
          delivery={chosen}
          before={messageBefore(chosen, deliveries)}
          host={host}
          bodyRef={body}
        />
      )}
    </div>
  );
}
