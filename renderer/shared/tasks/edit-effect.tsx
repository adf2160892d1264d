/** What a change would have done in the last hour, while the user is asked to confirm it. It never holds the save up. */
import { History } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import type { ScriptVersion } from '../../../electron/contract/jobs/backtest.ts';
import { getTask } from '../../../member/api/routes/tasks.ts';
import { counted } from '../../state/selectors/words.ts';
import { Icon } from '../../ui/icon.tsx';
import { useStable } from '../../ui/use-stable.ts';
import type { ListedTask } from '../api/tasks.ts';
import { useAnswering, useLive } from '../api/use-live.ts';
import { chartThresholds, lineOf, versionLanes } from '../rule-view/chart-parts.ts';
import { claimsOf } from '../rule-view/claims.ts';
import { effectHeadline } from '../rule-view/effect-words.ts';
import type { RuleRecord } from '../rule-view/record.ts';
import { TimeChart } from '../chart/time-chart.tsx';
import { linkLook, ViewHeadline, troubleHeadline, TroubleRemedy } from '../rule-view/view-parts.tsx';
import { failureHeadline, periodWords } from '../rule-view/view-words.ts';
import { useRecord } from '../rule-view/use-record.ts';
import { onlyOnce, useRuleView } from '../rule-view/use-view.ts';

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
  const { seen, trouble, allow } = useRuleView({ draft, saved }, { lengthMs: 3_600_000, everyMs: onlyOnce });
  const record = useSavedRecord(saved);

  if (trouble !== null)
    return (
      <div className="grid shrink-0 grid-cols-1 gap-2.5">
        <ViewHeadline of={troubleHeadline(trouble)} />
        <TroubleRemedy trouble={trouble} allow={allow} />
        {trouble.kind === 'failed' && ['script', 'unreplayable'].includes(trouble.cause) && children}
      </div>
    );
  if (seen === null) return <ViewHeadline of={{ title: 'Replaying the last hour', text: '' }} isBusy />;

  const { sight: view } = seen;
  const { groups, groupCount, eventCount, captions, chart, remarks } = view;
  const claims = claimsOf(view, record);
  const untold = new Set(claims.flatMap(({ key, cause }) => (cause === undefined ? [] : key)));
  const group = groups.find(({ key }) => !untold.has(key));
  const fired = {
    title: `It would have raised ${counted(eventCount, 'event')} ${periodWords(view, true)}.`,
    text: '',
  };
  const headline =
    failureHeadline(view, 'InfluxDB', true) ??
    (saved === null ? fired : effectHeadline(view, claims, true, isRedirected));

  return (
    <div className="grid shrink-0 grid-cols-1 gap-2">
      <ViewHeadline of={{ ...headline, text: [headline.text, ...remarks].join(' ') }} />
      {group !== undefined && (
        <div>
          <p className="truncate pl-12 text-2xs text-ink-3">{captions[chart]}</p>
          <TimeChart
            label={`${captions[chart]} of ${group.name}`}
            fromMs={view.fromMs}
            toMs={view.toMs}
            endsNow
            height={176}
            lines={view.kind === 'value' ? [lineOf(group, 'chosen')] : []}
            thresholds={chartThresholds(view)}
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
