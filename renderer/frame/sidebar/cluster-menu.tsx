/** The cluster's name at the top of the sidebar, which opens its menu. */
import { ChevronsUpDown, Copy, EqualNot, Save, Square } from 'lucide-react';
import type { ReactElement } from 'react';
import type { ConnectionSettings } from '../../../electron/contract/connections.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { useTabs, useTabsState } from '../../shared/app/cluster-tabs.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useHost, useIsPast, useMemberNames } from '../../shared/app/lab-context.tsx';
import { goTo, session, useSession } from '../../shared/app/session.ts';
import { useActions } from '../../shared/app/use-actions.tsx';
import { connectionMenu } from '../../shared/connections/connection-menu.ts';
import { redundancyInEffect } from '../../state/selectors/owner-settings.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { copyText } from '../../ui/clipboard.ts';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu, type MenuItem } from '../../ui/menu.tsx';
import { Spoken } from '../../ui/spoken.tsx';

export function ClusterMenu(): ReactElement {
  const settings = useHost(({ connection }) => connection?.settings);
  return settings === undefined ? <LabMenu /> : <ConnectionMenu settings={settings} />;
}

function ConnectionMenu({ settings }: { readonly settings: ConnectionSettings }): ReactElement {
  const answeringCount = useAnswering().length;
  const protectedCount = useHost(({ members }) => members.filter(({ isProtected }) => isProtected).length);
  const memberCount = useMemberNames().length;

  // After a change, the list has the new settings before the connection has restarted with them.
  const saved = useTabsState(({ list }) => list?.clusters.find(({ name }) => name === settings.name)?.connection);
  const wanted = saved ?? settings;
  const groups = connectionMenu(useTabs(), wanted);

  const isInEffect = wanted.isReadOnly === settings.isReadOnly && wanted.isProduction === settings.isProduction;
  const note = isInEffect
    ? `${answeringCount + protectedCount} of ${memberCount} responding`
    : 'Settings not in effect yet';

  return <MenuButton kind="Connection" name={settings.name} note={note} groups={groups} />;
}

function LabMenu(): ReactElement {
  const plan = useHost((host) => host.lab.plan);
  const redundancy = useHost(redundancyInEffect);
  const state = useHost(
    (host) => host.members.find((member) => member.clusterState !== null)?.clusterState ?? 'not started',
  );
  const actions = useActions();
  const isPast = useIsPast();

  const copy = { name: 'Copy folder path', icon: Copy, run: () => void copyText(plan.dir) };
  const compare = { name: 'Compare members', icon: EqualNot, run: () => goTo('differences') };

  const saveAndStop = [
    { name: 'Save lab profile', icon: Save, run: () => void actions.saveProfile() },
    { name: 'Stop lab', icon: Square, run: () => session.setState({ isStopAsked: true }) },
  ];

  const owners = redundancy === 1 ? 'one owner' : `${redundancy} owners`;
  const note = state === 'initialized' ? `${owners} for each topic` : state;
  const groups = isPast ? [[copy]] : [[compare, copy], saveAndStop];

  return <MenuButton kind="Lab" name={plan.name} note={note} groups={groups} />;
}

interface MenuButtonProps {
  readonly kind: 'Lab' | 'Connection';
  readonly name: string;
  readonly note: string;
  readonly groups: readonly (readonly MenuItem[])[];
}

function MenuButton({ kind, name, note, groups }: MenuButtonProps): ReactElement {
  const { isNarrow } = useFrame();
  const isOpen = useSession((state) => state.isClusterMenuOpen);
  const label = `${kind} ${name}`;

  const button = (
    <button
      type="button"
      className="-mt-1 mb-1.5 w-full rounded-sm px-2 pt-1 pb-1.5 hover:bg-hover aria-expanded:bg-press"
    >
      <Spoken layout="through" name={label}>
        <span className="flex items-center gap-2">
          <span className="overflow-hidden font-semibold text-ellipsis">{name}</span>
          <Icon of={ChevronsUpDown} size={14} className="ml-auto text-ink-3" />
        </span>
        <span className={classes('block overflow-hidden text-xs text-ellipsis', isOpen ? 'text-ink-2' : 'text-ink-3')}>
          {note}
        </span>
      </Spoken>
    </button>
  );

  return (
    <ButtonMenu
      label={label}
      width={196}
      groups={groups}
      isOpen={isOpen}
      onOpenChange={(isClusterMenuOpen) => session.setState({ isClusterMenuOpen })}
      trigger={isNarrow ? <Button look="ghost" bare icon={ChevronsUpDown} aria-label={label} title={label} /> : button}
    />
  );
}
