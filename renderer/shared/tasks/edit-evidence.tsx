/** Shows what an edited rule does, while the user is asked to confirm its save. It never holds the save up. */
import { Check, TriangleAlert } from 'lucide-react';
import { useEffect, useState, type ReactElement } from 'react';
import type { RolloutCheck } from '../../../electron/contract/connections.ts';
import { wallNow } from '../../ui/clock.ts';
import { Icon } from '../../ui/icon.tsx';
import type { TaskContent } from '../api/tasks.ts';
import { useLab } from '../app/lab-context.tsx';
import { addressWithLogin, useClusterInflux } from '../backtest/cluster-influx.ts';
import { useInfluxChoice } from '../backtest/influx-choice.tsx';
import { tryEdit } from './edit-trial.ts';

type Line = Pick<RolloutCheck, 'result' | 'text'>;

const untried = (cause: string): Line => ({ result: 'unknown', text: `It was not tried on recent data: ${cause}` });

export function EditEvidence({
  member,
  content,
}: {
  readonly member: string;
  readonly content: TaskContent;
}): ReactElement {
  const { bridge } = useLab();
  const choice = useInfluxChoice();
  const clusterInflux = useClusterInflux();
  const [tried, setTried] = useState<readonly Line[] | null>(null);

  const address = choice.influx || clusterInflux;
  const influx = URL.canParse(address) ? addressWithLogin(address, choice) : null;
  const isLoginRead = choice.keeper !== undefined;
  const { skipVerify } = choice;

  useEffect(() => {
    if (influx === null || !isLoginRead) return undefined;

    let isWanted = true;
    void tryEdit(bridge, member, content, { influx, skipVerify, toMs: Math.floor(wallNow()) }).then(
      (checks) => isWanted && setTried(checks.ok ? checks.value : [untried(checks.error.message)]),
    );
    return () => void (isWanted = false);
  }, [bridge, member, content, influx, skipVerify, isLoginRead]);

  const lines = influx === null ? [untried('no InfluxDB is known. Choose one under Backtest.')] : tried;
  return (
    <div
      role="status"
      aria-label="What it does"
      tabIndex={0}
      className="grid max-h-48 min-h-11 shrink-0 content-start gap-1.5 overflow-y-auto"
    >
      {lines === null && <p className="text-ink-3">Trying it on recent data</p>}
      {lines?.length === 0 && <p className="text-ink-3">No enabled task uses this template.</p>}
      {lines?.map((line) => (
        <EvidenceLine key={line.text} of={line} />
      ))}
    </div>
  );
}

export function EvidenceLine({ of: { result, text } }: { readonly of: Line }): ReactElement {
  const isGood = result === 'good';
  return (
    <p className="flex gap-2">
      <Icon
        of={isGood ? Check : TriangleAlert}
        className={isGood ? 'mt-0.5 shrink-0 text-alive' : 'mt-0.5 shrink-0 text-suspect'}
      />
      <span className="min-w-0 break-words">{text}</span>
    </p>
  );
}
