/** The remedy for a lab's topic that has no handlers. */
import { Inbox } from 'lucide-react';
import type { ReactElement } from 'react';
import { createHandler } from '../../../../member/api/routes/topics.ts';
import { kapacitorCommand } from '../../../state/selectors/commands.ts';
import { Button } from '../../../ui/button.tsx';
import { showNote } from '../../../ui/toasts.tsx';
import { useMemberApi } from '../../../shared/api/member-api.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useAddress, useCanBreak, useHost } from '../../../shared/app/lab-context.tsx';

/** In a lab, offers to give a topic without handlers one that sends to the inbox. */
export function SendToInbox({ topic }: { readonly topic: string }): ReactElement | null {
  const api = useMemberApi();
  const [member] = useAnswering();
  const isLiveLab = useCanBreak();
  const address = useAddress(member ?? null);
  const port = useHost(({ lab }) => lab.plan.inboxPort);
  if (!isLiveLab || member === undefined) return null;

  const add = async (): Promise<void> => {
    const url = `http://127.0.0.1:${port}/t/${encodeURIComponent(topic)}`;
    const added = await api.change(member, {
      ...createHandler(topic, { id: 'inbox', kind: 'post', options: { url }, match: '' }),
      command: kapacitorCommand(address, 'define-topic-handler', 'inbox.yaml'),
    });
    const text = 'It gets each change of level from now on.';
    if (added.ok) showNote({ title: `${topic} now sends to the inbox.`, text, icon: Inbox });
    else showNote({ title: `Could not add a handler to ${topic}.`, original: added.error.message, tone: 'bad' });
  };

  return (
    <Button icon={Inbox} onClick={add}>
      Route to the inbox
    </Button>
  );
}
