/** What happens if the first owner crashes just as an alert is raised: one lane per owner, on a shared time scale. */
import { X } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import type { Measurement } from '../../../../electron/contract/configuration.ts';
import { duration } from '../../../state/selectors/words.ts';
import { Icon } from '../../../ui/icon.tsx';
import { classes } from '../../../ui/class-names.ts';
import { predict, turnAfterMs, type ClusterSettings } from './predictions.ts';

const shownOwners = 4;
/** The longest time that the axis can show. Anything later is drawn at the end and labelled with its actual time. */
const longestMs = 40_000;
const ordinals = ['First', 'Second', 'Third', 'Fourth'] as const;

export function CrashChart({
  settings,
  members,
  measured,
}: {
  readonly settings: ClusterSettings;
  readonly members: number;
  readonly measured: Measurement | null;
}): ReactElement {
  const { owners, suspectedAfterMs, deadAfterMs } = predict(settings, members);
  const later = Array.from({ length: Math.min(owners, shownOwners) - 1 }, (_, index) => {
    const rank = index + 1;
    return { rank, waitMs: turnAfterMs(rank, settings.delayMs, deadAfterMs) };
  });
  const latestMs = Math.min(longestMs, later.at(-1)?.waitMs ?? 0);
  const endMs = Math.max(10_000, deadAfterMs * 1.6, latestMs);
  const at = (ms: number): string => `${(Math.min(ms, endMs) / endMs) * 100}%`;
  const step = Math.ceil(endMs / 10_000) * 2;
  const seconds = Array.from({ length: 6 }, (_, index) => index * step).filter((second) => second * 1_000 <= endMs);
  return (
    <section aria-label="If the first owner crashes" className="min-h-[200px] flex-1 px-5 pt-3.5 pb-4">
      <h2 className="font-semibold">If the first owner crashes just as an alert arrives</h2>
      <div className="mt-3 ml-[110px] pr-[190px]">
        <div aria-hidden="true" className="num relative h-5 text-2xs text-ink-3">
          {seconds.map((second) => (
            <span
              key={second}
              className="absolute -translate-x-1/2 whitespace-nowrap"
              style={{ left: at(second * 1_000) }}
            >
              {second} s
            </span>
          ))}
        </div>
      </div>
      <div className="relative">
        <div aria-hidden="true" className="absolute inset-y-0 right-[190px] left-[110px]">
          {seconds.map((second) => (
            <span key={second} className="absolute inset-y-0 w-px bg-line-1" style={{ left: at(second * 1_000) }} />
          ))}
        </div>
        <Lane name="First owner">
          <Bar from="0%" to={at(suspectedAfterMs)} className="hatch">
            unnoticed
          </Bar>
          <Bar from={at(suspectedAfterMs)} to={at(deadAfterMs)} className="bg-suspect-fill text-on-fill">
            suspected
          </Bar>
          <Mark at={at(deadAfterMs)} sign={<Icon of={X} size={14} className="ml-4 text-dead" />}>
            declared dead after {duration(deadAfterMs)}
          </Mark>
        </Lane>
        {later.map(({ rank, waitMs }) => (
          <Lane key={rank} name={`${ordinals[rank]} owner`}>
            <Bar from="0%" to={at(waitMs)} className="hatch-grey shadow-line" />
            <Mark
              at={at(waitMs)}
              sign={
                <span
                  className={classes('size-2 rotate-45', rank === 1 ? 'bg-ink-1' : 'border border-ink-2 bg-canvas')}
                />
              }
            >
              {rank === 1 ? 'delivers after ' : `if ${rank} crash, within `}
              {duration(waitMs)}
            </Mark>
          </Lane>
        ))}
        {owners < 2 && (
          <Lane name="The alert">
            <Mark at="0%">waits for the topic’s only owner to return</Mark>
          </Lane>
        )}
        {measured !== null && (
          <Lane name="Measured">
            {measured.crashes.map(({ deadAfterMs: ms }, index) => (
              <span
                key={index}
                title={`dead after ${duration(ms)}`}
                className="absolute top-[15px] size-1.5 -translate-x-1/2 rounded-full bg-ink-2"
                style={{ left: at(ms) }}
              />
            ))}
            <Mark at={at(Math.max(...measured.crashes.map((crash) => crash.deadAfterMs)))}>dead</Mark>
          </Lane>
        )}
      </div>
    </section>
  );
}

function Lane({ name, children }: { readonly name: string; readonly children: ReactNode }): ReactElement {
  return (
    <div className="flex h-[38px] items-center border-b border-line-1 text-xs">
      <span className="w-[110px] shrink-0 text-ink-2">{name}</span>
      <span className="relative mr-[190px] h-full flex-1">{children}</span>
    </div>
  );
}

function Bar({
  from,
  to,
  className,
  children,
}: {
  readonly from: string;
  readonly to: string;
  readonly className: string;
  readonly children?: ReactNode;
}): ReactElement {
  return (
    <span
      className={classes(
        'absolute top-3 flex h-3.5 items-center justify-center overflow-hidden rounded-xs text-2xs font-semibold',
        className,
      )}
      style={{ left: from, width: `calc(${to} - ${from})` }}
    >
      {children}
    </span>
  );
}

/** Draws an icon (`sign`) at the given position, with a label to its right. */
function Mark({
  at,
  sign,
  children,
}: {
  readonly at: string;
  readonly sign?: ReactNode;
  readonly children: ReactNode;
}): ReactElement {
  return (
    <span className="num absolute top-[11px] pl-4 font-medium whitespace-nowrap" style={{ left: at }}>
      <span aria-hidden="true" className="absolute top-0 left-0 flex h-4 -translate-x-1/2 items-center">
        {sign}
      </span>
      {children}
    </span>
  );
}
