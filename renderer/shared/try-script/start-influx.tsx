import { Database } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { Button } from '../../ui/button.tsx';
import { useLab } from '../app/lab-context.tsx';
import { hostCall } from '../query/question.ts';
import { useQuestion } from '../query/use-question.ts';

interface StartInfluxProps {
  /** Says what needs InfluxDB. */
  readonly why: string;
  /** Another way out. With it, the offer is a bar above a script. */
  readonly alternative?: ReactElement;
}

const looks = {
  panel: 'm-auto grid max-w-[460px] justify-items-center gap-2 px-5 py-2 text-center text-xs text-balance text-ink-2',
  bar: 'flex shrink-0 items-center gap-2 border-b border-line-1 bg-suspect-soft py-1.5 pr-3.5 pl-5 text-xs',
};

/** Offers to give the lab an InfluxDB, or says how to install one. */
export function StartInflux({ why, alternative }: StartInfluxProps): ReactElement {
  const { bridge } = useLab();
  const hint = useQuestion(bridge, hostCall('data.influxHint', null));
  const [failure, setFailure] = useState<string | null>(null);
  const [isStarting, setStarting] = useState(false);
  /** Null if `influxd` is installed, and undefined until that is known. */
  const problem = failure ?? hint.error?.message ?? (hint.readAt === null ? undefined : hint.value);
  const start = async (): Promise<void> => {
    setStarting(true);
    const answer = await bridge.request('data.addInflux', null);
    setStarting(false);
    if (!answer.ok) setFailure(answer.error.message);
  };
  return (
    <div className={alternative === undefined ? looks.panel : looks.bar}>
      <p className="min-w-0 flex-1">
        {why}{' '}
        {typeof problem === 'string'
          ? `It can’t be started: ${problem}.`
          : 'Starting it restarts the members, one by one.'}
      </p>
      {problem === null && (
        <Button icon={Database} isOff={isStarting} onClick={start}>
          {isStarting ? 'Starting InfluxDB' : 'Start InfluxDB'}
        </Button>
      )}
      {alternative}
    </div>
  );
}
