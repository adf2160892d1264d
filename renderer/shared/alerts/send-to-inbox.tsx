import { Inbox } from 'lucide-react';
import type { ReactElement } from 'react';
import { kapacitorCommand } from '../../state/selectors/commands.ts';
import { Button } from '../../ui/button.tsx';
import { showNote } from '../../ui/toasts.tsx';
import { useMemberApi } from '../api/member-api.ts';
import { handlersPath } from '../api/topics.ts';
import { useAnswering } from '../api/use-live.ts';
import { useAddress, useCanBreak, useHost, useLacks } from '../app/lab-context.tsx';

/** In a lab, offers to give a topic without handlers one that sends to the inbox. */
export function SendToInbox({ topic }: { readonly topic: string }): ReactElement | null {
  const [api, [member], isLab, isUnknown] = [useMemberApi(), useAnswering(), useCanBreak(), useLacks('alerts')];
  const address = useAddress(member ?? null);
  const port = useHost(({ lab }) => lab.plan.inboxPort);
  const isHeard = useHost(({ topics }) => topics.some((one) => one.topic === topic && one.handlers > 0));
  if (!isLab || isUnknown || isHeard || topic === '' || member === undefined) return null;
  const add = async (): Promise<void> => {
    const added = await api.change(member, {
      method: 'POST',
      path: handlersPath(topic),
      json: { id: 'inbox', kind: 'post', options: { url: `http://127.0.0.1:${port}/t/${encodeURIComponent(topic)}` } },
      command: kapacitorCommand(address, 'define-topic-handler', 'inbox.yaml'),
    });
    if (added.ok) showNote({ title: `${topic} now sends to the inbox.`, icon: Inbox, durationMs: 4_000 });
    else showNote({ title: `Could not add a handler to ${topic}.`, original: added.error.message, tone: 'bad' });
  };
  return (
    <div className="flex shrink-0 items-center gap-2.5 border-b border-line-1 bg-suspect-soft py-1.5 pr-3.5 pl-5 text-xs">
      <p className="min-w-0 flex-1 truncate">Its alerts go to the topic {topic}, which notifies nobody yet.</p>
      <Button icon={Inbox} onClick={add}>
        Send them to the inbox
      </Button>
    </div>
  );
}
