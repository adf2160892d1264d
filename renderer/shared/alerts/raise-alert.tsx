import { Flame } from 'lucide-react';
import type { ReactElement } from 'react';
import { stoppageOf } from '../../../electron/contract/stoppage.ts';
import { stoppageStory } from '../../state/selectors/alert-story.ts';
import { Button } from '../../ui/button.tsx';
import { useCanBreak, useHost } from '../app/lab-context.tsx';
import { useActions } from '../app/use-actions.tsx';
import { Sentence } from '../text/sentence.tsx';
import { RemedyButton } from './remedy.tsx';

/** For a lab's empty lists. It uses the host that the manual and the lessons use. */
export function RaiseAlert(): ReactElement | null {
  const [actions, canBreak] = [useActions(), useCanBreak()];
  const host = useHost(({ data: { hosts } }) => (hosts.find((each) => each.host === 'web-03') ?? hosts[0])?.host);
  const stoppage = stoppageOf(useHost((state) => state));
  if (host === undefined || !canBreak) return null;
  // These screens have no headline, which would say why the button does nothing.
  if (stoppage !== null)
    return (
      <div className="grid justify-items-center gap-2">
        <p>
          <Sentence parts={stoppageStory(stoppage).parts} />
        </p>
        <RemedyButton of={stoppage} />
      </div>
    );
  return (
    <Button icon={Flame} onClick={() => actions.incident(host, 'hot')}>
      Raise an alert for {host}
    </Button>
  );
}
