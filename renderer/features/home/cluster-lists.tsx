/** Home's lists of labs and of connections. A row opens its tab. */
import { Copy, Ellipsis, FlaskConical, Lock, Pencil, Plug, Trash2, X, type LucideIcon } from 'lucide-react';
import { useState, type ReactElement, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { ConnectionSettings } from '../../../electron/contract/connections.ts';
import type { ClusterSummary } from '../../../electron/contract/state.ts';
import { useTabs, useTabsState, type ClusterTab } from '../../shared/app/cluster-tabs.ts';
import { connectionMenu } from '../../shared/connections/connection-menu.ts';
import { answers } from '../../state/selectors/sides.ts';
import { counted } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { copyText } from '../../ui/clipboard.ts';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu, type MenuItem } from '../../ui/menu.tsx';
import { isLabUp, LabQuestion, type LabAction } from './lab-actions.tsx';
import { ExportConnections } from './transfer.tsx';

export function LabList({ labs }: { readonly labs: readonly ClusterSummary[] }): ReactElement {
  const [asked, setAsked] = useState<{ readonly action: LabAction; readonly name: string } | null>(null);
  return (
    <>
      <List title="Other labs">
        {labs.map(({ name, members, status, dir, usedAt }) => (
          <Row
            key={name}
            name={name}
            icon={FlaskConical}
            detail={counted(members, 'member')}
            groups={[
              [
                { name: 'Copy folder path', icon: Copy, run: () => void copyText(dir) },
                {
                  name: 'Rename',
                  icon: Pencil,
                  isOff: isLabUp(status),
                  run: () => setAsked({ action: 'Rename', name }),
                },
                {
                  name: 'Delete',
                  icon: Trash2,
                  isOff: isLabUp(status),
                  run: () => setAsked({ action: 'Delete', name }),
                },
              ],
            ]}
          >
            {statusWord({ status, usedAt })}
          </Row>
        ))}
      </List>
      {asked !== null && <LabQuestion {...asked} onClose={() => setAsked(null)} />}
    </>
  );
}

/** A lab is also `planned` while its tab is open before its next start. */
function statusWord({ status, usedAt }: Pick<ClusterSummary, 'status' | 'usedAt'>): string {
  if (status === 'planned') return usedAt === null ? 'new' : 'stopped';
  return status === 'failed' ? 'did not start' : status;
}

export function ConnectionList({ connections }: { readonly connections: readonly ConnectionSettings[] }): ReactElement {
  const tabs = useTabs();
  const open = useTabsState((state) => state.tabs);
  return (
    <List title="Connections" action={<ExportConnections names={connections.map(({ name }) => name)} />}>
      {connections.map((settings) => {
        const { name, isReadOnly, isProduction } = settings;
        const [url = ''] = settings.urls;
        const tab = open.find((each) => each.name === name);
        return (
          <Row
            key={name}
            name={name}
            icon={isReadOnly ? Lock : Plug}
            detail={URL.canParse(url) ? new URL(url).host : url}
            groups={connectionMenu(tabs, settings)}
          >
            {tab !== undefined && <Missing tab={tab} />}
            {isReadOnly ? 'read-only' : isProduction && 'production'}
          </Row>
        );
      })}
    </List>
  );
}

/** Says if members don't respond. That is known only for an open tab, because Home never contacts a cluster. */
function Missing({ tab }: { readonly tab: ClusterTab }): ReactElement | null {
  const members = useStore(tab.handle.feed.live, ({ connection, host }) =>
    connection === 'lost' ? undefined : host?.members,
  );
  if (members === undefined || members.some(({ process }) => process === 'starting')) return null;
  const up = members.filter(answers).length;
  const protectedCount = members.filter(({ isProtected }) => isProtected).length;
  if (protectedCount > 0)
    return <span className="text-suspect">{`${protectedCount} of ${members.length} protected`}</span>;
  if (up === 0) return <span className="text-dead">no response</span>;
  return up < members.length ? <span className="text-suspect">{`${up} of ${members.length} respond`}</span> : null;
}

interface ListProps {
  readonly title: string;
  readonly action?: ReactElement;
  readonly children: readonly ReactElement[];
}

function List({ title, action, children: rows }: ListProps): ReactElement | null {
  if (rows.length === 0) return null;
  return (
    <section>
      <div className="mb-2.5 flex items-center justify-between">
        <h2 className="text-md font-semibold">{title}</h2>
        {action}
      </div>
      <ul aria-label={title} className="divide-y divide-line-1 rounded-md bg-raised shadow-line">
        {rows}
      </ul>
    </section>
  );
}

interface RowProps {
  readonly name: string;
  readonly icon: LucideIcon;
  readonly detail: string;
  readonly groups: readonly (readonly MenuItem[])[];
  /** The cluster's state. */
  readonly children: ReactNode;
}

function Row({ name, icon, detail, groups, children }: RowProps): ReactElement {
  const tabs = useTabs();
  const canClose = useTabsState((state) => state.tabs.length > 1 && state.tabs.some((tab) => tab.name === name));
  const close = { name: 'Close tab', icon: X, isOff: !canClose, run: () => tabs.close(name) };
  return (
    <li className="flex h-12 items-center pr-2 first:rounded-t-md last:rounded-b-md hover:bg-hover">
      <button
        type="button"
        onClick={() => tabs.open(name)}
        className="flex h-full min-w-0 flex-1 items-center gap-2.5 pr-2.5 pl-4"
      >
        <Icon of={icon} className="text-ink-2" />
        <span className="truncate font-semibold">{name}</span>{' '}
        <span className="min-w-0 flex-1 truncate text-xs text-ink-3">{detail}</span>{' '}
        <span className="flex shrink-0 gap-2.5 text-xs text-ink-2">{children}</span>
      </button>
      <ButtonMenu
        label={`More for ${name}`}
        groups={[...groups, [close]]}
        trigger={<Button look="ghost" bare icon={Ellipsis} aria-label={`More for ${name}`} />}
      />
    </li>
  );
}
