import { CircleX } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { PreviewOutcome } from '../../../member/pipeline/preview/outcome.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useHost } from '../../shared/app/lab-context.tsx';
import { amountOf, withAmount } from '../../shared/rules/rule.ts';
import { OutcomeLine } from '../../shared/try/outcome-line.tsx';
import { trySentence, type TrySentence } from '../../shared/try/try-words.ts';
import { useUnseenData } from '../../shared/try/unseen-data.ts';
import { clock, counted, listed } from '../../state/selectors/words.ts';
import { Icon } from '../../ui/icon.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { useNow } from '../../ui/use-now.ts';
import { useStable } from '../../ui/use-stable.ts';
import { MadeUpData } from './made-up-data.tsx';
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
  const { isNarrow } = useFrame();
  const [range, setRange] = useState<RangeName>('15 min');
  const to = useNow(1000);
  // Data that has only just begun would be a sliver of the whole range.
  const starts = [events.events, ...events.series.map(({ points }) => points)].flatMap(([first]) => first?.at ?? []);
  const from = Math.max(to - ranges[range], starts.length > 0 ? Math.min(to - 60_000, ...starts) : 0);
  const fired = firedBetween(events, from, to);
  const { rule, isForm } = draft;
  const dbrps = useStable([{ db: rule.db, rp: rule.rp }]);
  const unseen = useUnseenData(
    { script: rule.measurement === '' ? '' : draft.script, vars: null, dbrps },
    draft.writes,
  );
  const why = useReason(draft, outcome) ?? unseen;
  const hasLine = amountOf(rule, 'warn') !== null || amountOf(rule, 'crit') !== null;
  return (
    <section aria-label="When this rule would have fired" className="shrink-0 border-t border-line-2 pb-1.5">
      <div className="flex h-10 items-center gap-2 pr-3.5 pl-5">
        <h2 className="font-[550] whitespace-nowrap">When this rule would have fired</h2>
        {outcome?.kind === 'shown' && unseen === null && (
          <span className="max-w-[45%] shrink-0">
            <OutcomeLine label="Rule result" of={firedSentence(outcome, fired)} />
          </span>
        )}
        {!isNarrow && isForm && why === null && rule.kind !== 'deadman' && (
          <span className="overflow-hidden text-xs text-ellipsis whitespace-nowrap text-ink-3">
            {hasLine
              ? 'Drag a dashed line to change its threshold'
              : 'Enter a warning or critical threshold in the form'}
          </span>
        )}
        <Segmented
          label="Range"
          className="ml-auto"
          value={range}
          segments={(Object.keys(ranges) as RangeName[]).map((value) => ({ value, label: value }))}
          onChange={setRange}
        />
      </div>
      {isForm && draft.writes !== null && unseen === null && <MadeUpData rule={rule} known={draft.known} />}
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
        <div className="grid h-[172px] place-items-center px-5 text-center text-xs text-ink-2">{why}</div>
      )}
    </section>
  );
}

/** Says what went wrong or, if nothing did, how often the rule would have fired. */
function firedSentence(outcome: PreviewOutcome, { marks, names }: FiredInRange): TrySentence {
  const whole = trySentence(outcome);
  if (whole.tone !== 'fine') return whole;
  const about = names.length > 3 ? counted(names.length, 'alert ID') : listed(names);
  return { tone: 'fine', strong: counted(marks.length, 'event'), rest: about === '' ? '' : ` for ${about}` };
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
