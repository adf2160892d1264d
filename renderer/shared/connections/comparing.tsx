import type { ReactElement } from 'react';
import { Button } from '../../ui/button.tsx';
import { LoadingPanel } from '../../ui/panels.tsx';
import { useLab } from '../app/lab-context.tsx';
import { useProgress } from './use-progress.ts';

interface ComparingProps {
  readonly of: 'align.compare' | 'rollout.compare';
  readonly what: string;
}

/** Shows how far a comparison of a remote cluster has got. Leaving the view cancels it, as the button does. */
export function Comparing({ of, what }: ComparingProps): ReactElement {
  const { bridge } = useLab();
  const progress = useProgress(bridge, of);
  return (
    <div>
      <LoadingPanel what={what} note={progress === null ? '' : `${progress}.`} />
      <Button className="ml-[18px]" onClick={() => void bridge.request('work.cancel', { of })}>
        Cancel
      </Button>
    </div>
  );
}
