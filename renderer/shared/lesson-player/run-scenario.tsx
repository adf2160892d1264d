import { Play } from 'lucide-react';
import type { ReactElement } from 'react';
import { Button } from '../../ui/button.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { useCanBreak, useHost } from '../app/lab-context.tsx';
import { goTo, session } from '../app/session.ts';
import { useActions } from '../app/use-actions.tsx';

/** If there is only one scenario, starts it immediately. Otherwise the user chooses one. */
export function RunScenario(): ReactElement | null {
  const scenarios = useHost((host) => host.scenarios);
  const running = useHost((host) => host.scenario !== null || (host.stir?.phase ?? 'over') !== 'over');
  const actions = useActions();
  const canPlay = useCanBreak();
  if (scenarios.length === 0 || running || !canPlay) return null;
  const [first] = scenarios;
  if (scenarios.length === 1 && first !== undefined) {
    return (
      <Button look="primary" large icon={Play} onClick={async () => void (await actions.startScenario(first.name))}>
        Run scenario
      </Button>
    );
  }
  return (
    <ButtonMenu
      label="Scenarios"
      width={260}
      groups={[
        scenarios.map((each) => ({
          name: each.title,
          detail: `${each.steps} steps`,
          run: () => void actions.startScenario(each.name),
        })),
        [
          { name: 'Chaos test', detail: 'random faults', run: () => void actions.stir() },
          { name: 'All scenarios', run: openScenarios },
        ],
      ]}
      trigger={
        <Button look="primary" large icon={Play}>
          Run scenario
        </Button>
      }
    />
  );
}

function openScenarios(): void {
  session.setState({ isPresenting: false });
  goTo('scenarios');
}
