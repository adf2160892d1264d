/** The receiver's own view: every message that the lab's inbox has got, in the order of arrival. */
import { Eraser, Inbox } from 'lucide-react';
import { useMemo, useRef, useState, type KeyboardEvent, type ReactElement } from 'react';
import type { InboxDelivery } from '../../../electron/contract/inbox.ts';
import { handlerKind } from '../../../member/handlers/registry.ts';
import { RaiseAlert } from '../../shared/alerts/raise-alert.tsx';
import { readAgain } from '../../shared/api/read-again.ts';
import { useHost } from '../../shared/app/lab-context.tsx';
import { session, useSession } from '../../shared/app/session.ts';
import { useActions } from '../../shared/app/use-actions.tsx';
import { titleOf } from '../../shared/deliveries/message.ts';
import { useInbox } from '../../shared/deliveries/use-inbox.ts';
import { handlerIcon } from '../../shared/icons/handler-icons.ts';
import { gridIn, HeldGrid, useHeldRows } from '../../shared/screen-parts/held-grid.tsx';
import { Cell, HeadCell, RowGrid } from '../../shared/screen-parts/row-grid.tsx';
import { Time } from '../../shared/text/time.tsx';
import { counted, dayAndTime, duration } from '../../state/selectors/words.ts';
import { Button, SwitchButton } from '../../ui/button.tsx';
import { Chip } from '../../ui/chip.tsx';
import { copyText } from '../../ui/clipboard.ts';
import { wallNow } from '../../ui/clock.ts';
import { SeverityGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { EmptyPanel, ErrorPanel, LoadingPanel } from '../../ui/panels.tsx';
import { useWallNow } from '../../ui/use-now.ts';
import { delayOf, inboxRows, messageBefore, senderOf, type InboxRow } from './deliveries.ts';
import { DeliveryDetail } from './delivery-detail.tsx';
import { OutsideTargets } from './outside-targets.tsx';

/** How long a delivery is marked as new. */
const newMs = 15_000;

export function InboxPane(): ReactElement {
  const actions = useActions();
  const hidden = useHost((host) => host.lab.hiddenDeliveries ?? 0);
  return (
    <div className="flex h-full flex-col">
      {hidden > 0 && (
        <p className="flex h-8 shrink-0 items-center gap-2 border-b border-line-1 px-3.5 text-xs text-ink-2">
          {counted(hidden, 'earlier delivery is', 'earlier deliveries are')} hidden.
          <Button look="ghost" className="h-6 text-xs" onClick={() => actions.showWholeInbox().then(readAgain)}>
            Show all
          </Button>
        </p>
      )}
      <div className="min-h-0 flex-1 overflow-hidden">
        <Content hasHidden={hidden > 0} />
      </div>
    </div>
  );
}

function Content({ hasHidden }: { readonly hasHidden: boolean }): ReactElement {
  const { deliveries, error } = useInbox();
  if (deliveries === null && error !== null)
    return <ErrorPanel title="The inbox could not be read." original={error} onRetry={readAgain} />;
  if (deliveries === null) return <LoadingPanel what="Reading the inbox" />;
  if (deliveries.length > 0) return <Deliveries deliveries={deliveries} />;
  if (hasHidden) return <p className="px-3.5 py-3 text-ink-2">Nothing has been delivered since.</p>;
  return <EmptyPanel icon={Inbox} title="Nothing has been delivered yet" action={<RaiseAlert />} />;
}

export function InboxTools(): ReactElement {
  const actions = useActions();
  const { isBundled, keepsAlerts: isSandboxed, catchesAlerts } = useHost((host) => host.lab.plan);
  const why = !isBundled
    ? 'This lab runs a custom kapacitord, which always sends to the real targets.'
    : isSandboxed
      ? 'Always on, so that this lab’s imported tasks don’t alert the real targets.'
      : 'Alerts for Slack, email and other computers arrive here instead. Local programs still get theirs.';
  return (
    <>
      <span className="text-xs whitespace-nowrap text-ink-3 @max-[960px]:hidden">
        {isSandboxed || catchesAlerts ? 'nothing leaves this computer' : <OutsideTargets />}
      </span>
      <SwitchButton
        label="Redirect this lab’s alerts to the inbox"
        title={why}
        on={isSandboxed || catchesAlerts}
        isOff={!isBundled || isSandboxed}
        onChange={(isOn) => void actions.catchAlerts(isOn)}
      >
        Redirect
      </SwitchButton>
      <Button look="ghost" icon={Eraser} onClick={() => actions.emptyInbox().then(readAgain)}>
        Empty
      </Button>
    </>
  );
}

/** A message needs more room than the dock has, so opening one maximises the dock. */
function Deliveries({ deliveries }: { readonly deliveries: readonly InboxDelivery[] }): ReactElement {
  const host = useHost((state) => state);
  const isOpen = useSession((state) => state.isDockMaximised);
  const [box, body] = [useRef<HTMLDivElement>(null), useRef<HTMLDivElement>(null)];
  const [wantedKind, setKind] = useState('');
  const [chosenKey, setChosen] = useState<string | null>(null);
  const kinds = [...new Set(deliveries.map(({ kind }) => kind))].toSorted();
  const kind = kinds.includes(wantedKind) ? wantedKind : '';
  const all = useMemo(() => inboxRows(deliveries, host.alerts), [deliveries, host.alerts]);
  const { rows, ...holding } = useHeldRows(all.filter(({ delivery }) => kind === '' || delivery.kind === kind));
  const chosen = rows.find(({ key }) => key === chosenKey) ?? (isOpen ? rows[0] : undefined);
  const open = ({ key }: InboxRow): void => (setChosen(key), session.setState({ isDockMaximised: true }));
  const close = (): void => (session.setState({ isDockMaximised: false }), gridIn(box)?.focus());
  const onKeyDown = ({ key, ctrlKey, metaKey }: KeyboardEvent): void => {
    if (key === 'Escape') close();
    if ((ctrlKey || metaKey) && key === 'c' && chosen && String(getSelection()) === '')
      void copyText(chosen.delivery.body);
  };
  return (
    <div className="flex h-full" onKeyDown={onKeyDown}>
      <HeldGrid box={box} holding={holding} holdsUnderPointer={false}>
        <RowGrid
          label="Deliveries"
          columns="var(--columns)"
          className="[--columns:auto_minmax(0,1fr)_minmax(0,1fr)_150px] @max-[600px]:[--columns:auto_minmax(0,1fr)]"
          head={
            <>
              <HeadCell className="min-w-16">Arrived</HeadCell>
              <HeadCell className="@max-[600px]:sr-only">Alert</HeadCell>
              <HeadCell>
                <select
                  aria-label="Type"
                  value={kind}
                  onChange={({ target }) => setKind(target.value)}
                  className="h-6 [&>option]:bg-overlay"
                >
                  <option value="">Message</option>
                  {kinds.map((one) => (
                    <option key={one} value={one}>
                      Only {handlerKind(one)?.form.title ?? one}
                    </option>
                  ))}
                </select>
              </HeadCell>
              <HeadCell className="@max-[600px]:sr-only">From</HeadCell>
            </>
          }
          rows={rows}
          rowPx={30}
          chosen={chosen?.key ?? null}
          onChoose={({ key }) => setChosen(key)}
          onKey={({ key }, row) =>
            key === 'Enter' && row !== undefined && (isOpen ? body.current?.focus() : open(row), true)
          }
          propsOf={(row) => ({ onClick: () => open(row) })}
        >
          {(row) => <Cells row={row} />}
        </RowGrid>
      </HeldGrid>
      {isOpen && chosen !== undefined && (
        <DeliveryDetail
          key={chosen.key}
          delivery={chosen.delivery}
          before={messageBefore(chosen.delivery, deliveries)}
          host={host}
          bodyRef={body}
          onClose={close}
        />
      )}
    </div>
  );
}

function Cells({ row: { delivery, repeat } }: { readonly row: InboxRow }): ReactElement {
  const { at, level, event, kind } = delivery;
  const from = useHost((host) => `${senderOf(delivery, host)}, after ${duration(delayOf(delivery, host.alerts))}`);
  const isNew = useWallNow(1000) - at < newMs;
  return (
    <>
      <Cell className="min-w-16 text-xs">
        <Time at={at} format={(time) => dayAndTime(time, wallNow(), 1)} className="num text-ink-2" />{' '}
      </Cell>
      <Cell title={event} className="flex items-center gap-2 @max-[600px]:pt-1">
        <SeverityGlyph of={level} size={13} />
        <span className="sr-only">{level} </span>
        <span className="truncate font-[550]">{event}</span> {isNew && <Chip tone="focus">new</Chip>}{' '}
        {repeat === 'doubled' && <Chip tone="suspect">duplicate</Chip>}
        {repeat === 'inline' && <Chip>sent by each member</Chip>}{' '}
      </Cell>
      <Cell title={titleOf(delivery)} className="text-xs @max-[600px]:col-start-2">
        <Icon of={handlerIcon(kind)} size={13} className="mr-2 inline align-[-2px] text-ink-2" />
        {titleOf(delivery)}{' '}
        {kind === 'post' && <span className="ml-1.5 text-ink-2">{delivery.message.replace(`${event} is `, '')} </span>}
      </Cell>
      <Cell className="num text-xs text-ink-2 @max-[600px]:col-start-2 @max-[600px]:pb-1 @max-[600px]:pl-[21px]">
        {from}
      </Cell>
    </>
  );
}
