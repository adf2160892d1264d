/** Above a task that was made from a shipped rule: raises that rule's incident in the lab, and ends it. */
import { Flame, Wind } from 'lucide-react';
import type { ReactElement } from 'react';
import { isMadeFrom, incidentRule, ruleIncidents, shortTimesText } from '../../../electron/contract/shipped-rules.ts';
import { useCanBreak, useHost, useIsLost } from '../../shared/app/lab-context.tsx';
import { useActions } from '../../shared/app/use-actions.tsx';
import { shippedScript } from '../../shared/rules/shipped-scripts.ts';
import { Button } from '../../ui/button.tsx';

export function RuleIncident({ id, script }: { readonly id: string; readonly script: string }): ReactElement | null {
  const [actions, canBreak, isLost] = [useActions(), useCanBreak(), useIsLost()];
  const hosts = useHost(({ data }) => data.hosts);
  const rule = incidentRule.options.find((one) => isMadeFrom(one, shippedScript(one), { id, script }));
  const calm = hosts.filter(({ incident }) => incident === null);
  const hit = hosts.find(({ incident }) => incident === rule);
  const host = (hit ?? calm.find((one) => one.host === 'web-03') ?? calm[0] ?? hosts[0])?.host;
  if (rule === undefined || host === undefined || !canBreak) return null;
  return (
    <div
      role="group"
      aria-label="Incident"
      className="flex shrink-0 items-center gap-2.5 border-b border-line-1 py-1.5 pr-3.5 pl-5"
    >
      <p className="min-w-0 flex-1 text-xs text-ink-2">
        {hit === undefined
          ? 'See it page within half a minute. The lab shortens its times while the incident lasts.'
          : `${host} ${ruleIncidents[rule].does}. Meanwhile the lab shortens ${shortTimesText(rule)}.`}
      </p>
      <Button
        icon={hit === undefined ? Flame : Wind}
        isOff={isLost}
        onClick={() => actions.incident(host, hit === undefined ? rule : null)}
      >
        {hit === undefined ? `Raise an incident on ${host}` : 'End the incident'}
      </Button>
    </div>
  );
}
