/** Lets a trainer answer "and with a longer delay?" without leaving the presentation. */
import { ChevronDown } from 'lucide-react';
import { useTransition, type ReactElement } from 'react';
import { useCanBreak, useHost } from '../../shared/app/lab-context.tsx';
import { useActions } from '../../shared/app/use-actions.tsx';
import { redundancyInEffect, settingsNote } from '../../state/selectors/owner-settings.ts';
import { goDuration } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';

/** The last is Kapacitor's default. */
const delaysMs = [1_000, 2_000, 5_000, 10_000];

/** The menus for `redundancy` and `delay-per-member`. */
export function OwnerSettings({ isOff = false }: { readonly isOff?: boolean }): ReactElement | null {
  const plan = useHost((host) => host.lab.plan);
  const redundancy = useHost(redundancyInEffect);
  const canChange = useCanBreak();
  const { setOwners } = useActions();
  const [isRestarting, restart] = useTransition();
  if (!canChange) return null;

  const redundancies = plan.members.map((_, index) => index + 1);

  return (
    <span className="ml-auto flex shrink-0 text-sm">
      <SettingMenu
        label="redundancy"
        current={redundancy}
        values={redundancies}
        format={String}
        isOff={isOff || isRestarting}
        onChoose={(value) => restart(() => setOwners({ redundancy: value }))}
      />
      <SettingMenu
        label="delay-per-member"
        current={plan.delayPerMemberMs}
        values={delaysMs}
        format={goDuration}
        isOff={isOff || isRestarting}
        onChoose={(value) => restart(() => setOwners({ delayPerMemberMs: value }))}
      />
    </span>
  );
}

interface SettingMenuProps {
  readonly label: string;
  readonly current: number;
  readonly values: readonly number[];
  readonly format: (value: number) => string;
  readonly isOff: boolean;
  readonly onChoose: (value: number) => void;
}

function SettingMenu({ label, current, values, format, isOff, onChoose }: SettingMenuProps): ReactElement {
  const items = values.map((value) => ({
    name: format(value),
    isChecked: value === current,
    isOff,
    run: () => onChoose(value),
  }));

  return (
    <ButtonMenu
      label={label}
      width={200}
      head={<div className="text-xs text-ink-3">The members restart in turn.</div>}
      groups={[items]}
      trigger={
        <Button look="ghost">
          {label} <b className="num text-ink-1">{format(current)}</b>
          <Icon of={ChevronDown} size={14} />
        </Button>
      }
    />
  );
}

/** Says why a lab's chosen value is not in effect. In an exercise, the student must find that out. */
export function OwnerSettingsNote(): ReactElement | null {
  const note = useHost((host) => (host.connection === null && host.exercise === undefined ? settingsNote(host) : ''));
  if (note === '') return null;

  return (
    <p role="note" className="text-right text-lg text-suspect">
      {note}
    </p>
  );
}
