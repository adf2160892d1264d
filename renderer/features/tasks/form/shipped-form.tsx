/** A task that begins as one of the shipped rules. */
import { useEffect, type ReactElement } from 'react';
import { ruleFacts, ruleId, type RuleId } from '../../../../electron/contract/shipped-rules.ts';
import { changeNewTask } from '../../../shared/rules/new-task.ts';
import { shippedScript } from '../../../shared/rules/shipped-scripts.ts';
import { Button } from '../../../ui/button.tsx';
import { Chip } from '../../../ui/chip.tsx';
import { classes } from '../../../ui/class-names.ts';
import { OfferCommand } from '../../../ui/command-offer.tsx';
import { useStable } from '../../../ui/use-stable.ts';
import type { TaskDraft } from '../page/use-task-draft.ts';
import type { TryDataState } from '../view/try-data.ts';
import type { KnownMeasurement } from './measurements.ts';
import { presetsOf } from './template-vars.ts';
import { useRuleData } from './use-rule-data.ts';
import { VarForm } from './var-form.tsx';

const rules = ruleId.options.map((id) => ({ id, ...ruleFacts(shippedScript(id)) }));

export function ShippedForm({ draft }: { readonly draft: TaskDraft }): ReactElement {
  const { form: task, variables: rows } = draft;
  const shipped = shippedScript(task.shipped);
  const { measurement } = ruleFacts(shipped);
  const { known, ...recent } = useRuleData(measurement, 300);
  const places = known.filter((one) => one.name === measurement && one.points > 0);
  const place = places.find(({ db }) => db === 'telegraf') ?? places[0];

  const shippedPlace = useStable(place === undefined ? null : { db: place.db, rp: place.rp });
  useEffect(() => changeNewTask({ shippedPlace }), [shippedPlace]);

  return (
    <>
      <div className="flex min-h-0 flex-1">
        <RuleList chosen={task.shipped} known={known} />
        <div className="min-w-0 flex-1 overflow-y-auto">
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
        </div>
      </div>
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

interface RuleListProps {
  readonly chosen: RuleId;
  readonly known: readonly KnownMeasurement[];
}

function RuleList({ chosen, known }: RuleListProps): ReactElement {
  return (
    <div className="flex w-[42%] shrink-0 flex-col border-r border-line-1">
      <div role="radiogroup" aria-label="Ready-made rules" className="min-h-0 flex-1 overflow-y-auto p-2">
        {rules.map(({ id, summary, measurement }) => (
          <label
            key={id}
            className={classes(
              'relative block rounded-md px-3 py-1.5 hover:bg-hover has-checked:bg-focus-soft',
              'has-focus-visible:shadow-[inset_0_0_0_1.5px_var(--kl-focus)]',
            )}
          >
            <input
              type="radio"
              name="ready-made rule"
              checked={id === chosen}
              onChange={() => changeNewTask({ shipped: id, shippedValues: {}, name: '' })}
              className="absolute inset-0 size-full appearance-none outline-none"
            />
            <span className="flex h-5 items-center justify-between gap-2">
              <span className="truncate font-[550]">{id}</span>{' '}
              {known.some(({ name }) => name === measurement) && <Chip tone="alive">has data</Chip>}
            </span>{' '}
            <span className="block text-xs text-ink-2">{summary}</span>
          </label>
        ))}
      </div>
      <div className="flex shrink-0 flex-wrap items-center justify-between gap-2 border-t border-line-1 py-2 pr-3 pl-5 text-xs text-ink-2">
        Something else?
        <Button onClick={() => changeNewTask({ from: 'rule' })}>Make your own rule</Button>
      </div>
    </div>
  );
}
