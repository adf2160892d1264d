import { FileDown } from 'lucide-react';
import type { ReactElement } from 'react';
import type { ScenarioRun } from '../../../electron/contract/state.ts';
import { Button } from '../../ui/button.tsx';
import { useActions } from '../app/use-actions.tsx';

/** A handout has the steps as they were played, so the button appears when the last one is done. */
export function HandoutButton({
  run,
  isLarge = false,
}: {
  readonly run: ScenarioRun;
  readonly isLarge?: boolean;
}): ReactElement | null {
  const actions = useActions();
  if (!run.finished) return null;

  return (
    <Button
      large={isLarge}
      icon={FileDown}
      className={isLarge ? '' : 'mt-2'}
      onClick={() => actions.saveHandout(run.name)}
    >
      Save handout
    </Button>
  );
}
