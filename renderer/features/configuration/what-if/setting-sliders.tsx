import type { ReactElement } from 'react';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { counted } from '../../../state/selectors/words.ts';
import { classes } from '../../../ui/class-names.ts';
import { settingPaths, type ClusterSettings, type SettingName } from './predictions.ts';
import { settingText } from './setting-words.ts';

const hints: Readonly<Record<SettingName, string>> = {
  redundancy: 'How many members own a topic and can deliver its alerts.',
  delayMs: 'How long each owner waits for the previous owner to deliver an alert.',
  gossipIntervalMs: 'How often each member gossips its updates.',
  gossipMembers: 'How many members receive each round of gossip.',
  syncIntervalMs: 'How often two members sync their full state.',
};

const steps: Readonly<Record<Exclude<SettingName, 'redundancy'>, readonly number[]>> = {
  delayMs: [500, 1_000, 2_000, 3_000, 5_000, 8_000, 10_000, 15_000, 20_000, 30_000],
  gossipIntervalMs: [50, 100, 200, 300, 500, 1_000],
  gossipMembers: [1, 2, 3, 4, 5],
  syncIntervalMs: [1_000, 2_000, 5_000, 10_000, 20_000, 30_000, 60_000, 120_000],
};

/**
 * The values that a slider offers, including the current one. For redundancy, the last value is 0, which means all
 * members.
 */
function positions(name: SettingName, running: number, members: number): readonly number[] {
  if (name === 'redundancy') return [...Array.from({ length: members - 1 }, (_, index) => index + 1), 0];
  return [...new Set([...steps[name], running])].toSorted((a, b) => a - b);
}

interface SettingSlidersProps {
  readonly running: ClusterSettings;
  readonly settings: ClusterSettings;
  readonly members: number;
  readonly onChange: (name: SettingName, value: number) => void;
}

export function SettingSliders({ running, settings, members, onChange }: SettingSlidersProps): ReactElement {
  const { isNarrow, isSlim } = useFrame();
  return (
    <form
      aria-label="Settings"
      className={classes(
        'shrink-0 overflow-y-auto border-line-1 py-1.5',
        isSlim ? 'h-2/5 border-b' : isNarrow ? 'w-[296px] border-r' : 'w-[336px] border-r',
      )}
    >
      {(Object.keys(settingPaths) as SettingName[]).map((name) => {
        const places = positions(name, running[name], members);
        // A redundancy equal to the number of members has no slider position of its own. It is equivalent to the last
        // position, which means all members.
        const placeOf = (value: number): number => {
          const place = places.indexOf(value);
          return place < 0 ? places.length - 1 : place;
        };
        const label = settingPaths[name].replace(/^\w+\./, '');
        const isChanged = placeOf(settings[name]) !== placeOf(running[name]);
        return (
          <div key={name} className="border-b border-line-1 px-5 pt-3 pb-2.5 last:border-b-0">
            <div className="flex items-baseline justify-between">
              <span aria-hidden="true" className="mono font-medium">
                {label}
              </span>
              <output className="num font-semibold">{settingText(name, settings[name])}</output>
            </div>
            <div className="relative h-[26px]">
              <input
                type="range"
                aria-label={label}
                aria-valuetext={settingText(name, settings[name])}
                min={0}
                max={places.length - 1}
                value={placeOf(settings[name])}
                onChange={(event) => onChange(name, places[Number(event.target.value)] ?? running[name])}
                className="absolute inset-x-0 top-1 m-0 h-4 w-full accent-(--kl-solid)"
              />
              {/* Marks the running value. The thumb is 16 px wide, so its middle never reaches the ends. */}
              {isChanged && (
                <span
                  aria-hidden="true"
                  className="absolute top-[19px] h-1.5 w-px bg-ink-3"
                  style={{
                    left: `calc(8px + (100% - 16px) * ${placeOf(running[name]) / Math.max(1, places.length - 1)})`,
                  }}
                />
              )}
            </div>
            <p className="text-xs text-ink-2">
              {isChanged && `Now ${settingText(name, running[name])}. `}
              {hints[name]}
            </p>
          </div>
        );
      })}
      <p className="px-5 py-2 text-xs text-ink-3">For {counted(members, 'member')}.</p>
    </form>
  );
}
