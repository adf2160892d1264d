import type { ReactElement } from 'react';
import type { MemberConfigFile } from '../../../electron/contract/configuration.ts';
import { duration } from '../../state/selectors/words.ts';
import { predict, settingPaths, settingsFrom } from './what-if/predictions.ts';

interface OwnerDownProps {
  readonly values: MemberConfigFile['values'];
  /** The values of `delay-per-member` to compare, as written in TOML. */
  readonly delays: readonly string[];
  readonly members: number;
}

/**
 * Draws one bar for each value in `delays`. The bar shows how late an alert is delivered if its first owner has
 * crashed.
 */
export function OwnerDown({ values, delays, members }: OwnerDownProps): ReactElement {
  const bars = [...new Set(delays)].flatMap((delay) => {
    const settings = settingsFrom((path) => (path === settingPaths.delayMs ? delay : values[path]?.text));
    const { secondDeliversAfterMs: ms } = predict(settings, members);
    return ms === null ? [] : [{ delay, ms, isCutShort: ms < settings.delayMs }];
  });
  if (bars.length === 0) return <p className="mb-2 text-xs">Each topic has only one owner, so nobody takes over.</p>;
  const longest = Math.max(...bars.map(({ ms }) => ms));
  return (
    <div className="mb-2.5 text-xs">
      <ul
        aria-label="Time until the second owner delivers"
        className="grid grid-cols-[auto_1fr_auto] gap-x-2.5 gap-y-1.5"
      >
        {bars.map(({ delay, ms }) => (
          <li key={delay} className="col-span-full grid grid-cols-subgrid items-center">
            <span className="mono text-ink-2">{delay}</span>
            <span className="hatch-grey h-3 rounded-xs shadow-line-ctl" style={{ width: `${(ms / longest) * 100}%` }} />
            <b className="num text-right font-[550]">{duration(ms)}</b>
          </li>
        ))}
      </ul>
      <p className="mt-1.5 text-ink-3">
        Predicted time until the second owner delivers, for each delay. Assumes all members use the same delay.
        {bars.some(({ isCutShort }) => isCutShort) && ' The wait ends early when the first owner is declared dead.'}
      </p>
    </div>
  );
}
