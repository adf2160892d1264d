/** Saves a handler that gets another address, and asks what becomes of the alerts that are open at the old one. */
import type { RuleOutcome } from '../../../electron/contract/rule-change.ts';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { changeRule, type Dialogue } from '../../shared/change-rule/change-rule.ts';
import { chooseAboutAlerts, hasNoOpenAlerts } from '../../shared/change-rule/open-alerts.ts';
import { nothingChosen } from '../../shared/tasks/task-changes.ts';

/** The error is the member's, or null if the user has cancelled or has been told. */
export async function readdress(
  cluster: Parameters<typeof changeRule>[0],
  member: string,
  oldHandler: HandlerSpec,
  newHandler: HandlerSpec,
): Promise<Result<void, string | null>> {
  const { id } = oldHandler;
  let refusal: string | null = null;

  const ask: Dialogue['ask'] = async (plan) => {
    if (hasNoOpenAlerts(plan)) return nothingChosen;

    return chooseAboutAlerts(cluster, plan, {
      title: `Save ${id}?`,
      text: 'The handler gets another address. The old one still has open alerts, and would never get their OK.',
      action: 'Save',
      answers: { end: 'Tell both addresses', keep: 'Tell only the new address' },
      effects: {
        end: 'The new address gets the open alerts now. Both get each OK when the problem really ends.',
        keep: 'It gets the open alerts now, and their OKs. Choose this if the old address doesn’t work.',
      },
      usual: 'end',
    });
  };

  // The form shows a refusal, and has its own Retry.
  const askAboutRest = async ({ failures: [first] }: RuleOutcome): Promise<null> => {
    refusal = first === undefined || first.isOutdated === true ? null : first.message;
    return null;
  };

  const intent = { kind: 'readdress', id, members: [member], isShared: true, oldHandler, newHandler } as const;
  const { isEverywhere } = await changeRule(cluster, intent, { ask, askAboutRest });
  return isEverywhere ? ok(undefined) : err(refusal);
}
