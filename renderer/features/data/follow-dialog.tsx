/** Asks for production's InfluxDB, and states the cost before the lab follows it. */
import { useState, type ReactElement } from 'react';
import { costText, readTag } from '../../../electron/contract/following.ts';
import type { FollowCost, FollowSource } from '../../../electron/contract/jobs/follow.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { useTabs } from '../../shared/app/cluster-tabs.ts';
import { useLab } from '../../shared/app/lab-context.tsx';
import type { InfluxChoice } from '../../shared/backtest/backtest-run.ts';
import { addressProblem, chooseInflux, InfluxFields, useInfluxChoice } from '../../shared/backtest/influx-choice.tsx';
import { hostCall } from '../../shared/query/question.ts';
import { useQuestion } from '../../shared/query/use-question.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { TextField } from '../../ui/fields.tsx';
import { UnfedTasks } from './unfed-tasks.tsx';

type Typed = Partial<InfluxChoice> & { readonly tag: string };

function sourceOf(
  address: string,
  { user, password, skipVerify }: InfluxChoice,
  tag: string,
): Result<FollowSource, string> {
  const problem = address === '' ? 'Enter the address of InfluxDB.' : addressProblem(address);
  if (problem !== null) return err(problem);
  const url = new URL(address);
  if (password !== '') [url.username, url.password] = [encodeURIComponent(user), encodeURIComponent(password)];
  const pair = tag.trim() === '' ? null : readTag(tag.trim());
  return pair?.ok === false
    ? pair
    : ok({ influx: url.href, skipVerify, tags: Object.fromEntries(pair === null ? [] : [pair.value]) });
}

/** The InfluxDB of the connection that this lab was copied from. If that is not known, the user types an address. */
function useUsualAddress(name: InfluxChoice['keeper']): string {
  const { window: link } = useTabs();
  const question = typeof name === 'string' ? hostCall('connections.influx', { name }, { afterChange: 'never' }) : null;
  return useQuestion(link, question).value ?? '';
}

export function FollowDialog({ onClose }: { readonly onClose: () => void }): ReactElement {
  const [{ bridge }, { window: link }, saved] = [useLab(), useTabs(), useInfluxChoice()];
  const [typed, setTyped] = useState<Typed>({ tag: '' });
  const [found, setFound] = useState<{ readonly of: Typed; readonly cost: Result<FollowCost, string> } | null>(null);
  const usual = useUsualAddress(saved.keeper);
  const { tag, ...choice } = { ...saved, ...typed };
  const [address, cost] = [(choice.influx ?? usual).trim(), found?.of === typed ? found.cost : null];
  const change = (part: Partial<Typed>): void => setTyped({ ...typed, ...part });
  const goOn = async (): Promise<void> => {
    const source = sourceOf(address, choice, tag);
    if (!source.ok) return setFound({ of: typed, cost: source });
    const answer = await bridge.request(cost?.ok === true ? 'data.follow' : 'data.followCost', source.value);
    if (!answer.ok) return setFound({ of: typed, cost: err(answer.error.message) });
    if (cost?.ok !== true) await chooseInflux(link, saved, { ...choice, influx: address });
    if (cost?.ok === true || answer.value === null) onClose();
    else setFound({ of: typed, cost: ok(answer.value) });
  };
  return (
    <Dialog
      label="Follow production’s data"
      isOpen
      onClose={onClose}
      width={520}
      foot={
        <>
          <Button className="ml-auto" onClick={onClose}>
            Cancel
          </Button>
          <Button look="primary" onClick={goOn}>
            {cost?.ok === true ? 'Follow for an hour' : 'Show the cost'}
          </Button>
        </>
      }
    >
      <div className="grid min-h-0 gap-3 overflow-y-auto px-[22px] pb-4">
        <p className="text-ink-2">
          The lab only reads, and keeps the points in memory. Its members never get the login.
        </p>
        <InfluxFields choice={choice} usual={usual} onChange={change} />
        <TextField
          label="Only series with this tag"
          isMono
          value={tag}
          placeholder="dc=east"
          hint="Optional. Measurements without this tag are read whole."
          onChange={(next) => change({ tag: next })}
        />
        <p role="status" aria-label="Cost" className={cost?.ok === false ? 'wrap-anywhere text-suspect' : 'font-[550]'}>
          {cost !== null && (cost.ok ? costText(cost.value) : cost.error)}
        </p>
        {cost?.ok === true && <UnfedTasks unfed={cost.value.unfed} />}
      </div>
    </Dialog>
  );
}
