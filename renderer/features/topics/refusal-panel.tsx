import { Play } from 'lucide-react';
import type { ReactElement } from 'react';
import type { HostState } from '../../../electron/contract/state.ts';
import { useHost, useIsLab } from '../../shared/app/lab-context.tsx';
import { useActions } from '../../shared/app/use-actions.tsx';
import { memberFacts } from '../../state/selectors/members.ts';
import { age } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { ErrorPanel } from '../../ui/panels.tsx';
import { useNow } from '../../ui/use-now.ts';
import type { Refusal } from './use-editing.ts';
import { memberIn } from './use-topic-data.ts';

/** Says why a handler was not changed. If an owner is down, the user can start it from here. */
export function RefusalPanel({
  refusal,
  topic,
  onRetry,
}: {
  readonly refusal: Refusal;
  readonly topic: string;
  readonly onRetry: () => Promise<void>;
}): ReactElement {
  const host = useHost((state) => state);
  const actions = useActions();
  const now = useNow(1000);
  const member = refusal.isOurs ? null : memberIn(host, refusal.message);
  const isFrozen = member?.process === 'frozen';
  const isLab = useIsLab();
  const isDown = isLab && member !== null && member.process !== 'running' && member.process !== 'starting';
  return (
    <ErrorPanel
      className="mx-5 mt-3.5 rounded-md bg-dead-soft [&_.text-ink-3]:text-ink-2"
      title={`The handler could not be ${refusal.did}.`}
      original={refusal.message}
      next={member === null ? 'Your changes have been kept.' : nextStep(host, member, topic, now)}
      actions={
        <>
          {isDown && (
            <Button icon={Play} onClick={() => actions.process(isFrozen ? 'thaw' : 'start', member.name)}>
              {isFrozen ? 'Thaw' : 'Start'} {member.name}
            </Button>
          )}
          {!refusal.isOurs && (
            <Button look="ghost" onClick={onRetry}>
              Try again
            </Button>
          )}
        </>
      }
    />
  );
}

function nextStep(host: HostState, member: HostState['members'][number], topic: string, now: number): string {
  const { name, process, processSince } = member;
  const { status } = memberFacts(host, member);
  const stays = 'Your changes have been kept.';
  if (process === 'running' && status === 'alive')
    return `${name}, an owner of ${topic}, is back up. Try again. ${stays}`;
  if (process === 'running' || process === 'starting')
    return `${name} owns ${topic}, but the others don't see it as alive yet. ${stays}`;
  const since = age(now - processSince);
  const verb = process === 'frozen' ? 'Thaw' : 'Start';
  return `${name} owns ${topic} and has been ${process === 'frozen' ? 'frozen' : 'down'} for ${since}. ${verb} it, then try again. ${stays}`;
}
