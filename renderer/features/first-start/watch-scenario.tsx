import { Clapperboard } from 'lucide-react';
import type { ReactElement } from 'react';
import { useHost, useLab, type LabHandle } from '../../shared/app/lab-context.tsx';
import { goTo } from '../../shared/app/session.ts';
import { actionsOf } from '../../shared/app/use-actions.tsx';
import { Button } from '../../ui/button.tsx';

/** Starts the lab, and plays the first scenario as soon as the lab runs. */
export function WatchScenario(): ReactElement | null {
  const lab = useLab();
  const first = useHost((host) =>
    /^(planned|stopped)$/.test(host.lab.status) && !host.exercise ? host.scenarios[0] : undefined,
  );
  if (first === undefined) return null;
  return (
    <Button
      look="ghost"
      icon={Clapperboard}
      title={`Starts the lab and plays "${first.title}"`}
      onClick={() => watch(lab, first.name)}
    >
      Watch a scenario first
    </Button>
  );
}

/**
 * Starts the lab, waits until it is running, then plays the scenario. The waiting happens outside React, because the
 * first-start screen unmounts once the lab is running. If the start fails or is cancelled, nothing is played.
 */
async function watch(lab: LabHandle, scenario: string): Promise<void> {
  const actions = actionsOf(lab);
  goTo('topology');
  const stop = lab.feed.store.subscribe(({ host }, before) => {
    const status = host?.lab.status;
    if (status === before.host?.lab.status || status === 'starting') return;
    stop();
    if (status === 'running') void actions.startScenario(scenario);
  });
  if (!(await actions.startLab())) stop();
}
