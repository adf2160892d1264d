import { Repeat } from 'lucide-react';
import { useMemo, useState, type ReactElement } from 'react';
import type { Firing } from '../../../../member/api/firing-account.ts';
import { compileMatch, type Match } from '../../../../member/alerts/matchers/matching.ts';
import { windowAt, type Window } from '../../../../member/alerts/model/schedule.ts';
import { tagTermsOf } from '../../../../member/alerts/matchers/tag-terms.ts';
import type { SilenceView } from '../../../../member/api/silences.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { Cell, HeadCell, RowGrid } from '../../../shared/screen-parts/row-grid.tsx';
import { Named } from '../../../shared/tasks/rule-names.tsx';
import { capital, figure, weekStart } from '../../../state/selectors/words.ts';
import { Chip } from '../../../ui/chip.tsx';
import { classes } from '../../../ui/class-names.ts';
import { Icon } from '../../../ui/icon.tsx';
import { useNow } from '../../../ui/use-now.ts';
import { openSilence } from './silence-draft.ts';
import { makerOf, scheduleOf, statusText, timesText } from './silence-words.ts';

type Row =
  | { readonly key: string; readonly silence: SilenceView }
  | { readonly key: string; readonly status: SilenceView['status']; readonly count: number };

const weekMs = 7 * 86_400_000;

export function matching(alerts: readonly Firing[], match: Match): readonly Firing[] {
  const matches = compileMatch(match);
  return alerts.filter(({ topic, id, task = '', tags = {} }) => matches({ topic, id, task, tags }));
}

interface SilenceListProps {
  readonly silences: readonly SilenceView[];
  readonly alerts: readonly Firing[];
  readonly canChange: boolean;
}

export function SilenceList({ silences, alerts, canChange }: SilenceListProps): ReactElement {
  const { isSlim } = useFrame();
  const [chosen, setChosen] = useState<string | null>(null);
  const rows = useMemo(
    () =>
      (['active', 'upcoming', 'ended'] as const).flatMap((status): readonly Row[] => {
        const own = silences.filter((silence) => silence.status === status);
        return own.length === 0
          ? []
          : [{ key: status, status, count: own.length }, ...own.map((silence) => ({ key: silence.id, silence }))];
      }),
    [silences],
  );
  const open = (row: Row | undefined): void => void (row !== undefined && 'silence' in row && openSilence(row.silence));
  return (
    <RowGrid
      label="Silences"
      columns={`minmax(0,3fr) minmax(0,2fr) ${isSlim ? '' : '196px'} 72px`}
      head={
        <>
          <HeadCell>Reason and matchers</HeadCell>
          <HeadCell>When</HeadCell>
          {!isSlim && (
            <HeadCell className="grid grid-cols-7 text-center">
              {['Mo', 'Tu', 'We', 'Th', 'Fr', 'Sa', 'Su'].map((day) => (
                <span key={day}>{day}</span>
              ))}
            </HeadCell>
          )}
          <HeadCell className="text-right">Alerts</HeadCell>
        </>
      }
      rows={rows}
      rowPx={32}
      chosen={chosen}
      onChoose={({ key }) => setChosen(key)}
      onKey={({ key }, row) => {
        if (key === 'Enter') open(row);
        if (key === 'n' && canChange) openSilence({});
        return key === 'Enter' || key === 'n';
      }}
      propsOf={(row) =>
        'silence' in row ? { onClick: () => (setChosen(row.key), open(row)) } : { className: 'bg-sunken' }
      }
    >
      {(row) =>
        'silence' in row ? (
          <SilenceCells silence={row.silence} alerts={alerts} />
        ) : (
          <Cell className="col-span-full flex gap-2 text-xs text-ink-2">
            <b className="font-semibold text-ink-1">{capital(row.status)}</b> {figure(row.count)}
            {row.status === 'ended' && <span className="ml-auto">last 30 days</span>}
          </Cell>
        )
      }
    </RowGrid>
  );
}

export function MatchChips({ match }: { readonly match: Match }): ReactElement {
  const { topic, id, task } = match;
  // An alert must match every chip, so a tag's alternatives share one.
  const terms = grouped(tagTermsOf(match), ([name, operator]) => (operator === '=' ? name : `${name} is not`));
  const tags = Array.from(terms, ([name, own]) => [name, own.map(([, , value]) => value).join(' or ')]);
  const fields = [
    ['topic', topic],
    ['ID', id],
    ['task', task],
  ].filter(([, value]) => value !== '');
  return (
    <span className="flex flex-wrap gap-1">
      {[...fields, ...tags].map(([name, value], at) => (
        <Chip key={at} tone="line" className="mono max-w-full">
          {name}{' '}
          <b title={value} className="truncate font-normal text-ink-1">
            <Named text={value ?? ''} />
          </b>
        </Chip>
      ))}
    </span>
  );
}

function SilenceCells({
  silence,
  alerts,
}: {
  readonly silence: SilenceView;
  readonly alerts: readonly Firing[];
}): ReactElement {
  const { isSlim } = useFrame();
  const now = useNow(1000);
  const { reason, match, status, weekly } = silence;
  const count = useMemo(() => matching(alerts, match).length, [alerts, match]);
  return (
    <>
      <Cell title={reason} className="py-1.5 leading-[22px]">
        <span className="block truncate">
          <span className={status === 'ended' ? 'text-ink-2' : 'font-[550]'}>{reason}</span>{' '}
          <span className="text-xs text-ink-2">by {makerOf(silence)}</span>
        </span>
        <MatchChips match={match} />
      </Cell>
      <Cell title={timesText(silence, now)} className="text-xs leading-[22px] text-ink-2">
        <span className={classes('block', status !== 'ended' && 'text-ink-1')}>{statusText(silence, now)}</span>
        {weekly !== null && <Icon of={Repeat} size={12} className="mr-1 inline" />}
        {timesText(silence, now)}
      </Cell>
      {!isSlim && <Week silence={silence} now={now} />}
      <Cell className="num text-right text-xs leading-[22px] text-ink-2">
        <b className="block text-sm font-[550] text-ink-1">{figure(count)}</b>{' '}
        {status === 'active' ? 'silenced' : 'match now'}
      </Cell>
    </>
  );
}

/** The silence's windows in the current week. */
function Week({ silence, now }: { readonly silence: SilenceView; readonly now: number }): ReactElement {
  const from = weekStart(now);
  const windows = useMemo(() => {
    const [schedule, found] = [scheduleOf(silence), new Array<Window>()];
    for (
      let next = windowAt(schedule, from);
      next !== null && next.startMs < from + weekMs;
      next = windowAt(schedule, next.endMs)
    )
      found.push(next);
    return found;
  }, [silence, from]);
  const share = (at: number): number => Math.min(100, Math.max(0, ((at - from) / weekMs) * 100));
  return (
    <Cell className="relative self-stretch border-r border-line-1 bg-[linear-gradient(to_right,var(--kl-line-1)_1px,transparent_1px)] bg-size-[28px]">
      {windows.map(({ startMs, endMs }) => (
        <span
          key={startMs}
          style={{ left: `${share(startMs)}%`, width: `${share(endMs) - share(startMs)}%` }}
          className={classes(
            'absolute top-1/2 h-3 min-w-1.5 -translate-y-1/2 rounded-xs',
            endMs <= now ? 'bg-line-3' : startMs <= now ? 'bg-ink-2' : 'border border-dashed border-ink-3',
          )}
        />
      ))}
      <span style={{ left: `${share(now)}%` }} className="absolute inset-y-0 w-px bg-focus" />
    </Cell>
  );
}
