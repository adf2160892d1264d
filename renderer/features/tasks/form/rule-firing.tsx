import { ChevronDown, CircleX, Hourglass } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { PreviewOutcome } from '../../../../member/authoring/preview/outcome.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { askFor } from '../../../shared/rules/rule-words.ts';
import { missingIn, secondsOf, withAmount } from '../../../shared/rules/rule.ts';
import { trySentence, type TrySentence } from '../../../shared/try/try-words.ts';
import { clock, counted, hourMinute, listed } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { ButtonMenu } from '../../../ui/menu.tsx';
import { useNow } from '../../../ui/use-now.ts';
import { useStable } from '../../../ui/use-stable.ts';
import { useUnseenData } from '../try/unseen-data.ts';
import { MadeUpData } from './made-up-data.tsx';
import { measurementOf } from './measurements.ts';
import { RuleChart } from './rule-chart.tsx';
import { firedBetween, type FiredInRange, type RuleEvents } from './rule-events.ts';
import type { RuleDraft } from './use-rule-draft.ts';

const ranges = { '5 min': 300_000, '15 min': 900_000 } as const;
type RangeName = keyof typeof ranges;

interface RuleFiringProps {
  readonly draft: RuleDraft;
  readonly events: RuleEvents;
  /** Null until the script has run. */
  readonly outcome: PreviewOutcome | null;
  readonly step: number;
}

/** How often the rule would have fired in the last few minutes. */
export function RuleFiring({ draft, events, outcome, step }: RuleFiringProps): ReactElement {
  const [range, setRange] = useState<RangeName>('15 min');
  const to = useNow(1000);
  // Data that has only just begun would be a sliver of the whole range.
  const starts = [events.events, ...events.series.map(({ points }) => points)].flatMap(([first]) => first?.at ?? []);
  const from = Math.max(to - ranges[range], starts.length > 0 ? Math.min(to - 60_000, ...starts) : 0);
  const fired = firedBetween(events, from, to);
  const { rule } = draft;
  const dbrps = useStable([{ db: rule.db, rp: rule.rp }]);
  const unseen = useUnseenData(
    { script: rule.measurement === '' ? '' : draft.script, vars: null, dbrps },
    draft.writes,
  );
  const why = useReason(draft, outcome) ?? unseen;
  return (
    <section
      aria-label="When this rule would have fired"
      className="col-span-full rounded-md bg-raised pb-1 shadow-line"
    >
      <div className="flex min-h-[38px] items-center gap-2 pr-1.5 pl-3.5">
        {outcome?.kind === 'shown' && unseen === null ? (
          <p role="status" aria-label="Rule result" className="min-w-0 py-1.5">
            <FiredText of={firedSentence(outcome, fired)} />
          </p>
        ) : (
          missingIn(rule).length > 0 && <p className="text-ink-2">{askFor(rule)}</p>
        )}
        <ButtonMenu
          label="Range"
          width={150}
          groups={[
            (Object.keys(ranges) as RangeName[]).map((name) => ({
              name: `Last ${name}`,
              isChecked: name === range,
              run: () => setRange(name),
            })),
          ]}
          trigger={
            <Button look="ghost" className="ml-auto text-xs! font-normal!">
              Last {range} <Icon of={ChevronDown} size={13} />
            </Button>
          }
        />
      </div>
      {draft.writes !== null && unseen === null && <MadeUpData rule={rule} known={draft.known} />}
      {outcome?.kind === 'shown' && <WaitingWindow draft={draft} events={events} now={to} />}
      {why === null ? (
        <RuleChart
          rule={rule}
          fired={fired}
          from={from}
          to={to}
          step={step}
          onAmount={(level, value) => draft.setRule(withAmount(rule, level, value))}
        />
      ) : (
        <div className="grid h-[196px] place-items-center px-5 text-center text-xs text-ink-2">{why}</div>
      )}
    </section>
  );
}

/** Data that comes each minute is still regular. */
const longestUsualPauseMs = 70_000;

/** A window ends by the time of its data, so it never tests the last point before a pause. */
function WaitingWindow({
  draft,
  events,
  now,
}: Pick<RuleFiringProps, 'draft' | 'events'> & { readonly now: number }): ReactElement | null {
  const { rule } = draft;
  const data = measurementOf(rule, draft.known);
  if (rule.kind !== 'threshold' || rule.take === 'point' || data === undefined || data.points === 0) return null;

  const testedAt = Math.max(0, ...events.series.map(({ points }) => points.at(-1)?.at ?? 0));
  const isPaused = now - testedAt > 1_000 * secondsOf(rule.every) + longestUsualPauseMs;
  if (!data.isSparse && !isPaused) return null;

  return (
    <p role="note" className="flex items-center gap-2 px-3.5 pb-1.5 text-xs text-ink-2">
      <Icon of={Hourglass} size={14} className="shrink-0 text-suspect" />
      <span className="flex-1">
        The window is waiting for a later point. It tests its values only when a point arrives after its end.
      </span>
      <Button onClick={() => draft.setRule({ ...rule, take: 'point' })}>Test each point</Button>
    </p>
  );
}

const tones = { fine: '', warning: 'text-suspect', error: 'text-dead' };

export function FiredText({ of: { tone, strong, rest } }: { readonly of: TrySentence }): ReactElement {
  return (
    <span className={tones[tone]}>
      <b className="font-semibold">{strong}</b>
      {rest}
    </span>
  );
}

/** Says what went wrong or, if nothing did, how often the rule would have fired. */
export function firedSentence(outcome: PreviewOutcome, { starts, spans }: Omit<FiredInRange, 'series'>): TrySentence {
  const whole = trySentence(outcome);
  if (whole.tone !== 'fine' || (outcome.kind === 'shown' && outcome.cutAlerts > 0)) return whole;
  const last = starts.at(-1);
  if (last === undefined)
    return {
      tone: 'fine',
      strong: spans.length > 0 ? 'It would have fired earlier.' : 'It would not have fired.',
      rest: '',
    };
  const names = [...new Set(starts.map(({ name }) => name))].toSorted();
  const about = names.length > 3 ? counted(names.length, 'alert ID') : listed(names);
  const [times, when] = starts.length === 1 ? ['once', ' at'] : [`${starts.length} times`, ', last at'];
  return {
    tone: 'fine',
    strong: `It would have fired ${times},`,
    rest: ` for ${about}${when} ${hourMinute(last.at)}.`,
  };
}

/** The reason why no chart can be shown. Null if there is a chart. */
function useReason({ writes, dataError, known }: RuleDraft, outcome: PreviewOutcome | null): ReactElement | null {
  const lastPointAt = useHost((host) => host.data.lastPointAt);
  if (writes === null)
    return dataError === null ? (
      <span>Reading the last 15 minutes</span>
    ) : (
      <span role="alert">The data could not be read: {dataError.message}</span>
    );
  if (known.length === 0)
    return (
      <span>
        {lastPointAt === null ? 'No data has arrived yet.' : `No data has arrived since ${clock(lastPointAt)}.`} You can
        still save the rule.
      </span>
    );
  if (outcome?.kind !== 'refused') return null;
  return (
    <span role="alert" className="flex items-start gap-2 text-start">
      <Icon of={CircleX} size={15} className="text-dead" />
      <span className="mono break-words">{outcome.message}</span>
    </span>
  );
}
