/** The menu and the button that ask *What if it fails?* about a member of a connection. */
import { ShieldQuestionMark } from 'lucide-react';
import type { ComponentProps, ReactElement } from 'react';
import { shellWord } from '../../../../electron/contract/shell-word.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { select } from '../../../shared/app/session.ts';
import { Button } from '../../../ui/button.tsx';
import { PointMenu } from '../../../ui/menu.tsx';

const label = 'What if it fails?';
const showOutlook = (name: string): void => select({ kind: 'member', name, isSupposedDown: true });

type Place = Pick<ComponentProps<typeof PointMenu>, 'at' | 'returnFocus' | 'onClose'>;

/** A connection has this where a lab has its faults. */
export function OutlookMenu({ name, ...place }: { readonly name: string } & Place): ReactElement {
  const cluster = useHost(({ lab }) => lab.plan.name);
  const command = `kapacitor-lab ok-to-stop ${shellWord(name)} ${shellWord(cluster)}`;
  const item = { name: label, icon: ShieldQuestionMark, key: 'W', command, run: () => showOutlook(name) };
  return <PointMenu label={name} width={244} groups={[[item]]} {...place} />;
}

export function OutlookButton({ name }: { readonly name: string }): ReactElement {
  return (
    <Button icon={ShieldQuestionMark} onClick={() => showOutlook(name)}>
      {label}
    </Button>
  );
}
