import { Flame } from 'lucide-react';
import type { ReactElement } from 'react';
import { Button } from '../../ui/button.tsx';
import { useCanBreak, useHost } from '../app/lab-context.tsx';
import { useActions } from '../app/use-actions.tsx';

/** For a lab's empty lists. It uses the host that the manual and the lessons use. */
export function RaiseAlert(): ReactElement | null {
  const [actions, canBreak] = [useActions(), useCanBreak()];
  const host = useHost(({ data: { hosts } }) => (hosts.find((each) => each.host === 'web-03') ?? hosts[0])?.host);
  if (host === undefined || !canBreak) return null;
  return (
    <Button icon={Flame} onClick={() => actions.incident(host, 'hot')}>
      Raise an alert for {host}
    </Button>
  );
}
