/** The recoveries that a handler has failed to send. Such alerts are not firing, but their receiver believes that they are. */
import { CircleX, Send } from 'lucide-react';
import type { ReactElement } from 'react';
import { mergeRecoveries, recoveriesText } from '../../../../member/api/firing-account.ts';
import { sendRefusedAgain } from '../../../../member/api/routes/alerts.ts';
import type { ClusterFiring } from '../../../shared/alerts/use-firing.ts';
import { isCancelled, useMemberApi } from '../../../shared/api/member-api.ts';
import { useCanChange, useHost } from '../../../shared/app/lab-context.tsx';
import { TroubleLine } from '../../../shared/screen-parts/list-parts.tsx';
import { Named } from '../../../shared/tasks/rule-names.tsx';
import { kapacitorCommand } from '../../../state/selectors/commands.ts';
import { counted } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { showNote } from '../../../ui/toasts.tsx';
import { useAuthor } from '../silences/silence-draft.ts';

/** More would push the firing alerts off the screen. The others follow as these are repaired. */
const mostLines = 3;

export function RefusedRecoveries({ lists }: Pick<ClusterFiring, 'lists'>): ReactElement {
  const [api, author, canChange] = [useMemberApi(), useAuthor(), useCanChange()];
  const members = useHost((host) => host.members);
  const all = mergeRecoveries(lists);
  const send = async ({ member, topic, handler }: (typeof all)[number]): Promise<void> => {
    const address = members.find(({ name }) => name === member);
    const command = kapacitorCommand(address, 'send-again', '-refused', topic, handler);
    const answer = await api.change(member, { ...sendRefusedAgain({ topic, handler, author }), command });
    if (answer.ok) {
      const { queued = [], skipped = [] } = answer.value ?? {};
      const text = skipped[0] && `${counted(skipped.length, 'alert')} could not be queued: ${skipped[0].reason}.`;
      showNote({
        title: `Queued ${counted(queued.length, 'alert')} for ${handler}.`,
        ...(text && { text }),
        icon: Send,
      });
    } else if (!isCancelled(answer))
      showNote({
        title: `Could not send to ${handler} again.`,
        original: answer.error.message,
        icon: CircleX,
        tone: 'bad',
      });
  };
  return (
    <>
      {all.slice(0, mostLines).map((one) => (
        <TroubleLine key={`${one.handler} ${one.topic}`} isBad>
          <span className="line-clamp-2 min-w-0 flex-1 py-1" title={one.ids.join('\n')}>
            <b className="font-semibold">
              <Named text={recoveriesText(one)} />
            </b>{' '}
            {one.error}
          </span>
          {canChange && (
            <Button needs="silence" icon={Send} onClick={() => send(one)}>
              Send again what it refused
            </Button>
          )}
        </TroubleLine>
      ))}
    </>
  );
}
