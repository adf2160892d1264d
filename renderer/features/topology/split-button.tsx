/** The button that splits the cluster. */
import { Unlink } from 'lucide-react';
import type { ReactElement } from 'react';
import { ownersOf } from '../../../electron/contract/member-names.ts';
import { useCanBreak, useHost } from '../../shared/app/lab-context.tsx';
import { useSession } from '../../shared/app/session.ts';
import { cutFault, useActions } from '../../shared/app/use-actions.tsx';
import { splitsOf } from '../../state/selectors/splits.ts';
import { shownTopic } from '../../state/selectors/topics.ts';
import { Button } from '../../ui/button.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';

export function SplitButton({ isLarge = false }: { readonly isLarge?: boolean }): ReactElement | null {
  const wanted = useSession((state) => state.topic);
  const host = useHost((state) => state);
  const actions = useActions();
  const canBreak = useCanBreak();
  const splits = splitsOf(
    host.members.map(({ name }) => name),
    ownersOf(host, shownTopic(host, wanted)?.topic ?? ''),
  );
  if (!canBreak || splits.length === 0 || !host.lab.plan.isBundled) return null;
  return (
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
  );
}
