/** The buttons on the map that raise an alert and split the cluster. */
import { BellOff, BellRing, Unlink } from 'lucide-react';
import type { ReactElement } from 'react';
import { ownersOf } from '../../../electron/contract/member-names.ts';
import { useCanBreak, useHost } from '../../shared/app/lab-context.tsx';
import { useSession } from '../../shared/app/session.ts';
import { cutFault, useActions } from '../../shared/app/use-actions.tsx';
import { splitsOf } from '../../state/selectors/splits.ts';
import { shownTopic } from '../../state/selectors/topics.ts';
import { Button } from '../../ui/button.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';

/** The host that the lessons and the manual use too. */
const usualHost = 'web-03';

export function WhatIfs({ isLarge = false }: { readonly isLarge?: boolean }): ReactElement | null {
  const wanted = useSession((state) => state.topic);
  const host = useHost((state) => state);
  const actions = useActions();
  if (!useCanBreak()) return null;
  const { hosts } = host.data;
  const raised = hosts.filter(({ incident }) => incident !== null);
  const splits = splitsOf(
    host.members.map(({ name }) => name),
    ownersOf(host, shownTopic(host, wanted)?.topic ?? ''),
  );
  const toggle = async (): Promise<void> => {
    if (raised.length === 0) await actions.incident(usualHost, 'hot');
    else await Promise.all(raised.map((one) => actions.incident(one.host, null)));
  };
  return (
    <div
      role="group"
      aria-label="Try something"
      className={isLarge ? 'flex gap-2' : 'absolute top-3 left-5 flex gap-2'}
    >
      {hosts.length > 0 && (
        <Button large={isLarge} icon={raised.length === 0 ? BellRing : BellOff} onClick={toggle}>
          {raised.length === 0 ? 'Raise an alert' : raised.length === 1 ? 'End the alert' : 'End the alerts'}
        </Button>
      )}
      {splits.length > 0 && host.lab.plan.isBundled && (
        <ButtonMenu
          label="Split the cluster"
          width={290}
          groups={[
            splits.map(({ name, detail, pairs }) => ({
              name,
              detail,
              isFault: true,
              run: () => void actions.faultLinks(pairs, cutFault),
            })),
          ]}
          trigger={
            <Button large={isLarge} icon={Unlink}>
              Split
            </Button>
          }
        />
      )}
    </div>
  );
}
