/** Lets a trainer answer "and with a longer delay?" without leaving the presentation. */
import { ChevronDown } from 'lucide-react';
import { useTransition, type ReactElement } from 'react';
import type { RequestInput } from '../../../electron/contract/requests.ts';
import { useCanBreak, useHost } from '../../shared/app/lab-context.tsx';
import { useActions } from '../../shared/app/use-actions.tsx';
import { goDuration } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { redundancyInEffect, settingsNote } from '../../state/selectors/owner-settings.ts';

/** The last is Kapacitor's default. */
const delaysMs = [1_000, 2_000, 5_000, 10_000];

export function OwnerSettings({ isOff = false }: { readonly isOff?: boolean }): ReactElement | null {
  const plan = useHost((host) => host.lab.plan);
  const inEffect = { ...plan, redundancy: useHost(redundancyInEffect) };
  const { setOwners } = useActions();
  const [isRestarting, restart] = useTransition();
  if (!useCanBreak()) return null;
  const menu = (
    label: string,
    key: keyof RequestInput<'config.owners'>,
    values: readonly number[],
    textOf: (value: number) => string,
  ) => (
    <ButtonMenu
      label={label}
      width={200}
      head={<div className="text-xs text-ink-3">The members restart in turn.</div>}
      groups={[
        values.map((value) => ({
          name: textOf(value),
          isChecked: value === inEffect[key],
          isOff: isOff || isRestarting,
          run: () => restart(() => setOwners({ [key]: value })),
        })),
      ]}
      trigger={
        <Button look="ghost">
          {label} <b className="num text-ink-1">{textOf(inEffect[key])}</b>
          <Icon of={ChevronDown} size={14} />
        </Button>
      }
    />
  );
  return (
    <span className="ml-auto flex shrink-0 text-sm">
      {menu(
        'redundancy',
        'redundancy',
        plan.members.map((_, index) => index + 1),
        String,
      )}
      {menu('delay-per-member', 'delayPerMemberMs', delaysMs, goDuration)}
    </span>
  );
}

export function OwnerSettingsNote(): ReactElement | null {
  const note = useHost((host) => (host.connection === null && host.exercise === undefined ? settingsNote(host) : ''));
  if (note === '') return null;
  return (
    <p role="note" className="text-right text-lg text-suspect">
      {note}
    </p>
  );
}
