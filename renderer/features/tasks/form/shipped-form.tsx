/** A task that begins as one of the shipped rules. */
import { useEffect, type ReactElement } from 'react';
import { ruleFacts } from '../../../../electron/contract/shipped-rules.ts';
import { changeNewTask } from '../../../shared/rules/new-task.ts';
import { shippedScript } from '../../../shared/rules/shipped-scripts.ts';
import { OfferCommand } from '../../../ui/command-offer.tsx';
import { useStable } from '../../../ui/use-stable.ts';
import type { TaskDraft } from '../page/use-task-draft.ts';
import type { TryDataState } from '../view/try-data.ts';
import type { KnownMeasurement } from './measurements.ts';
import { presetsOf } from './template-vars.ts';
import { useRuleData } from './use-rule-data.ts';
import { VarForm } from './var-form.tsx';

export function ShippedForm({ draft }: { readonly draft: TaskDraft }): ReactElement {
  const { form: task, variables: rows } = draft;
  const shipped = shippedScript(task.shipped);
  const { measurement } = ruleFacts(shipped);

  // The rule reads the database in which its measurement has arrived in the last 5 minutes, preferably Telegraf's.
  const { known, ...recent } = useRuleData(measurement, 300);
  const places = known.filter((other) => other.name === measurement && other.points > 0);
  const place = places.find(({ db }) => db === 'telegraf') ?? places[0];

  const shippedPlace = useStable(place === undefined ? null : { db: place.db, rp: place.rp });
  useEffect(() => changeNewTask({ shippedPlace }), [shippedPlace]);

  return (
    <>
      <p role="status" aria-label="Data for this rule" className="px-5 pt-3.5 text-xs text-ink-2">
        {dataSentence(measurement, place, recent)}
      </p>
      <VarForm
        script={shipped}
        rows={rows}
        earlier={presetsOf(rows)}
        earlierWord="default"
        onChange={draft.setVariable}
      />
      <OfferCommand line={`kapacitor-lab rules add ${task.shipped}`} />
    </>
  );
}

function dataSentence(measurement: string, place: KnownMeasurement | undefined, { data, error }: TryDataState): string {
  const reads = `This rule reads Telegraf’s measurement ${measurement}`;
  if (place !== undefined) return `${reads}, which arrives in ${place.db}.${place.rp}.`;
  if (data !== null) return `${reads}. None has arrived in the last 5 minutes.`;
  return error === null ? `${reads}.` : `${reads}. Whether it arrives is unknown: ${error.message}`;
}
