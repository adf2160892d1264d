/** Says what is left of the changes that the app was making when it quit, and offers to finish them. */
import { useEffect } from 'react';
import type { LabBridge } from '../../../../electron/contract/bridge.ts';
import type { UnfinishedChange } from '../../../../electron/contract/rule-change.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useCanChange, useLab } from '../../../shared/app/lab-context.tsx';
import { useSession } from '../../../shared/app/session.ts';
import { failureSentence, useRuleChanges } from '../../../shared/tasks/task-changes.ts';
import { showNote } from '../../../ui/toasts.tsx';
import { changeRule, type Dialogue } from '../../../shared/change-rule/change-rule.ts';
import { deletionDialogue } from './delete-rule.ts';
import { askToFinish } from '../../../shared/change-rule/questions.tsx';
import { renameDialogue } from './rename-rule.ts';
import type { RuleCluster } from './rule-cluster.ts';
import { disablingDialogue } from './use-task-actions.ts';

type Cluster = Pick<RuleCluster, 'name' | 'changes'>;

/** Each tab asks once. */
const asked = new WeakSet<LabBridge>();

export function UnfinishedChanges(): null {
  const { bridge } = useLab();
  const name = useSession((state) => state.cluster);
  const changes = useRuleChanges();
  const canChange = useCanChange();
  const isReady = useAnswering().length > 0 && canChange;

  useEffect(() => {
    if (!isReady || asked.has(bridge)) return;

    asked.add(bridge);
    void offerUnfinished({ name, changes }, bridge);
  }, [bridge, changes, isReady, name]);

  return null;
}

async function offerUnfinished(cluster: Cluster, bridge: LabBridge): Promise<void> {
  const unfinished = await bridge.request('rule.unfinished', null);
  if (!unfinished.ok)
    return showNote({ title: 'Could not check for unfinished changes of rules.', original: unfinished.error.message });

  for (const { id, title, left, retry } of unfinished.value) {
    const offer = await describeFinish(cluster, retry);
    const finishes = await askToFinish(cluster.name, { title: `${title} was interrupted`, left, ...offer });
    if (!finishes || retry === null) {
      await cluster.changes.dismiss(id);
      continue;
    }

    // The change stays on record until it is over, because the user may cancel or quit at its next question.
    const { isEverywhere, remark } = await changeRule(cluster, retry, dialogueFor(cluster, retry));
    if (isEverywhere) showNote({ title: `The change of ${id} is on all its members.`, text: remark });
  }
}

/** Plans the rest of the change, to list all that *Finish* would send. `retry` is null if the app can't repeat it. */
async function describeFinish({ changes }: Cluster, retry: UnfinishedChange['retry']) {
  const byHand = 'Open the rule to check it, and repeat the change if needed.';
  if (retry === null) return { canFinish: false, commands: [], advice: byHand };

  const plan = await changes.plan(retry);
  if (!plan.ok && plan.error.isOutdated === true)
    return { canFinish: false, commands: [], advice: `${failureSentence(plan.error)} ${byHand}` };

  const [unread] = plan.ok ? plan.value.unread : [plan.error];
  const commands = plan.ok ? [...new Set(plan.value.commands.map(({ line }) => line))] : [];
  if (unread !== undefined)
    return {
      canFinish: true,
      commands,
      advice: `Finish may have to send more, because a read has failed. ${failureSentence(unread)}`,
    };

  return {
    canFinish: true,
    commands,
    advice: commands.length === 0 ? 'Nothing is left to send.' : 'Finish sends these commands:',
  };
}

function dialogueFor(cluster: Cluster, intent: NonNullable<UnfinishedChange['retry']>): Dialogue {
  if (intent.kind === 'delete') return deletionDialogue(cluster, intent);
  if (intent.kind === 'rename') return renameDialogue(cluster, intent);
  return intent.kind === 'disable' ? disablingDialogue(cluster, intent.id) : {};
}
