/** Offers to make up the data that a rule watches, if none has arrived. The lab then writes it until it is stopped. */
import type { ReactElement } from 'react';
import { useCanBreak, useHost } from '../../../shared/app/lab-context.tsx';
import { useActions } from '../../../shared/app/use-actions.tsx';
import type { Rule } from '../../../shared/rules/rule.ts';
import { Button } from '../../../ui/button.tsx';
import { madeUpSeries } from '../../../shared/make-it-fire/made-up-series.ts';
import { measurementOf, type KnownMeasurement } from './measurements.ts';

export function MadeUpData({
  rule,
  known,
}: {
  readonly rule: Rule;
  readonly known: readonly KnownMeasurement[];
}): ReactElement | null {
  const actions = useActions();
  const isLiveLab = useCanBreak();

  // `text` describes data that fits the rule. `written` is what the lab is writing under that name, if anything.
  const { name, text } = madeUpSeries(rule);
  const written = useHost((host) => host.series?.find((series) => series.name === name)?.text);

  const { measurement, field, kind, db, rp } = rule;
  const fields = measurementOf(rule, known)?.fields;
  const hasArrived = kind === 'deadman' ? fields !== undefined : fields?.includes(field) === true;
  const isNamed = measurement !== '' && (kind === 'deadman' || field !== '');
  const hasRealData = hasArrived && written === undefined;
  if (!isLiveLab || !isNamed || hasRealData) return null;

  const what = kind === 'deadman' ? measurement : `${measurement}.${field}`;
  // Null stops the series.
  const write = async (next: string | null): Promise<void> => void (await actions.writeSeries(name, next, { db, rp }));

  return (
    <div
      role="group"
      aria-label="Simulated data"
      className="col-span-full flex items-center gap-2 rounded-md bg-grey-soft px-3 py-1.5 text-xs"
    >
      <p className="min-w-0 flex-1 text-ink-2 [overflow-wrap:anywhere]">{stateText(what, written, text)}</p>
      {written !== text && (
        <Button onClick={() => write(text)}>{written === undefined ? 'Simulate data' : 'Fit it'}</Button>
      )}
      {written !== undefined && (
        <Button look="ghost" onClick={() => write(null)}>
          Stop
        </Button>
      )}
    </div>
  );
}

/** `written` is the series that the lab is writing, and `fitting` the one for the rule as it is now. */
function stateText(what: string, written: string | undefined, fitting: string): string {
  if (written === undefined) return `No data for ${what} has arrived yet.`;
  if (written === fitting) return `The lab simulates ${what}, until you stop it here or in Data.`;
  return `The simulated data for ${what} fits an earlier version of this rule.`;
}
