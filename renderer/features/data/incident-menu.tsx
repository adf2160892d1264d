import { ChevronDown } from 'lucide-react';
import type { ReactElement } from 'react';
import { incidentRule, ruleIncidents } from '../../../electron/contract/shipped-rules.ts';
import { useIsLost } from '../../shared/app/lab-context.tsx';
import { useActions } from '../../shared/app/use-actions.tsx';
import { Button } from '../../ui/button.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import type { DataHost } from './host-data.ts';

/** Raises the incident of a shipped rule on one host. Choosing the running one ends it. */
export function IncidentMenu({ host: { host, incident } }: { readonly host: DataHost }): ReactElement {
  const [actions, isLost] = [useActions(), useIsLost()];
  const label = `Incidents for ${host}`;
  const items = incidentRule.options.map((rule) => ({
    name: ruleIncidents[rule].name,
    detail: rule,
    isChecked: rule === incident,
    isOff: isLost,
    command: `kapacitor-lab fault incident ${host} ${rule}`,
    run: () => void actions.incident(host, rule === incident ? null : rule),
  }));
  return (
    <ButtonMenu
      label={label}
      groups={[items]}
      width={340}
      isLong
      trigger={
        <Button look="ghost" bare icon={ChevronDown} aria-label={label} title="Other incidents, such as a full disk" />
      }
    />
  );
}
