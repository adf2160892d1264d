/** All labs on this computer, and all connections to remote clusters. Each opens in its own tab. */
import { FlaskConical, Plug, Plus } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { useStore } from 'zustand';
import type { ConnectionSettings } from '../../../electron/contract/connections.ts';
import type { ClusterSummary } from '../../../electron/contract/state.ts';
import { hueOf, useTabs, useTabsState, type ClusterTab } from '../../shared/app/cluster-tabs.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { connectTo, session, useSession } from '../../shared/app/session.ts';
import { answers } from '../../state/selectors/sides.ts';
import { counted, dayAndTime } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Chip, StatusChip } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { EmptyPanel, LoadingPanel } from '../../ui/panels.tsx';
import { SearchField } from '../../ui/search-field.tsx';
import { useNow } from '../../ui/use-now.ts';
import { ConnectWizard } from './connect-wizard.tsx';
import { ConnectionDetail } from './connection-detail.tsx';
import { LabActions } from '../../shared/connections/lab-actions.tsx';
import { SafetyChips } from '../../shared/connections/safety-chips.tsx';
import { OpenFilm } from '../../shared/playback/open-film.tsx';
import { OpenProfile } from '../../shared/files/open-profile.tsx';
import { Transfer } from './transfer.tsx';

export function ConnectionsScreen(): ReactElement {
  const list = useTabsState((state) => state.list);
  const front = useSession((state) => state.cluster);
  const [chosenName, setChosen] = useState(front);
  const connecting = useSession((state) => state.connecting);
  const { isSlim } = useFrame();
  const clusters = list?.clusters ?? [];
  const chosen = clusters.find(({ name }) => name === chosenName) ?? clusters[0];
  return (
    <main
      data-region="main"
      aria-label="All labs and connections"
      className={classes('col-span-full flex min-h-0 min-w-0 bg-canvas', isSlim && 'flex-col')}
    >
      {list === null ? (
        <LoadingPanel what="Looking for labs and connections" />
      ) : (
        <>
          <ClusterList clusters={clusters} chosen={chosen?.name ?? ''} onChoose={setChosen} />
          <div className="flex min-h-0 min-w-0 flex-1 flex-col border-l border-line-1">
            {chosen === undefined ? (
              <EmptyPanel icon={FlaskConical} title="No labs yet">
                A lab runs a cluster on this computer.
              </EmptyPanel>
            ) : chosen.connection === null ? (
              <LabDetail lab={chosen} />
            ) : (
              <ConnectionDetail key={chosen.name} settings={chosen.connection} />
            )}
          </div>
        </>
      )}
      {connecting !== null && (
        <ConnectWizard
          edited={connecting === 'new' ? null : connecting}
          onClose={() => session.setState({ connecting: null })}
        />
      )}
    </main>
  );
}

interface ListProps {
  readonly clusters: readonly ClusterSummary[];
  readonly chosen: string;
  readonly onChoose: (name: string) => void;
}

function ClusterList({ clusters, chosen, onChoose }: ListProps): ReactElement {
  const tabs = useTabs();
  const { isSlim } = useFrame();
  const [text, setText] = useState('');
  const matching = clusters.filter(({ name }) => name.toLowerCase().includes(text.toLowerCase()));
  const labs = matching.filter(({ connection }) => connection === null);
  const connections = matching.filter(({ connection }) => connection !== null);
  const row = (cluster: ClusterSummary): ReactElement => (
    <ClusterRow key={cluster.name} cluster={cluster} isOn={cluster.name === chosen} onChoose={onChoose} />
  );
  return (
    <nav
      aria-label="Labs and connections"
      className={classes(
        'flex min-h-0 shrink-0 flex-col gap-1 overflow-y-auto bg-backdrop p-3 pt-3.5 [&>*]:shrink-0',
        isSlim ? 'max-h-2/5 w-full border-b border-line-1' : 'w-72',
      )}
    >
      <SearchField label="Find" value={text} onChange={setText} />
      <GroupTitle title="Labs" button="New lab" onClick={() => void tabs.create()} />
      <ul aria-label="Labs">{labs.map(row)}</ul>
      <OpenProfile className="mx-1.5 mt-1" />
      <OpenFilm className="mx-1.5" />
      <GroupTitle title="Remote connections" button="Connect to a cluster" onClick={() => connectTo('new')} />
      {connections.length === 0 ? (
        <Button icon={Plug} className="mx-1.5" onClick={() => connectTo('new')}>
          Connect to a cluster
        </Button>
      ) : (
        <ul aria-label="Remote connections">{connections.map(row)}</ul>
      )}
      <Transfer names={connections.map(({ name }) => name)} />
    </nav>
  );
}

function GroupTitle({
  title,
  button,
  onClick,
}: {
  readonly title: string;
  readonly button: string;
  readonly onClick: () => void;
}): ReactElement {
  return (
    <div className="mt-3 flex h-7 items-center pl-1.5 text-xs text-ink-3">
      <h2>{title}</h2>
      <Button look="ghost" bare icon={Plus} aria-label={button} title={button} className="ml-auto" onClick={onClick} />
    </div>
  );
}

function ClusterRow({
  cluster,
  isOn,
  onChoose,
}: {
  readonly cluster: ClusterSummary;
  readonly isOn: boolean;
  readonly onChoose: (name: string) => void;
}): ReactElement {
  const { name, status, members, connection } = cluster;
  const tabs = useTabs();
  const tab = useTabsState((state) => state.tabs.find((each) => each.name === name));
  const hue = tab === undefined ? connection && `var(--kl-hue-${connection.hue})` : hueOf(tab);
  return (
    <li>
      <button
        type="button"
        aria-current={isOn || undefined}
        onClick={() => onChoose(name)}
        onDoubleClick={() => tabs.open(name)}
        className={classes('flex w-full items-start gap-3 rounded-md px-1.5 py-2 hover:bg-hover', isOn && 'bg-press')}
      >
        <span
          className="min-h-9 w-[3px] shrink-0 self-stretch rounded-xs bg-line-3"
          style={hue === null ? undefined : { background: hue }}
        />
        <span className="min-w-0 flex-1">
          <span className="block overflow-hidden font-[550] text-ellipsis">{name}</span>
          <span className="block overflow-hidden text-xs text-ellipsis whitespace-nowrap text-ink-2">
            {connection === null ? counted(members, 'member') : hostOf(connection)}
          </span>
          {connection !== null && (
            <span className="mt-1 flex gap-1.5">
              <SafetyChips settings={connection} />
            </span>
          )}
        </span>
        {/* Chips are translucent, and would have too little contrast directly on a selected row. */}
        <span className="flex rounded-sm bg-raised empty:hidden">
          {connection === null ? <StateChip status={status} /> : tab !== undefined && <HealthChip tab={tab} />}
        </span>
      </button>
    </li>
  );
}

function hostOf({ urls: [url = ''] }: ConnectionSettings): string {
  return URL.canParse(url) ? new URL(url).host : url;
}

function StateChip({ status }: { readonly status: ClusterSummary['status'] }): ReactElement {
  if (status === 'running') return <StatusChip of="alive">running</StatusChip>;
  if (status === 'failed') return <StatusChip of="failed">did not start</StatusChip>;
  return <Chip>{status === 'planned' ? 'new' : status}</Chip>;
}

/**
 * Shows how many members respond. Only available for clusters with an open tab, because the list never contacts a
 * cluster itself.
 */
function HealthChip({ tab }: { readonly tab: ClusterTab }): ReactElement | null {
  const members = useStore(tab.handle.feed.live, ({ connection, host }) =>
    connection === 'lost' ? undefined : host?.members,
  );
  if (members === undefined) return null;
  const up = members.filter(answers).length;
  if (up > 0 && up === members.length) return <StatusChip of="alive">connected</StatusChip>;
  if (up > 0) return <StatusChip of="suspect">{`${up} of ${members.length}`}</StatusChip>;
  if (members.some(({ process }) => process === 'starting')) return <Chip>connecting</Chip>;
  return <StatusChip of="dead">no response</StatusChip>;
}

function LabDetail({ lab }: { readonly lab: ClusterSummary }): ReactElement {
  const { name, dir, status, members, usedAt } = lab;
  const tabs = useTabs();
  const isOpen = useTabsState((state) => state.tabs.some((tab) => tab.name === name));
  const canClose = useTabsState((state) => state.tabs.length > 1) && isOpen;
  const now = useNow(1000);
  const used = usedAt === null ? 'not started yet' : `last started ${dayAndTime(usedAt, now)}`;
  return (
    <>
      <header className="flex items-center gap-3 border-b border-line-1 px-5 py-3.5">
        <div className="min-w-0">
          <h1 className="text-lg font-semibold tracking-[-.016em]">{name}</h1>
          <p className="overflow-hidden text-xs text-ellipsis whitespace-nowrap text-ink-3">
            {counted(members, 'member')}, {used}
          </p>
        </div>
        <span className="ml-auto flex items-center gap-2">
          <StateChip status={status} />
          <LabActions lab={lab} />
          {canClose && (
            <Button spokenName={`Close tab for ${name}`} onClick={() => tabs.close(name)}>
              Close tab
            </Button>
          )}
          <Button look="primary" spokenName={`Open ${name}`} onClick={() => tabs.open(name)}>
            Open in tab
          </Button>
        </span>
      </header>
      <dl className="grid grid-cols-[110px_1fr] gap-y-2 px-5 py-4 text-xs">
        <dt className="text-ink-3">Folder</dt>
        <dd className="mono break-all">{dir}</dd>
      </dl>
    </>
  );
}
