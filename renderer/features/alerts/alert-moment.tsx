/** One alert's moment: the members' record of its values, on the replayed line of its group. */
import { ChevronDown } from 'lucide-react';
import { useEffect, useState, type ReactElement } from 'react';
import type { HistoryEntry } from '../../../member/api/history.ts';
import { groupOf, type RuleView } from '../../../member/base/rules/rule-view.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { useHasOriginalApi, useIsLab } from '../../shared/app/lab-context.tsx';
import {
  lineOf,
  recordedChanges,
  recordedSpells,
  recoveryLine,
  type RecordedChange,
} from '../../shared/rule-view/chart-parts.ts';
import { TimeChart } from '../../shared/chart/time-chart.tsx';
import { ViewHeadline, SourceLine, troubleHeadline, TroubleRemedy } from '../../shared/rule-view/view-parts.tsx';
import { useRuleView, versionOf } from '../../shared/rule-view/use-view.ts';
import { Named } from '../../shared/tasks/rule-names.tsx';
import { hasHiddenScript } from '../../shared/tasks/task-facts.ts';
import { listed } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { wallNow } from '../../ui/clock.ts';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { chartStart } from './chart-start.ts';
import { useHistory } from './history/use-history.ts';
import { lacksChange, momentHeadline, testedValue } from './moment-headline.ts';
import { withOwnRecoveries } from './own-recoveries.ts';
import { useRuleVersions, type RaisedAlert, type Rule } from './use-rule-versions.ts';

interface AlertMomentProps {
  readonly alert: RaisedAlert;
  /** The change that is shown. */
  readonly change: RecordedChange;
  /** True for an alert that is firing. The chart then ends now. */
  readonly isOpen?: boolean;
  /** For originals, the entries that Chronograf's rules have written. */
  readonly entries?: readonly HistoryEntry[];
}

const ranges = [5, 30, 180] as const;
const minuteMs = 60_000;

/** If the members have different versions of the rule, it shows the first whose replay has the recorded change. */
export function AlertMoment(props: AlertMomentProps): ReactElement | null {
  const versions = useRuleVersions(props.alert);
  const [misfits, setMisfits] = useState<readonly string[]>([]);
  const version = versions.find(({ key }) => !misfits.includes(key)) ?? versions[0];

  const isOneOfSeveral = version !== undefined && versions.length > 1;
  const mayFit = isOneOfSeveral && !misfits.includes(version.key);
  return (
    <Moment
      key={version?.key}
      {...props}
      rule={version?.rule}
      holders={isOneOfSeveral ? version.members : null}
      onMisfit={mayFit ? () => setMisfits([...misfits, version.key]) : null}
    />
  );
}

interface MomentProps extends AlertMomentProps {
  readonly rule: Rule | undefined;
  /** The members that have this version. Null if there is no other. */
  readonly holders: readonly string[] | null;
  /** Called if this version's replay lacks the change. */
  readonly onMisfit: (() => void) | null;
}

function Moment(props: MomentProps): ReactElement | null {
  const { alert, change, isOpen = false, entries = [], rule, holders, onMisfit } = props;
  const [minutes, setMinutes] = useState<number>(30);
  const [openedAt] = useState(wallNow);
  const areOriginals = useHasOriginalApi();
  const isLab = useIsLab();
  const members = useAnswering();

  const { id, topic, tags } = alert;
  const toMs = isOpen ? openedAt : Math.min(Math.max(openedAt, change.atMs), change.atMs + minutes * minuteMs);
  const fromMs = isOpen ? toMs - 2 * minutes * minuteMs : change.atMs - minutes * minuteMs;
  const isHidden = rule !== undefined && hasHiddenScript(rule);
  // Before a recovery, the alert was still raised.
  const firedMs = isOpen ? openedAt : change.atMs - (change.level === 'OK' ? 2_000 : 0);
  const question =
    rule === undefined || isHidden ? null : { draft: versionOf(rule), saved: null, wanted: [{ id, tags }], firedMs };
  const range = isOpen
    ? { lengthMs: toMs - fromMs, everyMs: 30_000 }
    : { lengthMs: Math.max(1_000, toMs - fromMs), toMs };
  const { seen, trouble, allow } = useRuleView(question, { ...range, ...(tags && { only: tags }) });

  const query = { topic, id, since: new Date(Math.min(fromMs, change.atMs) - minuteMs).toISOString() };
  const until = isOpen ? {} : { until: new Date(change.atMs + 24 * 60 * minuteMs).toISOString() };
  const read = useHistory(areOriginals ? [] : members, { ...query, ...until }, 15_000, change.level).answer?.page
    .entries;
  const known = recordedChanges(withOwnRecoveries(read ?? entries, alert.task, isOpen), id, rule?.type === 'batch');
  const changes = known.length > 0 ? known : [change];
  const shown = isOpen ? (changes.findLast(({ level }) => level === change.level) ?? change) : change;

  const view = seen?.sight;
  const group = view && groupOf(view, alert);
  const isMisfit = view !== undefined && lacksChange(shown, view, group);
  useEffect(() => {
    if (isMisfit) onMisfit?.();
  }, [isMisfit, onMisfit]);
  if (rule === undefined && testedValue(shown) === undefined) return null;

  const chartTo = isOpen ? (view?.toMs ?? toMs) : toMs;
  const dots = changes.flatMap((one) => {
    const value = view === undefined ? testedValue(one) : chartedValue(one, view);
    const isDrawn = typeof value === 'number' && one.atMs >= fromMs && one.atMs <= chartTo;
    return isDrawn ? [{ atMs: one.atMs, value, level: one.level }] : [];
  });
  const isChanged = Date.parse(rule?.modified ?? '') > shown.atMs;
  const spells = recordedSpells(changes).filter(
    (spell) => spell.fromMs <= chartTo && (spell.toMs ?? Infinity) >= fromMs,
  );
  const recordedMs = [...dots.map(({ atMs }) => atMs), ...spells.map((spell) => spell.fromMs)];
  const curve = view?.kind === 'value' ? group?.curve : undefined;
  const source = `The ${dots.length > 0 ? 'dots and the bar are' : 'bar is'} the ${areOriginals ? 'servers’' : 'members’'} record.`;
  const problem = isHidden ? ({ kind: 'hidden' } as const) : trouble;

  return (
    <section aria-label="Its values" className="grid shrink-0 grid-cols-1 gap-2 border-b border-line-1 px-4 pt-3.5">
      <ViewHeadline of={momentHeadline(shown, changes, view, group)}>
        <ButtonMenu
          label="Range"
          width={150}
          groups={[
            ranges.map((one) => ({
              name: rangeName(one, isOpen),
              isChecked: one === minutes,
              run: () => setMinutes(one),
            })),
          ]}
          trigger={
            <Button aria-label={`Range: ${rangeName(minutes, isOpen)}`}>
              {rangeName(minutes, isOpen)}
              <Icon of={ChevronDown} size={13} />
            </Button>
          }
        />
      </ViewHeadline>
      <div>
        <p className="truncate pl-12 text-2xs text-ink-3">{view?.captions[view.chart]}</p>
        <TimeChart
          label={`The values of ${id}`}
          fromMs={chartStart({ fromMs, toMs: chartTo }, curve, recordedMs)}
          toMs={chartTo}
          endsNow={isOpen}
          height={isOpen ? 190 : 230}
          lines={group !== undefined && view?.kind === 'value' ? [{ ...lineOf(group, 'plain'), name: '' }] : []}
          thresholds={(view ? [...view.thresholds, ...recoveryLine(view)] : []).map((threshold) => ({
            ...threshold,
            look: isChanged ? 'today' : undefined,
          }))}
          lanes={[{ label: 'Raised', spells, isRecord: true }]}
          dots={dots}
        />
      </div>
      {problem !== null && (
        <>
          <p className="text-ink-2">{Object.values(troubleHeadline(problem)).join(' ')}</p>
          <TroubleRemedy trouble={problem} allow={allow} />
        </>
      )}
      {holders !== null && view !== undefined && (
        <p className="text-xs text-ink-2">
          <Named text={`The members have different versions of this rule. This is the one on ${listed(holders)}.`} />
        </p>
      )}
      <SourceLine read={seen?.read}>
        {group === undefined ? source : `${source} The line is replayed from ${isLab ? 'the lab’s data' : 'InfluxDB'}.`}
      </SourceLine>
    </section>
  );
}

function rangeName(minutes: number, isOpen: boolean): string {
  const words = (length: number): string => (length < 60 ? `${length} min` : `${length / 60} h`);
  return isOpen ? words(2 * minutes) : `± ${words(minutes)}`;
}

/** A field of a sum, for example, is not on the sum's line. */
function chartedValue({ tested }: RecordedChange, { kind, field }: RuleView): number | boolean | undefined {
  return kind === 'value' ? tested?.find(({ name }) => name === field)?.value : undefined;
}
