import type { ReactElement, ReactNode } from 'react';
import { shortId } from '../../state/selectors/names.ts';
import { listed, measured } from '../../state/selectors/words.ts';
import { SwitchButton } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { TextField } from '../../ui/fields.tsx';
import type { Probed } from './connect-wizard.tsx';
import type { Draft } from './draft.ts';
import { Ladder, reportMs } from '../../shared/connections/ladder.tsx';

interface SafetyProps {
  readonly draft: Draft;
  readonly onDraft: (draft: Draft) => void;
  readonly probed: Probed;
}

const hues = [1, 2, 3, 4, 5, 6] as const;

export function SafetyStep({ draft, onDraft, probed }: SafetyProps): ReactElement {
  const { settings } = draft;
  const set = (part: Partial<Draft['settings']>): void => onDraft({ ...draft, settings: { ...settings, ...part } });
  const versions = [...new Set(probed.state.reach.flatMap(({ report }) => report?.version ?? []))];
  const facts = [
    ...(versions.length === 0 ? [] : [`Kapacitor ${listed(versions)}`]),
    ...(probed.clusterId === null ? [] : [`cluster ${shortId(probed.clusterId)}`]),
  ];
  return (
    <>
      <p className="mb-3 flex items-baseline justify-between gap-3 text-xs">
        <span className="mono min-w-0 truncate">{settings.urls.join(' ')}</span>
        <span className="text-ink-2">{facts.join(', ')}</span>
      </p>
      <h3 className="mb-1.5 text-xs text-ink-2">Members found</h3>
      <ul aria-label="Members found" className="rounded-md shadow-line">
        {probed.state.reach.map(({ member, report }) => (
          <li
            key={member}
            className="flex min-h-10 flex-wrap items-center gap-x-3 px-3.5 py-2 not-first:border-t not-first:border-line-2"
          >
            <span className="w-32 overflow-hidden font-[550] text-ellipsis">{member}</span>
            <Ladder report={report} />
            {report !== null && <span className="num ml-auto text-xs text-ink-3">{measured(reportMs(report))}</span>}
            {report !== null && report.cause !== null && <p className="w-full text-xs text-ink-2">{report.cause}</p>}
          </li>
        ))}
      </ul>
      <div className="mt-4 grid grid-cols-2 gap-6">
        <TextField label="Name" value={settings.name} onChange={(name) => set({ name })} />
        <div>
          <span className="text-xs text-ink-2">Tab colour</span>
          <div role="radiogroup" aria-label="Tab colour" className="flex h-7 items-center gap-2">
            {hues.map((hue) => (
              <button
                key={hue}
                type="button"
                role="radio"
                aria-checked={settings.hue === hue}
                aria-label={`Colour ${hue}`}
                onClick={() => set({ hue })}
                className={classes(
                  'size-5 rounded-[6px]',
                  settings.hue === hue && 'outline-2 outline-offset-2 outline-focus',
                )}
                style={{ background: `var(--kl-hue-${hue})` }}
              />
            ))}
          </div>
        </div>
      </div>
      <div className="mt-3.5 grid grid-cols-2 gap-3">
        <SettingSwitch label="Read-only" on={settings.isReadOnly} onChange={(isReadOnly) => set({ isReadOnly })}>
          Nothing in this app can change the cluster until you switch this off.
        </SettingSwitch>
        <SettingSwitch label="Production" on={settings.isProduction} onChange={(isProduction) => set({ isProduction })}>
          You must type the name of the cluster before each change.
        </SettingSwitch>
      </div>
    </>
  );
}

export function SettingSwitch({
  label,
  on,
  onChange,
  children,
}: {
  readonly label: string;
  readonly on: boolean;
  readonly onChange: (on: boolean) => void;
  readonly children: ReactNode;
}): ReactElement {
  return (
    <div className="rounded-md px-3.5 py-2.5 shadow-line">
      <div className="flex items-center">
        <b className="font-semibold">{label}</b>
        <span className="ml-auto">
          <SwitchButton label={label} on={on} onChange={onChange} />
        </span>
      </div>
      <p className="text-xs text-ink-2">{children}</p>
    </div>
  );
}
