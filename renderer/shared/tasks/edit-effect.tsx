/** What a change would have done in the last hour, while the user is asked to confirm it. It never holds the save up. */
import { History } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import type { ScriptVersion } from '../../../member/api/backtest.ts';
import { getTask } from '../../../member/api/routes/tasks.ts';
import { counted } from '../../state/selectors/words.ts';
import { Icon } from '../../ui/icon.tsx';
import { useStable } from '../../ui/use-stable.ts';
import type { ListedTask } from '../api/tasks.ts';
import { useAnswering, useLive } from '../api/use-live.ts';
import { chartThresholds, lineOf, versionLanes } from '../sight/chart-parts.ts';
import { claimsOf } from '../sight/claims.ts';
import { effectHeadline } from '../sight/effect-words.ts';
import type { RuleRecord } from '../sight/record.ts';
import { SightChart } from '../sight/sight-chart.tsx';
import { linkLook, SightHeadline, troubleHeadline, TroubleRemedy } from '../sight/sight-parts.tsx';
import { failureHeadline, periodWords } from '../sight/sight-words.ts';
import { useRecord } from '../sight/use-record.ts';
import { onlyOnce, useSight } from '../sight/use-sight.ts';

interface EditEffectProps {
  readonly draft: ScriptVersion;
  /** Null for a new rule. */
  readonly saved: ScriptVersion | null;
  /** True if its receivers change too. */
  readonly isRedirected: boolean;
  readonly onBacktest?: (() => void) | undefined;
  /** More evidence from InfluxDB. It is held back while the replay must not send a query. */
  readonly children?: ReactNode;
}

export function EditEffect({ draft, saved, isRedirected, onBacktest, children }: EditEffectProps): ReactElement {
  const { seen, trouble, allow } = useSight({ draft, saved }, { lengthMs: 3_600_000, everyMs: onlyOnce });
  const record = useSavedRecord(saved);

  if (trouble !== null)
    return (
      <div className="grid shrink-0 grid-cols-1 gap-2.5">
        <SightHeadline of={troubleHeadline(trouble)} />
        <TroubleRemedy trouble={trouble} allow={allow} />
        {trouble.kind === 'failed' && ['script', 'unreplayable'].includes(trouble.cause) && children}
      </div>
    );
  if (seen === null) return <SightHeadline of={{ title: 'Replaying the last hour', text: '' }} isBusy />;

  const { sight } = seen;
  const { groups, groupCount, eventCount, captions, chart, remarks } = sight;
  const claims = claimsOf(sight, record);
  const untold = new Set(claims.flatMap(({ key, cause }) => (cause === undefined ? [] : key)));
  const group = groups.find(({ key }) => !untold.has(key));
  const fired = {
    title: `It would have raised ${counted(eventCount, 'event')} ${periodWords(sight, true)}.`,
    text: '',
  };
  const headline =
    failureHeadline(sight, 'InfluxDB', true) ??
    (saved === null ? fired : effectHeadline(sight, claims, true, isRedirected));

  return (
    <div className="grid shrink-0 grid-cols-1 gap-2">
      <SightHeadline of={{ ...headline, text: [headline.text, ...remarks].join(' ') }} />
      {group !== undefined && (
        <div>
          <p className="truncate pl-12 text-2xs text-ink-3">{captions[chart]}</p>
          <SightChart
            label={`${captions[chart]} of ${group.name}`}
            fromMs={sight.fromMs}
            toMs={sight.toMs}
            endsNow
            height={176}
            lines={sight.kind === 'value' ? [lineOf(group, 'chosen')] : []}
            thresholds={chartThresholds(sight)}
            lanes={saved === null ? [{ label: 'Draft', spells: group.spells }] : versionLanes(group)}
          />
        </div>
      )}
      <p className="flex items-center gap-2">
        <Icon of={History} className="shrink-0 text-ink-2" />
        <span className="flex-1">
          Replayed from InfluxDB, for {groupCount > 1 ? 'all ' : ''}
          {counted(groupCount, 'group')}.
        </span>
        {onBacktest !== undefined && (
          <button type="button" className={linkLook} onClick={onBacktest}>
            Backtest 7 days
          </button>
        )}
      </p>
      {children}
    </div>
  );
}

function useSavedRecord(saved: ScriptVersion | null): RuleRecord | null {
  const [member = null] = useAnswering();
  const request = getTask(saved?.task ?? '', ['status', 'modified', 'last-enabled']);
  const { value: state } = useLive(saved === null ? null : member, request, { everyMs: 30_000 });

  // The cast is safe because these vars came from the members.
  const task = useStable(
    saved && { ...state, id: saved.task, script: saved.script, vars: saved.vars as ListedTask['vars'] },
  );
  return useRecord(task ?? undefined, state?.status === 'disabled');
}
