import type { ReactElement } from 'react';
import { declareIntended } from '../../../member/api/routes/cluster.ts';
import { postCommand } from '../../state/selectors/commands.ts';
import { Button } from '../../ui/button.tsx';
import { showNote } from '../../ui/toasts.tsx';
import { isCancelled, useMemberApi } from '../api/member-api.ts';
import { useCanChange, useHost } from '../app/lab-context.tsx';

/** Tells every member that these tasks are meant to lack the data or the receivers that they lack now. */
export function IntendedButton({ tasks }: { readonly tasks: readonly string[] }): ReactElement | null {
  const [api, members] = [useMemberApi(), useHost((host) => host.members)];
  const tell = async (member: (typeof members)[number]): Promise<void> => {
    const request = declareIntended({ tasks: [...tasks] });
    const told = await api.change(member.name, { ...request, command: postCommand(member, request) });
    if (!told.ok && !isCancelled(told))
      showNote({ title: `Could not tell ${member.name}.`, original: told.error.message, tone: 'bad' });
  };
  if (!useCanChange()) return null;
  return (
    <Button
      needs="change"
      title="This stops counting as a problem. No alert is held back."
      onClick={async () => void (await Promise.all(members.map(tell)))}
    >
      That is intended
    </Button>
  );
}
