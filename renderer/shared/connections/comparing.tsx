import { useEffect, useState, type ReactElement } from 'react';
import type { RequestInput } from '../../../electron/contract/requests.ts';
import { Button } from '../../ui/button.tsx';
import { LoadingPanel } from '../../ui/panels.tsx';
import { useLab } from '../app/lab-context.tsx';

interface ComparingProps extends RequestInput<'work.progress'> {
  readonly what: string;
}

/** Shows how far a comparison of a remote cluster has got. Leaving the view cancels it, as the button does. */
export function Comparing({ of, what }: ComparingProps): ReactElement {
  const { bridge } = useLab();
  const [progress, setProgress] = useState<string | null>(null);
  useEffect(() => {
    const timer = setInterval(() => {
      void bridge.request('work.progress', { of }).then((answer) => setProgress(answer.ok ? answer.value : null));
    }, 500);
    return () => {
      clearInterval(timer);
      void bridge.request('work.cancel', { of });
    };
  }, [bridge, of]);
  return (
    <div>
      <LoadingPanel what={what} note={progress === null ? '' : `${progress}.`} />
      <Button className="ml-[18px]" onClick={() => void bridge.request('work.cancel', { of })}>
        Cancel
      </Button>
    </div>
  );
}
