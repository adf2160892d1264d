import {
  Check,
  ChevronDown,
  ChevronRight,
  CopyX,
  Database,
  RefreshCw,
  Timer,
  Trash2,
  TriangleAlert,
  Unplug,
  type LucideIcon,
} from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { useStore } from 'zustand';
import type { RequestOutput, ShownSubscription, SubscriptionState } from '../../../electron/contract/requests.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useCanChange, useHost, useIsLost, useLab } from '../../shared/app/lab-context.tsx';
import { RatesChart } from './rates-chart.tsx';
import { Fact, ScreenHeader } from '../../shared/screen-parts/screen-header.tsx';
import { counted, duration, figure, numberOf } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Chip, RoundFigure, type ChipTone } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { CheckField, TextField } from '../../ui/fields.tsx';
import { Icon } from '../../ui/icon.tsx';
import { EmptyPanel, ErrorPanel, LoadingPanel } from '../../ui/panels.tsx';
import { BackToData } from './data-parts.tsx';
import { DropDialog } from './drop-dialog.tsx';
import {
  influxOf,
  influxStory,
  keyOf,
  placesOf,
  readInflux,
  useSubscriptions,
  type Place,
} from './influx-subscriptions.ts';
import { SubscriptionInspector } from './subscription-inspector.tsx';

/** Lists InfluxDB's subscriptions and explains which of them cause problems. Drops only those that the user selects. */
export default function InfluxView(): ReactElement {
  const lab = useLab();
  const store = influxOf(lab);
  const { ticked, selected, url } = useStore(store);
  const { value: answer, error, isReading } = useSubscriptions();
  const { isNarrow } = useFrame();
  const canChange = useCanChange();
  const isLost = useIsLost();
  const [dropping, setDropping] = useState<readonly ShownSubscription[] | null>(null);
  const subscriptions = answer?.subscriptions ?? [];
  const chosen = subscriptions.filter((each) => ticked.has(keyOf(each)));
  const bad = subscriptions.filter(({ state }) => state !== 'receives').length;
  const shown = subscriptions.find((each) => keyOf(each) === selected);
  return (
    <>
      <ScreenHeader
        title="InfluxDB"
        lead={<BackToData />}
        facts={
          answer !== null && (
            <>
              <Fact>
                <b>{subscriptions.length}</b> {subscriptions.length === 1 ? 'subscription' : 'subscriptions'}
              </Fact>
              {bad > 0 && (
                <Fact>
                  <span className="text-suspect">{bad} to review</span>
                </Fact>
              )}
            </>
          )
        }
        actions={
          (answer !== null || isReading) && (
            <>
              <Button
                icon={RefreshCw}
                bare={isNarrow}
                aria-label="Read again"
                isOff={isReading || isLost}
                onClick={() => readInflux(lab, url)}
              >
                {isNarrow ? null : 'Read again'}
              </Button>
              <Button
                look="primary"
                icon={Trash2}
                isOff={chosen.length === 0 || !canChange || isLost}
                onClick={() => setDropping(chosen)}
              >
                {chosen.length === 0 ? 'Drop subscriptions' : `Drop ${counted(chosen.length, 'subscription')}`}
              </Button>
            </>
          )
        }
      />
      {(answer !== null || isReading) && <Story subscriptions={answer?.subscriptions ?? null} />}
      <div data-region="canvas" className="relative flex min-h-0 flex-1">
        <div className="flex min-h-0 min-w-0 flex-1 flex-col">
          {answer === null && error === null && !isReading ? <NotAsked /> : <AddressBar answer={answer} />}
          {answer === null && isReading && (
            <LoadingPanel what="Reading the subscriptions" note="This can take up to 6 s." />
          )}
          {error !== null && (
            <ErrorPanel
              title="The subscriptions could not be read."
              original={error.message}
              next={answer === null ? 'Start InfluxDB, or correct the address.' : 'The list below is out of date.'}
              onRetry={() => readInflux(lab, url)}
            />
          )}
          {answer !== null && (
            <div className="min-h-0 flex-1 overflow-y-auto">
              <div role="table" aria-label="Subscriptions">
                {placesOf(subscriptions).map((place) => (
                  <PlaceRows key={place.name} place={place} />
                ))}
                {subscriptions.length === 0 && (
                  <p className="px-5 py-4 text-ink-2">This InfluxDB has no subscriptions.</p>
                )}
              </div>
              <RatesChart
                marked={subscriptions.flatMap(({ state, member }) => (state === 'duplicate' ? (member ?? []) : []))}
              />
            </div>
          )}
        </div>
        {shown !== undefined && <SubscriptionInspector subscription={shown} onDrop={() => setDropping([shown])} />}
      </div>
      {dropping !== null && <DropDialog subscriptions={dropping} onClose={() => setDropping(null)} />}
    </>
  );
}

/**
 * A status bar that describes any problems with the subscriptions. Its height is fixed, so the layout doesn't shift
 * when the subscriptions finish loading.
 */
function Story({ subscriptions }: { readonly subscriptions: readonly ShownSubscription[] | null }): ReactElement {
  const problem = influxStory(subscriptions ?? []);
  return (
    <p
      role="status"
      className={classes(
        'flex h-11 shrink-0 items-center gap-3 border-b border-line-1 px-5 text-md',
        problem !== null && 'bg-suspect-soft',
      )}
    >
      {problem !== null ? (
        <>
          <Icon of={TriangleAlert} size={16} className="text-suspect" />
          {problem}
        </>
      ) : (
        subscriptions !== null &&
        subscriptions.length > 0 && (
          <>
            <Icon of={Check} size={16} className="text-alive" />
            All subscriptions are working.
          </>
        )
      )}
    </p>
  );
}

function NotAsked(): ReactElement {
  const isLost = useIsLost();
  const lab = useLab();
  const [draft, setDraft] = useState('');
  const canRead = !isLost && draft.trim() !== '';

  const form = (
    <form
      className="grid justify-items-center gap-3 text-left text-xs"
      onSubmit={(event) => {
        event.preventDefault();
        if (canRead) void readInflux(lab, draft.trim());
      }}
    >
      <div className="flex items-end gap-2">
        <TextField
          label="InfluxDB URL"
          isMono
          className="w-72"
          placeholder="http://user:password@host:8086"
          value={draft}
          onChange={setDraft}
        />
        <Button type="submit" look="primary" isOff={!canRead}>
          Read
        </Button>
      </div>
      <Button look="ghost" isOff={isLost} onClick={() => readInflux(lab, 'http://127.0.0.1:8086')}>
        Look on this computer
      </Button>
    </form>
  );

  return (
    <EmptyPanel icon={Database} title="Which InfluxDB?" action={form}>
      Its subscriptions show which members get its points. Add a username and password if it needs them.
    </EmptyPanel>
  );
}

function AddressBar({ answer }: { readonly answer: RequestOutput<'data.subscriptions'> | null }): ReactElement {
  const lab = useLab();
  const { url } = useStore(influxOf(lab));
  const own = useHost((host) => host.data.url);
  // Hide the credentials once the URL has been submitted.
  const used = answer?.at ?? url?.replace(/\/\/[^/]*@/, '//') ?? own ?? '';
  const isLost = useIsLost();
  const [draft, setDraft] = useState<string | null>(null);
  const read = (): void => {
    if (isLost || draft === null || draft.trim() === '') return;
    setDraft(null);
    void readInflux(lab, draft.trim());
  };
  return (
    <form
      className="flex shrink-0 items-end gap-2.5 border-b border-line-1 py-2 pr-3.5 pl-5 text-xs text-ink-2"
      onSubmit={(event) => {
        event.preventDefault();
        read();
      }}
    >
      <TextField
        label="InfluxDB URL"
        isMono
        className="w-72"
        placeholder="http://127.0.0.1:8086"
        value={draft ?? used}
        onChange={setDraft}
      />
      {draft !== null && draft !== used ? (
        <Button type="submit" isOff={isLost} onClick={read}>
          Read
        </Button>
      ) : (
        answer !== null && (
          <span className="flex h-7 items-center gap-2.5">
            <Chip tone="alive">
              <Icon of={Check} size={11} />
              InfluxDB {answer.version}
            </Chip>
            responded in {duration(answer.tookMs)}
          </span>
        )
      )}
    </form>
  );
}

const columns = 'grid grid-cols-[24px_1.4fr_1fr_1fr_116px_84px] items-center gap-3 border-b border-line-1 pr-3.5 pl-5';

/**
 * The subscriptions for one database and retention policy. If they all work, the group starts out collapsed to one
 * line.
 */
function PlaceRows({ place }: { readonly place: Place }): ReactElement {
  const [isOpen, setOpen] = useState(!place.isFine);
  return (
    <div role="rowgroup" aria-label={place.name}>
      <div role="row">
        <div role="cell">
          <button
            type="button"
            aria-expanded={isOpen}
            onClick={() => setOpen(!isOpen)}
            className="flex h-8 w-full items-center gap-2 border-b border-line-1 bg-sunken pr-3.5 pl-4 text-xs text-ink-2"
          >
            <Icon of={isOpen ? ChevronDown : ChevronRight} size={13} />
            <span className="mono text-ink-1">{place.name}</span>
            {counted(place.subscriptions.length, 'subscription')}
            {place.isFine && <span className="ml-auto">all working</span>}
          </button>
        </div>
      </div>
      {isOpen && (
        <>
          <div role="row" className={classes(columns, 'h-7 text-2xs text-ink-3')}>
            <span role="columnheader">
              <span className="sr-only">Drop</span>
            </span>
            {['Subscription', 'Sends to', 'Member', 'State'].map((name) => (
              <span key={name} role="columnheader">
                {name}
              </span>
            ))}
            <span role="columnheader" className="text-right">
              Points sent
            </span>
          </div>
          {place.subscriptions.map((subscription) => (
            <Row key={subscription.name} subscription={subscription} />
          ))}
        </>
      )}
    </div>
  );
}

/** The port stays visible when the address is truncated, because members on the same computer differ only by port. */
function Address({ of: address }: { readonly of: string }): ReactElement {
  const port = /:\d+$/.exec(address)?.[0] ?? '';
  return (
    <span role="cell" title={address} className="mono flex min-w-0 text-ink-2">
      <span className="truncate">{address.slice(0, address.length - port.length)}</span>
      <span>{port}</span>
    </span>
  );
}

const looks: Readonly<Record<SubscriptionState, { readonly tone: ChipTone; readonly icon: LucideIcon }>> = {
  receives: { tone: 'alive', icon: Check },
  duplicate: { tone: 'suspect', icon: CopyX },
  stale: { tone: 'suspect', icon: Timer },
  unreachable: { tone: 'dead', icon: Unplug },
};

function Row({ subscription }: { readonly subscription: ShownSubscription }): ReactElement {
  const store = influxOf(useLab());
  const key = keyOf(subscription);
  const isTicked = useStore(store, (state) => state.ticked.has(key));
  const isSelected = useStore(store, (state) => state.selected === key);
  const { name, destinations, member, state, sent } = subscription;
  const { tone, icon } = looks[state];
  const tick = (isOn: boolean): void => {
    const ticked = new Set(store.getState().ticked);
    if (isOn) ticked.add(key);
    else ticked.delete(key);
    store.setState({ ticked });
  };
  return (
    <div
      role="row"
      aria-selected={isSelected}
      onClick={() => store.setState({ selected: key })}
      className={classes(
        columns,
        'h-(--kl-h-row) text-xs',
        isSelected ? 'bg-focus-soft shadow-[inset_2px_0_0_var(--kl-focus)]' : 'hover:bg-hover',
      )}
    >
      <span role="cell" onClick={(event) => event.stopPropagation()}>
        <CheckField label={`Drop ${name}`} isOn={isTicked} onChange={tick}>
          <></>
        </CheckField>
      </span>
      <span role="cell" className="min-w-0">
        <button type="button" title={name} className="mono block w-full truncate">
          {name}
        </button>
      </span>
      <Address of={destinations.map((destination) => destination.replace(/^http:\/\//, '')).join(', ')} />
      <span role="cell" className="flex min-w-0 items-center gap-2">
        <RoundFigure isHollow={member === null || state === 'stale'}>
          {member === null ? '–' : numberOf(member)}
        </RoundFigure>
        <span className="truncate">
          {member === null ? 'not in this lab' : state === 'stale' ? `${member}, removed` : member}
        </span>
      </span>
      <span role="cell">
        <Chip tone={tone} className={isSelected ? 'bg-canvas!' : ''}>
          <Icon of={icon} size={12} />
          {state}
        </Chip>
      </span>
      <span
        role="cell"
        title={sent !== null && sent.failures > 0 ? `${counted(sent.failures, 'write')} failed` : undefined}
        className={classes('num text-right', sent !== null && sent.failures > 0 && 'text-dead')}
      >
        {sent === null ? '–' : figure(sent.points)}
      </span>
    </div>
  );
}
