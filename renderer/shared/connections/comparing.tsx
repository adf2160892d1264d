import { useEffect, useState, type ReactElement } from 'react';
import type { RequestInput } from '../../../electron/contract/requests.ts';
import { Button } from '../../ui/button.tsx';
import { useLab } from '../app/lab-context.tsx';
import { LoadingColumns } from '../screen/loading-columns.tsx';

interface ComparingProps extends RequestInput<'connection.progress'> {
  readonly what: string;
  /** The classes that set the width of the list on the left. */
  readonly list: string;
}

/** Shows how far a comparison of a remote cluster has got. Leaving the view cancels it, as the button does. */
export function Comparing({ of, what, list }: ComparingProps): ReactElement {
  const { bridge } = useLab();
  const [progress, setProgress] = useState<string | null>(null);
  useEffect(() => {
    const timer = setInterval(() => {
      void bridge.request('connection.progress', { of }).then((answer) => setProgress(answer.ok ? answer.value : null));
    }, 500);
    return () => {
      clearInterval(timer);
      void bridge.request('connection.cancel', { of });
    };
  }, [bridge, of]);
  return (
    <LoadingColumns what={what} list={list} note={progress === null ? '' : `${progress}.`}>
      <Button className="ml-[18px]" onClick={() => void bridge.request('connection.cancel', { of })}>
        Cancel
      </Button>
    </LoadingColumns>
  );
}
