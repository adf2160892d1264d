/** The one click that gets alerts raised or delivered again. */
import type { ReactElement } from 'react';
import type { LabTask } from '../../../electron/contract/state.ts';
import { isFromChronograf } from '../../../member/base/rules/rule-name.ts';
import type { Remedy } from '../../state/selectors/story-parts.ts';
import { Button } from '../../ui/button.tsx';
import { showNote } from '../../ui/toasts.tsx';
import { useCanChange, useIsPast } from '../app/lab-context.tsx';
import { connectTo, openNewHandler, openTask, session } from '../app/session.ts';
import { useActions } from '../app/use-actions.tsx';
import { openNewRule } from '../rules/new-task.ts';
import { useRuleNames } from '../tasks/rule-names.tsx';
import { nothingChosen, useRuleChanges } from '../tasks/task-changes.ts';
import { useTaskSharing } from '../tasks/task-sharing.ts';

interface Offer {
  readonly label: string;
  readonly run: () => void | Promise<void>;
}

function useOffer(remedy: Remedy | null | undefined): Offer | null {
  const actions = useActions();
  const changes = useRuleChanges();
  const canChange = useCanChange();
  const isPast = useIsPast();
  const named = useRuleNames(remedy?.cause === 'task' && isFromChronograf(remedy.task.id));
  const sharing = useTaskSharing(remedy?.cause === 'task' && canChange && !isPast);
  const enable = async ({ id, disabledOn }: LabTask): Promise<void> => {
    const members = sharing.writersOf({ id }, disabledOn);
    const plan = await changes.plan({ kind: 'enable', id, members, isShared: sharing.isSavedOnce({ id }) });
    const run = plan.ok ? await changes.confirm(plan.value, nothingChosen) : () => Promise.resolve(plan);
    const outcome = await run?.();
    if (outcome === undefined) return;

    for (const { member, message } of outcome.ok ? outcome.value.failures : [outcome.error]) {
      const where = member ? ` on ${member}` : '';
      showNote({ title: `Could not enable ${named(id)}${where}.`, original: message, tone: 'bad' });
    }
    if (outcome.ok && outcome.value.left.length > 0) await changes.dismiss(id);
  };
  const leading = (label: string, open: () => void): Offer => ({
    label,
    run: () => {
      session.setState({ isPresenting: false });
      open();
    },
  });
  if (remedy?.cause === 'login') {
    const { login } = remedy.settings;
    return leading(login === 'none' ? 'Enter a login' : `Enter the ${login}`, () => connectTo(remedy.settings));
  }
  if (remedy === null || remedy === undefined || !canChange || isPast) return null;
  switch (remedy.cause) {
    case 'paused':
      return { label: 'Resume the data', run: () => actions.pauseData(false) };
    case 'influxdb':
    case 'no-data':
      return { label: 'Heal all', run: actions.healAll };
    case 'no-task':
      return leading('New rule', openNewRule);
    case 'no-handler':
      return leading('Add a handler', () => openNewHandler(remedy.topic));
    case 'task':
      return remedy.task.error === ''
        ? { label: `Enable ${named(remedy.task.id)}`, run: () => enable(remedy.task) }
        : leading(`Open ${named(remedy.task.id)}`, () => openTask(remedy.task.id));
  }
}

export function RemedyButton({
  of: remedy,
  isLarge = false,
  className,
}: {
  readonly of: Remedy | null | undefined;
  readonly isLarge?: boolean;
  readonly className?: string;
}): ReactElement | null {
  const offer = useOffer(remedy);
  if (offer === null) return null;
  return (
    <Button look="primary" large={isLarge} className={className} onClick={offer.run}>
      {offer.label}
    </Button>
  );
}
